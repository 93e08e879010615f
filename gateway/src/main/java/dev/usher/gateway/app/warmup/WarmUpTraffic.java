package dev.usher.gateway.app.warmup;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.process.LogSettings;
import dev.usher.gateway.core.status.ListenerStatus;
import dev.usher.gateway.data.tls.CertificateLoadException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Rounds of synthetic traffic through a [WarmUpDataPlane].
///
/// @param accessLog null for none
/// @param shortRounds send a little of everything, which gets most code out of the interpreter
/// @param longRounds follow, and send much on each connection, which brings the hottest code to the optimising compiler
/// @param timeLimit counts from the first round, and ends the traffic before its last one
public record WarmUpTraffic(
        List<WarmUpListener> listeners,
        LogSettings.@Nullable Format accessLog,
        int shortRounds,
        int longRounds,
        Duration timeLimit) {

    private static final int OUTAGE_ROUNDS = 10;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);
    private static final Duration LAST_ROUND_TIME = Duration.ofMillis(200);

    /// Returns when all that it has opened is closed.
    ///
    /// @param folder for its files, which the caller deletes
    /// @return what the listeners have counted
    public List<ListenerStatus> run(Path folder, Ticker ticker)
            throws IOException, GeneralSecurityException, CertificateLoadException, ExecutionException,
                    InterruptedException {
        try (var temporary = new WarmUpDataPlane(ticker);
                var clients = new WarmUpClients(temporary.netty, temporary.token)) {
            var configuration = temporary.configure(listeners, folder);
            var dataPlane = temporary.build(
                    configuration,
                    accessLog == null
                            ? null
                            : new LogSettings.AccessLogSettings(accessLog, folder.resolve("access.log")));
            var ports = new ArrayList<Integer>();
            for (var listener : configuration.listeners()) {
                ports.add(temporary.listen(dataPlane, listener));
            }
            // Up to here it has loaded what the start needs anyway.
            long deadlineNanos = ticker.nanos() + timeLimit.toNanos();
            LongSupplier nanosLeft = () -> deadlineNanos - ticker.nanos();
            for (int round = 0; round < shortRounds + longRounds && nanosLeft.getAsLong() > 0; round++) {
                temporary.setOutage(round / OUTAGE_ROUNDS % 2 == 0);
                sendRound(clients, ports, round >= shortRounds)
                        .completeOnTimeout(
                                null, nanosLeft.getAsLong() + LAST_ROUND_TIME.toNanos(), TimeUnit.NANOSECONDS)
                        .get();
            }
            temporary.setOutage(false);
            while (nanosLeft.getAsLong() > 0
                    && dataPlane.listenerStatuses().stream().anyMatch(WarmUpTraffic::isBusy)) {
                Thread.sleep(POLL_INTERVAL);
            }
            return dataPlane.listenerStatuses();
        }
    }

    private static boolean isBusy(ListenerStatus listener) {
        var ledger = listener.ledger();
        return ledger == null
                ? listener.connections() > 0
                : ledger.received() == 0 || ledger.waiting() + ledger.spooled() > 0;
    }

    private CompletableFuture<Void> sendRound(WarmUpClients clients, List<Integer> ports, boolean isLong)
            throws IOException {
        var sent = new CompletableFuture<?>[ports.size()];
        for (int i = 0; i < sent.length; i++) {
            sent[i] = clients.sendRound(listeners.get(i), ports.get(i), isLong);
        }
        return CompletableFuture.allOf(sent);
    }
}
