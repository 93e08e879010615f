package dev.usher.gateway.data.delivery.spool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.status.SpoolBacklog;
import dev.usher.gateway.core.status.SpoolStatus;
import dev.usher.gateway.data.count.SpoolTotals;
import dev.usher.gateway.data.delivery.spool.SimulatedDisk.Mount;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

/// How the targets of a spool share its size and its reserve, on a [SimulatedDisk].
class SpoolReserveTest {
    private static final long SIZE = 400_000;
    private static final long RESERVE = SIZE / 10;
    private static final long MIB = 1 << 20;
    private static final SpoolOrigin ORIGIN = new SpoolOrigin(IpAddress.v4(1), 1, IpAddress.v4(2), 2, "", "");

    /// A target that has room takes a whole batch.
    private static final Offset<Long> TWO_BATCHES = Offset.offset(2400L);

    private final FakeTicker time = new FakeTicker();
    private final SimulatedDisk disk = new SimulatedDisk(new SplittableRandom(1), time);
    private Mount mount = disk.open(time, SIZE);

    @Test
    void oneTargetGetsTheSizeAndItsNeighbourATenthMore() {
        assertThat(fill("down")).isCloseTo(SIZE, TWO_BATCHES);
        assertThat(queue("down").isFull()).isTrue();
        assertThat(queue("neighbour").isFull()).isFalse();

        assertThat(fill("neighbour")).isCloseTo(RESERVE, TWO_BATCHES);

        assertThat(queue("down").hasRoom(false)).isFalse();
        assertThat(queue("third").hasRoom(false)).isFalse();
    }

    @Test
    void twoTargetsThatFillTheSpoolTogetherLeaveTheReserveToAThird() {
        store("first", SIZE * 6 / 10);
        fill("second");

        assertThat(queue("first").hasRoom(false)).isFalse();
        assertThat(fill("third")).isCloseTo(RESERVE, TWO_BATCHES);
    }

    @Test
    void manySmallTargetsShareOneReserve() {
        for (int round = 0; round < 40; round++) {
            for (int i = 0; i < 20; i++) {
                if (queue("target-" + i).hasRoom(false)) {
                    append("target-" + i);
                }
            }
        }

        assertThat(status().bytes()).isCloseTo(SIZE + RESERVE, TWO_BATCHES);
    }

    @Test
    void theReserveEndsAt256MibAndAStopMayWrite256MibMore() {
        var space = new SpoolSpace();
        space.resize(10_240 * MIB);
        space.onDiskMeasured(20_000 * MIB, 20_000 * MIB);
        var down = space.newTarget();
        var neighbour = space.newTarget();
        down.addStored(space.sizeBytes);
        space.publish();

        neighbour.addStored(256 * MIB - 1);
        assertThat(neighbour.hasRoom(false)).isTrue();
        neighbour.addStored(1);
        assertThat(neighbour.hasRoom(false)).isFalse();
        space.publish();

        down.addStored(256 * MIB - 1);
        assertThat(down.hasRoom(true)).isTrue();
        down.addStored(1);
        assertThat(down.hasRoom(true)).isFalse();
    }

    @Test
    void whatLiesInTheReserveTakesNoRoomFromTheLargestTarget() {
        fill("down");
        fill("neighbour");

        freeOneSegment("down");

        assertThat(fill("down")).isCloseTo(SIZE, TWO_BATCHES);
    }

    @Test
    void theNeighbourFreesItsReserveInSmallStepsAndKeepsThatRoom() {
        fill("down");
        long before = fill("neighbour");

        freeOneSegment("neighbour");

        assertThat(before - bytes("neighbour")).isLessThan(RESERVE / 8);
        assertThat(queue("down").hasRoom(false)).isFalse();
        assertThat(queue("neighbour").hasRoom(false)).isTrue();
    }

    @Test
    void aDiskThatIsSmallerThanTheSpoolKeepsAFifthFreeAndStillHasAReserve() {
        disk.storage.capacityBytes = SIZE / 2;
        pass(1100);
        long room = SIZE / 2 * 4 / 5;

        assertThat(fill("down")).isCloseTo(room * 10 / 11, TWO_BATCHES);
        assertThat(fill("neighbour")).isCloseTo(room / 11, TWO_BATCHES);
        assertThat(status().fault()).contains("nearly full");

        disk.storage.capacityBytes = 2 * SIZE;
        pass(1100);
        assertThat(status().fault()).isNull();
        assertThat(fill("down")).isGreaterThan(SIZE - RESERVE);
    }

    @Test
    void evenAStopLeavesATenthOfTheDiskFree() {
        disk.storage.capacityBytes = SIZE / 2;
        pass(1100);

        for (int i = 0; i < 1000 && queue("down").hasRoom(true); i++) {
            append("down");
        }

        assertThat(status().bytes()).isCloseTo(SIZE / 2 * 9 / 10, TWO_BATCHES);
        assertThat(queue("down").takesLastMessages()).isFalse();
    }

    @Test
    void aSmallDiskStillGivesTheWholeSizeAndTheReserve() {
        disk.storage.capacityBytes = 2 * SIZE;
        pass(1100);

        assertThat(fill("down")).isCloseTo(SIZE, TWO_BATCHES);
        assertThat(fill("neighbour")).isCloseTo(RESERVE, TWO_BATCHES);
    }

