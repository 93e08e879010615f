package dev.usher.gateway.data.relay.http.exportsplit;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.data.relay.exportsplit.BodyEncoding;
import dev.usher.gateway.data.relay.exportsplit.ExportFormat;
import dev.usher.gateway.data.relay.exportsplit.OtlpSignal;
import dev.usher.gateway.data.relay.http.exchange.ExportPaths;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.PathRewrite;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The signal, format and compression of an OTLP export, as its path and header fields state them. *Immutable.*
///
/// @param unsupported why the splitter cannot read such a body; null if it can. If it is set, `format` is only
///     the format in which the sender is answered.
record ExportHeaders(
        OtlpSignal signal,
        ExportFormat format,
        BodyEncoding encoding,
        @Nullable String unsupported) {

    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"");

    /// Returns the signal of an OTLP export. Returns null for any other request, and if the export is split
    /// neither by its cluster nor by its token.
    static @Nullable OtlpSignal signalOf(AuthenticatedExchange exchange, HttpHead request) {
        var balancing = exchange.routed().cluster().balancing();
        if (!balancing.splitsExports() && !exchange.isOfRelay()) {
            return null;
        }
        var signal = ExportPaths.signalOf(request, PathRewrite.of(exchange, request));
        return signal != null && (exchange.isOfRelay() || ExportRouting.of(balancing, signal) != ExportRouting.NONE)
                ? signal
                : null;
    }

    static ExportHeaders of(OtlpSignal signal, HttpHead head) {
        var format = formatOf(head);
        if (format == null
                || head.isGrpc != (format == ExportFormat.GRPC)
                || head.isGrpc != head.pathEndsWith(ExportPaths.grpcPath(signal))) {
            var expected = head.pathEndsWith(ExportPaths.grpcPath(signal))
                    ? "application/grpc, by HTTP/2"
                    : "application/x-protobuf or application/json";
            return unknown(signal, head.isGrpc ? ExportFormat.GRPC : ExportFormat.PROTOBUF, "content-type", expected);
        }
        var field = head.isGrpc ? "grpc-encoding" : "content-encoding";
        var encoding = encodingOf(format, items(head, field));
        return encoding == null
                ? unknown(signal, format, field, "one of " + BodyEncoding.accepted(format))
                : new ExportHeaders(signal, format, encoding, null);
    }

    private static ExportHeaders unknown(OtlpSignal signal, ExportFormat format, String field, String expected) {
        return new ExportHeaders(
                signal, format, BodyEncoding.IDENTITY, field + ": unknown (expected: " + expected + ")");
    }

    /// Returns the format that `content-type` names, or null if the field is missing, names an unknown type or
    /// names several different formats.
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

    /// Returns the one compression that `names` list, `IDENTITY` if they list none, or null if a name is
    /// unknown or two compressions differ. A repeated name counts once, as it does for the Collector. A body
    /// that really was compressed twice cannot be parsed, and so is sent on whole.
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

    /// Returns the comma-separated items of all header fields called `name`, without quoted strings and blank
    /// items. Proxies join repeated lines by commas.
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
