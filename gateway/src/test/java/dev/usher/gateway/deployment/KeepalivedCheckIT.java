package dev.usher.gateway.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.usher.gateway.testkit.ExternalProgram;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs keepalived's check with the oldest curl that it supports, that of Ubuntu 22.04.
@Tag("full")
class KeepalivedCheckIT {
    private static final Path SCRIPT =
            Path.of("../docker/keepalived/usher-ready").toAbsolutePath();

    @ParameterizedTest
    @CsvSource({"200 200 200, 0", "200 503 200, 0", "200 503 503, 22"})
    void onlyTwoFailuresInARowFailTheCheck(String statuses, String exitCode, @TempDir Path folder) throws IOException {
        var answers = new ConcurrentLinkedQueue<>(List.of(statuses.split(" ")));
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/readyz", exchange -> {
            exchange.sendResponseHeaders(Integer.parseInt(answers.remove()), -1);
            exchange.close();
        });
        server.start();
        try {
            // A busy machine must not look like a gateway that hangs.
            var patient = Files.writeString(
                    folder.resolve("check"), Files.readString(SCRIPT).replace("limit=1.2", "limit=60"));
            var output = ExternalProgram.run(
                    folder,
                    "sh",
                    "-c",
                    "PATH=/opt/usher-tests/curl-7.81/bin:$PATH sh $0 $1; echo $?",
                    patient.toString(),
                    "http://127.0.0.1:" + server.getAddress().getPort());

            assertThat(output).isEqualToIgnoringNewLines(exitCode);
            assertThat(answers).isEmpty();
        } finally {
            server.stop(0);
        }
    }
}
