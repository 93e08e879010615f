package dev.usher.membership.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.membership.protocol.proto.Heartbeat;
import dev.usher.membership.protocol.proto.MemberKeys;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnrolledKeyTrackerTest {
    private static final Heartbeat CURRENT = Heartbeat.newBuilder()
            .setMemberKeys(MemberKeys.newBuilder().setCurrent(true).putDigests("d1", "new"))
            .build();
    private static final Heartbeat WITHOUT_STORE = Heartbeat.newBuilder()
            .setMemberKeys(MemberKeys.getDefaultInstance())
            .build();
    private static final Heartbeat OF_EARLIER_RELEASE = Heartbeat.getDefaultInstance();

    @TempDir
    private Path folder;

    @Test
    void keysOutlastARestartAndAnOutageOfTheStore() {
        start().onHeartbeat("a", CURRENT);

        var keys = start();
        keys.onHeartbeat("a", WITHOUT_STORE);

        assertThat(keys.memberKeys().refuses("d1", "old")).isTrue();
    }

    @Test
    void keysAreForgottenWhenOnlyGatewaysOfEarlierReleasesRemain() {
        var keys = start();
        keys.onHeartbeat("a", CURRENT);

        keys.onHeartbeat("b", OF_EARLIER_RELEASE);
        assertThat(keys.memberKeys().knows("d1")).isTrue();

        keys.onDisconnected("a");
        keys.onHeartbeat("b", OF_EARLIER_RELEASE);
        assertThat(keys.memberKeys().knows("d1")).isFalse();
    }

    @Test
    void theOwnKeyIsRefusedOnlyWhileNoGatewayAcceptsIt() {
        var keys = start();

        keys.onOwnKeyRefused();
        assertThat(keys.isOwnKeyRefused()).isTrue();

        keys.onConnected("a");
        keys.onOwnKeyRefused();
        keys.onDisconnected("a");
        assertThat(keys.isOwnKeyRefused()).isFalse();
    }

    private EnrolledKeyTracker start() {
        return new EnrolledKeyTracker(folder, Runnable::run);
    }
}
