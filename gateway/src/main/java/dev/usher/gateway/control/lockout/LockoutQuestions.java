package dev.usher.gateway.control.lockout;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.json.RecordDecoder;
import dev.usher.gateway.control.report.GatewayDirectory;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.control.store.GatewayReportRows;
import dev.usher.gateway.control.store.ProposedRows;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.StoreUnavailableException;
import dev.usher.gateway.core.lockout.Lockouts;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;

/// Asks the other gateways, through the store, which senders a change would lock out, and waits for their
/// [LockoutResponder]s. A process has one row for its question, so it asks one question at a time. *Confined to one
/// thread,* which it blocks.
final class LockoutQuestions {
    static final String PART = "lockout question";
    static final Duration WAIT = Duration.ofSeconds(4);
    static final Duration POLL_INTERVAL = Duration.ofMillis(25);

    private static final String LATE = "took more than " + WAIT.toSeconds() + " s";

    private final Store store;
    private final GatewayInstance self;
    private final Ticker ticker;
    private long asked;

    LockoutQuestions(Store store, GatewayInstance self, Ticker ticker) {
        this.store = store;
        this.self = self;
        this.ticker = ticker;
    }

    GatewayAnswers ask(ProposedRows rows) {
        var id = self + " " + ++asked;
        try {
            var answers = read(id);
            var last = isAwaited(answers) ? askAndAwait(id, rows) : answers;
            addStopped(last);
            return last;
        } catch (CompletionException problem) {
            if (problem.getCause() instanceof StoreUnavailableException) {
                return new GatewayAnswers(true);
            }
            throw problem;
        }
    }

    private GatewayAnswers askAndAwait(String id, ProposedRows rows) {
        write(JsonObject.of("id", id, "rows", rows.toJson()).encode());
        long startNanos = ticker.nanos();
        GatewayAnswers answers;
        do {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            answers = read(id);
        } while (isAwaited(answers) && ticker.nanos() - startNanos < WAIT.toNanos());
        write("");
        return answers;
    }

    private void addStopped(GatewayAnswers answers) {
        var names = answers.stopped();
        store.read(transaction -> transaction.gatewayReports().heartbeats(Duration.ofDays(1)))
                .join()
                .forEach(heartbeat -> names.add(heartbeat.gateway().name()));
        names.remove(self.name());
        names.removeAll(answers.unanswered().keySet());
        answers.answered().keySet().forEach(gateway -> names.remove(gateway.name()));
    }

    private static boolean isAwaited(GatewayAnswers answers) {
        return answers.unanswered().containsValue(LATE);
    }

    private void write(String question) {
        store.writeInternalState(transaction -> {
                    transaction.gatewayReports().putOverview(self, PART, question, WAIT.multipliedBy(2));
                    return true;
                })
                .join();
    }

    private GatewayAnswers read(String id) {
        var answers = new GatewayAnswers(false);
        for (var other :
                store.read(transaction -> others(transaction.gatewayReports())).join()) {
            var name = other.gateway.name();
            if (!other.running) {
                answers.unanswered().putIfAbsent(name, "has died, or cannot reach the store");
            } else if (other.answers.isEmpty()) {
                answers.unanswered().putIfAbsent(name, "is starting");
            } else {
                switch (new JsonObject(other.answers).getValue(id)) {
                    case null -> answers.unanswered().put(name, LATE);
                    case JsonObject answer ->
                        answers.answered().put(other.gateway, RecordDecoder.decode(answer.encode(), Lockouts.class));
                    default -> answers.unanswered().putIfAbsent(name, "does not understand the change");
                }
            }
        }
        return answers;
    }

    /// Another gateway process on the store, with the answers that it has stored.
    ///
    /// @param answers a JSON object with the answers by question id; empty if the process has no [LockoutResponder]
    private record Other(GatewayInstance gateway, boolean running, String answers) {}

    private List<Other> others(GatewayReportRows rows) {
        return GatewayDirectory.otherHeartbeats(rows, self).stream()
                .filter(heartbeat -> !GatewayDirectory.hasStopped(rows, heartbeat.gateway()))
                .map(heartbeat -> new Other(
                        heartbeat.gateway(),
                        GatewayDirectory.isRunning(heartbeat),
                        rows.overview(heartbeat.gateway(), LockoutResponder.PART)
                                .map(GatewayReportRows.OverviewRow::content)
                                .orElse("")))
                .toList();
    }
}
