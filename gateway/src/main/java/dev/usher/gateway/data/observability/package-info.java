/// Shows traffic to people and their tools: Prometheus metrics, the access log, spans, and the records for `explain`.
@NullMarked
package dev.usher.gateway.data.observability;

import org.jspecify.annotations.NullMarked;
