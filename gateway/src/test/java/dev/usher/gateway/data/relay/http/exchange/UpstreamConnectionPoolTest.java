package dev.usher.gateway.data.relay.http.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.address.TestHostName;
import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.http.TestRelays;
import dev.usher.gateway.data.relay.socket.ConnectFailure;
import dev.usher.gateway.data.relay.socket.UpstreamEndpoint;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.local.LocalChannel;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class UpstreamConnectionPoolTest {

    private final DefaultEventLoop eventLoop = new DefaultEventLoop();

    @AfterEach
    void close() {
        eventLoop.shutdownGracefully(0, 5, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    @Test
    void aHostNameThatCannotBeResolvedIsNotTheDirectorsFault() throws Exception {
        var bootstrap = new Bootstrap().group(eventLoop).channel(LocalChannel.class);
        var name = new TestHostName();
        var pool = TestRelays.create(new FakeTicker(), Integer.MAX_VALUE)
                .newHttp1Pool(
                        new UpstreamEndpoint(bootstrap, name.lookup(), 8080, null),
                        new UpstreamConnectionPool.Limits(1, Duration.ofMinutes(1)));
        var failure = new CompletableFuture<ConnectFailure>();

        eventLoop.execute(() -> pool.connect(Duration.ofSeconds(1), new FailureCallback(failure)));

        assertThat(failure.get(10, TimeUnit.SECONDS))
                .isEqualTo(new ConnectFailure(
                        RejectionCause.OVERLOADED, name + " has no address: no name server answers"));
    }

    private record FailureCallback(CompletableFuture<ConnectFailure> failure)
            implements UpstreamConnectionPool.ConnectCallback {

        @Override
        public void onConnected(DirectorStream stream) {
            failure.completeExceptionally(new AssertionError("connected"));
        }

        @Override
        public void onConnectFailure(ConnectFailure reason) {
            failure.complete(reason);
        }
    }
}
