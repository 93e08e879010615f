/// Measures each listener every two seconds, asks `core.verdict` for the findings, and logs them.
@NullMarked
package dev.usher.gateway.data.overview;

import org.jspecify.annotations.NullMarked;
