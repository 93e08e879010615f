/// What gateways tell each other through a shared store, for operators to see: verdicts, listeners, traffic, senders.
/// The management API reads it, and no decision depends on it. Imports `core`, the store and the JSON encoder.
@NullMarked
package dev.usher.gateway.control.report;

import org.jspecify.annotations.NullMarked;
