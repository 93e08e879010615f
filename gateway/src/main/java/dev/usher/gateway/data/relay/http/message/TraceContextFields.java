package dev.usher.gateway.data.relay.http.message;

import dev.usher.gateway.core.exchange.RequestSpan;
import org.jspecify.annotations.Nullable;

/// Reads and replaces the fields of W3C Trace Context in a request. *Stateless.*
public final class TraceContextFields {
    private static final String PARENT = "traceparent";
    private static final String STATE = "tracestate";

    private TraceContextFields() {}

    /// The values of all fields of that name (lower case), joined by commas; null if there is none.
    /// A field that repeats the first is left out.
    public static @Nullable String value(HttpHead request, String name) {
        String value = null;
        for (int i = request.indexOf(name, 0); i >= 0; i = request.indexOf(name, i + 1)) {
            if (value == null) {
                value = request.value(i);
            } else if (!request.equalsFirst(i, name)) {
                value += "," + request.value(i);
            }
        }
        return value;
    }

    /// Makes `span` the parent of what the Director does. The state of a trace that is not continued is withheld.
    public static void replace(HttpHead request, RequestSpan span) {
        withhold(request, PARENT);
        if (!span.continuesTrace()) {
            withhold(request, STATE);
        }
        request.traceparent = span.traceparent();
    }

    private static void withhold(HttpHead request, String name) {
        for (int i = request.indexOf(name, 0); i >= 0; i = request.indexOf(name, i + 1)) {
            request.withheld[i] = true;
        }
    }
}
