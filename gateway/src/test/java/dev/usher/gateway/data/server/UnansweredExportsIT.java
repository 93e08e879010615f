package dev.usher.gateway.data.server;

import static dev.usher.gateway.testkit.ConnectionFaults.await;

import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Syslog by OTLP to a Director that leaves the exports of some Devices unanswered. The listener has no spool, whose
/// replay would repeat exports at other moments than the test's timeouts.
@Timeout(60)
class UnansweredExportsIT {
    /// The number of requests that a listener has in flight to one Director.
    private static final int HUNG_DEVICES = 4;

    private final CountDownLatch release = new CountDownLatch(1);
    private final List<RawClient> devices = new ArrayList<>();
    private final StubDirector director = StubDirector.scripted("a", connection -> {
        for (var request = connection.request(); request != null; request = connection.request()) {
            if (request.body().toString().contains("hangs")) {
                release.await();
            }
            connection.ok("");
        }
    });

    @Test
    void devicesThatGetNoAnswerLeaveRoomForTheOthers() throws IOException {
        try (var gateway = TestGatewayOptions.with(director)
                        .listener("protocol: tcp, framing: lf, director_protocol: otlp_http,"
                                + " messages: {confirm_timeout: 200s}, spool: off")
                        .start();
                Closeable _ = this::closeDevices) {
            var neighbour = connect(HUNG_DEVICES, gateway.port()).send("<13>first\n");
            await("the Director works", () -> gateway.ledger().confirmed() == 1);
            for (int device = 0; device < HUNG_DEVICES; device++) {
                connect(device, gateway.port()).send("<13>hangs " + device + "\n");
                awaitExports(device, 1);
                gateway.passSilence(Duration.ofSeconds(40));
            }
            // The timeouts come one by one, so each repeat is an export of its own.
            for (int device = 0; device < HUNG_DEVICES; device++) {
                gateway.passSilence(Duration.ofSeconds(41));
                awaitExports(device, 2);
            }

            neighbour.send("<13>second\n");

            await("the neighbour's message is confirmed", () -> gateway.ledger().confirmed() == 2);
            release.countDown();
            await("all are confirmed", () -> gateway.ledger().confirmed() == 2 + HUNG_DEVICES);
        }
    }

    private RawClient connect(int device, int port) throws IOException {
        devices.add(RawClient.connectFrom("127.0.0." + (10 + device), port));
        return devices.getLast();
    }

    private void awaitExports(int device, int count) {
        await(
                "export " + count + " of Device " + device,
                () -> director.received().stream()
                                .filter(request -> request.body().toString().contains("hangs " + device))
                                .count()
                        >= count);
    }

    private void closeDevices() throws IOException {
        release.countDown();
        for (var device : devices) {
            device.close();
        }
    }
}
