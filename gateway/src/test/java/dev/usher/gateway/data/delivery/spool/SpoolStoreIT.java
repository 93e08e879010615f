package dev.usher.gateway.data.delivery.spool;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.status.SpoolStatus;
import dev.usher.gateway.data.delivery.spool.SpoolBatch.Kind;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The files of a spool: what outlasts a process, and what damage costs.
class SpoolStoreIT {
    private static final SpoolOrigin ORIGIN = new SpoolOrigin(
            IpAddress.v4(0xc0000201), 40_000, new IpAddress(0x20010db8L << 32, 1), 6514, "logs.example", "à\0\1t");
    private static final long ARRIVAL = 1_700_000_000_000L;

    @TempDir
    Path dataDir;

    private final List<Spool> opened = new ArrayList<>();

    @AfterEach
    void closeSpools() {
        opened.forEach(Spool::close);
    }

    /// The fixture is never written again: it stands for the files on users' disks.
    @Test
    void format1StaysReadable() throws IOException {
        var fixture = SpoolFolder.findAll(Path.of("src/test/resources/spool-format-1"))
                .getFirst();
        var batches = new ArrayList<SpoolBatch>();

        assertThat(fixture.forEachBatch((_, batch) -> batches.add(batch))).isZero();

        assertThat(batches)
                .map(SpoolBatch::kind)
                .containsExactly(Kind.TEMPLATES, Kind.LINES, Kind.OCTET_COUNTED, Kind.DATAGRAMS);
        assertThat(batches).flatMap(SpoolStoreIT::texts).containsExactly("T", "a", "b", "c\nd", "e", "");
        assertThat(batches).map(SpoolBatch::sentBefore).containsExactly(true, false, true, false);
        assertThat(batches).map(SpoolBatch::origin).containsOnly(ORIGIN);
        assertThat(fixture.status(true).messages()).isEqualTo(5);
        assertThat(fixture.status(true).oldestArrival()).isEqualTo(Instant.ofEpochMilli(ARRIVAL));
    }

    @Test
    void aFlippedBitAnywhereCostsAtMostItsBatchWhichIsCounted() throws IOException {
        var file = store("a\nb\n", "c\nd\n", "e\nf\n").file();
        var intact = Files.readAllBytes(file);
        for (int i = 0; i < intact.length; i++) {
            var bytes = intact.clone();
            bytes[i] ^= (byte) (1 << (i % 8));
            Files.write(file, bytes, StandardOpenOption.WRITE);
            var texts = new ArrayList<String>();

            long damaged = folder().forEachBatch((_, batch) -> texts.addAll(texts(batch)));

            assertThat(String.join("", texts) + damaged).as("byte " + i).isIn("abcdef0", "cdef2", "abef2", "abcd2");
        }
    }

    @ParameterizedTest
    @CsvSource({"3, abcd, 0", "10, ab, 2", "100, ab, 2", "150, '', 4", "236, '', 4"})
    void aCutTailCostsItsBatch(int cutBytes, String rest, int damaged) throws IOException {
        try (var file = FileChannel.open(store("a\nb\n", "c\nd\n").file(), StandardOpenOption.WRITE)) {
            file.truncate(file.size() - cutBytes);
        }
        var spool = open();
        append(spool, "z\n");

        assertThat(replay(spool)).isEqualTo(rest + "z");
        assertThat(spool.status(false).damaged()).isEqualTo(damaged);
        assertThat(spool.status(false).messages()).isZero();
        assertThat(SpoolFiles.list(folder().path().resolve("default"))).isEmpty();
    }

    @Test
    void theCursorSparesDuplicatesAndItsLossLosesNothing() throws IOException {
        var spool = open();
        append(spool, "a\n");
        var first = Objects.requireNonNull(read(spool));
        append(spool, "b\n");
        spool.refresh();
        spool.queue("default").confirm(List.of(first.receipt()));
        spool.close();
        assertThat(folder().status(false).messages()).isOne();

        Files.delete(SpoolFiles.segments(folder().path()).getFirst().cursorFile());

        assertThat(Objects.requireNonNull(read(open())).batches())
                .allMatch(SpoolBatch::sentBefore)
                .flatMap(SpoolStoreIT::texts)
                .containsExactly("a", "b");
    }

