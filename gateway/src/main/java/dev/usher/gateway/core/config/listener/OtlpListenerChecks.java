package dev.usher.gateway.core.config.listener;

import static dev.usher.foundation.configreader.ConfigMistakeWording.lowerCaseName;

import dev.usher.foundation.setting.Values;
import java.util.List;

/// Reports the keys of a TCP or UDP listener that cannot go with `director_protocol: otlp_http`. *Stateless.*
final class OtlpListenerChecks {
    private static final List<String> KEYS_OF_CLOSES =
            List.of("resend_window", "confirm_interval", "director_idle_timeout");

    private OtlpListenerChecks() {}

    static void check(ListenerProtocol protocol, Values listener) {
        var syslog = protocol.syslog();
        if (syslog == null || !syslog.exportsOtlp()) {
            return;
        }
        if (listener.has("director_framing")) {
            listener.mistake("director_framing", problem("has no effect", "absent", "each message is one record"));
        }
        if (!syslog.resend()) {
            listener.mistake("resend", problem("off", "on", "what no Director has accepted is always sent again"));
        }
        if (!syslog.shareConnections()) {
            listener.mistake("share_connections", problem("false", "true", "Devices share requests"));
        }
        listener.source()
                .revisit(
                        "messages",
                        messages -> KEYS_OF_CLOSES.stream()
                                .filter(messages::hasValue)
                                .forEach(key -> messages.addMistake(
                                        key, problem("has no effect", "absent", "Directors answer each request"))));
        var mode = protocol.sourceAddress();
        if (mode.needsOwnConnection()) {
            if (listener.has("source_address")) {
                listener.mistake("source_address", sourceAddressProblem(mode));
            } else {
                listener.mistake("proxy_protocol", problem("send", "absent", "exports carry the Device's address"));
            }
        }
    }

    static String sourceAddressProblem(SourceAddressMode mode) {
        return problem(lowerCaseName(mode), "none or syslog_header", "exports carry the Device's address");
    }

    private static String problem(String value, String expected, String reason) {
        return value + " (expected: " + expected + " with director_protocol: otlp_http, as " + reason + ")";
    }
}
