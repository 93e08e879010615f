package dev.usher.gateway.data.delivery.spool;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.status.SpoolStatus;
import dev.usher.gateway.data.delivery.spool.SpoolRequest.Action;
import dev.usher.gateway.data.delivery.spool.SpoolRequest.State;
import dev.usher.gateway.testkit.ConnectionFaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Retries and discards on real files. Each message is one letter.
class SpoolRequestsIT {
    private static final String MAIN = "default";
    private static final String ASIDE = "default+aside-1";
    private static final IpAddress BAD = IpAddress.v4(1);
    private static final IpAddress GOOD = IpAddress.v4(2);
    private static final String OF_BAD = new QueueName.OfDevice(MAIN, BAD).toString();

    private final FakeTicker time = new FakeTicker();
    private final FailingStorage storage = new FailingStorage();
    private final List<Spool> opened = new ArrayList<>();
    private final SpoolFolder folder;
    private Spool spool;

    SpoolRequestsIT(@TempDir Path dataDir) {
        folder = new SpoolFolder(dataDir.resolve("spool/syslog.tcp"), new ListenerName("syslog"), "tcp");
        spool = open();
    }

    @AfterEach
    void closeSpools() {
        opened.forEach(Spool::close);
    }

    @ParameterizedTest
    @CsvSource({
        "DISCARD_ASIDE, false, cde",
        "DISCARD_ASIDE, true, bcde",
        "DISCARD_BACKLOG, false, ab",
        "DISCARD_BACKLOG, true, abe"
    })
    void aDiscardTakesOnlyWhatItNames(Action action, boolean ofOneDevice, String left) throws IOException {
        append(ASIDE, BAD, "a");
        append(ASIDE, GOOD, "b");
        append(OF_BAD, BAD, "c");
        append(MAIN, BAD, "d");
        append(MAIN, GOOD, "e");
        restart();
        assertThat(stored()).isEqualTo("abcde");

        submit(action, ofOneDevice ? BAD : null);
        await(State.DONE);

        assertThat(stored()).isEqualTo(left);
        var status = spool.status(false);
        assertThat(status.dropped())
                .isEqualTo(5 - left.length())
                .isEqualTo(request().messages());
        assertThat(status)
                .usingRecursiveComparison()
                .comparingOnlyFields("messages", "bytes", "aside", "asideBytes", "oldestArrival")
                .isEqualTo(folder.status(false));
    }

    @Test
    void otherDevicesKeepTheirProgressTheirTemplatesAndTheirOrder() throws IOException {
        var queue = spool.queue(MAIN);
        var templates =
                new SpoolBatch(origin(GOOD), SpoolBatch.Kind.TEMPLATES, 0, false, 0, ISO_8859_1.encode("\0\1T"));
        queue.append(batch(GOOD, "a"), List.of(templates), () -> {});
        var read = new CompletableFuture<SpoolChunk>();
        queue.read(true, chunk -> read.complete(Objects.requireNonNull(chunk)));
        var receipt = read.join().receipt();
        append(MAIN, GOOD, "b");
        append(MAIN, BAD, "c");
        spool.refresh();
        queue.confirm(List.of(receipt));

        submit(Action.DISCARD_BACKLOG, BAD);
        await(State.DONE);

        assertThat(queue.messagesAhead(GOOD)).isOne();
        append(MAIN, BAD, "d");
        restart();
        assertThat(SpoolStoreIT.replay(spool)).isEqualTo("Tbd");
    }

    @Test
    void aDiscardWaitsForTheReplayToEnd() throws IOException {
        var queue = spool.queue(MAIN);
        append(MAIN, BAD, "a");
        queue.replayPermit.acquireUninterruptibly();

        submit(Action.DISCARD_BACKLOG, null);
        assertThat(queue.replaySuspended).isTrue();
        assertThat(stored()).isEqualTo("a");

        queue.replayPermit.release();
        await(State.DONE);
        assertThat(queue.replaySuspended).isFalse();
        assertThat(queue.replayPermit.availablePermits()).isOne();
    }

