package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.address.BindFailure;
import dev.usher.gateway.testkit.JavaProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TakenPortIT {
    @Test
    @Tag("full")
    void theRefusalNamesTheAddressAndTheFlag(@TempDir Path folder) throws IOException {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var address = "127.0.0.1:" + taken.getLocalPort();
            var words = "gateway --listen 127.0.0.1:0 --to 127.0.0.1:1 --admin " + address;
            try (var gateway =
                    JavaProcess.start(folder.resolve("log"), List.of("-Xmx192m"), Usher.class, words.split(" "))) {

                assertThat(gateway.exitCode(120)).isEqualTo(1);
                assertThat(gateway.output())
                        .contains(address + ": Address already in use (expected: a free port in --admin)");
            }
        }
    }

    @Test
    void theNumberOfAnErrorBecomesWords() {
        assertThat(BindFailure.describe(":514", "--listen", new IOException("bind(..) failed with error(-13)")))
                .contains(":514: Permission denied", "--listen", "CAP_NET_BIND_SERVICE");
        assertThat(BindFailure.describe("a:1", "--listen", new IOException("bind(..) failed with error(-99)")))
                .contains("a:1: not an address of this machine", "--listen");
    }
}
