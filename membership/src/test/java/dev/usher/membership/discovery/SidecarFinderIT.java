package dev.usher.membership.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.membership.mesh.SidecarMeshAddress;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Something other than Hazelcast listens on a sidecar's port for clients.
@Tag("quick")
class SidecarFinderIT {

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "silence, ''",
        "a web server, 485454502f312e3120343030",
        "a frame of 2 GiB, f0ffff7f00c0",
        "a frame without content, 0600000000e0",
        "an answer without fields, 0a00000000e001010000"
    })
    void findsNoSidecarAndClosesTheConnection(String kind, String answer) throws Exception {
        try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var sidecar = new SidecarMeshAddress("director-1", "127.0.0.1", listener.getLocalPort() - 1);
            var finder = new SidecarFinder("it", List.of(sidecar), null, Ticker.system());
            listener.setSoTimeout(30_000);

            var found = CompletableFuture.supplyAsync(() -> finder.find(_ -> true), Thread::startVirtualThread);
            try (var socket = listener.accept()) {
                socket.setSoTimeout(30_000);
                socket.getOutputStream().write(HexFormat.of().parseHex(answer));

                assertThat(socket.getInputStream().readAllBytes()).asString().contains("usher-3-it");
            }

            assertThat(found.get(30, TimeUnit.SECONDS)).as(kind).isEmpty();
        }
    }
}
