/// Counts who sends to a listener and what is not delivered, in bounded memory.
/// The pipelines count, and `data.overview` takes the counts every two seconds.
@NullMarked
package dev.usher.gateway.data.tally;

import org.jspecify.annotations.NullMarked;
