package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.systemd.SystemdNotifier;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.app.process.StartupSockets;
import dev.usher.gateway.app.reload.ConfigurationFileWatcher;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.net.SourceFile;
import dev.usher.gateway.data.delivery.spool.SpoolOwner;
import dev.usher.gateway.data.tls.CertificateLoadException;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.TestCertificates;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every part of a gateway sees the configuration of the start, and must not keep its lists in memory.
class FirstListIT {

    @Test
    void theListOfTheStartIsCollectedOnceItIsReplaced(@TempDir Path folder)
            throws IOException, CertificateLoadException {
        var list = Files.writeString(folder.resolve("allowed"), "198.51.100.17\n");
        var gateway = start(writeConfiguration(folder));
        try {
            // A file that the process holds already is not read a second time.
            var first = new WeakReference<>(SourceFile.read(list, false).sources());
            System.gc();
            assertThat(first.refersTo(null)).isFalse();

            Files.writeString(list, "198.51.100.18\n", StandardOpenOption.APPEND);

            ConnectionFaults.await("the first list is collected", () -> {
                gateway.reload().join();
                System.gc();
                return first.refersTo(null);
            });
        } finally {
            gateway.stop();
        }
    }

    private static Gateway start(Path file) throws IOException, CertificateLoadException {
        var configuration = GatewayConfiguration.loadToRun(file).value();
        var sockets = StartupSockets.obtain(configuration, false, SystemdNotifier.fromEnvironment());
        var options = new Gateway.StartOptions(
                new ConfigurationFileWatcher(file),
                configuration,
                sockets,
                (_, _) -> {},
                () -> {},
                true,
                new SpoolOwner("usher", configuration.gateway().dataDir(), file));
        return Gateway.start(options, Ticker.system());
    }

    private static Path writeConfiguration(Path folder) throws IOException {
        var ports = new LocalPorts();
        var certificate = new TestCertificates().issue(folder, "control", "127.0.0.1");
        return Files.writeString(folder.resolve("gateway.yaml"), """
                version: 1
                gateway: {name: it, data_dir: data, shutdown: {ready_delay: 0s}}
                store: {}
                admin: {address: "127.0.0.1:%d"}
                control: {address: "127.0.0.1:%d", tls: {cert_file: "%s", key_file: "%s"}}
                listeners: [{name: in, address: "127.0.0.1:0", target: {cluster: main}}]
                clusters:
                  - name: main
                    directors: ["127.0.0.1:%d"]
                    access: {restriction: {enabled: true, sources_file: allowed}}
                """.formatted(
                ports.findFree(), ports.findFree(), certificate.certificate(), certificate.key(), ports.findFree()));
    }
}
