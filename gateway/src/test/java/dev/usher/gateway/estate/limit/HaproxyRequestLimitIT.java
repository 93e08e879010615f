package dev.usher.gateway.estate.limit;

import static org.assertj.core.api.SoftAssertions.assertSoftly;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Devices send 100 messages a second for two minutes, which one request a second would carry. HAProxy's limit counts
/// the requests that it refuses, so a gateway that keeps asking keeps itself locked out.
@Tag("soak")
@Tag("devices")
class HaproxyRequestLimitIT {
    private static final int MESSAGES = 12_000;
    private static final int MESSAGES_A_SECOND = 100;

    /// Longer than two windows of a minute and the longest pause.
    private static final int DRAIN_SECONDS = 160;

    private final Path folder;
    private final List<WatchedGateway> gateways = new ArrayList<>();
    private volatile int sent;

    HaproxyRequestLimitIT(@TempDir Path folder) {
        this.folder = folder;
    }

    @AfterEach
    void stop() {
        gateways.forEach(WatchedGateway::close);
    }

    @Test
    void allMessagesPassTheLimitFromHaproxysManual() throws Exception {
        assertAllArrive(50, 20, 10, 429, 200);
    }

    @ParameterizedTest
    @CsvSource({"300, 20, 10, 429, 204", "200, 100, 60, 429, 200", "200, 20, 10, 403, 200"})
    void allMessagesPassWithMoreDevicesALongerWindowOrAnotherStatus(
            int devices, int requests, int seconds, int refusal, int success) throws Exception {
        assertAllArrive(devices, requests, seconds, refusal, success);
    }

    private void assertAllArrive(int devices, int requests, int seconds, int refusal, int success) throws Exception {
        for (boolean spools : List.of(true, false)) {
            var home = Files.createDirectory(folder.resolve(Integer.toString(gateways.size())));
            var store = LimitedStore.behindHaproxy(home, requests, seconds, refusal, success);
            gateways.add(new WatchedGateway(home, spools, store));
        }
        gateways.forEach(WatchedGateway::awaitReady);

        try (var executor = Executors.newSingleThreadExecutor()) {
            var sending = executor.submit(() -> send(devices));
            while (!sending.isDone()) {
                gateways.forEach(gateway -> gateway.noteBacklog(sent));
                watchForASecond();
            }
            sending.get();
        }
        for (int i = 0; i < DRAIN_SECONDS && gateways.stream().anyMatch(each -> each.missing(MESSAGES) > 0); i++) {
            watchForASecond();
        }

        System.out.printf("%d Devices, %d requests in %d s, %d messages%n", devices, requests, seconds, sent);
        gateways.forEach(gateway -> System.out.println("  " + gateway.describe(MESSAGES)));
        assertSoftly(softly -> gateways.forEach(gateway -> gateway.assertDelivered(softly, MESSAGES)));
    }

    /// Returns how many messages each gateway was sent.
    private int send(int devices) throws IOException {
        try (var crowd = new DeviceCrowd(devices)) {
            long start = Ticker.system().nanos();
            for (int number = 0; number < MESSAGES; number++) {
                awaitTime(start + TimeUnit.SECONDS.toNanos(number) / MESSAGES_A_SECOND);
                for (var gateway : gateways) {
                    crowd.send(number, gateway.listener);
                }
                sent = number + 1;
            }
        }
        return sent;
    }

    private void watchForASecond() {
        long end = Ticker.system().nanos() + TimeUnit.SECONDS.toNanos(1);
        gateways.forEach(WatchedGateway::noteStatus);
        awaitTime(end);
    }

    private static void awaitTime(long nanos) {
        Eventually.holds(
                "the next step is due",
                Duration.ofMinutes(1),
                () -> Ticker.system().nanos() - nanos >= 0);
    }
}
