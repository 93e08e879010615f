package dev.usher.gateway.data.relay.http.traces;

import static dev.usher.gateway.core.config.listener.IngestProtocol.GRPC_TRACES_PATH;

import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.otlp.BodyEncoding;
import dev.usher.gateway.data.relay.otlp.ExportFormat;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// How the header fields of a trace export describe its body. *Immutable.*
///
/// @param unsupported why the splitter cannot read such a body; null if it can. `format` is then only that of the
/// answer.
record ExportHeaders(
        ExportFormat format,
        BodyEncoding encoding,
        @Nullable String unsupported) {

    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"");

    static ExportHeaders of(HttpHead head) {
        var format = formatOf(head);
        if (format == null
                || head.isGrpc != (format == ExportFormat.GRPC)
                || head.isGrpc != head.pathEndsWith(GRPC_TRACES_PATH)) {
            var expected = head.pathEndsWith(GRPC_TRACES_PATH)
                    ? "application/grpc, by HTTP/2"
                    : "application/x-protobuf or application/json";
            return unknown(head.isGrpc ? ExportFormat.GRPC : ExportFormat.PROTOBUF, "content-type", expected);
        }
        var field = head.isGrpc ? "grpc-encoding" : "content-encoding";
        var encoding = encodingOf(format, items(head, field));
        return encoding == null
                ? unknown(format, field, "one of " + BodyEncoding.accepted(format))
                : new ExportHeaders(format, encoding, null);
    }

    private static ExportHeaders unknown(ExportFormat format, String field, String expected) {
        return new ExportHeaders(format, BodyEncoding.IDENTITY, field + ": unknown (expected: " + expected + ")");
    }

    /// Null unless all types name the same format.
    private static @Nullable ExportFormat formatOf(HttpHead head) {
        ExportFormat format = null;
        for (var type : items(head, "content-type")) {
            var named = ExportFormat.ofContentType(type);
            if (named == null || (format != null && named != format)) {
                return null;
            }
            format = named;
        }
        return format;
    }

    /// A repeated encoding counts once, as it does for the Collector. A body that really was compressed twice cannot be
    /// parsed, and so is sent on whole.
    private static @Nullable BodyEncoding encodingOf(ExportFormat format, List<String> names) {
        var encoding = BodyEncoding.IDENTITY;
        for (var name : names) {
            var named = BodyEncoding.of(format, name);
            if (named != null && encoding == BodyEncoding.IDENTITY) {
                encoding = named;
            } else if (named != encoding && named != BodyEncoding.IDENTITY) {
                return null;
            }
        }
        return encoding;
    }

    /// The items of all fields of that name, without quoted parameters. Proxies join repeated lines by commas.
    private static List<String> items(HttpHead head, String name) {
        var items = new ArrayList<String>();
        for (int i = head.indexOf(name, 0); i >= 0; i = head.indexOf(name, i + 1)) {
            Collections.addAll(
                    items, QUOTED.matcher(head.value(i)).replaceAll("").split(",", -1));
        }
        items.removeIf(String::isBlank);
        return items;
    }
}
