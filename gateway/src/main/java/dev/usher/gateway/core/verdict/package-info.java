/// Turns the last minute's figures into the findings that the console, `usher status` and the log show.
/// `data.sampling` supplies the figures, and `control.report` adds those of other gateways.
@NullMarked
package dev.usher.gateway.core.verdict;

import org.jspecify.annotations.NullMarked;
