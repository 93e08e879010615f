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

    @TempDir
    private Path folder;

    @Test
    void keysOutlastARestartAndAnOutageOfTheStore() {
        start().onHeartbeat(CURRENT);

        var keys = start();
        keys.onHeartbeat(WITHOUT_STORE);

        assertThat(keys.memberKeys().refuses("d1", "old")).isTrue();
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