    @Test
    void aRestartWithASpoolFarAboveItsSizeKeepsAllMessagesAndTheRestOfTheReserve() {
        fill("down");
        store("neighbour", RESERVE / 2);
        store("down", SIZE + 3 * RESERVE);
        long messages = status().messages();

        mount.close();
        mount = disk.open(time, SIZE);

        assertThat(status().messages()).isEqualTo(messages);
        assertThat(queue("down").hasRoom(false)).isFalse();
        assertThat(fill("neighbour")).isCloseTo(RESERVE, TWO_BATCHES);
    }

    @Test
    void aSuccessorCountsWhatItsPredecessorHoldsForEachTarget() {
        fill("down");
        store("neighbour", RESERVE / 2);

        mount = disk.open(time, SIZE);

        assertThat(queue("down").hasRoom(false)).isFalse();
        assertThat(fill("neighbour")).isCloseTo(RESERVE, TWO_BATCHES);
    }

    @Test
    void theRefusedDevicesThatHaveFilledTheSpoolGetNoReserve() {
        var device = new QueueName.OfDevice("down", ORIGIN.source()).toString();
        store(device, SIZE);

        assertThat(queue("down").hasRoom(false)).isFalse();
        assertThat(queue("neighbour").hasRoom(false)).isTrue();
    }

    @Test
    void devicesThatMoveOutOfTheReserveDoNotMakeItGrow() {
        var device = new QueueName.OfDevice("down", ORIGIN.source()).toString();
        store(device, SIZE + RESERVE / 2);
        assertThat(queue("down").hasReserveForUnmovedDevices()).isTrue();

        store(device, SIZE + RESERVE);

        assertThat(queue("down").hasReserveForUnmovedDevices()).isFalse();
        assertThat(queue("neighbour").hasRoom(false)).isFalse();
    }

    @Test
    void aNeighbourKeepsWhatItHasSetAsideUntilItNeedsTheRoomItself() {
        store("neighbour+aside-1", RESERVE / 2);

        assertThat(fill("down")).isCloseTo(SIZE, TWO_BATCHES);
        assertThat(mount.spool().aside.needsRoom()).isFalse();
        assertThat(SpoolBacklog.of(status(), SIZE, null).state()).isEqualTo(SpoolBacklog.State.FULL);

        fill("neighbour");
        assertThat(mount.spool().aside.givesWay(queue("neighbour+aside-1"))).isTrue();
    }

    @Test
    void theTargetThatFillsTheSpoolGivesUpItsOwnMessagesAsideAndNotOlderOnesOfItsNeighbour() {
        store("neighbour+aside-1", RESERVE / 2);
        store("down+aside-1", RESERVE);

        fill("down");

        assertThat(mount.spool().aside.givesWay(queue("down+aside-1"))).isTrue();
    }

    @Test
    void messagesAsideThatExceedTheReserveGiveWayToWaitingOnes() {
        store("neighbour+aside-1", 2 * RESERVE);

        fill("down");

        assertThat(mount.spool().aside.givesWay(queue("neighbour+aside-1"))).isTrue();
    }

    @Test
    void theFiguresOfTheTargetsAddUpToThoseOfTheSpool() {
        append("a");
        append("a");
        append("b");
        append("c");
        freeOneSegment("c");
        queue("b").countDropped(5);

        var targets = mount.spool().totalsByTarget();

        assertThat(targets)
                .extractingByKeys("a", "b", "c")
                .map(SpoolTotals::messages)
                .containsExactly(2L, 1L, 0L);
        assertThat(targets)
                .extractingByKeys("a", "b", "c")
                .map(SpoolTotals::replayed)
                .containsExactly(0L, 0L, 1L);
        assertThat(mount.spool().status(false).dropped()).isEqualTo(5);
        assertThat(bytes("a")).isEqualTo(queue("a").bytes());
        assertThat(bytes("a") + bytes("b")).isEqualTo(status().bytes());
    }

    /// Appends for as long as the queue has room, and returns the bytes of its target.
    private long fill(String name) {
        for (int i = 0; i < 1000 && queue(name).hasRoom(false); i++) {
            append(name);
        }
        return bytes(name);
    }

    /// Appends, with or without room, until the queue has so many bytes.
    private void store(String name, long bytes) {
        while (queue(name).bytes() < bytes) {
            append(name);
        }
    }

    private void append(String name) {
        var payload = ByteBuffer.allocate(1000);
        var batch = new SpoolBatch(ORIGIN, SpoolBatch.Kind.DATAGRAMS, time.epochMillis(), false, 1, payload);
        queue(name).append(batch, List.of(), () -> {});
        pass(30);
    }

    private void freeOneSegment(String name) {
        var chunks = new ArrayList<SpoolChunk>();
        queue(name).read(true, chunk -> chunks.add(Objects.requireNonNull(chunk)));
        pass(10);
        queue(name).confirm(List.of(chunks.getFirst().receipt()));
        pass(10);
    }

    private long bytes(String target) {
        return Objects.requireNonNull(mount.spool().totalsByTarget().get(target))
                .bytes();
    }

    private SpoolStatus status() {
        return mount.spool().status(false);
    }

    private SpoolQueue queue(String name) {
        return mount.spool().queue(name);
    }

    private void pass(int millis) {
        time.advance(Duration.ofMillis(millis));
    }
}
