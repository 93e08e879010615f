package dev.usher.gateway.data.server;

import static dev.usher.gateway.testkit.ConnectionFaults.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.testkit.Sockets;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Syslog by OTLP from 128 Devices on 64 event loops. There is no spool, which would take the waiting messages
/// out of the requests whose sizes are tested.
@Timeout(60)
class ExportsOfManyLoopsIT {
    private static final int DEVICES = 128;
    private static final String LAST = "<13>127";

    private final OtlpLogReceiver store = new OtlpLogReceiver();
    private final List<Socket> devices = new ArrayList<>();
    private final List<List<String>> requests = new CopyOnWriteArrayList<>();
    private final TestGateway gateway = TestGatewayOptions.with()
            .director("a", store.port())
            .listener("protocol: tcp, framing: lf, director_protocol: otlp_http, spool: off")
            .eventLoops(64)
            .start();

    ExportsOfManyLoopsIT() throws IOException {
        while (devices.size() < DEVICES) {
            devices.add(Sockets.connect(gateway.port()));
        }
    }

    @AfterEach
    void close() throws IOException {
        try (store;
                gateway) {
            for (var device : devices) {
                device.close();
            }
        }
    }

    @Test
    void whatWaitsBehindFourRequestsLeavesInOne() throws IOException {
        var sent = sendBehindFourRequests(_ -> 200);

        assertThat(requests).map(List::size).containsExactlyInAnyOrder(1, 1, 1, 1, DEVICES - 4);
        assertThat(store.texts()).containsExactlyInAnyOrderElementsOf(sent);
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 413})
    void aBadMessageCostsTheOtherEventLoopsNothing(int status) throws IOException {
        var sent = sendBehindFourRequests(texts -> texts.contains(LAST) ? status : 200);

        assertThat(store.texts()).containsExactlyInAnyOrderElementsOf(sent.subList(0, DEVICES - 1));
        assertThat(gateway.ledger().dropped()).isOne();
    }

    @Test
    void theRecordsThatAPartialSuccessRejectsCountOnce() throws IOException {
        sendBehindFourRequests(texts -> {
            store.rejectedRecords = texts.contains(LAST) ? 5 : 0;
            return 200;
        });

        assertThat(gateway.ledger().dropped()).isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(ints = {429, 502})
    void allEventLoopsSendAgainAfterAFailure(int status) throws IOException {
        var failed = new AtomicBoolean();
        var sent = sendBehindFourRequests(texts -> texts.contains(LAST) && !failed.getAndSet(true) ? status : 200);

        assertThat(store.texts()).containsExactlyInAnyOrderElementsOf(sent);
        assertThat(gateway.messages(Count.POSSIBLY_DUPLICATED)).isEqualTo(DEVICES - 4);
    }

    @Test
    void devicesThatSendInTurnReuseTheConnections() throws IOException {
        for (int i = 0; i < 8; i++) {
            Sockets.write(devices.get(i), "<13>rare\n");
            awaitSettled(i + 1);
        }

        assertThat(store.connections).hasSizeLessThanOrEqualTo(4);
    }

    @Test
    void eachDeviceKeepsItsOrderInFullRequests() throws IOException {
        store.status = texts -> texts.size() > 6000 ? 503 : 200;
        for (int round = 0; round < 20; round++) {
            for (int device = 0; device < DEVICES; device++) {
                Sockets.write(
                        devices.get(device),
                        "<13>%d %02d\n".formatted(device, round).repeat(20));
            }
        }
        awaitSettled(400 * DEVICES);

        assertThat(store.texts().stream().collect(Collectors.groupingBy(text -> text.substring(0, text.indexOf(' ')))))
                .hasSize(DEVICES)
                .allSatisfy((_, texts) -> assertThat(texts).hasSize(400).isSorted());
    }

    /// Each Device sends one message, and the store answers only when the gateway has read them all.
    private List<String> sendBehindFourRequests(ToIntFunction<List<String>> status) throws IOException {
        var sent = IntStream.range(0, DEVICES).mapToObj(i -> "<13>" + i).toList();
        var allRead = new CompletableFuture<Void>();
        store.status = texts -> {
            allRead.join();
            requests.add(texts);
            return status.applyAsInt(texts);
        };
        try {
            for (int i = 0; i < DEVICES; i++) {
                int count = i + 1;
                Sockets.write(devices.get(i), sent.get(i) + "\n");
                if (count <= 4) {
                    await("it is in flight", () -> gateway.directorState("a").inFlight() == 2 * count);
                }
            }
            await("all are read", () -> gateway.ledger().received() == DEVICES);
            gateway.awaitPeriodicRun();
        } finally {
            allRead.complete(null);
        }
        awaitSettled(DEVICES);
        return sent;
    }

    private void awaitSettled(int count) {
        await(
                "all are settled",
                () -> gateway.ledger().confirmed() + gateway.ledger().dropped() == count);
    }
}
