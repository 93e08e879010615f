package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.UdpPeer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("soak")
class UdpToTcpReloadIT {
    private static final String SPOOLED = "usher_ledger_messages{listener=\"logs\",term=\"spooled\"}";

    private final UdpPeer device = new UdpPeer();
    private final List<String> sent = new ArrayList<>();
    private final EdgeGateway gateway;
    private final InetSocketAddress address;

    /// Swallows datagrams for the Directors' TCP port, without an ICMP error.
    private final UdpPeer firewall;

    UdpToTcpReloadIT(@TempDir Path folder) {
        gateway = new EdgeGateway(folder);
        address = new InetSocketAddress(InetAddress.getLoopbackAddress(), gateway.ports.findFree());
        firewall = new UdpPeer("127.0.0.1", gateway.syslogPort);
    }

    @AfterEach
    void close() {
        gateway.close();
        device.close();
        firewall.close();
    }

    @Test
    void aSpoolIsReplayedAfterAReloadHasChangedTheDirectorProtocol() throws IOException {
        startWithoutDirectors();
        spool(1);

        edit(target("udp", "down", "udp"), target("tcp", "one", "syslog"));
        awaitSpooled(0);
        assertThat(gateway.syslogLines).containsExactly("message 0");

        edit(target("tcp", "one", "syslog"), target("tcp", "down", "syslog"));
        spool(1);

        edit(target("tcp", "down", "syslog"), target("udp", "one", "udp"));
        assertThat(gateway.datagrams.await(0).text()).isEqualTo("message 1");
    }

    @Test
    void aRunningReplaySendsNoDatagramToTheNewService() throws IOException {
        beginReplay(50);

        edit(target("udp", "one", "udp"), target("tcp", "one", "syslog"));

        assertAllArrive();
    }

    @Test
    @Tag("soak")
    void aRunningReplaySendsNoDatagramToTheNewPortOfItsService() throws IOException {
        beginReplay(50);

        changeProtocolAndPort();

        assertAllArrive();
    }

    @Test
    @Tag("soak")
    void theReplayOfARenamedListenerSendsNoDatagramToTheNewPort() throws IOException {
        beginReplay(50);

        changeProtocolAndPort("name: logs", "name: renamed");
        edit("name: renamed", "name: logs");

        assertAllArrive();
    }

    @Test
    @Tag("soak")
    void theReplayOfARemovedListenerSendsNoDatagramToAPortOfALaterReload() throws IOException {
        beginReplay(50);

        edit("name: logs", "name: other", target("udp", "one", "udp"), target("udp", "down", "udp"));
        changeProtocolAndPort("name: other", "name: logs", "cluster: down", "cluster: one");

        assertAllArrive();
    }

    @Test
    @Tag("soak")
    void whatWasReplayedIsNotRepeatedAtTheNewPort() throws IOException {
        beginReplay(1);

        changeProtocolAndPort();

        assertAllArrive();
        assertThat(gateway.syslogLines).isEmpty();
    }

    @Test
    @Tag("soak")
    void aPortThatRefusedOneProtocolIsUsedWithTheOther() throws IOException {
        firewall.close();
        startWithoutDirectors();
        edit(target("udp", "down", "udp"), target("udp", "one", "syslog"));
        spoolUntilAllAreEjected("syslog");

        edit("director_protocol: udp", "director_protocol: tcp");
        assertAllArrive();

        try (var udpOnly = new UdpPeer("127.0.0.1", gateway.ports.findFree())) {
            edit("service: syslog", "service: udp", "udp: " + gateway.datagrams.port(), "udp: " + udpOnly.port());
            spoolUntilAllAreEjected("udp");

            edit("director_protocol: tcp", "director_protocol: udp");
            Eventually.holds(
                    "the message arrives",
                    EdgeGateway.LIMIT,
                    () -> udpOnly.texts().contains(sent.getLast()));
        }
    }

    private void changeProtocolAndPort(String... otherEdits) throws IOException {
        var edits = Stream.of(
                "director_protocol: udp",
                "director_protocol: tcp",
                "udp: " + gateway.datagrams.port(),
                "udp: " + gateway.syslogPort);
        edit(Stream.concat(edits, Stream.of(otherEdits)).toArray(String[]::new));
    }

    private void spoolUntilAllAreEjected(String service) {
        spool(1);
        for (var director : List.of("d-1", "d-2", "d-3")) {
            var line = "one/" + director + " is ejected for " + service;
            Eventually.holds(
                    line,
                    EdgeGateway.LIMIT,
                    () -> gateway.process().process().output().contains(line));
        }
    }

    private void startWithoutDirectors() throws IOException {
        gateway.start(
                "",
                "",
                "name: logs, protocol: udp, address: '127.0.0.1:" + address.getPort()
                        + "', spool: {size: 8MiB, replay_rate: 20}, " + target("udp", "one", "udp"));
        var down = "  - {name: down, type: pool, directors: [{name: x, address: 127.0.0.1,"
                + " services: {http: %1$d, udp: %1$d, syslog: %1$d}}]}\n".formatted(gateway.ports.findFree());
        edit("clusters:\n", "clusters:\n" + down, "cluster: one", "cluster: down");
    }

    private void beginReplay(int count) throws IOException {
        startWithoutDirectors();
        spool(count);
        edit("cluster: down", "cluster: one");
        gateway.datagrams.await(0);
    }

    private void spool(int count) {
        for (int i = 0; i < count; i++) {
            sent.add("message " + sent.size());
            device.send(address, sent.getLast());
        }
        awaitSpooled(count);
    }

    private void assertAllArrive() {
        awaitSpooled(0);
        var arrived = new HashSet<>(gateway.syslogLines);
        arrived.addAll(gateway.datagrams.texts());
        assertThat(arrived).containsExactlyInAnyOrderElementsOf(sent);
        assertThat(firewall.texts()).isEmpty();
    }

    private void edit(String... oldAndNew) throws IOException {
        assertThat(gateway.edit(oldAndNew)).isEmpty();
    }

    private static String target(String protocol, String cluster, String service) {
        return "director_protocol: %s, target: {cluster: %s, service: %s}".formatted(protocol, cluster, service);
    }

    private void awaitSpooled(double count) {
        Eventually.holds(
                count + " are spooled",
                EdgeGateway.LIMIT,
                () -> Objects.equals(gateway.process().adminApi().metric(SPOOLED), count));
    }
}