    @Test
    void aFullDiskFailsARewriteWithoutALoss() throws IOException {
        append(MAIN, BAD, "a");
        append(MAIN, GOOD, "b");
        storage.failsSyncOf = path -> path.endsWith(SegmentFilter.COPY_NAME);

        submit(Action.DISCARD_BACKLOG, BAD);
        await(State.FAILED);

        assertThat(folder.path().resolve(SegmentFilter.COPY_NAME)).doesNotExist();
        assertThat(SpoolStoreIT.replay(spool)).isEqualTo("ab");
    }

    @Test
    void aFullDiskCanBeCleared() throws IOException {
        storage.failsSyncOf = _ -> true;
        append(MAIN, BAD, "a");
        spool.refresh();
        append(MAIN, BAD, "b");

        submit(Action.DISCARD_BACKLOG, null);
        await(State.DONE);

        assertThat(spool.status(false))
                .extracting(SpoolStatus::messages, SpoolStatus::waiting, SpoolStatus::dropped)
                .containsExactly(0L, 0L, 2L);
    }

    @Test
    void aRequestWaitsForATakeoverAndIsNeverTakenLate() throws IOException {
        var predecessor = spool;
        append(MAIN, BAD, "a");
        predecessor.refresh();
        spool = open();
        submit(Action.DISCARD_BACKLOG, null);

        time.advance(SpoolRequest.VALIDITY.plusSeconds(1));
        predecessor.close();
        spool.refresh();
        spool.takeRequests();
        assertThat(request().state()).isEqualTo(State.NEW);

        time.advance(SpoolRequest.SILENCE_MAX);
        spool.takeRequests();
        assertThat(SpoolRequest.findAll(folder.path())).isEmpty();
        assertThat(SpoolStoreIT.replay(spool)).isEqualTo("a");
    }

    @Test
    void aRetryOfOneDeviceLeavesTheOthersOutOnce() throws IOException {
        var queue = spool.queue(ASIDE);
        append(ASIDE, BAD, "a");

        submit(Action.RETRY, BAD);

        assertThat(spool.aside.tryBeginReplay(queue)).isTrue();
        assertThat(spool.aside.isReplayed(queue, BAD)).isTrue();
        assertThat(spool.aside.isReplayed(queue, GOOD)).isFalse();
        spool.aside.endReplay(queue, true);
        assertThat(spool.aside.isReplayed(queue, GOOD)).isTrue();
    }

    @Test
    void aMessageThatMovesOnIsAsideOnlyOnce() {
        append(ASIDE, BAD, "a");
        append(MAIN, GOOD, "b");
        restart();
        var queue = spool.queue(ASIDE);

        spool.sideQueues.move(queue, queue.id.nextAside(), List.of(batch(BAD, "a")));
        spool.refresh();

        assertThat(spool.status(false).aside()).isOne();
    }

    private Spool open() {
        var dataDir = folder.path().resolve("../..");
        var owner = new SpoolOwner("it", dataDir, dataDir.resolve("gateway.yaml"));
        opened.add(
                new Spool(folder, Spool.environment(storage, folder, owner, time, new Random(opened.size())), 1 << 20));
        return opened.getLast();
    }

    private void restart() {
        spool.close();
        spool = open();
    }

    private void append(String queue, IpAddress source, String letter) {
        spool.queue(queue).append(batch(source, letter), List.of(), () -> {});
    }

    private static SpoolBatch batch(IpAddress source, String letter) {
        return new SpoolBatch(
                origin(source), SpoolBatch.Kind.LINES, letter.charAt(0), false, 1, ISO_8859_1.encode(letter + "\n"));
    }

    private static SpoolOrigin origin(IpAddress source) {
        return new SpoolOrigin(source, 7, source, 514, "", "");
    }

    private void submit(Action action, @Nullable IpAddress source) throws IOException {
        spool.refresh();
        Files.createFile(new SpoolRequest(-1, action, source, State.NEW, time.epochMillis(), 0).fileIn(folder.path()));
        spool.takeRequests();
    }

    private void await(State state) {
        ConnectionFaults.await(
                state.name(),
                () -> Arrays.toString(folder.path().toFile().list()).contains(state.name()));
    }

    private SpoolRequest request() throws IOException {
        return SpoolRequest.findAll(folder.path()).getFirst();
    }

    private String stored() throws IOException {
        var letters = new StringBuilder();
        assertThat(folder.forEachBatch(
                        (_, batch) -> letters.append((char) batch.payload().get(0))))
                .isZero();
        return letters.toString();
    }
}
