/// Answers `explain`: from the records of real exchanges, or by asking the authoriser and the picker about a
/// hypothetical one.
@NullMarked
package dev.usher.gateway.data.explain;

import org.jspecify.annotations.NullMarked;
