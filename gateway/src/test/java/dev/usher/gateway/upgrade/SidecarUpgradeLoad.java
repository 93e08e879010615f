package dev.usher.gateway.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.SteadyDevices;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/// Sends numbered requests, syslog lines and datagrams through each gateway of a [MixedSidecarEstate], and never
/// repeats
/// one. *Confined to the test's thread; the senders and the watcher of the quorum have threads of their own.*
final class SidecarUpgradeLoad implements AutoCloseable {

    private static final String PATH = "/events/";
    private static final long EVENT_INTERVAL_MILLIS = 20;
    private static final long QUORUM_INTERVAL_MILLIS = 100;

    private final MixedSidecarEstate estate;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final List<Future<List<String>>> senders = new ArrayList<>();

    SidecarUpgradeLoad(MixedSidecarEstate estate) {
        this.estate = estate;
        var devices = new SteadyDevices(this::isSending);
        for (var gateway : estate.gateways()) {
            senders.add(threads.submit(() -> sendRequests(gateway)));
            senders.add(threads.submit(() -> devices.sendByTcp(gateway.syslogPort())));
            senders.add(threads.submit(() -> devices.sendByUdp(gateway.syslogPort())));
        }
    }

    private boolean isSending() {
        return stopped.getCount() > 0;
    }

    private List<String> sendRequests(MixedEstateGateway gateway) throws IOException, InterruptedException {
        var sent = new ArrayList<String>();
        while (isSending()) {
            try (var client = RawClient.connect(gateway.httpPort())) {
                boolean open = true;
                while (open && !stopped.await(EVENT_INTERVAL_MILLIS, TimeUnit.MILLISECONDS)) {
                    sent.add(PATH + gateway.name() + "/" + sent.size());
                    var reply = client.post(sent.getLast(), "event");
                    assertThat(reply.status()).as(sent.getLast()).isEqualTo(200);
                    open = !reply.field("connection").equals("close");
                }
            }
        }
        return sent;
    }

    /// Runs `steps`, and checks that all gateways see a quorum all the while.
    void assertQuorumDuring(Runnable steps) throws InterruptedException, ExecutionException {
        var ended = new CountDownLatch(1);
        var readingsWithoutQuorum = threads.submit(() -> {
            int lost = 0;
            while (!ended.await(QUORUM_INTERVAL_MILLIS, TimeUnit.MILLISECONDS)) {
                lost += estate.gateways().stream().allMatch(MixedSidecarEstate::hasQuorum) ? 0 : 1;
            }
            return lost;
        });
        try {
            steps.run();
        } finally {
            ended.countDown();
        }
        assertThat(readingsWithoutQuorum.get())
                .as(() -> "readings without a quorum\n" + estate.logs())
                .isZero();
    }

    /// Stops the senders, and checks that each request was answered with 200, and that everything has arrived once.
    void assertNothingLost() throws InterruptedException, ExecutionException {
        stopped.countDown();
        var sent = new ArrayList<String>();
        for (var sender : senders) {
            assertThat(sender.get()).isNotEmpty();
            sent.addAll(sender.get());
        }
        estate.await("all messages have arrived", () -> received().size() >= sent.size());
        assertThat(received()).isEqualTo(sent.stream().sorted().toList());
        System.out.printf("each of %d requests, syslog lines and datagrams arrived once%n", sent.size());
    }

    private List<String> received() {
        return estate.directors().stream()
                .flatMap(director -> director.received(PATH))
                .sorted()
                .toList();
    }

    @Override
    public void close() {
        stopped.countDown();
        threads.close();
    }
}
