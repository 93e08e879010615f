/// Samples what `data.count` has counted, keeps the histories, asks `core.verdict` for the findings, and logs them.
@NullMarked
package dev.usher.gateway.data.sampling;

import org.jspecify.annotations.NullMarked;
