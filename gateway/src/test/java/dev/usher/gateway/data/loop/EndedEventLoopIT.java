package dev.usher.gateway.data.loop;

import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.usher.gateway.testkit.TestGatewayOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class EndedEventLoopIT {
    @Test
    void wakingAnEventLoopThatHasEndedIsNoError() throws InterruptedException {
        EventLoopState state;
        try (var gateway = TestGatewayOptions.with().start()) {
            state = gateway.dataPlane().eventLoops().states().getFirst();
        }
        state.eventLoop.terminationFuture().await();

        assertThatNoException().isThrownBy(() -> state.tasks.execute(() -> {}));
    }
}
