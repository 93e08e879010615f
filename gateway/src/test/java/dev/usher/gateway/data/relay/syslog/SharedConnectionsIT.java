package dev.usher.gateway.data.relay.syslog;

import static dev.usher.gateway.testkit.Sockets.connect;
import static dev.usher.gateway.testkit.Sockets.connectFrom;
import static dev.usher.gateway.testkit.Sockets.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.TestGateway;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// TCP Devices on four event loops, and the connections that their Director sees.
class SharedConnectionsIT extends HoldCheckScenario {

    /// The lines of each connection that has had any.
    private final List<List<String>> connections = new CopyOnWriteArrayList<>();

    private final List<Socket> devices = new ArrayList<>();

    @BeforeEach
    void recordConnections() {
        first.serve(socket -> {
            var lines = Collections.synchronizedList(new ArrayList<String>());
            ChangingDirector.read(socket, line -> {
                if (lines.isEmpty()) {
                    connections.add(lines);
                }
                lines.add(line);
            });
        });
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"spread: false | 1 | 4", "share_connections: false | 20 | 20", "source_address: proxy_v1 | 20 | 20"
            })
    void devicesShareConnectionsUnlessTheyMustNot(String key, int least, int most) throws IOException {
        try (var gateway = start(", " + key, 20)) {
            for (var device : devices) {
                write(device, "<13>a\n");
            }

            finish(gateway, 20);

            assertThat(connections).filteredOn(lines -> lines.contains("<13>a")).hasSizeBetween(least, most);
        }
    }

    @Test
    void neitherFramingsNorLinesWithoutAPriorityAreMixedWithOthers() throws IOException {
        var messages = List.of("<13>a\n", "6 <13>b\n", "c\n", "<13>" + "d".repeat(9_000) + "\n");
        try (var gateway = start(", spool: off", 20)) {
            for (int i = 0; i < 20; i++) {
                write(devices.get(i), messages.get(i / 5));
            }

            finish(gateway, 20);

            assertThat(connections).allMatch(lines -> Set.copyOf(lines).size() == 1);
            assertThat(connections).filteredOn(lines -> lines.contains("c")).hasSize(5);
        }
    }

    @Test
    void anEventThatExceedsABatchKeepsItsLines() throws IOException {
        var event = Stream.concat(Stream.of("<13>a"), IntStream.range(0, 3_000).mapToObj("at %090d"::formatted))
                .toList();
        try (var gateway = start(", share_connections: false", 1)) {
            write(devices.getFirst(), String.join("\n", event) + "\n");
            finish(gateway, event.size());

            assertThat(connections.stream().flatMap(List::stream).distinct().toList())
                    .isEqualTo(event);
        }
    }

    @Test
    void aReplayKeepsTheConnectionsOfOneAddressApartOnceTheirEventsHaveMixed() throws IOException {
        try (var gateway = start(SPOOL, 2)) {
            gateway.setHealth("first", DirectorHealth.DOWN);
            var lines = List.of("<13>a", "<13>b", "at a", "at b", "<13>c", "<13>d", "at c", "at d");
            for (int i = 0; i < lines.size(); i++) {
                int spooled = i + 1;
                write(devices.get(i % 2), lines.get(i) + "\n");
                await("it is spooled", () -> gateway.ledger().spooled() == spooled);
            }

            gateway.setHealth("first", DirectorHealth.UP);
            finish(gateway, lines.size());

            assertThat(connections.toString())
                    .contains("<13>c, at c", "<13>d, at d")
                    .doesNotContain("<13>b, at a");
        }
    }

    @Test
    void devicesThatTurnBusyKeepTheirOrder() throws IOException {
        var received = Collections.synchronizedList(new ArrayList<String>());
        first.serve(socket -> ChangingDirector.read(socket, line -> received.add(line.strip())));
        try (var gateway = start(", messages: {resend_window: 256KiB}", 12)) {
            for (int number = 0; number < 300; number++) {
                for (int i = 0; i < 12; i++) {
                    write(devices.get(i), "<" + i + ">" + number + " ".repeat(1_000) + "\n");
                }
            }

            finish(gateway, 3_600);

            for (int i = 0; i < 12; i++) {
                var priority = "<" + i + ">";
                assertThat(received.stream()
                                .filter(line -> line.startsWith(priority))
                                .distinct())
                        .containsExactlyElementsOf(IntStream.range(0, 300)
                                .mapToObj(number -> priority + number)
                                .toList());
            }
        }
    }

    @Test
    @Tag("full")
    void aHarmfulMessageThatLooksUsualCostsNoOtherDeviceAMessage() throws IOException {
        first.serve(socket -> {
            ChangingDirector.read(socket, line -> {
                if (line.equals("<13>poison")) {
                    ConnectionFaults.reset(socket);
                } else if (!socket.isClosed()) {
                    first.lines.add(line);
                }
            });
        });
        try (var gateway = start(", spool: off", 20)) {
            for (int i = 0; i < 20; i++) {
                write(devices.get(i), i == 7 ? "<13>poison\n" : "<13>" + i + "\n");
            }

            await("the others are confirmed", () -> gateway.ledger().confirmed() == 19);

            assertThat(Set.copyOf(first.lines)).hasSize(19);
            gateway.dataPlane().cutAll().join();
            assertThat(gateway.ledger().possiblyLost()).isOne();
        }
    }

    /// The replay of a spool tells Devices apart by their addresses.
    @Test
    @Tag("full")
    void aHarmfulMessageCostsNoOtherAddressAMessageWithASpool() throws IOException {
        first.serve(socket -> ChangingDirector.read(socket, line -> {
            if (line.equals("<13>poison")) {
                ConnectionFaults.reset(socket);
            } else if (!socket.isClosed()) {
                first.lines.add(line);
            }
        }));
        try (var gateway = start(", spool: on", 0)) {
            for (int i = 0; i < 20; i++) {
                devices.add(connectFrom("127.0.0." + (i + 1), gateway.port()));
                write(devices.getLast(), i == 7 ? "<13>poison\n" : "<13>" + i + "\n");
            }

            await("the others have arrived", () -> Set.copyOf(first.lines).size() == 19);

            gateway.dataPlane().cutAll().join();
            assertThat(gateway.ledger().dropped()).isLessThanOrEqualTo(1);
        }
    }

    private TestGateway start(String keys, int count) throws IOException {
        var gateway = options(keys).eventLoops(4).start();
        for (int i = 0; i < count; i++) {
            devices.add(connect(gateway.port()));
        }
        return gateway;
    }

    private void finish(TestGateway gateway, int messages) throws IOException {
        await("all are written", () -> gateway.messages(Count.RELAYED) == messages);
        closeDevices();
        await("all are confirmed", () -> gateway.ledger().confirmed() == messages);
    }

    @AfterEach
    void closeDevices() throws IOException {
        for (var device : devices) {
            device.close();
        }
    }
}
