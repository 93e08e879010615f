package dev.usher.gateway.app.tools;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.app.quickstart.QuickstartDirectory;
import dev.usher.gateway.app.quickstart.QuickstartPorts;
import dev.usher.gateway.app.quickstart.QuickstartProcessDefinition;
import dev.usher.gateway.app.quickstart.QuickstartProvisioner;
import dev.usher.gateway.app.quickstart.SampleDirector;
import dev.usher.gateway.app.warmup.WarmUpListener;
import dev.usher.gateway.app.warmup.WarmUpTraffic;
import dev.usher.gateway.core.config.process.LogSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/// Trains the gateway's AOT cache, which makes later starts fast: runs traffic of each protocol, a quickstart and
/// a command in this process. The quickstart's sidecars run in [SidecarCacheTraining].
///
/// Java writes the cache when the process exits. The launcher runs `usher rehearse` once after a build.
///
/// @param folder for its files
public record ServiceCacheTraining(Path folder) implements Callable<Integer> {

    /// Java records the methods that it compiles, which it does after 256 calls. Those for a new connection run
    /// at least twice in a round, and there are so many rounds for each of the two formats of the access log.
    private static final int ROUNDS = 70;

    private static final Duration DELIVERY_TIME = Duration.ofSeconds(20);

    private static final int ATTEMPTS_MAX = 1200;
    private static final Duration ATTEMPT_PAUSE = Duration.ofMillis(100);

    @Override
    public Integer call() throws Exception {
        var directory = QuickstartDirectory.open(folder);
        // First, since the quickstart would take the processors.
        relayTraffic(folder);
        // So they stay below the ports that Linux gives to outgoing connections, from 32768 on.
        var ports = IntStream.iterate(10_000, offset -> offset + 100)
                .limit(100)
                .mapToObj(QuickstartPorts::new)
                .filter(candidate -> candidate.firstPortInUse() == null)
                .findFirst()
                .orElseThrow();
        System.setProperty("usher.training", "true");
        var configured = SidecarProgress.watch("CONFIGURE to .*: DONE");
        try (var sidecars = SidecarCacheTraining.launch()) {
            var provisioner = new QuickstartProvisioner(
                    ports, directory, number -> sidecars.start(QuickstartProcessDefinition.sidecar(directory, number)));
            QuickstartProcessDefinition.gatewayAndDirectors(ports, directory)
                    .forEach(ServiceCacheTraining::runInThread);
            if (awaitDirectors(provisioner) && configured.await()) {
                sidecars.formCluster();
            }
        }
        Usher.main(new String[] {"validate", directory.gatewayConfigFile().toString()});
        return 0;
    }

    private static boolean awaitDirectors(QuickstartProvisioner provisioner) throws IOException, InterruptedException {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            if (provisioner.advance()) {
                return true;
            }
            Thread.sleep(ATTEMPT_PAUSE);
        }
        return false;
    }

    private static void relayTraffic(Path folder) throws Exception {
        for (var format : LogSettings.Format.values()) {
            new WarmUpTraffic(WarmUpListener.ALL, format, finished -> finished < ROUNDS, DELIVERY_TIME)
                    .run(Files.createTempDirectory(folder, "traffic"), Ticker.system());
        }
    }

    private static void runInThread(QuickstartProcessDefinition definition) {
        var arguments = definition.arguments();
        Thread.ofPlatform().daemon().name(definition.name()).start(() -> {
            if (arguments.getFirst().equals("director")) {
                runDirector(arguments.subList(1, arguments.size()).toArray(String[]::new));
            } else {
                Usher.main(arguments.toArray(String[]::new));
            }
        });
    }

    private static void runDirector(String[] arguments) {
        try {
            SampleDirector.main(arguments);
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("sample Director", e);
        }
    }
}
