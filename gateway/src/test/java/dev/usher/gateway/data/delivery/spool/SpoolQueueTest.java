package dev.usher.gateway.data.delivery.spool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.spool.SimulatedDisk.Mount;
import dev.usher.gateway.testkit.SeededRuns;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// A queue on a [SimulatedDisk]. Each message is a letter in a batch of its own.
class SpoolQueueTest {
    private static final SpoolOrigin ORIGIN = new SpoolOrigin(IpAddress.v4(1), 1, IpAddress.v4(2), 2, "", "");

    private final FakeTicker time = new FakeTicker();
    private SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(1), time);
    private Mount mount = open();

    @Test
    void nothingOvertakesMessagesFromTheMomentOfTheirRewind() {
        append("ab");
        queue().markDelivered(List.of(read().receipt()));
        pass(10);
        assertThat(queue().messagesAhead(null)).isZero();

        queue().rewind();

        assertThat(queue().messagesAhead(ORIGIN.source())).isOne();
        assertThat(queue().undeliveredMessages()).isOne();
        pass(10);
        assertThat(queue().messagesAhead(ORIGIN.source())).isEqualTo(2);
        assertThat(queue().messagesAhead(IpAddress.v4(9))).isZero();
    }

    @Test
    void itIsNearlyFullFromThreeQuartersOfItsSize() {
        append("abc");
        pass(30);
        long size = mount.spool().status(false).bytes() * 4 / 3;

        mount.spool().resize(size);
        assertThat(queue().isNearlyFull()).isTrue();
        mount.spool().resize(size + 1);
        assertThat(queue().isNearlyFull()).isFalse();
        append("d");
        assertThat(queue().isNearlyFull()).isTrue();
    }

    @Test
    void aKillKeepsWhatWasWritten() {
        append("a");
        pass(30);
        append("b");

        mount.kill();
        pass(30);

        assertThat(stored()).isEqualTo("a");
    }

    @Test
    void aSuccessorWaitsForItsPredecessorAndAPowerFailureKeepsWhatBothSynced() {
        var predecessor = mount;
        append("a");
        pass(30);
        mount = open();
        append("b");
        assertThat(mount.spool().awaitsPredecessor()).isTrue();

        predecessor.close();
        pass(1400);
        assertThat(mount.spool().awaitsPredecessor()).isFalse();
        disk.powerFailure();

        assertThat(stored()).isEqualToIgnoringCase("ab");
    }

    @Test
    void whatWasReadStaysMarkedAlthoughItsCursorCannotBeWritten() {
        onManyDisks(() -> {
            append("a");
            pass(30);
            disk.failWrites(true);

            read();

            assertThat(stored()).isEqualTo("A");
        });
    }

    @Test
    void aCursorIsWrittenWhenTheDiskTakesWritesAgain() {
        append("a");
        var first = read();
        append("b");
        pass(30);
        disk.failWrites(true);
        queue().confirm(List.of(first.receipt()));
        pass(10);

        disk.failWrites(false);
        mount.close();

        assertThat(stored()).isEqualTo("b");
    }

    @Test
    void aPowerFailureKeepsWhatWasReadASecondAgoMarked() {
        onManyDisks(() -> {
            append("a");
            read();
            append("b");

            assertThat(storedAfterSyncAndPowerFailure()).isEqualTo("Ab");
        });
    }

    @Test
    void aPowerFailureDoesNotBringBackWhatWasDeletedASecondAgo() {
        onManyDisks(() -> {
            append("a");
            pass(1400);

            queue().confirm(List.of(read().receipt()));

            assertThat(storedAfterSyncAndPowerFailure()).isEmpty();
        });
    }

    @Test
    void aPowerFailureDoesNotBringBackAPartOfAFailedWrite() {
        onManyDisks(() -> {
            append("a");
            pass(1400);
            disk.failWrites(true);
            append("bcd");
            pass(30);

            disk.failWrites(false);

            assertThat(storedAfterSyncAndPowerFailure()).isEqualToIgnoringCase("abcd");
        });
    }

    @Test
    void theSuccessorOfAKilledProcessSyncsItsFolders() {
        onManyDisks(() -> {
            append("a");
            pass(30);
            mount.kill();

            mount = open();

            assertThat(storedAfterSyncAndPowerFailure()).isEqualToIgnoringCase("a");
        });
    }

    @Test
    void aSuccessorKnowsOfTheLastDatagramsOfItsPredecessorBeforeItReadsTheSockets() {
        mount.spool().whenSocketsAreFree(() -> {});
        pass(10);
        var successor = open().spool();
        var waits = new ArrayList<Boolean>();
        successor.whenSocketsAreFree(() -> waits.add(successor.awaitsPredecessor()));
        append("a");

        mount.spool().releaseSockets();
        pass(15);

        assertThat(waits).containsExactly(true);
    }

    @Test
    void theSegmentThatAFailedWriteBeginsRepeatsTheTemplates() {
        var template =
                new SpoolBatch(ORIGIN, SpoolBatch.Kind.TEMPLATES, 0, false, 0, ByteBuffer.wrap(new byte[] {'t'}));
        append("a", template);
        pass(30);
        disk.failWrites(true);
        append("bc", template);
        pass(30);

        disk.failWrites(false);
        mount.close();

        assertThat(stored()).isEqualTo("tatbc");
    }

    /// Release 0.4.0 begins no segment when the clock is set.
    @Test
    void aSegmentThatEndsBeforeItBeginsSaysNothingAboutThePace() {
        var batch = new SpoolBatch(ORIGIN, SpoolBatch.Kind.LINES, 0, false, 1, ByteBuffer.wrap(new byte[] {'\n'}));
        var later = new SpoolBatch(ORIGIN, SpoolBatch.Kind.LINES, 3_600_000, false, 1, batch.payload());
        queue().append(later, List.of(), () -> {});
        queue().append(batch, List.of(), () -> {});
        mount.close();

        mount = open();

        assertThat(queue().span()).isEqualTo(new ArrivalSpan(0, 2));
    }

    /// What a fault leaves on the disk is random.
    private void onManyDisks(Runnable test) {
        SeededRuns.forAll(100, random -> {
            mount.kill();
            disk = new SimulatedDisk(random, time);
            mount = open();
            test.run();
        });
    }

    private String storedAfterSyncAndPowerFailure() {
        pass(1400);
        disk.powerFailure();
        return stored();
    }

    private Mount open() {
        return disk.open(time, 1 << 20);
    }

    private SpoolQueue queue() {
        return mount.spool().queue("default");
    }

    private void append(String letters, SpoolBatch... templates) {
        letters.chars().forEach(letter -> {
            var payload = ByteBuffer.wrap(new byte[] {(byte) letter, '\n'});
            queue().append(
                            new SpoolBatch(ORIGIN, SpoolBatch.Kind.LINES, 0, false, 1, payload),
                            List.of(templates),
                            () -> {});
        });
    }

    private SpoolChunk read() {
        var chunks = new ArrayList<SpoolChunk>();
        queue().read(true, chunk -> chunks.add(Objects.requireNonNull(chunk)));
        pass(10);
        return chunks.getFirst();
    }

    private void pass(int millis) {
        time.advance(Duration.ofMillis(millis));
    }

    /// In upper case if they were sent before.
    private String stored() {
        var letters = new StringBuilder();
        disk.forEachStored(batch -> {
            char letter = (char) batch.payload().get(0);
            letters.append(batch.sentBefore() ? Character.toUpperCase(letter) : letter);
        });
        return letters.toString();
    }
}
