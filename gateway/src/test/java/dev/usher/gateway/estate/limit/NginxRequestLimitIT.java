package dev.usher.gateway.estate.limit;

import static org.assertj.core.api.SoftAssertions.assertSoftly;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.testkit.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each Device sends a message a second, and nginx allows far fewer requests than there are Devices. Release 0.4.0,
/// which never separates Devices, gets the same messages for comparison.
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
        start(Release.V0_4_0, false, conditions);
        start(Release.V0_4_0, true, conditions);
        var current = List.of(start(null, false, conditions), start(null, true, conditions));
        gateways.forEach(WatchedGateway::awaitReady);
        // The first calls of the API are slow, and would compete with the first messages.
        current.forEach(WatchedGateway::noteStatus);

        try (var executor = Executors.newSingleThreadExecutor()) {
            var sending = executor.submit(() -> send(conditions.devices));
            while (!sending.isDone()) {
                gateways.forEach(gateway -> gateway.noteBacklog(sent));
                watchForASecond(current);
            }
            int all = sending.get();
            for (int i = 0; i < DRAIN_SECONDS && gateways.stream().anyMatch(each -> each.missing(all) > 0); i++) {
                watchForASecond(current);
            }
        }

        System.out.println(conditions + ", " + sent + " messages");
        for (var gateway : gateways) {
            System.out.println("  " + gateway.describe(sent));
        }
        int backlogMax = BACKLOG_SECONDS_MAX * conditions.devices;
        assertSoftly(softly -> current.forEach(gateway -> gateway.assertKeptUp(softly, sent, backlogMax)));
    }

    private WatchedGateway start(@Nullable Release release, boolean spools, Conditions conditions) throws IOException {
        var home = Files.createDirectory(folder.resolve(Integer.toString(gateways.size())));
        var store = LimitedStore.behindNginx(home, conditions.requestRate, conditions.refusal, conditions.success);
        gateways.add(new WatchedGateway(home, release, spools, store));
        return gateways.getLast();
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

    private static void watchForASecond(List<WatchedGateway> watched) {
        long end = Ticker.system().nanos() + TimeUnit.SECONDS.toNanos(1);
        watched.forEach(WatchedGateway::noteStatus);
        awaitTime(end);
    }

    private static void awaitTime(long nanos) {
        Eventually.holds(
                "the next step is due",
                Duration.ofMinutes(1),
                () -> Ticker.system().nanos() - nanos >= 0);
    }
}
