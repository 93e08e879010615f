/// The only package that changes a counter of traffic. A relay reports each event by one call; metrics, ledgers, charts
/// and the status are views of what is counted here.
@NullMarked
package dev.usher.gateway.data.count;

import org.jspecify.annotations.NullMarked;
