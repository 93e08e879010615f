package dev.usher.gateway.data.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.Sockets;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import dev.usher.gateway.testkit.UdpPeer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("quick")
@Timeout(60)
class SyslogByOtlpIT {
    private static final String TCP = "protocol: tcp, framing: lf";
    private static final String OTLP = ", director_protocol: otlp_http";

    @AutoClose
    private final OtlpLogReceiver store;

    SyslogByOtlpIT() throws IOException {
        store = new OtlpLogReceiver();
    }

    @Test
    void equalDatagramsArriveWithTheirDeviceAndDifferentTimes() {
        try (var gateway = options("protocol: udp" + OTLP).start();
                var device = new UdpPeer("127.0.0.9", 0)) {
            device.send(gateway, "<13>two\nlines\n");
            device.send(gateway, "<13>two\nlines\n");
            awaitSettled(gateway, 2);

            assertThat(store.texts()).containsExactly("<13>two\nlines", "<13>two\nlines");
            assertThat(store.stored).map(OtlpLogReceiver.Stored::nanos).doesNotHaveDuplicates();
            assertThat(store.stored.getFirst().resource())
                    .containsEntry("client.address", "127.0.0.9")
                    .containsEntry("service.name", "agents");
        }
    }

    @Test
    void aRequestHasThePrefixHeadersAndCompressionOfItsService() throws IOException {
        var cluster =
                "[{name: eu-west, type: pool, directors: [{name: a, address: 127.0.0.1, services: {http: %d}}], services: {http: {path_prefix: /otlp, compression: gzip, host: logs.example, headers: {set: {X-Scope-OrgID: blue}}}}}]"
                        .formatted(store.port());
        try (var gateway =
                TestGatewayOptions.with().listener(TCP + OTLP).clusters(cluster).start()) {
            store.status = texts -> texts.size() > 6000 ? 503 : 200;
            var sent = send(gateway, 10_000);
            awaitSettled(gateway, 10_000);

            assertThat(store.texts()).isEqualTo(sent);
            assertThat(store.lastHead)
                    .startsWith("/otlp/v1/logs ")
                    .contains("[gzip]", "[blue]", "Host=[logs.example]")
                    .doesNotContain("0.0.0.0");
        }
    }

