package dev.usher.membership.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FreePorts;
import dev.usher.membership.config.SidecarClusterSettings;
import dev.usher.membership.config.SidecarConfigDirectorEntry;
import dev.usher.membership.mesh.SidecarToSidecarEncryption;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JoinOrderIT {
    @ParameterizedTest
    @CsvSource({"5, 0, 0", "7, 0, 12", "15, 6, 42", "15, 7, 0"})
    void theLastSidecarWaitsOnlyInALargeClusterWithoutAMajority(int size, int running, int seconds) throws IOException {
        int closed = FreePorts.reserveConsecutive(1);
        try (var open = new ServerSocket(0, size, InetAddress.getLoopbackAddress())) {
            var directors = IntStream.range(0, size)
                    .mapToObj(i -> new SidecarConfigDirectorEntry(
                            "d" + i, "127.0.0.1", i < running ? open.getLocalPort() : closed, Map.of()))
                    .toList();
            var cluster = new SidecarClusterSettings("west", 1, new SidecarToSidecarEncryption.Plaintext(), directors);

            assertThat(JoinOrder.delay(cluster, directors.getLast())).hasSeconds(seconds);
        }
    }
}
