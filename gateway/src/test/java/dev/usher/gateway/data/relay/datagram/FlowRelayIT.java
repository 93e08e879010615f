package dev.usher.gateway.data.relay.datagram;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static dev.usher.gateway.testkit.FlowDatagrams.ipfix;
import static dev.usher.gateway.testkit.FlowDatagrams.netflow;
import static dev.usher.gateway.testkit.FlowDatagrams.set;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.cluster.RebalanceSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.snapshot.Director.Eligibility;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.UdpPeer;
import dev.usher.gateway.testkit.UdpPeer.Datagram;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Exporters, and the templates that Directors get of them. The hash gives the router to `b`.
@Tag("quick")
class FlowRelayIT extends UdpFixture {
    private static final String TEMPLATE = set(2, "0100 0001 0008 0004");
    private static final String CHANGED = set(2, "0100 0001 000c 0004");
    private static final String DATA = set(256, "0a000001");
    private static final List<Integer> EXPORTERS =
            IntStream.rangeClosed(1, 40).boxed().toList();

    private final UdpPeer router = peer("127.0.0.4", 0);

    @Test
    void eachObservationDomainHasASocketOfItsOwn() {
        try (var gateway = one("flow: auto, source_address: none").start()) {
            router.send(gateway, ipfix(0, 1, TEMPLATE));
            router.send(gateway, ipfix(0, 2, CHANGED));
            router.send(gateway, netflow(0, 0, 1));
            router.send(gateway, ipfix(0, 1, DATA));

            a.await(3);
            assertThat(a.received().stream().map(Datagram::sender).distinct()).hasSize(3);
        }
    }

    @Test
    void theNewDirectorGetsTheTemplatesBeforeTheDataBothWithTheProxyHeader() {
        try (var gateway = both("flow: ipfix, source_address: proxy_v2").start()) {
            router.send(gateway, ipfix(0, 1, TEMPLATE, DATA));
            var header = b.await(0).text().substring(0, 28);

            drain(gateway, "b");
            router.send(gateway, ipfix(1, 1, DATA));

            a.await(1);
            assertThat(a.texts()).allMatch(text -> text.startsWith(header));
            assertThat(a.received())
                    .map(each -> Arrays.copyOfRange(each.bytes(), 28, each.bytes().length))
                    .containsExactly(ipfix(1, 1, TEMPLATE), ipfix(1, 1, DATA));
        }
    }

    @Test
    void aRestartedDirectorGetsTheTemplateThatHoldsForTheDataThatHasWaited() {
        try (var gateway =
                one("flow: ipfix, source_address: none, timeouts: {queue: 1h}").start()) {
            router.send(gateway, ipfix(0, 1, TEMPLATE));
            a.await(0);
            gateway.markDown("a", RejectionCause.DIRECTOR_RESET);
            router.send(gateway, ipfix(0, 1, DATA));
            router.send(gateway, ipfix(1, 1, CHANGED));
            await("all are read", () -> gateway.messages(Count.RECEIVED) == 3);

            gateway.setHealth("a", DirectorHealth.UP);

            a.await(3);
            assertThat(a.received().subList(1, 4))
                    .map(Datagram::bytes)
                    .containsExactly(ipfix(0, 1, TEMPLATE), ipfix(0, 1, DATA), ipfix(1, 1, CHANGED));
        }
    }

    @Test
    void templatesAreRepeatedForADirectorWhoseRestartWentUnnoticed() {
        try (var gateway = one("flow: ipfix, source_address: none, templates: {refresh: 100ms}")
                .start()) {
            router.send(gateway, ipfix(0, 1, TEMPLATE));

            await("the template comes again", () -> {
                router.send(gateway, ipfix(9, 1, DATA));
                return a.received().stream().anyMatch(each -> Arrays.equals(each.bytes(), ipfix(9, 1, TEMPLATE)));
            });
        }
    }

    /// A new gateway has no templates to replay; only the Director that had the exporter before can decode its data.
    @Test
    void everyGatewaySendsAnExporterToTheSameDirectorWhateverComesFirst() {
        try (var gateway = both("flow: ipfix, source_address: none").start()) {
            exportFrom(gateway, EXPORTERS, 1);
        }
        var atA = a.texts();
        try (var gateway = both("flow: ipfix, source_address: none").start()) {
            exportFrom(gateway, EXPORTERS.reversed(), 2);
        }

        assertThat(atA).hasSizeBetween(EXPORTERS.size() / 4, EXPORTERS.size() * 3 / 4);
        assertThat(a.texts().subList(atA.size(), a.texts().size())).containsExactlyInAnyOrderElementsOf(atA);
    }

    @Test
    void anExporterWaitsForTheFirstHealthCheckOfItsDirector() {
        try (var gateway =
                both("flow: ipfix, source_address: none").healthUnknown().start()) {
            gateway.setHealth("a", DirectorHealth.UP);
            router.send(gateway, ipfix(0, 1, DATA));
            await("it is read", () -> gateway.messages(Count.RECEIVED) == 1);
            gateway.awaitReauthorised();

            gateway.setHealth("b", DirectorHealth.UP);

            assertThat(b.await(0).bytes()).isEqualTo(ipfix(0, 1, DATA));
        }
    }

    @Test
    void anExporterReturnsToItsDirectorAfterADrain() {
        var options = both("flow: ipfix, source_address: none")
                .rebalance(new RebalanceSettings(true, 10, Duration.ZERO, Duration.ZERO));
        try (var gateway = options.start()) {
            drain(gateway, "b");
            router.send(gateway, ipfix(0, 1, TEMPLATE));
            a.await(0);

            gateway.changeDirector("b", director -> director.withEligibility(Eligibility.ELIGIBLE, 0));

            await("it has returned", () -> {
                router.send(gateway, ipfix(1, 1, DATA));
                return !b.received().isEmpty();
            });
            assertThat(b.await(0).bytes()).isEqualTo(ipfix(1, 1, TEMPLATE));
        }
    }

    private void exportFrom(TestGateway gateway, List<Integer> exporters, int round) {
        exporters.forEach(number -> peer("127.0.1." + number, 0).send(gateway, ipfix(0, number, DATA)));
        await("all have arrived", () -> a.received().size() + b.received().size() == round * exporters.size());
    }

    @Test
    void anotherProtocolIsRefused() {
        try (var gateway = one("flow: netflow_v9, source_address: none").start()) {
            router.send(gateway, ipfix(0, 1, TEMPLATE));
            router.send(gateway, "");

            awaitRefused(gateway, "bad_request", 2);
            assertThat(metric(gateway, "usher_udp_sessions", "")).isZero();
        }
    }
}
