/// Tests of the alerts and the board in `docker/`, and of their runbooks: with `promtool`, and with a real Prometheus
/// beside a real gateway.
@NullMarked
package dev.usher.gateway.monitoring;

import org.jspecify.annotations.NullMarked;