    @Test
    void aClusterThatHashesOnResourcesDoesNotSplitTheExportsOfSyslog() throws IOException {
        var cluster =
                "[{name: eu-west, type: pool, directors: [{name: a, address: 127.0.0.1, services: {http: %d}}], balancing: {policy: consistent_hash, hash_on: resource}}]"
                        .formatted(store.port());
        try (var gateway =
                TestGatewayOptions.with().listener(TCP + OTLP).clusters(cluster).start()) {
            var sent = send(gateway, 3);
            awaitSettled(gateway, 3);

            assertThat(store.texts()).isEqualTo(sent);
            assertThat(gateway.metrics()).doesNotContain("usher_otlp_resources");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {260, 308, 400, 401, 429, 502})
    void messagesWaitWhileTheStatusQuotesTheDirector(int status) throws IOException {
        store.status = _ -> status;
        try (var gateway = options(TCP + OTLP).start()) {
            var sent = send(gateway, 3);
            awaitQuote(gateway, "status_" + status, "not now");

            store.status = _ -> 200;
            awaitSettled(gateway, 3);

            assertThat(store.texts()).containsExactlyInAnyOrderElementsOf(sent);
            assertThat(gateway.messages(Count.POSSIBLY_DUPLICATED)).isGreaterThanOrEqualTo(3);
        }
    }

    /// Two connections fill the queue of the distant Director's port, so that the gateway's own has to wait.
    @ParameterizedTest
    @ValueSource(ints = {1, 6})
    void aSharedRequestThatWaitsForItsConnectionIsSpooledWhole(int eventLoops, @TempDir Path folder)
            throws IOException {
        try (var distant = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var _ = Sockets.connect(distant.getLocalPort());
                var _ = Sockets.connect(distant.getLocalPort());
                var gateway = options(TCP + OTLP + ", spool: {}")
                        .director("distant", distant.getLocalPort())
                        .eventLoops(eventLoops)
                        .dataDir(folder)
                        .start();
                var one = Sockets.connect(gateway.port());
                var other = Sockets.connect(gateway.port())) {
            gateway.setHealth("distant", DirectorHealth.DOWN);
            Sockets.write(one, "<13>first\n");
            awaitSettled(gateway, 1);
            gateway.setHealth("distant", DirectorHealth.UP);
            gateway.setHealth("a", DirectorHealth.DOWN);

            Sockets.write(one, "<13>one\n");
            Sockets.write(other, "<13>other\n");
            ConnectionFaults.await("both are spooled", () -> gateway.ledger().spooled() == 2);

            gateway.setHealth("a", DirectorHealth.UP);
            awaitSettled(gateway, 3);
            assertThat(store.texts()).containsExactlyInAnyOrder("<13>first", "<13>one", "<13>other");
            assertThat(gateway.messages(Count.POSSIBLY_DUPLICATED)).isZero();
        }
    }

    @Test
    void aWebPageIsNoAcknowledgement() throws IOException {
        store.asksToLogIn = true;
        try (var gateway = options(TCP + OTLP).start()) {
            var sent = send(gateway, 3);
            awaitQuote(gateway, "status_200", "<p>Log in");

            store.asksToLogIn = false;
            awaitSettled(gateway, 3);

            assertThat(store.texts()).isEqualTo(sent);
        }
    }

    @Test
    void aBatchIsHalvedAndOnlyTheBadMessageIsGivenUp() throws IOException {
        var offered = new AtomicLong();
        store.status = texts -> {
            offered.addAndGet(texts.size());
            return texts.size() > 20 ? 413 : texts.contains("<13>40") ? 400 : 200;
        };
        try (var gateway = options(TCP + OTLP + ", spool: off").start()) {
            var sent = new ArrayList<>(send(gateway, 100));
            awaitSettled(gateway, 100);

            sent.remove(40);
            assertThat(store.texts()).isEqualTo(sent);
            assertThat(Count.OF_MESSAGES)
                    .map(gateway::messages)
                    .containsExactly(100L, 99L, offered.get() - 100, 0L, 0L, 1L, 0L);
            awaitQuote(gateway, "status_400", "not now");
        }
    }

    @Test
    void aLineThatAFirewallRefusesIsSetAsideAndStaysAfterARestart(@TempDir Path folder) throws IOException {
        store.status = texts -> texts.contains("<13>40") ? 403 : 200;
        try (var gateway = options(TCP + OTLP + ", spool: {}").dataDir(folder).start()) {
            var sent = new ArrayList<>(send(gateway, 100));

            awaitSettled(gateway, 99);
            sent.remove(40);
            assertThat(store.texts()).isEqualTo(sent);
            awaitQuote(gateway, "aside_status_403", "not now");
        }
        try (var gateway = options(TCP + OTLP + ", spool: {}").dataDir(folder).start()) {
            send(gateway, 3);

            awaitSettled(gateway, 3);
            assertThat(gateway.ledger().spooled()).isEqualTo(1);
            assertThat(gateway.ledger().dropped()).isZero();
        }
    }

    @Test
    void aPartialSuccessIsCountedWithItsReasonAndNotRepeated() throws IOException {
        store.rejectedRecords = 2;
        try (var gateway = options(TCP + OTLP).start()) {
            var sent = send(gateway, 5);
            awaitSettled(gateway, 5);

            assertThat(store.texts()).isEqualTo(sent);
            assertThat(gateway.ledger().dropped()).isEqualTo(2);
            awaitQuote(gateway, "records_rejected", "too old");
            assertThat(gateway.dataPlane().overview().findings())
                    .map(each -> each.subject().sender())
                    .contains("127.0.0.1");
        }
    }

    @Test
    void whatWasSpooledForTcpIsReplayedWithItsTimeOfArrival(@TempDir Path folder) throws IOException {
        long before = Ticker.system().epochMillis();
        var sent = spool(TCP, folder);
        long after = Ticker.system().epochMillis();

        try (var gateway = options(TCP + OTLP + ", spool: {}").dataDir(folder).start()) {
            awaitSettled(gateway, sent.size());

            assertThat(store.texts()).isEqualTo(sent);
            assertThat(store.stored)
                    .allSatisfy(each -> assertThat(each.nanos() / 1_000_000).isBetween(before, after));
        }
    }

    @Test
    void whatWasSpooledForOtlpIsReplayedByTcp(@TempDir Path folder) throws IOException {
        var sent = spool(TCP + OTLP, folder);

        try (var collector = new LineCollector();
                var gateway = TestGatewayOptions.with()
                        .director("a", collector.port())
                        .listener(TCP + ", spool: {}")
                        .dataDir(folder)
                        .start()) {
            awaitSettled(gateway, sent.size());

            assertThat(collector.lines()).containsExactlyElementsOf(sent);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void devicesAtOneAddressAreToldApartByTheirCertificates(boolean replayed, @TempDir Path folder) throws IOException {
        var authority = new TestCertificates();
        var options = withClientCertificates(authority, folder);

        try (var gateway = options.start()) {
            gateway.setHealth("a", replayed ? DirectorHealth.DOWN : DirectorHealth.UP);
            for (var name : List.of("fw-1", "fw-2")) {
                var sockets = authority
                        .serverContext(authority.issue(folder, name, name))
                        .getSocketFactory();
                try (var device = sockets.createSocket("127.0.0.1", gateway.port())) {
                    long before = gateway.ledger().received();
                    Sockets.write(device, name + "\n");
                    ConnectionFaults.await("it is read", () -> gateway.ledger().received() > before);
                }
            }
            ConnectionFaults.await(
                    "both are safe",
                    () -> gateway.ledger().spooled() + gateway.ledger().confirmed() == 2);
        }
        try (var gateway = options.start()) {
            awaitSettled(gateway, replayed ? 2 : 0);
        }

        assertThat(store.stored)
                .hasSize(2)
                .allSatisfy(each -> assertThat(each.resource())
                        .containsEntry("usher.certificate_name", each.text())
                        .containsEntry("tls.client.subject", "CN=" + each.text()));
    }

    /// Loki copies the names into each line, adds some attributes, and passes at most 4 MiB to an ingester.
    @Test
    void aLongSubjectCountsForEachRecordOfARequest(@TempDir Path folder) throws IOException {
        var authority = new TestCertificates();
        var name = "fw,OU=%s,O=%<s,L=%<s".formatted("x".repeat(60));
        var sockets =
                authority.serverContext(authority.issue(folder, name, "fw")).getSocketFactory();
        store.status = texts -> texts.size() * (300 + name.length() + 250) > 4 << 20 ? 503 : 200;
        try (var gateway = withClientCertificates(authority, folder).start();
                var device = sockets.createSocket("127.0.0.1", gateway.port())) {
            gateway.setHealth("a", DirectorHealth.DOWN);
            Sockets.write(device, ("x".repeat(300) + "\n").repeat(15_000));
            ConnectionFaults.await("all are spooled", () -> gateway.ledger().spooled() == 15_000);
            gateway.setHealth("a", DirectorHealth.UP);

            awaitSettled(gateway, 15_000);
            assertThat(store.stored.getFirst().resource().get("tls.client.subject"))
                    .hasSizeGreaterThan(name.length());
            assertThat(gateway.messages(Count.POSSIBLY_DUPLICATED)).isZero();
        }
    }

    private TestGatewayOptions withClientCertificates(TestCertificates authority, Path folder) throws IOException {
        var own = authority.issue(folder, "gateway", "localhost");
        var ca = Files.writeString(folder.resolve("ca.crt"), authority.caPem());
        var tls = "tls: {certificates: [{cert_file: %s, key_file: %s}], client_ca_file: %s}"
                .formatted(own.certificate(), own.key(), ca);
        return options(TCP + OTLP + ", spool: {}, " + tls).dataDir(folder);
    }

    private List<String> spool(String listener, Path folder) throws IOException {
        try (var gateway = options(listener + ", spool: {}").dataDir(folder).start()) {
            gateway.setHealth("a", DirectorHealth.DOWN);
            var sent = send(gateway, 50);
            ConnectionFaults.await("all are spooled", () -> gateway.ledger().spooled() == sent.size());
            return sent;
        }
    }

    private TestGatewayOptions options(String listener) {
        return TestGatewayOptions.with().director("a", store.port()).listener(listener);
    }

    private static List<String> send(TestGateway gateway, int count) throws IOException {
        var messages = IntStream.range(0, count).mapToObj(i -> "<13>" + i).toList();
        try (var device = Sockets.connect(gateway.port())) {
            Sockets.write(device, String.join("\n", messages) + "\n");
        }
        return messages;
    }

    private static void awaitSettled(TestGateway gateway, int count) {
        ConnectionFaults.await(
                "all are settled",
                () -> gateway.ledger().confirmed() + gateway.ledger().dropped() == count);
    }

    private static void awaitQuote(TestGateway gateway, String code, String words) {
        var overview = gateway.dataPlane().overview();
        ConnectionFaults.await(code, () -> {
            overview.measureNow();
            return overview.findings().stream()
                    .anyMatch(each -> code.equals(each.subject().code())
                            && words.equals(each.circumstances().quote()));
        });
    }
}
