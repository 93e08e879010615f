package dev.usher.gateway.control.channel;

import dev.usher.foundation.address.TestHostName;
import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.membership.channel.ControlChannelClientSettings.GatewayAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A sidecar whose gateway has a host name.
class NamedGatewayIT {

    @Test
    void aCertificateForOnlyTheAddressIsRejected(@TempDir Path folder) {
        var name = new TestHostName("127.0.0.1");
        var rejected = new AtomicBoolean();
        var logger = Logger.getLogger("dev.usher.membership.channel");
        var handler = new StreamHandler() {
            @Override
            public void publish(LogRecord line) {
                if (getFormatter().formatMessage(line).contains("matching " + name)) {
                    rejected.set(true);
                }
            }
        };
        logger.addHandler(handler);
        try (var control = TestControlChannel.open(folder, "edge-1")) {
            var gateways = List.of(new GatewayAddress(name.toString(), control.port(), control.caFile()));
            var key = control.newEnrolmentKey("director-1");
            try (var _ = RecordingSidecar.withGateways("director-1", folder, key, gateways)) {
                Eventually.holds("the sidecar rejects the certificate", Duration.ofSeconds(30), rejected::get);
            }
        } finally {
            logger.removeHandler(handler);
        }
    }

    @Test
    void aSidecarWithAnotherIntermediateNamesItsFileAndConnectsOnceThatHasTheRoot(@TempDir Path folder)
            throws IOException {
        var name = new TestHostName("127.0.0.1");
        var root = new TestCertificates();
        var trusted = Files.writeString(
                folder.resolve("ca.crt"), new TestCertificates("E5", root, TestCertificates.NOT_AFTER).caPem());
        try (var warnings = CapturedWarnings.of("dev.usher.membership.channel");
                var control = TestControlChannel.open(folder, "edge-1")) {
            control.stop();
            new TestCertificates("E6", root, TestCertificates.NOT_AFTER).issue(folder, "edge-1", name.toString());
            control.start();
            var gateways = List.of(new GatewayAddress(name.toString(), control.port(), trusted));
            try (var sidecar = RecordingSidecar.withGateways(
                    "director-1", folder, control.newEnrolmentKey("director-1"), gateways)) {
                warnings.await("is from no authority in ca_file " + trusted);

                Files.writeString(trusted, root.caPem(), StandardOpenOption.APPEND);
                Eventually.holds("connected", Duration.ofSeconds(30), () -> sidecar.welcomes.get() > 0);
            }
        }
    }

    @Test
    @Tag("soak")
    void aSidecarPassesADeadAddressAndReconnectsWhileLookupsFail(@TempDir Path folder) {
        var name = new TestHostName("127.0.1.3", "127.0.0.1");
        try (var control = TestControlChannel.open(folder, "edge-1")) {
            control.stop();
            new TestCertificates().issue(folder, "edge-1", name.toString());
            control.start();
            var gateways = List.of(new GatewayAddress(name.toString(), control.port(), control.caFile()));
            try (var sidecar = RecordingSidecar.withGateways(
                    "director-1", folder, control.newEnrolmentKey("director-1"), gateways)) {
                Eventually.holds("connected", Duration.ofSeconds(30), () -> sidecar.welcomes.get() > 0);
                name.set();
                ConnectionFaults.await(
                        "a look-up has failed", () -> name.lookup().problem() != null);

                control.stop();
                control.start();

                Eventually.holds("connected again", Duration.ofSeconds(30), () -> sidecar.welcomes.get() > 1);
            }
        }
    }
}
