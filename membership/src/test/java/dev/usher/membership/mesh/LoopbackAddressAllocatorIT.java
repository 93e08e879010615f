package dev.usher.membership.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.ProcessStarts;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("its processes keep the closed sockets of other tests open")
class LoopbackAddressAllocatorIT {

    @Test
    void anAddressStaysFreeAfterItsCheckWhileProcessesStart() throws IOException {
        var first = allocate("checked");

        ProcessStarts.repeatDuring(() -> assertThat(allocate("checked")).isEqualTo(first));
    }

    @Test
    void anAddressWithAListenerIsLeftOut() throws IOException {
        var first = allocate("taken");

        try (var _ = new EchoServer(first, MeshTrafficType.CLIENT.port(), "c")) {
            assertThat(allocate("taken")).isNotEqualTo(first);
        }
    }

    @Test
    void anotherProcessGetsAnotherAddressBeforeEitherListens() throws IOException {
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var other = new ProcessBuilder(java, "-cp", System.getProperty("java.class.path"), OtherProcess.class.getName())
                .start();

        var printed = new String(other.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);

        assertThat(printed).startsWith("127.").isNotEqualTo(allocate("shared").getHostAddress());
    }

    private static InetAddress allocate(String purpose) throws IOException {
        return LoopbackAddressAllocator.allocate(purpose, LoopbackAddressAllocator::checkPortsFree);
    }

    static final class OtherProcess {
        private OtherProcess() {}

        public static void main(String[] arguments) throws IOException {
            System.out.print(allocate("shared").getHostAddress());
        }
    }
}
