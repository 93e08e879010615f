/// Delivery of syslog by OTLP: requests for many backlogs, and what follows from their answers. Begin with
/// [OtlpTransfers] and [LogExport]. It imports no other way of delivery.
@NullMarked
package dev.usher.gateway.data.delivery.otlp;

import org.jspecify.annotations.NullMarked;
