package dev.usher.gateway.estate.net;

import static dev.usher.gateway.estate.net.SharedAddressEstate.LIMIT;
import static dev.usher.gateway.estate.net.SharedAddressEstate.other;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.estate.SchedulingStalls;
import dev.usher.gateway.estate.net.SharedAddressLedger.Protocol;
import dev.usher.gateway.testkit.ExternalProgram;
import dev.usher.gateway.testkit.RawClient;
import io.vertx.core.http.HttpServerRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Tests `docker/keepalived`: the gateway that has the shared address fails under load, and the other one takes over.
/// Prints how long each protocol was not served, and what it lost.
@Isolated("asserts times")
@Tag("soak")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("failures")
class SharedAddressIT {
    private static final Duration PROMISE = Duration.ofSeconds(3);
    private static final Duration READY_DELAY_DEFAULT = Duration.ofSeconds(5);

    private static SharedAddressEstate estate;
    private static SchedulingStalls stalls;

    private SharedAddressLoad load;
    private String master;
    private int firstEvent;

    @BeforeAll
    static void open(@TempDir Path folder) throws Exception {
        stalls = new SchedulingStalls();
        estate = new SharedAddressEstate(folder);
    }

    @AfterAll
    static void close() {
        stalls.close();
        estate.close();
    }

    /// The other gateway gets some events first. Without the start-up cache of an installation, loading the classes for
    /// its first requests takes seconds on a busy machine.
    @BeforeEach
    void startLoad() {
        master = estate.awaitPair();
        try (var warmUp = new SharedAddressLoad(estate, estate.address(other(master)))) {
            estate.awaitServedBy(other(master), estate.ledger.next());
            warmUp.finish();
        }
        int first = estate.ledger.next();
        load = new SharedAddressLoad(estate, SharedAddressEstate.ADDRESS);
        estate.awaitServedBy(master, first);
        firstEvent = estate.ledger.next();
    }

    @AfterEach
    void stopLoad() {
        load.close();
    }

    /// First, as the next test then needs no new gateway.
    @Test
    @Order(1)
    void aFrozenGatewayLosesTheAddressAndDoesNotTakeItBack() {
        freezeAndWake();
    }

    private void freezeAndWake() {
        var gateway = estate.gateway(master);
        Map<Protocol, Long> outages;

        try {
            outages = moveBy(() -> gateway.signal("STOP"), PROMISE);
        } finally {
            gateway.signal("CONT");
        }

        assertThat(estate.awaitPair()).isEqualTo(other(master));
        assertThat(estate.run(master, "curl -s http://127.0.0.1:8480/readyz?verbose"))
                .contains("[+] event_loops_running ok");
        estate.run(SharedAddressEstate.CLIENT, "ip neighbour flush all");
        estate.awaitServedBy(other(master), estate.ledger.next());
        settle("SIGSTOP, then SIGCONT", outages);
    }

    @Test
    @Order(2)
    void aKilledGatewayLosesTheAddress() {
        var outages = moveBy(() -> estate.gateway(master).signal("KILL"), PROMISE);

        estate.gateway(master).kill();
        settle("SIGKILL", outages);
    }

    @Test
    @Order(3)
    void aGatewayThatStopsGivesUpTheAddressFirstAndAnswersTheRequestsThatItHas() throws Exception {
        var gateway = estate.gateway(master);
        try (var waiting = estate.connectHttp();
                var uploading = estate.connectHttp()) {
            var complete = hold(waiting, "ab");
            hold(uploading, "a");

            var outages = moveBy(gateway::terminate, READY_DELAY_DEFAULT);

            assertThat(estate.run(master, "ss -Hltn sport = :8080"))
                    .as("the listener")
                    .isNotBlank();
            complete.response().end("late");
            assertThat(waiting.reply().status()).isEqualTo(200);
            assertThatIOException()
                    .isThrownBy(() -> uploading.send("b").reply())
                    .withMessageContaining("reset");
            settle("SIGTERM", outages);
        } finally {
            gateway.kill();
        }
    }

