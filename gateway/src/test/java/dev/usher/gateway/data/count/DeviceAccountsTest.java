package dev.usher.gateway.data.count;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.status.DeviceStatus;
import dev.usher.gateway.core.status.ListenerDevices;
import dev.usher.gateway.data.observability.GatewayMeters;
import dev.usher.gateway.data.observability.MetricRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeviceAccountsTest {

    private static final ListenerName SYSLOG = new ListenerName("syslog");
    private static final ClusterName CLUSTER = new ClusterName("west");
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final FakeTicker time = new FakeTicker();
    private final DeviceAccounts accounts = new DeviceAccounts(3, time);

    @Test
    void connectionsOfOneSourceShareAnAccountThatOutlivesThem() {
        var first = accounts.acquire(SYSLOG, IpAddress.v4(1));
        var second = accounts.acquire(SYSLOG, IpAddress.v4(1));
        first.routeTo(CLUSTER, new DirectorName("d-1"));
        first.add(100, 2, time.nanos());
        time.advance(MINUTE);
        second.routeTo(CLUSTER, new DirectorName("d-2"));
        second.add(50, 1, time.nanos());
        long seen = time.epochMillis();

        first.release();
        second.release();
        time.advance(MINUTE);

        assertThat(only())
                .isEqualTo(new DeviceStatus(
                        SYSLOG,
                        IpAddress.v4(1),
                        150,
                        3,
                        0,
                        CLUSTER,
                        new DirectorName("d-2"),
                        seen,
                        null,
                        false,
                        DeviceStatus.Rate.NONE,
                        null,
                        false));
    }

    @Test
    void theRateIsThatOfTheLastSecondsWhateverTheTotal() {
        var account = accounts.acquire(SYSLOG, IpAddress.v4(1));
        account.add(1_000_000, 100_000, time.nanos());
        time.advance(MINUTE);

        for (int i = 0; i < 12; i++) {
            account.add(200, 20, time.nanos());
            time.advance(Duration.ofSeconds(1));
        }

        assertThat(only().rate()).isEqualTo(new DeviceStatus.Rate(20, 200));
    }

    @Test
    void aSourceThatSendsNothingIsNotListedAndKeepsNoRoom() {
        IntStream.range(0, 10)
                .forEach(
                        source -> accounts.acquire(SYSLOG, IpAddress.v4(source)).release());
        accounts.acquire(SYSLOG, IpAddress.v4(10)).add(0, 0, time.nanos());

        assertThat(accounts.read()).containsExactly(new ListenerDevices(SYSLOG, List.of(), 0, 0));
    }

    @Test
    void oneBurstNeverMakesADeviceSilent() {
        sendEvery(1, Duration.ofSeconds(1), 200);

        time.advance(Duration.ofDays(30));

        assertThat(only().silent()).isFalse();
    }

    @Test
    void aDeviceThatSendsInBurstsIsJudgedByTheGapsBetweenThem() {
        for (int burst = 0; burst < 5; burst++) {
            time.advance(Duration.ofMinutes(10).minusSeconds(1));
            sendEvery(1, Duration.ofSeconds(1), 30);
        }

        assertSilentAfter(Duration.ofMinutes(30));
    }

    @Test
    void aBusyDeviceIsSilentAfterAMinuteEvenIfItHadAnOutage() {
        sendEvery(1, Duration.ofSeconds(1), 600);
        sendEvery(1, Duration.ofHours(5), 1);
        sendEvery(1, Duration.ofSeconds(1), 10);

        assertSilentAfter(MINUTE);
    }

    @Test
    void longGapsAreForgottenAfterTwoDays() {
        sendEvery(1, Duration.ofHours(1), 5);

        sendEvery(1, MINUTE, 2 * 24 * 60);

        assertSilentAfter(Duration.ofMinutes(3));
    }

    @Test
    void aWeeklyDeviceKeepsItsUsualGap() {
        sendEvery(1, Duration.ofDays(7), 4);

        for (int week = 0; week < 20; week++) {
            sendEvery(1, Duration.ofDays(7), 1);
            sendEvery(1, Duration.ofSeconds(1), 3);
            assertThat(only().usualGap()).isEqualTo(Duration.ofDays(7));
        }
    }

    @Test
    void forgedSourcesReplaceEachOtherAndNeverASilentDevice() {
        sendEvery(1, MINUTE, 5);
        time.advance(Duration.ofDays(1));

        IntStream.range(100, 1100).forEach(source -> sendEvery(source, Duration.ZERO, 3));

        assertThat(sources()).containsExactlyInAnyOrder(1, 1098, 1099);
        assertThat(accounts.read(SYSLOG).replaced()).isEqualTo(998);
    }

    @Test
    void withoutRoomASourceIsCountedAndOtherListenersAreNotAffected() {
        sendEvery(1, MINUTE, 5);
        sendEvery(2, MINUTE, 5);
        accounts.acquire(SYSLOG, IpAddress.v4(3)).add(1, 1, time.nanos());
        var other = new ListenerName("other");

        sendEvery(4, MINUTE, 1);
        accounts.acquire(other, IpAddress.v4(4)).add(1, 1, time.nanos());

        assertThat(sources()).containsExactlyInAnyOrder(1, 2, 3);
        assertThat(accounts.read(SYSLOG).notTracked()).isEqualTo(1);
        assertThat(accounts.read(other).devices()).hasSize(1);
    }

    @Test
    void aDeviceThatIsGoneForAWeekMakesRoom() {
        IntStream.of(1, 2, 3).forEach(source -> sendEvery(source, MINUTE, 5));

        sendEvery(4, Duration.ofDays(7), 1);

        assertThat(sources()).containsExactlyInAnyOrder(2, 3, 4);
    }

    @Test
    void noCountIsLostBetweenThreads() {
        long now = time.nanos();

        try (var threads = Executors.newFixedThreadPool(4)) {
            for (int thread = 0; thread < 4; thread++) {
                threads.execute(() -> IntStream.range(0, 20_000).forEach(_ -> send(1, now)));
            }
        }

        assertThat(List.of(only().messages(), only().bytes())).containsExactly(80_000L, 800_000L);
        assertThat(only().connections()).isZero();
    }

    @Test
    void metricsCountByListenerAndHaveNoAddress() {
        var meters = new GatewayMeters(accounts);
        var metrics = new MetricRegistry();
        metrics.add(meters);
        meters.listener(SYSLOG).messages();
        meters.listener(new ListenerName("web"));
        sendEvery(1, MINUTE, 5);
        IntStream.of(2, 3, 4).forEach(source -> sendEvery(source, Duration.ofHours(1), 1));

        assertThat(metrics.scrape().lines().filter(line -> line.startsWith("usher_devices")))
                .containsExactlyInAnyOrder(
                        "usher_devices_seen{listener=\"syslog\"} 3.0",
                        "usher_devices_silent{listener=\"syslog\"} 1.0",
                        "usher_devices_not_tracked_total{listener=\"syslog\"} 0.0",
                        "usher_devices_replaced_total{listener=\"syslog\"} 1.0");
    }

    private void assertSilentAfter(Duration gap) {
        time.advance(gap);
        assertThat(only().silent()).isFalse();
        time.advance(Duration.ofNanos(1));
        assertThat(only().silent()).isTrue();
        send(1, time.nanos());
        assertThat(only().silent()).isFalse();
    }

    private void sendEvery(int source, Duration gap, int times) {
        for (int i = 0; i < times; i++) {
            time.advance(gap);
            send(source, time.nanos());
        }
    }

    private void send(int source, long nowNanos) {
        var account = accounts.acquire(SYSLOG, IpAddress.v4(source));
        account.add(10, 1, nowNanos);
        account.release();
    }

    private DeviceStatus only() {
        var devices = accounts.read(SYSLOG).devices();
        assertThat(devices).hasSize(1);
        return devices.getFirst();
    }

    private List<Integer> sources() {
        return accounts.read(SYSLOG).devices().stream()
                .map(device -> (int) device.source().low())
                .toList();
    }
}
