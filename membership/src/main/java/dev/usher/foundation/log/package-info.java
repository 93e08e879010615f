/// Keeps a log from harming its process: no thread waits for the log's reader, and lines that repeat, or that others
/// can cause, do not fill it.
@NullMarked
package dev.usher.foundation.log;

import org.jspecify.annotations.NullMarked;
