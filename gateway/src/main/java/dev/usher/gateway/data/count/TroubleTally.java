package dev.usher.gateway.data.count;

import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.verdict.Trouble;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Adds up the occurrences of one [Trouble] in a step. *Not thread-safe.*
final class TroubleTally {
    /// When more senders are affected, at least half of them are forgotten: those with the lowest amounts.
    private static final int SENDERS_MAX = 256;

    private final Map<IpAddress, long[]> senders = new HashMap<>();
    private long all;
    private long known;
    private @Nullable IpAddress example;
    private @Nullable DirectorName director;
    private @Nullable String quote;

    void add(long count, long ofKnownSenders, @Nullable IpAddress sender) {
        if (sender != null && (ofKnownSenders > 0 || known == 0 || example == null)) {
            example = sender;
        }
        all += count;
        known += ofKnownSenders;
    }

    void attribute(IpAddress sender, long count) {
        example = example == null ? sender : example;
        senders.computeIfAbsent(sender, _ -> new long[1])[0] += count;
        if (senders.size() > SENDERS_MAX) {
            long median = HeavyHitters.weightOfRank(
                    senders.values().stream().mapToLong(each -> each[0]).toArray(), SENDERS_MAX / 2);
            senders.entrySet()
                    .removeIf(each ->
                            each.getValue()[0] <= median && !each.getKey().equals(sender));
        }
    }

    /// A quote stays with the Director that said it.
    void blame(@Nullable DirectorName atFault, @Nullable String words) {
        if (atFault != null && (words != null || quote == null)) {
            director = atFault;
            quote = words;
        }
    }

    void addAll(TroubleTally other) {
        add(other.all, other.known, other.example);
        other.senders.forEach((sender, count) -> attribute(sender, count[0]));
        blame(other.director, other.quote);
    }

    Trouble.Occurrences occurrences() {
        var amounts =
                senders.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue()[0]));
        return new Trouble.Occurrences(all, known, example, director, amounts, quote);
    }
}
