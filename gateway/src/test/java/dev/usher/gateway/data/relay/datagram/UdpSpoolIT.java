package dev.usher.gateway.data.relay.datagram;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.status.LedgerBalance;
import dev.usher.gateway.core.status.SpoolStatus;
import dev.usher.gateway.data.access.OpenFileBudget;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.FlowDatagrams;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// With a spool, what a failed Director may not have read is sent again. Time moves only when a test says so.
@Tag("quick")
class UdpSpoolIT extends UdpFixture {
    @TempDir
    Path dataDir;

    private final ScaledTicker time = new ScaledTicker(0);

    @Test
    void theNextDirectorGetsTheUnreadDatagramsBeforeNewOnes() {
        try (var gateway = start(both("spool: {}"))) {
            device.send(gateway, "1");
            a.await(0);
            gateway.awaitReauthorised();
            assertThat(status(gateway).written() + status(gateway).waiting()).isZero();

            gateway.setHealth("a", DirectorHealth.SILENT);
            device.send(gateway, "2");

            awaitConfirmed(gateway, 2);
            b.await(1);
            assertThat(b.texts()).containsExactly("1", "2");
            assertThat(gateway.messages(Count.POSSIBLY_DUPLICATED)).isOne();
            assertThat(gateway.messages(Count.POSSIBLY_LOST)).isZero();
        }
    }

    @Test
    void whatHasWaitedInMemoryForTheFirstCheckLeavesAtThePaceOfAReplay() {
        var texts = IntStream.range(0, 40).mapToObj(Integer::toString).toList();
        try (var gateway = start(one("session: source").healthUnknown())) {
            texts.forEach(text -> device.send(gateway, text));
            await("all are read", () -> gateway.messages(Count.RECEIVED) == 40);
            gateway.awaitReauthorised();

            gateway.setHealth("a", DirectorHealth.UP);
            a.await(0);
            gateway.awaitReauthorised();

            assertThat(gateway.messages(Count.RELAYED)).isOne();
            await("all are on disk", () -> status(gateway).messages() == 40);
            awaitConfirmed(gateway, 40);
            a.await(39);
            assertThat(a.texts()).isEqualTo(texts);
        }
    }

    @Test
    void aDatagramForAClosedPortEjectsTheLastDirectorAndIsKept() {
        try (var gateway = start(one("session: source"))) {
            a.close();

            device.send(gateway, "refused");

            await("a is ejected", () -> {
                time.skip(Duration.ofMillis(10));
                return !gateway.ejected().isEmpty();
            });
            await("it is spooled", () -> gateway.ledger().equals(new LedgerBalance(1, 0, 0, 1, 0, 0, 0)));
        }
    }

    @Test
    void directorsThatFailOneByOneLeaveAllInTheSpool() {
        try (var gateway = start(both("spool: {}, session: none"))) {
            device.send(gateway, "1");
            device.send(gateway, "2");
            a.await(0);
            b.await(0);

            gateway.markDown("a", RejectionCause.DIRECTOR_RESET);
            b.await(1);
            gateway.markDown("b", RejectionCause.DIRECTOR_RESET);

            await("both are spooled", () -> gateway.ledger().equals(new LedgerBalance(2, 0, 0, 2, 0, 0, 0)));
        }
    }

    @Test
    void templatesOutlastTwoDirectorsThatFailSoonAfterGettingThem() {
        try (var gateway = start(both("spool: {}, flow: ipfix, source_address: none"))) {
            gateway.setHealth("b", DirectorHealth.DOWN);
            device.send(gateway, FlowDatagrams.ipfix(0, 1, FlowDatagrams.set(2, "0100 0001 0008 0004")));
            a.await(0);
            pass(gateway, 4);
            gateway.markDown("a", RejectionCause.DIRECTOR_RESET);
            gateway.setHealth("b", DirectorHealth.UP);
            device.send(gateway, FlowDatagrams.ipfix(0, 1, FlowDatagrams.set(256, "0a000001")));
            b.await(1);

            gateway.markDown("b", RejectionCause.DIRECTOR_RESET);

            assertThat(metric(gateway, "usher_flow_replays_abandoned_total", ""))
                    .isZero();
        }
    }

    @Test
    void aLastDirectorThatHangsGetsNoMoreAndLaterAllSinceItsLastCheck() {
        try (var gateway = start(one("spool: {}"))) {
            device.send(gateway, "read");
            a.await(0);
            pass(gateway, 4);
            device.send(gateway, "1");
            a.await(1);
            gateway.setHealth("a", DirectorHealth.SLOW);
            pass(gateway, 4);

            gateway.setHealth("a", DirectorHealth.SILENT);
            device.send(gateway, "2");
            await("both are spooled", () -> status(gateway).messages() == 2);
            pass(gateway, 1);
            gateway.setHealth("a", DirectorHealth.UP);

            awaitConfirmed(gateway, 3);
            a.await(3);
            assertThat(a.texts()).containsExactly("read", "1", "1", "2");
        }
    }

