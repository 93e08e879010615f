package dev.usher.gateway.data.relay.exportsplit;

import static dev.usher.gateway.data.relay.exportsplit.ExportFormat.GRPC;
import static dev.usher.gateway.data.relay.exportsplit.ExportFormat.JSON;
import static dev.usher.gateway.data.relay.exportsplit.ExportFormat.PROTOBUF;
import static dev.usher.gateway.data.relay.exportsplit.ExportRefused.Kind.NO_MEMORY;
import static dev.usher.gateway.data.relay.exportsplit.ExportRefused.Kind.TOO_LARGE;
import static dev.usher.gateway.data.relay.exportsplit.TraceSplitTest.inOneJsonScope;
import static dev.usher.gateway.data.relay.exportsplit.TraceSplitTest.json;
import static dev.usher.gateway.data.relay.exportsplit.WireBytes.field;
import static dev.usher.gateway.data.relay.exportsplit.WireBytes.hex;
import static dev.usher.gateway.data.relay.exportsplit.WireBytes.inOneScope;
import static dev.usher.gateway.data.relay.exportsplit.WireBytes.join;
import static dev.usher.gateway.data.relay.exportsplit.WireBytes.repeat;
import static dev.usher.gateway.data.relay.exportsplit.WireBytes.traceId;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.sun.management.ThreadMXBean;
import dev.usher.gateway.testkit.traces.ExportBodies;
import dev.usher.gateway.testkit.traces.TraceBatches;
import io.netty.buffer.Unpooled;
import java.lang.management.ManagementFactory;
import java.util.Random;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssertAlternative;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The limits of a split's size, memory and steps.
@Tag("full")
class SplitLimitsTest {
    private static final byte[] SMALL =
            TraceBatches.realistic(new Random(1), 12).toByteArray();
    private static final byte[] EMPTY_SPAN = field(2);

