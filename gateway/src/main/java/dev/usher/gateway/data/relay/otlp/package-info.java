/// Splits an OTLP trace export by trace id into one request body for each Director, and adds up the answers. The entry
/// points are `TraceSplit` and `ExportResponses`, which the HTTP relay calls. The package uses no socket, thread or
/// clock, and imports no other package of Usher.
@NullMarked
package dev.usher.gateway.data.relay.otlp;

import org.jspecify.annotations.NullMarked;
