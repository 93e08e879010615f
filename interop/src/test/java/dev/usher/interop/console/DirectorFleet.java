package dev.usher.interop.console;

import dev.usher.foundation.time.FreePorts;
import dev.usher.interop.ChildJvm;
import dev.usher.interop.PackagedTree;
import dev.usher.membership.app.ManySidecarsProcess;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Runs enrolled Directors of version 1.0.0 for a gateway. Their sidecars share a few JVMs, which stay for later
/// tests: the n-th Director of each call runs in the n-th. So a cluster with TLS needs the Directors of one call
/// (see [ManySidecarsProcess]). *Confined to one thread at a time.*
final class DirectorFleet implements AutoCloseable {

    private final ScratchFolder folder = new ScratchFolder();
    private final List<ChildJvm> processes = new ArrayList<>();
    private final List<FleetDirector> running = new ArrayList<>();
    private final String gateways;
    private final ConsoleApi api;
    private int started;

    DirectorFleet(ConsoleGateway... gateways) throws IOException {
        this.gateways = Stream.of(gateways).map(ConsoleGateway::sidecarEntry).collect(Collectors.joining(", "));
        this.api = gateways[0].api();
    }

    /// Creates a managed cluster with TLS of the Directors `NAME-1` to `NAME-3`, and waits until all are healthy
    /// and present. It demands no token.
    List<FleetDirector> cluster(String name) {
        var directors = managed(name + "-1", name + "-2", name + "-3");
        var members = directors.stream()
                .map(director -> JsonObject.of("name", director.name()))
                .toList();
        api.post("/clusters", """
                {"name": "%s", "type": "managed", "directors": %s, "tls": {"enabled": true},
                 "access": {"tokens": {"enabled": false}}}""".formatted(name, members));
        api.await(
                "/clusters/" + name,
                cluster -> cluster.getInteger("directors_up") == 3
                        && cluster.getJsonObject("quorum").getInteger("have") == 3);
        return directors;
    }

    /// Creates standalone Directors, and waits until they are connected.
    List<FleetDirector> managed(String... names) {
        return createAndConnect("managed", names);
    }

    List<FleetDirector> selfManaged(String... names) {
        return createAndConnect("self_managed", names);
    }

    /// Starts only the sidecar of a Director that exists, for example one created in the console. Does not wait.
    FleetDirector enrol(String name, String enrolmentKey) {
        return startSidecar(name, enrolmentKey, 0, process(0));
    }

    void stopAll() {
        running.forEach(FleetDirector::stopSidecar);
        running.forEach(FleetDirector::stopServer);
        running.clear();
    }

    @Override
    public void close() throws IOException {
        running.forEach(FleetDirector::stopServer);
        processes.forEach(ChildJvm::close);
        folder.close();
    }

    private List<FleetDirector> createAndConnect(String type, String... names) {
        var directors = new ArrayList<FleetDirector>();
        for (var name : names) {
            // Its service, its coordination port, and the next one, which gateways use without TLS.
            int port = FreePorts.reserveConsecutive(3);
            var created = api.post("/directors", """
                    {"name": "%s", "type": "%s", "address": "127.0.0.1", "port": %d, "services": {"http": %d}}
                    """.formatted(name, type, port + 1, port));
            var director = startSidecar(name, created.getString("enrolment_key"), port, process(directors.size()));
            director.startServer();
            directors.add(director);
        }
        directors.forEach(director -> director.awaitConnected(true));
        return directors;
    }

    /// Its updates only write the version into a file; those to 1.0.99 fail.
    private FleetDirector startSidecar(String name, String key, int port, ChildJvm process) {
        var id = "sidecar-" + started++;
        var file = folder.write(id + ".yaml", """
                version: 1
                director: "%1$s"
                data_dir: "%2$s"
                gateways: [%3$s]
                enrolment_key: %4$s
                version_of_director: {command: [cat, "%5$s"]}
                update:
                  driver: command
                  command: [sh, -c, 'test $0 != 1.0.99 && echo $0 > "$1" || ! echo no such package', "{version}", "%5$s"]
                """.formatted(
                        name, folder.resolve(id), gateways, key, folder.write(id + ".version", "1.0.0\n")));
        var director = new FleetDirector(name, port, api, process, file);
        running.add(director);
        director.startSidecar();
        return director;
    }

    private ChildJvm process(int index) {
        if (index == processes.size()) {
            var main = ManySidecarsProcess.class;
            var testClasses = main.getProtectionDomain().getCodeSource().getLocation();
            processes.add(PackagedTree.startSidecarProgram(
                    folder.resolve("sidecars-" + index + ".log"),
                    "-Xmx384m",
                    Path.of(URI.create(testClasses.toString())),
                    main));
        }
        return processes.get(index);
    }
}