    @ParameterizedTest
    @EnumSource
    void aMessageMayHaveExactlyTheLargestSize(SenderCompression compression) throws ExportRefused {
        var body = compression.body(GRPC, SMALL);
        var run = new SplitRun(GRPC).encoding(compression.encoding);

        assertThat(run.limits(new SplitLimits(SMALL.length, 1 << 20, false)).split(body))
                .isNotEmpty();
        assertRefused(TOO_LARGE, run.limits(new SplitLimits(SMALL.length - 1, 1 << 20, false)), body)
                .withMessage(
                        "export after decompression: over the limit (expected: at most %d bytes)", SMALL.length - 1);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void aBodyThatInflatesEnormouslyIsRefusedAtTheLimit(SenderCompression compression) {
        var run =
                new SplitRun(PROTOBUF).encoding(compression.encoding).limits(new SplitLimits(1 << 18, 1 << 18, false));

        assertRefused(TOO_LARGE, run, compression.compress(new byte[4 << 20]));

        // A zstd stream of unknown size fills the decoder's window first.
        assertThat(run.memory.peakBytes).isLessThan(compression == SenderCompression.ZSTD_STREAM ? 5 << 20 : 512 << 10);
    }

    @Test
    void aGzipBodyThatStatesTooLargeASizeIsNotKept() {
        var body = ExportBodies.gzip(new byte[5 << 20]);
        var run = new SplitRun(PROTOBUF).encoding(BodyEncoding.GZIP).limits(new SplitLimits(4 << 20, 1 << 20, false));

        assertRefused(TOO_LARGE, run, body);

        assertThat(body.length).isLessThan((5 << 20) / 1000);
        assertThat(run.memory.peakBytes).isLessThan(128 << 10);
    }

    @Test
    void aSnappyBlockGetsNoMoreMemoryThanItCanFill() {
        var run = new SplitRun(PROTOBUF).encoding(BodyEncoding.SNAPPY);

        assertRefused(ExportRefused.Kind.MALFORMED, run, join(WireBytes.varint(20 << 20), new byte[100]));

        assertThat(run.memory.peakBytes).isZero();
    }

    @Test
    void aZstdWindowHasAtMostEightMebibytes() throws ExportRefused {
        var run = new SplitRun(PROTOBUF).encoding(BodyEncoding.ZSTD);

        assertThat(run.split(hex("28b52ffd 00 68 310000 0a0412021200"))).hasSize(1);
        assertThat(run.memory.peakBytes).isLessThan(1 << 20);
        assertRefused(TOO_LARGE, run, hex("28b52ffd 00 69 310000 0a0412021200"))
                .withMessage("zstd window: over the limit (expected: at most 8388608 bytes)");
    }

    @Test
    void tinyZstdBlocksCannotMoveAFullWindowWithoutEnd() {
        var fullWindow = join(hex("28b52ffd 00 40"), repeat(hex("020010 00"), 2));
        var run = new SplitRun(PROTOBUF).encoding(BodyEncoding.ZSTD).limits(new SplitLimits(1 << 20, 1 << 20, false));

        assertRefused(TOO_LARGE, run, join(fullWindow, repeat(hex("0a0000 00"), 1000)))
                .withMessageContaining("at most 512 blocks beyond a window");
    }

    @Test
    void theMembersOfGzipAndTheBlocksOfZstdAreCounted() {
        var members = repeat(ExportBodies.gzip(new byte[0]), DeflateDecoding.MEMBERS_MAX + 1);
        var blocks = repeat(hex("28b52ffd 20 00 010000"), ZstdDecoding.BLOCKS_MAX + 1);

        assertRefused(TOO_LARGE, new SplitRun(PROTOBUF).encoding(BodyEncoding.GZIP), members)
                .withMessageContaining("at most 4096 members");
        assertRefused(TOO_LARGE, new SplitRun(PROTOBUF).encoding(BodyEncoding.ZSTD), blocks)
                .withMessageContaining("at most 16384 blocks");
    }

    @Test
    void spansAndEnvelopesAreCounted() {
        assertRefused(TOO_LARGE, new SplitRun(PROTOBUF), inOneScope(repeat(EMPTY_SPAN, SplitLimits.ENTRIES_MAX - 2)))
                .withMessageContaining("at most 1000000 spans");
    }

    @Test
    void partsAreCounted() throws ExportRefused {
        var run = new SplitRun(PROTOBUF).limits(new SplitLimits(1 << 20, 1, false));

        assertThat(run.split(inOneScope(repeat(EMPTY_SPAN, SplitLimits.PARTS_MAX))))
                .hasSize(SplitLimits.PARTS_MAX);
        assertRefused(TOO_LARGE, run, inOneScope(repeat(EMPTY_SPAN, SplitLimits.PARTS_MAX + 1)))
                .withMessageContaining("at most 1024 parts");
    }

    @Test
    void aHugeResourceIsNotRepeatedBeyondTheLimit() {
        var spans = IntStream.range(0, 64).mapToObj(id -> field(2, traceId(id))).toArray(byte[][]::new);
        var run = new SplitRun(PROTOBUF).router(SplitRun.among(64)).limits(new SplitLimits(1 << 20, 1 << 20, false));

        assertRefused(TOO_LARGE, run, field(1, field(1, new byte[100_000]), field(2, spans)))
                .withMessageContaining("at most 4194304 bytes");

        assertThat(run.memory.peakBytes).isEqualTo(BytePages.PAGE_BYTES);
    }

    @ParameterizedTest
    @EnumSource
    void memoryMayRunOutAtAnyAllocation(SenderCompression compression) throws ExportRefused {
        var body = compression.body(GRPC, SMALL);
        var run = gzippingRun(compression).pieceBytes(1000);
        run.split(body);
        int requests = Integer.MAX_VALUE - run.memory.requestsLeft;
        int allocations = Integer.MAX_VALUE - run.memory.allocationsLeft;

        assertThat(allocations).isGreaterThan(4);
        for (int granted = 0; granted < requests + allocations; granted++) {
            run.memory.requestsLeft = granted < requests ? granted : requests;
            run.memory.allocationsLeft = granted < requests ? allocations : granted - requests;
            assertRefused(NO_MEMORY, run, body);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aSplitMayBeReleasedAfterAnyStep(SenderCompression compression) throws ExportRefused {
        var bytes = compression.body(GRPC, SMALL);
        boolean done = false;
        for (int steps = 0; !done; steps++) {
            var run = gzippingRun(compression);
            var body = Unpooled.copiedBuffer(bytes);
            var split = run.begin(body);
            for (int step = 0; step < steps; step++) {
                done = split.step(3000);
            }

            split.release();
            split.release();

            assertThat(body.refCnt()).isZero();
            run.memory.assertAllReleased();
        }
    }

    @Test
    void anOrdinaryBatchNeedsOneOrTwoSteps() throws ExportRefused {
        var batch = TraceBatches.realistic(new Random(1), TraceBatches.SPANS).toByteArray();
        for (var compression : SenderCompression.values()) {
            var run = new SplitRun(GRPC).encoding(compression.encoding);

            run.split(compression.body(GRPC, batch));

            assertThat(run.steps)
                    .as(compression.name())
                    .isLessThanOrEqualTo(compression == SenderCompression.NONE ? 1 : 2);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"'#'", "1#", " 1"})
    void aSplitPausesInsideOneHugeJsonToken(String value) throws ExportRefused {
        var huge = value.replace("#", "0".repeat(3 << 20)).replace(" ", " ".repeat(3 << 20));
        var run = new SplitRun(JSON);

        run.split(json("{'unknown':" + huge + "}"));

        assertThat(run.steps).isGreaterThan(2);
    }

    @Test
    void aSplitPausesInsideOneHugeSpan() throws ExportRefused {
        var run = new SplitRun(PROTOBUF);

        run.split(inOneScope(field(2, field(5, new byte[6 << 20]))));

        assertThat(run.steps).isGreaterThan(2);
    }

    @ParameterizedTest
    @EnumSource(
            value = ExportFormat.class,
            names = {"PROTOBUF", "JSON"})
    void nothingButItsOrdinalIsAllocatedForASpan(ExportFormat format) throws ExportRefused {
        var few = exportOf(format, 8);
        var many = exportOf(format, 2000);
        allocatedBesideBuffers(format, many);

        // The smallest object has 8 bytes.
        assertThat(allocatedBesideBuffers(format, many) - allocatedBesideBuffers(format, few))
                .isLessThan(2000 * Integer.BYTES + 2000);
    }

    @Test
    void theWorkAndMemoryOfASplitByTenantGrowNoFasterThanTheExport() throws ExportRefused {
        var usual = splitByTenant(2);
        var tenfold = splitByTenant(20);

        assertThat(tenfold.steps).isLessThanOrEqualTo(10 * usual.steps);
        assertThat(tenfold.memory.peakBytes).isLessThanOrEqualTo(10 * usual.memory.peakBytes);
    }

    private static SplitRun splitByTenant(int spansOfEach) throws ExportRefused {
        var tenants = new ResourceTenants(OtlpSignal.TRACES, "service.name", _ -> true, null);
        var run = new SplitRun(PROTOBUF)
                .reading(() -> tenants)
                .router(tenants)
                .encoding(BodyEncoding.GZIP)
                .limits(new SplitLimits(20 << 20, 4 << 20, true))
                .stepUnits(10_000);
        var export = TraceBatches.ofServices(new Random(1), 100, spansOfEach);
        assertThat(run.split(ExportBodies.gzip(export.toByteArray()))).hasSize(100);
        return run;
    }

    private static byte[] exportOf(ExportFormat format, int spans) {
        var ids = IntStream.range(0, spans);
        return format == JSON
                ? json(inOneJsonScope(String.join(
                        ",",
                        ids.mapToObj("{'traceId':'%032x','a':[1.5,'\\n']}"::formatted)
                                .toList())))
                : inOneScope(
                        ids.mapToObj(id -> field(2, traceId(id), hex("3002"))).toArray(byte[][]::new));
    }

    /// The buffers of this test are on the heap, so the peak of the allowance does not count.
    private static long allocatedBesideBuffers(ExportFormat format, byte[] export) throws ExportRefused {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        var run = new SplitRun(format);
        var split = run.begin(Unpooled.wrappedBuffer(export));
        long before = threads.getCurrentThreadAllocatedBytes();
        boolean done = split.step(Integer.MAX_VALUE);
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;
        split.release();
        assertThat(done).isTrue();
        return allocated - run.memory.peakBytes;
    }

    private static SplitRun gzippingRun(SenderCompression compression) {
        return new SplitRun(GRPC).encoding(compression.encoding).limits(new SplitLimits(1 << 20, 3000, true));
    }

    private static ThrowableAssertAlternative<ExportRefused> assertRefused(
            ExportRefused.Kind kind, SplitRun run, byte[] body) {
        return assertThatExceptionOfType(ExportRefused.class)
                .isThrownBy(() -> run.split(body))
                .satisfies(refusal ->
                        assertThat(refusal.kind()).as(refusal.getMessage()).isEqualTo(kind));
    }
}