    @Test
    void aSuccessorReplaysItsOwnMessagesAfterAllOfItsPredecessors() {
        var predecessor = open();
        append(predecessor, "a\n");
        predecessor.refresh();
        var successor = open();
        append(successor, "c\n");
        assertThat(read(successor)).isNull();
        append(predecessor, "b\n");

        predecessor.close();
        successor.refresh();

        assertThat(replay(successor)).isEqualTo("abc");
        assertThat(successor.status(false).adopted()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whatTheDiskRefusesIsReplayedFromMemoryOrWrittenLater(boolean repaired) throws IOException {
        var spool = open();
        var obstacle = Files.createFile(folder().path().resolve("default"));
        append(spool, "a\n");
        spool.refresh();
        assertThat(spool.status(false).fault()).endsWith("default is a file (expected: a folder)");
        assertThat(spool.status(false).waiting()).isOne();
        assertThat(spool.queue("default").hasRoom(true)).isFalse();

        if (repaired) {
            Files.delete(obstacle);
            spool.close();
            spool = open();
        }

        assertThat(replay(spool)).isEqualTo("a");
        assertThat(spool.status(false).waiting()).isZero();
    }

    @Test
    void aSegmentOfANewerFormatIsKeptAndReported() throws IOException {
        var file = store("a\n").file();
        var bytes = ByteBuffer.wrap(Files.readAllBytes(file)).putInt(8, 2);
        Files.write(file, bytes.putInt(20, SegmentFormat.checksum(bytes, 0, 20)).array());
        var spool = open();
        append(spool, "b\n");

        assertThat(replay(spool)).isEqualTo("b");
        assertThat(spool.status(false).fault()).contains("format 2 (expected: 1");
        assertThat(file).exists();
    }

    @ParameterizedTest
    @CsvSource({"1, 1000000, '', abc", "300, 1000000, bc, a", "1, 100, bc, a"})
    void anUnreadableSegmentHoldsLaterOnesBackWhileTimeAndRoomLast(int checks, int size, String before, String after)
            throws IOException {
        var file = store("a\n").file();
        store("b\n");
        var aside = Files.move(file, dataDir.resolve("aside"));
        Files.createSymbolicLink(file, file);
        var spool = open();
        append(spool, "c\n");
        spool.resize(size);
        IntStream.range(0, checks).forEach(_ -> spool.refresh());
        assertThat(replay(spool)).isEqualTo(before);
        assertThat(spool.status(false).fault()).contains(file.toString());

        Files.move(aside, file, StandardCopyOption.ATOMIC_MOVE);
        spool.refresh();

        assertThat(replay(spool)).isEqualTo(after);
    }

    @Test
    void aCursorThatCannotBeReadHoldsNoMessagesBack() throws IOException {
        var cursor = store("a\n").cursorFile();
        Files.delete(cursor);
        Files.createDirectory(cursor);

        assertThat(replay(open())).isEqualTo("a");
    }

    @Test
    void aDeletedLockFileDoesNotGiveLiveSegmentsToASuccessor() throws IOException {
        var predecessor = open();
        Files.delete(folder().path().resolve("lock"));
        append(predecessor, "a\n");
        predecessor.refresh();
        var successor = open();
        append(predecessor, "b\n");
        predecessor.close();
        successor.refresh();

        assertThat(replay(successor)).isEqualTo("ab");
    }

    @Test
    void theLargestMessagesFit() {
        var large = "x".repeat(1 << 20);
        store("a\n", large + "\n", "b\n");

        assertThat(replay(open())).isEqualTo("a" + large + "b");
    }

    @Test
    void onlyTheOwnerCanRead() throws IOException {
        store("a\n");

        try (var paths = Files.walk(dataDir.resolve("spool"))) {
            for (var path : paths.toList()) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                        .endsWith("------");
            }
        }
    }

    @Test
    void aSpoolWithoutListenerIsReportedWhereverItIs(@TempDir Path elsewhere) throws IOException {
        var before = new Spools(owner(), Ticker.system(), new Random(1), _ -> true);
        var listener = TestGatewayOptions.with()
                .listener("protocol: tcp, framing: lf, spool: {dir: '" + elsewhere + "'}")
                .listenerSettings(new ListenerName("agents"));
        append(Objects.requireNonNull(before.open(listener)), "a\n");
        before.close();
        var after = new Spools(owner(), Ticker.system(), new Random(2), _ -> true);

        after.findOrphans();

        assertThat(after.statuses())
                .singleElement()
                .extracting(SpoolStatus::orphaned, SpoolStatus::messages, SpoolStatus::folder)
                .containsExactly(true, 1L, elsewhere.resolve("agents.tcp").toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            protocol: http, spool: {size: 1GiB} | spool
            protocol: tcp, spool: {size: 1GiB} | together with framing
            protocol: tcp, framing: lf, spool: {replay_rate: 1} | replay_rate
            protocol: udp, session: request_reply, spool: {} | none or source with spool
            protocol: udp, spool: {size: 1KiB} | 1MiB..1024GiB
            """)
    void aSpoolThatCannotWorkIsRefused(String yaml, String mistake) {
        assertThatThrownBy(() -> TestGatewayOptions.with().listener(yaml)).hasMessageContaining(mistake);
    }

    private SpoolFolder folder() {
        return new SpoolFolder(dataDir.resolve("spool/syslog.tcp"), new ListenerName("syslog"), "tcp");
    }

    private SpoolOwner owner() {
        return new SpoolOwner("it", dataDir, dataDir.resolve("gateway.yaml"));
    }

    private Spool open() {
        opened.add(new Spool(folder(), owner(), 1 << 30, Ticker.system(), new Random(opened.size())));
        return opened.getLast();
    }

    private SegmentName store(String... batches) {
        var spool = open();
        Stream.of(batches).forEach(lines -> append(spool, lines));
        spool.close();
        try {
            return SpoolFiles.segments(folder().path()).getFirst();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    static void append(Spool spool, String lines) {
        var batch = new SpoolBatch(
                ORIGIN, Kind.LINES, ARRIVAL, false, (int) lines.lines().count(), ISO_8859_1.encode(lines));
        spool.queue("default").append(batch, List.of(), () -> {});
    }

    private static @Nullable SpoolChunk read(Spool spool) {
        var result = new CompletableFuture<Optional<SpoolChunk>>();
        spool.queue("default").read(true, chunk -> result.complete(Optional.ofNullable(chunk)));
        return result.orTimeout(10, TimeUnit.SECONDS).join().orElse(null);
    }

    static String replay(Spool spool) {
        var all = new StringBuilder();
        for (var chunk = read(spool); chunk != null; chunk = read(spool)) {
            chunk.batches().forEach(batch -> texts(batch).forEach(all::append));
            spool.queue("default").confirm(List.of(chunk.receipt()));
        }
        return all.toString();
    }

    private static List<String> texts(SpoolBatch batch) {
        var texts = new ArrayList<String>();
        batch.forEachMessage((start, length) -> texts.add(
                ISO_8859_1.decode(batch.payload().slice(start, length)).toString()));
        return texts;
    }
}
