package dev.usher.gateway.estate.net.field;

import java.io.Serializable;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;

/// A numbered message or request, with all that its sender and the Directors have seen of it. Times are milliseconds
/// of the machine's clock. *Thread-safe.*
///
/// @param suspect whether it has the text that Directors refuse at times
record FieldMessage(FieldSender sender, int number, boolean suspect, List<Attempt> attempts, List<Arrival> arrivals)
        implements Serializable {
    static final String SUSPECT_TEXT = "../../";

    /// Finds only whole messages. Its group is the id.
    static final Pattern TEXT = Pattern.compile("@([a-z-]+#\\d+)=[x./]*;");

    /// @param connectedAt when the sender began to open the connection
    /// @param status that of HTTP, also for gRPC; a write that succeeds has [#OK]
    record Attempt(long connectedAt, long from, long to, int status, String detail) implements Serializable {
        static final int OK = 200;
        static final int BROKEN = 0;

        boolean isFinal() {
            return !Set.of(BROKEN, 429, 502, 503, 504).contains(status);
        }

        boolean isHeldBack() {
            return status == 503 && detail.contains("over_fair_share");
        }
    }

    /// A Director can both store and refuse a message, as when it takes a part of a request.
    record Arrival(String host, long at, boolean stored, boolean refused) implements Serializable {}

    FieldMessage(FieldSender sender, int number, boolean suspect) {
        this(sender, number, suspect, new CopyOnWriteArrayList<>(), new CopyOnWriteArrayList<>());
    }

    String id() {
        return sender.name() + "#" + number;
    }

    String text(int padding) {
        return "@" + id() + "=" + (suspect ? SUSPECT_TEXT : "") + "x".repeat(padding) + ";";
    }

    FieldSender.Way way() {
        return sender.way();
    }

    long sentAt() {
        return attempts.getLast().to;
    }

    List<Arrival> copies() {
        return arrivals.stream().filter(Arrival::stored).toList();
    }

    long lastSeenAt() {
        return Math.max(sentAt(), arrivals.isEmpty() ? 0 : arrivals.getLast().at);
    }

    @Override
    public String toString() {
        var sent = attempts.stream()
                .limit(4)
                .map(each -> "%s +%d ms %d %s"
                        .formatted(FieldClock.format(each.from), each.to - each.from, each.status, each.detail)
                        .strip());
        var seen = arrivals.stream()
                .limit(6)
                .map(each -> FieldClock.format(each.at) + " " + each.host + (each.stored ? " stored" : "")
                        + (each.refused ? " refused" : ""));
        return "%s from %s: %d attempts %s, %d arrivals %s"
                .formatted(id(), sender.address(), attempts.size(), sent.toList(), arrivals.size(), seen.toList());
    }
}
