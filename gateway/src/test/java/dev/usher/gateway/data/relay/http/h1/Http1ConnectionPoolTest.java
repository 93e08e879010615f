package dev.usher.gateway.data.relay.http.h1;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.address.HostLookup;
import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.data.relay.http.TestRelays;
import dev.usher.gateway.data.relay.http.exchange.DirectorStream;
import dev.usher.gateway.data.relay.http.exchange.HttpEventLoopState;
import dev.usher.gateway.data.relay.http.exchange.UpstreamConnectionPool;
import dev.usher.gateway.data.relay.socket.ConnectFailure;
import dev.usher.gateway.data.relay.socket.UpstreamEndpoint;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// How long idle connections stay, and how long they are reused.
class Http1ConnectionPoolTest implements UpstreamConnectionPool.ConnectCallback {

    private static final int CONNECTIONS_MAX = 70;

    private final FakeTicker ticker = new FakeTicker();
    private final HttpEventLoopState loop = TestRelays.create(ticker, Integer.MAX_VALUE).loop;
    private final EmbeddedChannel tasks = new EmbeddedChannel();
    private final ChannelFactory<Channel> channels = () -> new EmbeddedChannel(false, false);
    private final Http1ConnectionPool pool = new Http1ConnectionPool(
            loop,
            new UpstreamEndpoint(
                    new Bootstrap().disableResolver().group(tasks.eventLoop()).channelFactory(channels),
                    HostLookup.of("127.0.0.1"),
                    1,
                    null),
            new UpstreamConnectionPool.Limits(CONNECTIONS_MAX, Duration.ofSeconds(4)));
    private final List<Http1UpstreamHandler> taken = new ArrayList<>();

    @Test
    void aDirectorThatMayServeFewConnectionsAtOnceIsNotOccupied() {
        use(7);

        pass(4);

        assertThat(pool.connections()).isZero();
    }

    @Test
    void oneExpiredConnectionIsWatchedAndNeverUsedAgain() {
        var first = use(8);

        pass(4);

        assertThat(pool.connections()).isOne();
        assertThat(use(1)).doesNotContainAnyElementsOf(first);
        pool.closeIdle();
        assertThat(pool.connections()).isZero();
    }

    @Test
    void aLimitedNumberStaysForHalfOfTheTimeShown() {
        use(8);
        pass(70);
        assertThat(pool.connections()).isZero();
        use(CONNECTIONS_MAX);

        pass(4);
        assertThat(pool.connections()).isEqualTo(64);
        pass(30);
        assertThat(pool.connections()).isEqualTo(64);

        pass(1);
        assertThat(pool.connections()).isZero();
    }

    @Test
    void aCloseByTheDirectorEndsTheLongerTime() {
        use(8);
        pass(70);

        use(9).getFirst().close();
        pass(4);

        assertThat(pool.connections()).isOne();
    }

    @Test
    void theWatchedConnectionDoesNotCountAsInUse() {
        use(8);
        pass(4);

        assertThat(use(CONNECTIONS_MAX)).hasSize(CONNECTIONS_MAX);
    }

    @Test
    void afterACloseOthersAreReusedForHalfOfItsIdleTime() {
        closeAfter(2_000);

        assertThat(isReusedAfter(999)).isTrue();
        assertThat(isReusedAfter(1_000)).isFalse();
    }

    @Test
    void aLaterCloseOfTheSameDirectorDoesNotLengthenTheTime() {
        closeAfter(2_000);
        closeAfter(2_900);

        assertThat(isReusedAfter(1_000)).isFalse();
    }

    @Test
    void aShortTimeIsNotForgottenWhileTheDirectorKeepsToIt() {
        for (int i = 0; i < 100; i++) {
            closeAfter(2_000);
            pass(60);
        }

        assertThat(isReusedAfter(1_000)).isFalse();
    }

    @Test
    void aRestartShortensTheTimeOnlyUntilAConnectionHasStayedOpen() {
        use(20).forEach(Channel::close);
        assertThat(isReusedAfter(10)).isTrue();
        assertThat(isReusedAfter(500)).isFalse();

        pass(7);

        assertThat(pool.connections()).isZero();
        assertThat(isReusedAfter(3_900)).isTrue();
    }

    @Test
    void afterARestartADirectorWithAShortTimeGetsThatTimeAgain() {
        use(20).forEach(Channel::close);

        for (int i = 0; i < 4; i++) {
            closeAfter(2_000);
        }

        assertThat(isReusedAfter(999)).isTrue();
        assertThat(isReusedAfter(1_000)).isFalse();
    }

    @Test
    void aCloseThatCrossesARequestShowsTheTimeToo() {
        assertThat(isReusedAfter(1_980)).isTrue();

        pool.onClosedUnanswered(taken.getFirst());

        assertThat(isReusedAfter(1_000)).isFalse();
    }

    /// The Director closes one connection when that has been idle for so long.
    private void closeAfter(int millis) {
        var connection = use(1).getFirst();
        for (int passed = 0; passed < millis; passed += 100) {
            ticker.advance(Duration.ofMillis(100));
            pool.closeExpired();
        }
        connection.close();
    }

    private boolean isReusedAfter(int millis) {
        var first = use(1);
        ticker.advance(Duration.ofMillis(millis));
        return use(1).equals(first);
    }

    private List<Channel> use(int count) {
        taken.clear();
        for (int i = 0; i < count; i++) {
            pool.connect(Duration.ofSeconds(1), this);
            tasks.runPendingTasks();
        }
        assertThat(taken).hasSize(count);
        for (var connection : taken) {
            connection.flush();
            connection.release(true);
        }
        return taken.stream().map(Http1UpstreamHandler::channel).toList();
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            ticker.advance(Duration.ofSeconds(1));
            pool.closeExpired();
        }
    }

    @Override
    public void onConnected(DirectorStream stream) {
        taken.add((Http1UpstreamHandler) stream);
    }

    @Override
    public void onConnectFailure(ConnectFailure failure) {
        throw new AssertionError(failure);
    }
}
