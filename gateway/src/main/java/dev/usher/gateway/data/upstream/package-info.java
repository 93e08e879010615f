/// Holds each event loop's clusters and connection pools, and connects an authorised exchange to the Director that
/// `data.balance` chooses.
@NullMarked
package dev.usher.gateway.data.upstream;

import org.jspecify.annotations.NullMarked;
