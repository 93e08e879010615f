package dev.usher.gateway.data.observability;

import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.core.exchange.RejectionCause;
import org.jspecify.annotations.Nullable;

/// Formats an entry as a line for people: time, listener, source, method, path, status and Director in
/// fixed order, `-` where there is none; then the other known values as `key=value`.
final class TextAccessLogFormatter extends AccessLogFormatter {

    TextAccessLogFormatter() {}

    TextAccessLogFormatter(int capacityBytes) {
        super(capacityBytes);
    }

    @Override
    void formatEntry(AccessLogEntry entry) {
        out.putTime(entry.startedAtMillis())
                .put(' ')
                .put(entry.listener().value())
                .put(' ');
        out.put(entry.source()).put(' ');
        putColumn(entry.method(), FIELD_MAX);
        putColumn(entry.path(), PATH_MAX);
        out.put(entry.status()).put(' ');
        var cluster = entry.cluster();
        var director = entry.director();
        if (cluster == null) {
            out.put('-');
        } else {
            out.put(cluster.value()).put('/').put(director == null ? "-" : director.value());
        }
        putName(" service=", entry.service());
        var directorPath = entry.directorPath();
        if (directorPath != null) {
            out.put(" director_path=").putUntrusted(directorPath, false, PATH_MAX);
        }
        putName(" grpc_status=", entry.grpcStatus());
        var cause = entry.cause();
        putName(" cause=", cause == null ? null : cause.code());
        var detail = entry.detail();
        if (detail != null) {
            out.put(" detail=\"").putUntrusted(detail, true, FIELD_MAX).put('"');
        }
        putName(" token=", entry.token());
        out.put(" in=").put(entry.bytesIn()).put(" out=").put(entry.bytesOut());
        var connection = entry.connection();
        if (connection != null) {
            putConnection(connection);
        }
        var timings = entry.timings();
        putTiming(" total=", timings.totalNanos());
        putTiming(" judge=", timings.authoriseNanos());
        putTiming(" connect=", timings.connectNanos());
        putTiming(" wait=", timings.firstByteNanos());
        out.put(" retries=").put(entry.retries());
        var requestId = entry.requestId();
        if (requestId != null) {
            out.put(" id=").putUntrusted(requestId, false, FIELD_MAX);
        }
        out.put(" protocol=\"").putUntrusted(entry.protocol(), true, FIELD_MAX).put('"');
        if (!entry.peer().equals(entry.source())) {
            out.put(" peer=").put(entry.peer());
        }
        out.endLine();
    }

    @Override
    void formatSuppressed(long epochSecond, RejectionCause cause, long count) {
        out.putTime(epochSecond * 1_000)
                .put(" - - - - 0 - cause=")
                .put(cause.code())
                .put(" suppressed=")
                .put(count)
                .endLine();
    }

    private void putConnection(AccessLogEntry.DeviceConnection connection) {
        putName(" messages=", connection.messages());
        if (connection.lostMessages() > 0) {
            out.put(" lost_messages=").put(connection.lostMessages());
        }
        var certificate = connection.certificate();
        if (certificate != null) {
            out.put(" certificate=\"")
                    .putUntrusted(certificate, true, FIELD_MAX)
                    .put('"');
        }
    }

    private void putColumn(@Nullable String text, int limit) {
        if (text == null || text.isEmpty()) {
            out.put("- ");
        } else {
            out.putUntrusted(text, false, limit).put(' ');
        }
    }

    private void putName(String key, @Nullable Object name) {
        if (name != null) {
            out.put(key).put(name.toString());
        }
    }

    private void putTiming(String key, long nanos) {
        if (nanos >= 0) {
            out.put(key).putMillis(nanos).put("ms");
        }
    }
}
