/// Traces requests with OpenTelemetry's SDK, and exports their spans by OTLP. Called by the pipeline; no class of it is
/// loaded unless tracing is configured.
@NullMarked
package dev.usher.gateway.data.tracing;

import org.jspecify.annotations.NullMarked;
