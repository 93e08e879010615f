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
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each Device sends a message a second, and nginx allows far fewer requests than there are Devices.
@Isolated("asserts times")
@Tag("soak")
@Tag("devices")
class NginxRequestLimitIT {
    private static final int SENDING_SECONDS = Integer.getInteger("limit.seconds", 50);
    private static final int BACKLOG_SECONDS_MAX = 2;

    /// Longer than the longest pause after a refusal.
    private static final int DRAIN_SECONDS = 35;

    private final Path folder;
    private final List<WatchedGateway> gateways = new ArrayList<>();
    private volatile int sent;

    private record Conditions(int devices, int requestRate, int refusal, int success) {}

    NginxRequestLimitIT(@TempDir Path folder) {
        this.folder = folder;
    }

    @AfterEach
    void stop() {
        gateways.forEach(WatchedGateway::close);
    }

    @Test
    void twoThousandDevicesFitIntoFiftyRequestsASecond() throws Exception {
        assertAllArrive(new Conditions(2000, 50, 429, 200));
    }

    @ParameterizedTest
    @CsvSource({"2000, 50, 429, 204", "2000, 50, 503, 200", "1000, 25, 429, 200", "1000, 25, 503, 204"})
    void otherLimitsAndStatusesCostNothingEither(int devices, int rate, int refusal, int success) throws Exception {
        assertAllArrive(new Conditions(devices, rate, refusal, success));
    }

    private void assertAllArrive(Conditions conditions) throws Exception {
        start(false, conditions);
        start(true, conditions);
        gateways.forEach(WatchedGateway::awaitReady);
        // The first calls of the API are slow, and would compete with the first messages.
        gateways.forEach(WatchedGateway::noteStatus);

        try (var executor = Executors.newSingleThreadExecutor()) {
            var sending = executor.submit(() -> send(conditions.devices));
            while (!sending.isDone()) {
                gateways.forEach(gateway -> gateway.noteBacklog(sent));
                watchForASecond();
            }
            int all = sending.get();
            for (int i = 0; i < DRAIN_SECONDS && gateways.stream().anyMatch(each -> each.missing(all) > 0); i++) {
                watchForASecond();
            }
        }

        System.out.println(conditions + ", " + sent + " messages");
        for (var gateway : gateways) {
            System.out.println("  " + gateway.describe(sent));
        }
        int backlogMax = BACKLOG_SECONDS_MAX * conditions.devices;
        assertSoftly(softly -> gateways.forEach(gateway -> gateway.assertKeptUp(softly, sent, backlogMax)));
    }

    private void start(boolean spools, Conditions conditions) throws IOException {
        var home = Files.createDirectory(folder.resolve(Integer.toString(gateways.size())));
        var store = LimitedStore.behindNginx(home, conditions.requestRate, conditions.refusal, conditions.success);
        gateways.add(new WatchedGateway(home, spools, store));
    }

    /// Returns how many messages each gateway was sent.
    private int send(int devices) throws IOException {
        try (var crowd = new DeviceCrowd(devices)) {
            long start = Ticker.system().nanos();
            for (int number = 0; number < devices * SENDING_SECONDS; number++) {
                awaitTime(start + TimeUnit.SECONDS.toNanos(number) / devices);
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
