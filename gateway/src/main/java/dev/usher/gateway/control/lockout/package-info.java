/// The preview of whom a change would lock out. Each gateway judges its own senders; for a stored change, the one that
/// is asked puts the question to the others through the store.
@NullMarked
package dev.usher.gateway.control.lockout;

import org.jspecify.annotations.NullMarked;
