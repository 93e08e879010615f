/// What gateways tell each other through a shared store, for operators to see: verdicts, listeners, traffic, senders
/// and drains. The management API reads it, and no traffic waits for it. Imports `core`, the store, the clusters' state
/// and the JSON encoder.
@NullMarked
package dev.usher.gateway.control.report;

import org.jspecify.annotations.NullMarked;
