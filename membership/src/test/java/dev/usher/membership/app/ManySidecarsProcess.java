package dev.usher.membership.app;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usher.membership.channel.GrpcControlChannelClient;
import dev.usher.membership.config.ProgramLocator;
import dev.usher.membership.config.SidecarSettings;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;

/// Runs many real sidecars in one JVM, which saves tests the start of a JVM for each. Reads the lines
/// `start DIRECTOR FILE` and `stop DIRECTOR` from standard input, and ends with it.
///
/// The sidecars of one cluster with TLS need different processes, as the mesh's host names are global in a JVM.
public final class ManySidecarsProcess {

    private ManySidecarsProcess() {}

    public static void main(String[] args) throws Exception {
        var sidecars = new HashMap<String, SidecarRuntime>();
        var input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (var line = input.readLine(); line != null; line = input.readLine()) {
            var words = line.split(" ", 3);
            var director = words[1];
            var running = sidecars.remove(director);
            if (running != null) {
                running.stop(Duration.ofSeconds(8));
            }
            if (words[0].equals("start")) {
                var settings = SidecarSettings.read(Path.of(words[2])).value();
                var folder = SidecarDataFolder.open(settings.dataDir(), director);
                var sidecar = new SidecarRuntime(
                        settings,
                        ProgramLocator.beside(Path.of(words[2])),
                        director,
                        GrpcControlChannelClient::open,
                        folder);
                sidecars.put(director, sidecar);
                sidecar.start();
            }
        }
        Runtime.getRuntime().halt(0);
    }
}
