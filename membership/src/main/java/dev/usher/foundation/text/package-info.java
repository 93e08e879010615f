/// Turns the bytes of files that people have saved into text. Used by the readers of tables and keys. It imports
/// only Commons IO.
@NullMarked
package dev.usher.foundation.text;

import org.jspecify.annotations.NullMarked;
