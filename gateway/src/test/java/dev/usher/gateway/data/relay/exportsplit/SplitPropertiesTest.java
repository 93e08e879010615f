package dev.usher.gateway.data.relay.exportsplit;

import static dev.usher.gateway.testkit.SeededRuns.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.traces.ExportBodies;
import dev.usher.gateway.testkit.traces.TraceBatches;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Compares the parts with the original as the official classes or Jackson read them, with any compression, part size,
/// step size and pieces of the body.
@Tag("full")
class SplitPropertiesTest {

    @ParameterizedTest
    @EnumSource
    void thePartsOfAnOddExportTogetherEqualTheOriginal(ExportFormat format) {
        forAll(120, random -> {
            var compressions = List.of(SenderCompression.values());
            var compression = compressions.get(random.nextInt(compressions.size()));

            assertPartsEqualOriginal(format, compression, new OddExports(random).message(format), random);
        });
    }

    @ParameterizedTest
    @EnumSource
    void thePartsOfARealisticBatchTogetherEqualTheOriginal(SenderCompression compression) {
        var random = new Random(compression.name().hashCode());
        var batch = TraceBatches.realistic(random, 350);

        assertPartsEqualOriginal(ExportFormat.GRPC, compression, batch.toByteArray(), random);
        assertPartsEqualOriginal(ExportFormat.JSON, compression, ExportBodies.json(batch), random);
    }

    @ParameterizedTest
    @EnumSource
    void pooledDirectBuffersGiveTheSameParts(SenderCompression compression) throws ExportRefused {
        var format = ExportFormat.GRPC;
        var bytes = compression.body(
                format, TraceBatches.realistic(new Random(1), 350).toByteArray());
        var limits = new SplitLimits(1 << 20, 1 << 20, compression == SenderCompression.GZIP);
        var router = SplitRun.among(2);
        var allocator = ByteBufAllocator.DEFAULT;
        var allowance = new CountedMemory();
        var body = allocator.directBuffer().writeBytes(bytes);
        var split = new ExportSplit(null, format, compression.encoding, body, limits, router, allocator, allowance);

        assertThat(split.step(Integer.MAX_VALUE)).isTrue();

        var bodies = new ArrayList<byte[]>();
        for (var part : split.takeParts()) {
            bodies.add(ByteBufUtil.getBytes(part.body()));
            allowance.release(part.body().capacity());
            part.body().release();
        }
        allowance.assertAllReleased();
        var onHeap = new SplitRun(format)
                .encoding(compression.encoding)
                .limits(limits)
                .router(router);
        assertThat(onHeap.split(bytes)).extracting(SplitRun.Part::body).containsExactlyElementsOf(bodies);
    }

    private static void assertPartsEqualOriginal(
            ExportFormat format, SenderCompression compression, byte[] message, Random random) {
        int partBytesMax = random.nextBoolean() ? 4 << 20 : 1 + random.nextInt(message.length / 4 + 1);
        var limits = new SplitLimits(20 << 20, partBytesMax, random.nextInt(3) == 0);
        var router = SplitRun.among(List.of(1, 3, 8, 64).get(random.nextInt(4)));
        var body = compression.body(format, message);
        var run = new SplitRun(format)
                .encoding(compression.encoding)
                .limits(limits)
                .router(router)
                .stepUnits(message.length / 500 + (1 << random.nextInt(21)))
                .pieceBytes(random.nextBoolean() ? body.length : 1 + body.length / 200 + random.nextInt(50));
        try {
            var parts = run.split(body);

            ReferenceReading.of(format, message).assertSplitInto(parts, format, router);
            assertThat(parts).allMatch(part -> part.spans() == 1 || part.message().length <= partBytesMax);
            if (!parts.isEmpty()) {
                assertSplitsAgain(format, limits, parts.get(random.nextInt(parts.size())));
            }
        } catch (ExportRefused | IOException e) {
            throw new AssertionError(compression + ": " + e.getMessage(), e);
        }
    }

    private static void assertSplitsAgain(ExportFormat format, SplitLimits limits, SplitRun.Part part)
            throws ExportRefused, IOException {
        var router = SplitRun.among(5);
        var parts = new SplitRun(format)
                .encoding(limits.gzipParts() ? BodyEncoding.GZIP : BodyEncoding.IDENTITY)
                .limits(limits)
                .router(router)
                .split(part.body());

        ReferenceReading.of(format, part.message()).assertSplitInto(parts, format, router);
    }
}