    @Test
    void onlyWhatMemoryCouldNotKeepCountsAsPossiblyLost() {
        try (var gateway = start(one("spool: {size: 1MiB}"))) {
            for (int i = 0; i < 6; i++) {
                device.send(gateway, Integer.toString(i).repeat(60_000));
                a.await(i);
            }

            gateway.markDown("a", RejectionCause.DIRECTOR_TIMEOUT);

            await("four are spooled", () -> gateway.ledger().equals(new LedgerBalance(6, 0, 0, 4, 2, 0, 2)));
            assertThat(gateway.messages(Count.POSSIBLY_LOST)).isEqualTo(2);
            gateway.setHealth("a", DirectorHealth.UP);
            awaitConfirmed(gateway, 4);
            a.await(9);
            assertThat(a.texts().subList(6, 10)).isEqualTo(a.texts().subList(2, 6));
        }
    }

    @Test
    void aDrainedDirectorThatStopsCausesNoDuplicates() {
        try (var gateway = start(one("spool: {}"))) {
            device.send(gateway, "1");
            a.await(0);
            drain(gateway, "a");
            pass(gateway, 1);

            gateway.markDown("a", RejectionCause.DIRECTOR_RESET);

            assertThat(gateway.ledger()).isEqualTo(new LedgerBalance(1, 1, 0, 0, 0, 0, 0));
        }
    }

    @Test
    void aDatagramThatANewHeaderMakesTooLargeIsGivenUpAlone() {
        try (var gateway = start(one("spool: {}"))) {
            gateway.setHealth("a", DirectorHealth.DOWN);
            device.send(gateway, "x".repeat(65_507));
            device.send(gateway, "small");
            await("both are spooled", () -> status(gateway).messages() == 2);
        }
        try (var gateway = start(one("spool: {}, source_address: proxy_v2"))) {
            awaitConfirmed(gateway, 1);

            assertThat(a.await(0).text()).endsWith("small");
            assertThat(metric(gateway, "usher_refused_total", "body_too_large")).isOne();
            assertThat(gateway.messages(Count.RELAYED)).isOne();
        }
    }

    @Test
    void exportersTakeTurnsWithFewSocketsWhenNoFileIsSpare() {
        var template = FlowDatagrams.set(2, "0100 0001 0008 0004");
        var data = FlowDatagrams.ipfix(0, 1, FlowDatagrams.set(256, "0a000001"));
        var exporters =
                IntStream.range(2, 22).mapToObj(i -> peer("127.0.0." + i, 0)).toList();
        try (var gateway = start(one("spool: {replay_rate: 10000}, flow: ipfix, source_address: none"))) {
            gateway.setHealth("a", DirectorHealth.DOWN);
            exporters.forEach(each -> each.send(gateway, FlowDatagrams.ipfix(0, 1, template)));
            await("the templates are spooled", () -> status(gateway).messages() == 20);
            exporters.forEach(each -> each.send(gateway, data));
            await("the flows are spooled", () -> status(gateway).messages() == 40);
            var files = (OpenFileBudget)
                    assertThat(gateway.dataPlane()).extracting("openFiles").actual();
            IntStream.iterate(1 << 30, count -> count > 0, count -> count / 2).forEach(files::tryTakeFromFirstHalf);

            gateway.setHealth("a", DirectorHealth.UP);

            await("all flows arrive", () -> {
                time.skip(Duration.ofMillis(1));
                return a.received().stream()
                                .filter(each -> Arrays.equals(each.bytes(), data))
                                .count()
                        == 20;
            });
            assertThat(gateway.directorState("a").inFlight()).isEqualTo(8);
            var withTemplate = new HashSet<InetSocketAddress>();
            for (var each : a.received()) {
                assertThat(withTemplate.add(each.sender()) && Arrays.equals(each.bytes(), data))
                        .isFalse();
            }
            awaitConfirmed(gateway, 40);
            files.release(1);
            await("the files are returned", () -> files.tryTakeFromFirstHalf(1));
        }
    }

    private TestGateway start(TestGatewayOptions options) {
        return options.dataDir(dataDir).ticker(time).start();
    }

    /// In steps, as time in which the gateway does not run counts for nothing.
    private void pass(TestGateway gateway, int seconds) {
        for (int i = 0; i < 5 * seconds; i++) {
            time.skip(Duration.ofMillis(200));
            gateway.publish(same -> same);
            gateway.awaitReauthorised();
        }
    }

    private void awaitConfirmed(TestGateway gateway, int count) {
        await(count + " are confirmed", () -> {
            time.skip(Duration.ofMillis(200));
            var ledger = gateway.ledger();
            return ledger.confirmed() == count && ledger.waiting() + ledger.spooled() == 0;
        });
    }

    private static SpoolStatus status(TestGateway gateway) {
        return gateway.dataPlane().spools().statuses().getFirst();
    }
}
