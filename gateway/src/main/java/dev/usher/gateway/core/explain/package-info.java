/// What `explain` asks and answers: the verdict of each stage on an exchange, and on each Director. The management API
/// asks, the data plane answers.
@NullMarked
package dev.usher.gateway.core.explain;

import org.jspecify.annotations.NullMarked;
