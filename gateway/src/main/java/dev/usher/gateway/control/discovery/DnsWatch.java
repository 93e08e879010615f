package dev.usher.gateway.control.discovery;

import dev.usher.foundation.address.MemberLookup;
import dev.usher.foundation.address.MemberLookup.Member;
import dev.usher.foundation.address.MemberLookup.Members;
import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.config.cluster.DiscoverSettings;
import dev.usher.gateway.core.model.ClusterName;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Looks the name of one pool up again and again, one look-up at a time, and keeps the last good answer.
/// *Thread-safe:* volatile fields, which only the running look-up writes.
final class DnsWatch {
    private static final System.Logger LOG = System.getLogger(DnsWatch.class.getName());
    /// Without any answer the pool takes no traffic, so it does not wait for a long `refresh`.
    private static final Duration FIRST_ANSWER_RETRY = Duration.ofSeconds(1);

    final DiscoverSettings settings;
    final boolean startedWithAnswer;
    /// Completes when the result of the first look-up was applied.
    final CompletableFuture<Boolean> firstLookup = new CompletableFuture<>();

    private final ClusterName pool;
    private final Timers timers;
    private final Ticker ticker;
    private volatile @Nullable Answer answer;
    private volatile @Nullable String problem;
    private volatile boolean stopped;

    record Answer(Members found, long epochMillis) {
        /// Processes of different versions exchange this text, so its form must not change.
        String toText() {
            return found.members().stream()
                    .map(each -> each.address() + " " + each.port() + " " + each.priority() + " " + each.weight() + " "
                            + each.target())
                    .collect(Collectors.joining(",", epochMillis + "," + found.origin() + ",", ""));
        }

        static Answer parse(String text) {
            var parts = text.split(",", -1);
            var members = Arrays.stream(parts)
                    .skip(2)
                    .map(part -> part.split(" ", -1))
                    .map(words -> new Member(
                            words[0],
                            Integer.parseInt(words[1]),
                            Integer.parseInt(words[2]),
                            Integer.parseInt(words[3]),
                            words[4]))
                    .toList();
            return new Answer(new Members(parts[1], members), Long.parseLong(parts[0]));
        }
    }

    /// @param known is used until the first good answer
    DnsWatch(ClusterName pool, DiscoverSettings settings, @Nullable Answer known, Timers timers, Ticker ticker) {
        this.pool = pool;
        this.settings = settings;
        this.answer = known;
        this.startedWithAnswer = known != null;
        this.timers = timers;
        this.ticker = ticker;
    }

    @Nullable
    Answer answer() {
        return answer;
    }

    @Nullable
    String problem() {
        return problem;
    }

    /// @param onResult called after each look-up, on a thread that may block
    void start(Runnable onResult) {
        if (!stopped) {
            Thread.ofVirtual().name("discovery").start(() -> run(onResult));
        }
    }

    void stop() {
        stopped = true;
    }

    private void run(Runnable onResult) {
        try {
            lookUp();
            if (!stopped) {
                onResult.run();
            }
        } finally {
            firstLookup.complete(true);
            if (!stopped) {
                boolean sooner = answer == null && FIRST_ANSWER_RETRY.compareTo(settings.refresh()) < 0;
                timers.after(sooner ? FIRST_ANSWER_RETRY : settings.refresh(), () -> start(onResult));
            }
        }
    }

    private void lookUp() {
        var last = answer;
        try {
            var lookup = new MemberLookup(settings.name(), settings.srv() != null, settings.resolvers());
            answer = new Answer(lookup.find(last == null ? null : last.found), ticker.epochMillis());
            if (problem != null) {
                LOG.log(Level.INFO, "pool {0}: {1} is resolved again", pool, settings.name());
            }
            problem = null;
        } catch (IOException | InterruptedException | RuntimeException failure) {
            var reason = failure instanceof IOException ? String.valueOf(failure.getMessage()) : failure.toString();
            if (problem == null) {
                LOG.log(
                        Level.WARNING,
                        "pool {0}: {1} is not resolved: {2}{3}",
                        pool,
                        settings.name(),
                        reason,
                        last == null ? "" : "; its Directors stay");
            }
            problem = reason;
        }
    }
}
