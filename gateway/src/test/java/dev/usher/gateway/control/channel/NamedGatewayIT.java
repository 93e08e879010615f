package dev.usher.gateway.control.channel;

import dev.usher.foundation.address.TestHostName;
import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.membership.channel.ControlChannelClientSettings.GatewayAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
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
