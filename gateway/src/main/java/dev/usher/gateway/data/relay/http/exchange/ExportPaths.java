package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.core.config.listener.IngestProtocol;
import dev.usher.gateway.data.relay.exportsplit.OtlpSignal;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import dev.usher.gateway.data.relay.http.message.PathRewrite;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Recognises OTLP exports by their paths. *Stateless.*
public final class ExportPaths {
    private static final List<OtlpSignal> SIGNALS = List.of(OtlpSignal.values());

    private ExportPaths() {}

    /// Returns the signal of a POST whose path ends in an OTLP export path, as sent or as rewritten for the
    /// Director. Returns null for any other request.
    ///
    /// @param rewrite how the path is rewritten for the Director; null if it is not
    public static @Nullable OtlpSignal signalOf(HttpHead request, @Nullable PathRewrite rewrite) {
        if (!request.methodIs("POST")) {
            return null;
        }
        for (var signal : SIGNALS) {
            if (request.pathEndsWith(httpPath(signal)) || request.pathEndsWith(grpcPath(signal))) {
                return signal;
            }
        }
        if (rewrite == null) {
            return null;
        }
        var path = rewrite.apply(request.path());
        int end = path.length() - (path.endsWith("/") ? 1 : 0);
        for (var signal : SIGNALS) {
            if (path.startsWith(httpPath(signal), end - httpPath(signal).length())) {
                return signal;
            }
        }
        return null;
    }

    public static String grpcPath(OtlpSignal signal) {
        return switch (signal) {
            case TRACES -> IngestProtocol.GRPC_TRACES_PATH;
            case LOGS -> IngestProtocol.GRPC_LOGS_PATH;
            case METRICS -> IngestProtocol.GRPC_METRICS_PATH;
        };
    }

    private static String httpPath(OtlpSignal signal) {
        return switch (signal) {
            case TRACES -> IngestProtocol.HTTP_TRACES_PATH;
            case LOGS -> IngestProtocol.HTTP_LOGS_PATH;
            case METRICS -> IngestProtocol.HTTP_METRICS_PATH;
        };
    }
}
