package dev.usher.foundation.address;

import static dev.usher.foundation.address.TestHostName.parse;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostLookupTest {
    private static final InetAddress A = InetAddress.ofLiteral("127.0.1.1");
    private static final InetAddress B = InetAddress.ofLiteral("127.0.1.2");

    private static final int PORT = 8080;

    private final FakeTicker time = new FakeTicker();
    private final Map<InetAddress, CompletableFuture<String>> attempts = new HashMap<>();
    private final List<String> closed = new ArrayList<>();
    private List<InetAddress> zone = List.of(A);
    private int lookups;

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "::1", "localhost"})
    void resolvesAddressesAndNames(String name) {
        var host = HostLookup.of(name);

        host.firstLookup().join();

        assertThat(host.addresses().getFirst().isLoopbackAddress()).isTrue();
    }

    @Test
    void anInheritedAddressServesUntilTheFirstAnswer() {
        var running = new TestHostName("127.0.1.1");
        var withoutDns = new TestHostName();
        running.lookup().firstLookup().join();

        withoutDns.lookup().inherit(HostLookup.addressesInUse(1_000).getOrDefault(running.toString(), ""));
        running.lookup().inherit("127.0.1.2");

        assertThat(withoutDns.lookup().addresses()).containsExactly(A);
        assertThat(running.lookup().addresses()).containsExactly(A);
    }

    @Test
    void failsForAHostWithoutAddress() {
        zone = List.of();

        assertThat(connect(start(1)).exceptionNow())
                .isInstanceOf(UnknownHostException.class)
                .hasMessage("d.test has no address: silent");
    }

    @Test
    void everyUserOfANameGetsTheSameAddressesAlsoThroughTheJdk() throws IOException {
        var name = new TestHostName("127.0.1.1");
        name.lookup().firstLookup().join();

        assertThat(HostLookup.of(name.toString().toUpperCase(Locale.ROOT))).isSameAs(name.lookup());
        assertThat(InetAddress.getByName(name.toString())).isEqualTo(A);
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "3, 3", "600, 10"})
    void asksAgainAtTheTtlBetweenOneAndTenSeconds(int ttl, int seconds) {
        var host = start(ttl);
        zone = List.of(B);

        time.advance(Duration.ofSeconds(seconds).minusNanos(1));
        assertThat(host.address()).isEqualTo(A);

        time.advance(Duration.ofNanos(1));
        assertThat(host.address()).isEqualTo(B);
    }

    @Test
    void keepsTheLastAnswerForAsLongAsLookupsFail() {
        var host = start(1);
        zone = List.of();

        time.advance(Duration.ofDays(1));
        assertThat(host.address()).isEqualTo(A);
        assertThat(host.problem()).isEqualTo("silent");

        zone = List.of(B);
        time.advance(Duration.ofSeconds(1));
        assertThat(host.address()).isEqualTo(B);
        assertThat(host.problem()).isNull();
    }

    @Test
    void aLongOrRotatedAnswerKeepsTheAddressInUse() {
        var host = start(1);
        zone = parse(
                IntStream.range(0, 100).mapToObj(n -> "127.0.1." + (100 - n)).toArray(String[]::new));

        time.advance(Duration.ofSeconds(1));

        assertThat(host.addresses()).startsWith(A).hasSize(RefreshedHostLookup.ADDRESSES_MAX);
    }

    @Test
    void failuresCauseOneLookupASecond() {
        var host = start(600);

        for (int i = 0; i < 30; i++) {
            var _ = host.onFailure(A, PORT);
            time.advance(Duration.ofMillis(100));
        }

        assertThat(lookups).isEqualTo(1 + 3);
    }

    @Test
    void anAbsentSidecarNeitherBlamesTheAddressNorDelaysTheLookupForTheDirector() {
        var host = start(600);
        var _ = host.onFailure(A, PORT + 1);
        assertThat(host.hasFailed(A)).isFalse();

        zone = List.of(B);
        var _ = host.onFailure(A, PORT);

        assertThat(host.address()).isEqualTo(B);
    }

    @Test
    void aNameThatNobodyReadsIsNotLookedUpUntilSomebodyDoes() {
        var host = start(1);

        time.advance(Duration.ofHours(1));
        assertThat(lookups).isEqualTo(RefreshedHostLookup.UNREAD_LOOKUPS_MAX);
        assertThat(time.pending()).isZero();

        zone = List.of(B);
        assertThat(host.address()).isEqualTo(B);
    }

    @Test
    void aRefusedConnectionGoesOnToTheNewAddressLongBeforeTheTtl() {
        var connection = connect(start(600));
        zone = List.of(B);

        attempt(A).completeExceptionally(new ConnectException());
        attempt(B).complete("b");

        assertThat(connection).isCompletedWithValue("b");
    }

    @Test
    void aSilentAddressGivesWayToOneThatTheNameGetsMeanwhile() {
        var host = start(600);
        host.onConnected(A, PORT, A);
        var connection = connect(host);
        time.advance(Duration.ofSeconds(2));

        zone = List.of(A, B);
        time.advance(Duration.ofSeconds(2));
        attempt(B).complete("b");
        attempt(A).complete("a");

        assertThat(connection).isCompletedWithValue("b");
        assertThat(closed).containsExactly("a");
        assertThat(host.addresses()).containsExactly(B, A);
        assertThat(host.hasFailed(A)).isTrue();
    }

    @Test
    void aSilentSecondAddressDoesNotHideARefusalButIsUsedOnceItAccepts() {
        zone = List.of(A, B);
        var host = start(600);
        var connection = connect(host);

        attempt(A).completeExceptionally(new ConnectException());
        time.advance(Duration.ofMillis(250));
        attempt(B).complete("b");

        assertThat(connection.exceptionNow()).isInstanceOf(ConnectException.class);
        assertThat(closed).containsExactly("b");
        assertThat(host.address()).isEqualTo(B);
    }

    @Test
    void aRefusingSecondAddressDoesNotMakeASilentHostDead() {
        zone = List.of(A, B);
        var connection = connect(start(600));

        time.advance(Duration.ofSeconds(1));
        attempt(B).completeExceptionally(new ConnectException());
        time.advance(Duration.ofSeconds(9));

        assertThat(connection.exceptionNow()).isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void aLookupThatHangsDelaysARefusalByATenthOfASecond() {
        var tasks = new ArrayDeque<Runnable>();
        var host = new RefreshedHostLookup("d.test", source(600), time, tasks::add).start();
        tasks.remove().run();
        var connection = connect(host);

        attempt(A).completeExceptionally(new ConnectException());
        time.advance(Duration.ofMillis(100));

        assertThat(connection.exceptionNow()).isInstanceOf(ConnectException.class);
    }

    private HostLookup start(int ttlSeconds) {
        return new RefreshedHostLookup("d.test", source(ttlSeconds), time, Runnable::run).start();
    }

    private AddressSource source(int ttlSeconds) {
        return (name, _) -> {
            lookups++;
            if (zone.isEmpty()) {
                throw new IOException("silent");
            }
            return new AddressSource.Answer(zone, Duration.ofSeconds(ttlSeconds), name);
        };
    }

    private CompletableFuture<String> attempt(InetAddress address) {
        return Objects.requireNonNull(attempts.get(address));
    }

    private CompletableFuture<String> connect(HostLookup host) {
        return AddressRace.connect(host, Duration.ofSeconds(10), time, new AddressRace.Dialer<String>() {
            @Override
            public int port() {
                return PORT;
            }

            @Override
            public CompletableFuture<String> open(InetAddress address) {
                return attempts.computeIfAbsent(address, _ -> new CompletableFuture<>());
            }

            @Override
            public void close(String connection) {
                closed.add(connection);
            }
        });
    }
}
