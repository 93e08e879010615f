package dev.usher.gateway.data.relay.http.traces;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usher.gateway.data.otlp.ExportFormat;
import dev.usher.gateway.data.otlp.ExportResponses;
import dev.usher.gateway.data.relay.http.message.RpcStatus;
import java.io.IOException;
import java.net.URLDecoder;
import java.util.regex.Pattern;

/// Finds the words with which a Director explains a refusal: the message of its status, or else its text. *Stateless.*
final class AnswerReason {

    private static final int CHARACTERS_MAX = 256;
    private static final Pattern NOT_PRINTABLE = Pattern.compile("[\\p{C}\\p{Z}]+");

    private AnswerReason() {}

    /// Empty if there are none.
    static String of(DirectorAnswer answer) {
        boolean call = answer.grpcStatus() != null;
        if (!call && answer.isCompressed()) {
            return "";
        }
        var text = call ? answer.field("grpc-message") : new String(answer.body(), UTF_8);
        try {
            if (call) {
                return URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
            }
            var format = ExportFormat.ofContentType(answer.field("content-type"));
            return format == ExportFormat.PROTOBUF
                    ? RpcStatus.message(answer.body())
                    : format == ExportFormat.JSON ? ExportResponses.jsonMessage(text) : text;
        } catch (IOException | IllegalArgumentException _) {
            return text;
        }
    }

    /// The start of `reason` as one line behind a colon; empty for no reason.
    static String suffix(String reason) {
        var line = NOT_PRINTABLE
                .matcher(reason.substring(0, Math.min(reason.length(), CHARACTERS_MAX)))
                .replaceAll(" ")
                .strip();
        return line.isEmpty() ? "" : ": " + line;
    }
}
