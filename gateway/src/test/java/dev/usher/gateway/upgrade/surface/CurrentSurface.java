package dev.usher.gateway.upgrade.surface;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.app.cli.CommandTour;
import dev.usher.gateway.data.relay.http.CauseStatuses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The public surface of this build. Reading it starts a gateway and a sidecar, so the tests of one JVM share it.
///
/// @param lists by the names of their files in a release's folder, without `.txt`
public record CurrentSurface(
        Map<String, SurfaceList> lists,
        ApiDescription api,
        ConfigFormat gatewayConfig,
        ConfigFormat sidecarConfig,
        List<MetricFamily> metrics) {
    /// Holds a failure too, so that the tests after the first do not start the processes again.
    private static @Nullable FutureTask<CurrentSurface> shared;

    /// @param folder an empty one, which is not needed afterwards
    public static synchronized CurrentSurface get(Path folder) throws Exception {
        if (shared == null) {
            shared = new FutureTask<>(() -> read(folder));
            shared.run();
        }
        return shared.get();
    }

    public SurfaceList list(String name) {
        return Objects.requireNonNull(lists.get(name), name);
    }

    /// What needs no process is read while the gateway and the sidecar start.
    private static CurrentSurface read(Path folder) throws Exception {
        try (var gateway = new BusyGateway(newFolder(folder, "gateway"))) {
            var gatewayConfig = ConfigFormat.ofGateway(newFolder(folder, "gateway-config"));
            var results = new CommandResults();
            gateway.startSidecar(results);
            gateway.sendTraffic(results);
            var sidecarConfig = ConfigFormat.ofSidecar(newFolder(folder, "sidecar-config"));
            CommandTour.addResults(newFolder(folder, "commands"), results);
            var api = gateway.api();
            var routes = ApiSurface.of(api);
            Stream.of("/livez", "/readyz", "/metrics")
                    .forEach(path -> routes.add("GET " + path + " (outside the API) " + gateway.status(path)));
            var metrics = gateway.metrics(MetricSurface.declaredNames());
            gateway.addResults(results);
            assertThat(results.commandsNotRun())
                    .as("commands that CommandTour does not run")
                    .isEmpty();
            var lists = Map.of(
                    "api", routes,
                    "api-errors", ApiErrorCodes.list(),
                    "gateway-config", gatewayConfig.list(),
                    "sidecar-config", sidecarConfig.list(),
                    "commands", CommandSurface.list(),
                    "command-results", results.list(),
                    "metrics", MetricSurface.list(metrics),
                    "causes", CauseStatuses.list(),
                    "access-log", AccessLogSurface.list(),
                    "proto", ProtoSurface.list());
            return new CurrentSurface(lists, api, gatewayConfig, sidecarConfig, metrics);
        }
    }

    private static Path newFolder(Path parent, String name) throws IOException {
        return Files.createDirectory(parent.resolve(name));
    }
}
