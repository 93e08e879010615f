/// Keeps log lines that repeat, or that others can cause, from filling the log.
@NullMarked
package dev.usher.foundation.log;

import org.jspecify.annotations.NullMarked;
