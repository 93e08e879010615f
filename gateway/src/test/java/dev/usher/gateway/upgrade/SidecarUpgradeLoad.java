package dev.usher.gateway.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.RawClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Sends numbered events through the gateway of a [MixedSidecarEstate], and watches its quorum meanwhile.
/// *Confined to the test's thread; Agents and watcher have threads of their own.*
final class SidecarUpgradeLoad implements AutoCloseable {

    private static final String PATH = "/events/";
    private static final long EVENT_INTERVAL_MILLIS = 20;
    private static final long QUORUM_INTERVAL_MILLIS = 100;

    private final MixedSidecarEstate estate;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final List<Future<List<String>>> agents;
    private final Future<Integer> readingsWithoutQuorum;

    SidecarUpgradeLoad(MixedSidecarEstate estate) {
        this.estate = estate;
        this.agents = Stream.of("a", "b")
                .map(agent -> threads.submit(() -> send(agent)))
                .toList();
        this.readingsWithoutQuorum = threads.submit(this::watchQuorum);
    }

    private List<String> send(String agent) throws IOException, InterruptedException {
        var sent = new ArrayList<String>();
        try (var client = RawClient.connect(estate.listenerPort())) {
            while (!stopped.await(EVENT_INTERVAL_MILLIS, TimeUnit.MILLISECONDS)) {
                var path = PATH + agent + sent.size();
                assertThat(client.post(path, "event").status()).as(path).isEqualTo(200);
                sent.add(path);
            }
        }
        return sent;
    }

    private int watchQuorum() throws InterruptedException {
        int lost = 0;
        while (!stopped.await(QUORUM_INTERVAL_MILLIS, TimeUnit.MILLISECONDS)) {
            lost += estate.hasQuorum() ? 0 : 1;
        }
        return lost;
    }

    /// Stops. Each event was answered with 200 and has reached one Director, and the quorum was never lost.
    void assertNothingLost() throws InterruptedException, ExecutionException {
        stopped.countDown();
        var sent = new ArrayList<String>();
        for (var agent : agents) {
            sent.addAll(agent.get());
        }
        var received = estate.directors().stream()
                .flatMap(director -> director.received().stream())
                .map(request -> request.line().split(" ", 3)[1])
                .filter(target -> target.startsWith(PATH));
        assertThat(sent).isNotEmpty();
        assertThat(received.sorted().toList()).isEqualTo(sent.stream().sorted().toList());
        assertThat(readingsWithoutQuorum.get())
                .as(() -> "readings without a quorum\n" + estate.logs())
                .isZero();
    }

    @Override
    public void close() {
        stopped.countDown();
        threads.close();
    }
}
