package dev.usher.gateway.data.relay.http.traces;

import static dev.usher.gateway.core.config.listener.IngestProtocol.GRPC_TRACES_PATH;

import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.otlp.BodyEncoding;
import dev.usher.gateway.data.relay.otlp.ExportFormat;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// How the header fields of a trace export describe its body. *Immutable.*
///
/// @param unsupported why the splitter cannot read such a body; null if it can. `format` is then only that of the
/// answer.
record ExportHeaders(
        ExportFormat format,
        BodyEncoding encoding,
        @Nullable String unsupported) {

    static ExportHeaders of(HttpHead head) {
        var format = ExportFormat.ofContentType(Objects.requireNonNullElse(values(head, "content-type"), ""));
        if (format == null
                || head.isGrpc != (format == ExportFormat.GRPC)
                || head.isGrpc != head.pathEndsWith(GRPC_TRACES_PATH)) {
            var expected = head.pathEndsWith(GRPC_TRACES_PATH)
                    ? "application/grpc, by HTTP/2"
                    : "application/x-protobuf or application/json";
            return unknown(head.isGrpc ? ExportFormat.GRPC : ExportFormat.PROTOBUF, "content-type", expected);
        }
        var field = head.isGrpc ? "grpc-encoding" : "content-encoding";
        var encoding = BodyEncoding.of(format, values(head, field));
        return encoding == null
                ? unknown(format, field, "one of " + BodyEncoding.accepted(format))
                : new ExportHeaders(format, encoding, null);
    }

    private static ExportHeaders unknown(ExportFormat format, String field, String expected) {
        return new ExportHeaders(format, BodyEncoding.IDENTITY, field + ": unknown (expected: " + expected + ")");
    }

    /// The values of all fields of that name as one list; null if there is none.
    private static @Nullable String values(HttpHead head, String name) {
        String values = null;
        for (int i = head.indexOf(name, 0); i >= 0; i = head.indexOf(name, i + 1)) {
            values = values == null ? head.value(i) : values + ", " + head.value(i);
        }
        return values;
    }
}
