/// Remembers what was decided about recent exchanges, and turns that into explanations. Called by the pipeline.
@NullMarked
package dev.usher.gateway.data.explain;

import org.jspecify.annotations.NullMarked;
