/// Tests of rolling updates with gateways, sidecars and Directors as separate processes, under load by HTTP/1.1,
/// gRPC and WebSocket. `RolloutScenario` holds a rollout at a chosen phase, and audits it at its end.
///
/// `SyslogLossIT` takes syslog from `loggen` and rsyslog through a rollout and through failures of Directors.
///
/// `-Pfull` runs the most important faults, `-Psoak` the complete lists.
@NullMarked
package dev.usher.gateway.estate.rollout;

import org.jspecify.annotations.NullMarked;
