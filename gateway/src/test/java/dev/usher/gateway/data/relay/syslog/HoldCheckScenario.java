package dev.usher.gateway.data.relay.syslog;

import static dev.usher.gateway.testkit.Sockets.connect;
import static dev.usher.gateway.testkit.Sockets.write;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.data.relay.syslog.ChangingDirector.Service;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.SampleClusters;
import dev.usher.gateway.testkit.ScaledTicker;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.io.TempDir;

/// A gateway that checks whether its syslog Directors hold an empty connection. Its clock runs twice as fast as that of
/// the Directors, and it takes the Directors in turn.
abstract class HoldCheckScenario {
    static final String SPOOL = ", spool: {size: 1MiB}";

    @TempDir
    Path dataDir;

    @AutoClose
    final ChangingDirector first = new ChangingDirector();

    @AutoClose
    final ChangingDirector second = new ChangingDirector();

    /// What proxies do while their collector is down.
    @SuppressWarnings("ImmutableEnumChecker")
    enum Outage {
        READS_AND_CLOSES_AFTER_RETRIES(ChangingDirector.givingUp(Duration.ofMillis(600), true)),
        CLOSES_AT_THE_END_OF_THE_DATA(ChangingDirector.discarding(Duration.ofMillis(600))),
        CLOSES_AT_ONCE(ChangingDirector.givingUp(Duration.ZERO, true)),
        RESETS_AT_ONCE(ChangingDirector.givingUp(Duration.ZERO, false)),
        RESETS_AFTER_RETRIES(ChangingDirector.givingUp(Duration.ofMillis(600), false)),
        RETRIES_FOR_LONG(ChangingDirector.givingUp(Duration.ofSeconds(5), true));

        final Service service;

        Outage(Service service) {
            this.service = service;
        }
    }

    Service resettingAtPoison(AtomicInteger breaks) {
        return socket -> ChangingDirector.read(socket, line -> {
            if (line.equals("poison")) {
                breaks.incrementAndGet();
                ConnectionFaults.reset(socket);
            } else {
                first.lines.add(line);
            }
        });
    }

    /// False for a health check, which the gateway closes at once.
    static boolean isHeldByGateway(Socket socket) throws IOException {
        socket.setSoTimeout(20);
        try {
            return socket.getInputStream().read() >= 0;
        } catch (SocketTimeoutException _) {
            return true;
        } catch (SocketException _) {
            return false;
        }
    }

    EndpointHealth endpoint(TestGateway gateway) {
        return gateway.directorState("first")
                .endpoint(new EndpointHealth.Address(SampleClusters.HTTP, "127.0.0.1", first.port()));
    }

    static void sendOneByOne(TestGateway gateway, int count) throws IOException {
        for (int i = 1; i <= count; i++) {
            int confirmed = i;
            send(gateway, "<13>" + i + "\n");
            await("it is confirmed", () -> gateway.ledger().confirmed() == confirmed);
        }
    }

    static void send(TestGateway gateway, String messages) throws IOException {
        try (var device = connect(gateway.port())) {
            write(device, messages);
        }
    }

    static void awaitOutOfRotation(TestGateway gateway) {
        await(
                "it is out of rotation",
                () -> gateway.directorState("first").healthStatus().reason().contains("cannot hold a connection"));
    }

    static void await(String what, BooleanSupplier condition) {
        Eventually.holds(what, Duration.ofSeconds(40), condition);
    }

    /// Returns a syslog listener for a test that scripts each connection to a Director. It has a spool only if
    /// `settings` names one, because a pause of the machine would otherwise send a message by way of the spool,
    /// and so on another connection than the test expects.
    static String scriptedListener(String settings) {
        return "protocol: tcp, framing: auto" + settings + (settings.contains("spool:") ? "" : ", spool: off");
    }

    TestGateway alone(String settings) {
        return options(settings).start();
    }

    TestGatewayOptions options(String settings) {
        return TestGatewayOptions.with()
                .director("first", first.port())
                .listener(scriptedListener(settings))
                .dataDir(dataDir)
                .ticker(new ScaledTicker(2))
                .eventLoops(2)
                .withHoldChecks();
    }
}
