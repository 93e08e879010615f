/// Batches and queues of syslog messages, from their arrival until their receipt. Begin with [SyslogBacklog]. It knows
/// TCP and OTLP only as a [SyslogTransport] with its [Transfers].
@NullMarked
package dev.usher.gateway.data.delivery.queue;

import org.jspecify.annotations.NullMarked;