    @RepeatedTest(2)
    void freezesAgainAndAgain() {
        freezeAndWake();
    }

    /// Nobody can reset the connection of a client that waits for an answer, so its own timeout of 10 s counts.
    @RepeatedTest(2)
    void aMachineThatIsCutOffLosesTheAddress() {
        Map<Protocol, Long> outages;

        try {
            outages = moveBy(() -> estate.network.setLink(master, false), PROMISE.plusSeconds(10));
        } finally {
            estate.network.setLink(master, true);
        }

        assertThat(estate.awaitPair()).isEqualTo(other(master));
        settle("link down", outages);
    }

    @Test
    void theAddressStaysOnABusyMachine(@TempDir Path folder) {
        var before = List.of(estate.states(master), estate.states(other(master)));
        long overflows = directorOverflows();
        var spinners = Stream.generate(() ->
                        ExternalProgram.start(folder, List.of("timeout", "60", "sh", "-c", "while :; do :; done")))
                .limit(3L * Runtime.getRuntime().availableProcessors())
                .toList();

        spinners.forEach(ExternalProgram::exitCode);

        assertThat(List.of(estate.states(master), estate.states(other(master)))).isEqualTo(before);
        settle("busy machine", Map.of());
        assertThat(estate.ledger.totals(Protocol.SYSLOG_TCP, firstEvent).lost()).isZero();
        assertThat(estate.ledger.totals(Protocol.UDP, firstEvent).lost())
                .as("lost datagrams, of which a busy Director may cause some")
                .isLessThanOrEqualTo(directorOverflows() - overflows);
    }

    /// The datagrams that did not fit the Director's receive buffer.
    private static long directorOverflows() {
        var line = estate.run(SharedAddressEstate.DIRECTOR, "nstat -asz UdpRcvbufErrors | grep ^Udp");
        return Long.parseLong(line.split(" +", -1)[1]);
    }

    /// Sends a request with a body of two bytes, or its beginning, and returns it as the Director has it.
    private static HttpServerRequest hold(RawClient client, String body) throws Exception {
        client.send("POST /held HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\n" + body);
        return Objects.requireNonNull(estate.director.held().poll(LIMIT.toSeconds(), TimeUnit.SECONDS));
    }

    /// Returns for each protocol the milliseconds until the other gateway has served its last client. The limit does
    /// not count the time for which this machine ran no thread of the test.
    private Map<Protocol, Long> moveBy(Runnable failure, Duration limit) {
        int first = estate.ledger.next();
        long start = Ticker.system().epochMillis();
        failure.run();
        estate.awaitServedBy(other(master), first);
        var outages = new EnumMap<Protocol, Long>(Protocol.class);
        for (var client : SharedAddressLoad.CLIENTS) {
            long end = estate.ledger.firstCompletionMillis(client, first, estate.address(other(master)));
            outages.merge(client.protocol(), end - start, Math::max);
            assertThat(end - start - stalls.totalMillis(start, end))
                    .as("milliseconds until %s was served again", client)
                    .isLessThan(limit.toMillis());
        }
        return outages;
    }

    /// Ends the load and prints the ledger. Clients that repeat must have lost nothing.
    private void settle(String failure, Map<Protocol, Long> outages) {
        load.finish();
        for (var protocol : Protocol.values()) {
            System.out.printf(
                    "%-22s %-10s served again after %4d ms; %s%n",
                    failure, protocol, outages.getOrDefault(protocol, 0L), estate.ledger.totals(protocol, firstEvent));
        }
        assertThat(estate.ledger.totals(Protocol.HTTP, firstEvent).lost()).isZero();
        assertThat(estate.ledger.totals(Protocol.GRPC, firstEvent).lost()).isZero();
    }
}
