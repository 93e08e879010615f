package dev.usher.gateway.data.relay.http.message;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntPredicate;

/// What a head says, whichever parser has read it.
///
/// @param start method and target of a request, or the status of a response
/// @param fields each as `name: value`, the name in lower case
public record ParsedHead(String start, List<String> fields) {

    public static ParsedHead of(HttpHead head) {
        return of(head, _ -> true);
    }

    /// @param included which fields it has, by their index
    public static ParsedHead of(HttpHead head, IntPredicate included) {
        var fields = new ArrayList<String>();
        for (int i = 0; i < head.fieldCount; i++) {
            if (included.test(i)) {
                fields.add(field(head.text(head.lineStart[i], head.nameEnd[i]), head.value(i)));
            }
        }
        var start = head.isRequest
                ? head.method(Integer.MAX_VALUE) + " " + head.text(head.pathStart, head.queryEnd)
                : String.valueOf(head.status);
        return new ParsedHead(start, fields);
    }

    /// The fields that one of Netty's decoders has read, without the pseudo fields of HTTP/2.
    public static <T extends CharSequence> List<String> fields(Iterable<Map.Entry<T, T>> decoded) {
        var fields = new ArrayList<String>();
        for (var entry : decoded) {
            fields.add(field(entry.getKey(), entry.getValue()));
        }
        fields.removeIf(field -> field.startsWith(":"));
        return fields;
    }

    /// The fields of a trailer as the gateway passes it on: lines, each with its line break.
    public static List<String> fields(String lines) {
        return lines.lines()
                .map(line -> line.split(":", 2))
                .map(parts -> field(parts[0], parts[1].trim()))
                .toList();
    }

    private static String field(CharSequence name, CharSequence value) {
        return name.toString().toLowerCase(Locale.ROOT) + ": " + value;
    }

    public static List<String> without(List<String> fields, String... names) {
        var rest = new ArrayList<>(fields);
        for (var name : names) {
            var prefix = name + ":";
            rest.removeIf(field -> field.startsWith(prefix));
        }
        return rest;
    }
}
