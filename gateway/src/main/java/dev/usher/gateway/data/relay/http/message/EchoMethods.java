package dev.usher.gateway.data.relay.http.message;

import dev.usher.gateway.core.snapshot.ServiceHeaders;
import java.util.Locale;

/// Detects requests whose method is overridden to or from TRACE or its twin TRACK of IIS. A server may answer
/// these methods by echoing the request's headers. *Stateless.*
public final class EchoMethods {
    private static final String PARAMETER = "_method";

    private EchoMethods() {}

    /// Whether the service sets headers and the request overrides its method to or from TRACE or TRACK, so that
    /// only the Director knows whether it will echo the headers. With the headers such a request might return a
    /// secret, and without them it might deliver data that has no tenant.
    public static boolean isAmbiguous(HttpHead head, ServiceHeaders headers) {
        if (headers.fixed().isEmpty() && headers.fromAttributes().isEmpty()) {
            return false;
        }
        for (int i = 0; i < head.fieldCount; i++) {
            if (RequestOverrides.isMethodField(head, i) && (IdentityFields.isEcho(head) || namesEcho(head.value(i)))) {
                return true;
            }
        }
        return mayHaveParameter(head) && isAmbiguousByQuery(head);
    }

    /// Whether the query might have a `_method` parameter, because it contains `method` or a percent sign. This
    /// quick test spares most queries the decoding.
    private static boolean mayHaveParameter(HttpHead head) {
        for (int i = head.pathEnd; i < head.queryEnd; i++) {
            if (head.bytes[i] == '%' || HttpCharacters.startsWith(head.bytes, i, head.queryEnd, "method")) {
                return true;
            }
        }
        return false;
    }

    private static boolean isAmbiguousByQuery(HttpHead head) {
        for (var parameter :
                head.text(head.pathEnd + 1, head.queryEnd).replace(';', '&').split("&", -1)) {
            var parts = parameter.split("=", 2);
            var name = HttpCharacters.bytes(HttpCharacters.decode(parts[0]));
            if (parts.length == 2
                    && HttpCharacters.isFoldedName(name, 0, name.length, PARAMETER)
                    && (IdentityFields.isEcho(head) || namesEcho(HttpCharacters.decode(parts[1])))) {
                return true;
            }
        }
        return false;
    }

    /// Whether `value` contains `trace` or `track` anywhere, ignoring case, since servers differ in which item
    /// of a list they take.
    private static boolean namesEcho(String value) {
        var lower = value.toLowerCase(Locale.ROOT);
        return lower.contains("trace") || lower.contains("track");
    }
}
