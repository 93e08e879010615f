package dev.usher.gateway.data.observability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.process.LogSettings.AccessLogSettings;
import dev.usher.gateway.core.config.process.LogSettings.Format;
import dev.usher.gateway.core.exchange.RejectionCause;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(20)
class AsynchronousAccessLogTest {

    @TempDir
    private Path folder = Path.of("");

    @Test
    void closingWritesQueuedEntries() throws IOException {
        var file = folder.resolve("access.log");
        var log = AccessLog.open(new AccessLogSettings(Format.TEXT, file));
        for (int i = 0; i < 1_000; i++) {
            log.write(SampleAccessLogEntries.served("/" + i, "1"));
        }

        log.close();

        assertThat(Files.readAllLines(file)).hasSize(1_000).last().asString().contains(" /999 ");
        assertThat(log.dropped()).isZero();
    }

    @Test
    void entriesAreDroppedAndCountedWithoutBlockingWhenTheQueueIsFull() throws InterruptedException {
        var writing = new CountDownLatch(1);
        var release = new CountDownLatch(1);
        var log = new AsynchronousAccessLog(
                (_, _, _) -> {
                    writing.countDown();
                    await(release);
                },
                Format.TEXT,
                8);
        log.write(SampleAccessLogEntries.served("/first", "1"));
        writing.await();

        for (int i = 0; i < 20; i++) {
            log.write(SampleAccessLogEntries.served("/", "1"));
        }

        assertThat(log.dropped()).isEqualTo(12);
        release.countDown();
        log.close();
        assertThat(log.dropped()).isEqualTo(12);
    }

    @Test
    void everyAcceptedEntryOfManyWritersIsWritten() {
        var written = new AtomicInteger();
        var log = new AsynchronousAccessLog(
                (bytes, _, length) -> {
                    for (int i = 0; i < length; i++) {
                        written.addAndGet(bytes[i] == '\n' ? 1 : 0);
                    }
                },
                Format.TEXT,
                64);
        var writers = new ArrayList<CompletableFuture<Void>>();
        for (int writer = 0; writer < 4; writer++) {
            writers.add(CompletableFuture.runAsync(() -> {
                for (int i = 0; i < 20_000; i++) {
                    log.write(SampleAccessLogEntries.served("/", "1"));
                }
            }));
        }
        writers.forEach(CompletableFuture::join);
        log.close();

        assertThat(written.get() + log.dropped()).isEqualTo(80_000);
        assertThat(written.get()).isPositive();
    }

    @Test
    void theNumberOfSuppressedEntriesIsWrittenLast() throws IOException {
        var file = folder.resolve("access.log");
        var log = AccessLog.open(new AccessLogSettings(Format.TEXT, file));
        for (int i = 0; i < 5_000; i++) {
            log.write(
                    SampleAccessLogEntries.rejectedConnection(SampleAccessLogEntries.NOON, RejectionCause.ACL_DENIED));
        }

        log.close();

        assertThat(Files.readAllLines(file))
                .hasSize(AccessLogRateLimiter.LINES_PER_SECOND + 1)
                .last()
                .asString()
                .endsWith("cause=acl_denied suppressed=4900");
    }

    @Test
    void aFileThatLogRotationMovedIsCreatedAgain() throws IOException {
        var file = new AccessLogFile(folder.resolve("access.log"));
        write(file, "one\n");
        Files.move(folder.resolve("access.log"), folder.resolve("access.log.1"));

        write(file, "two\n");
        write(file, "three\n");

        assertThat(folder.resolve("access.log.1")).hasContent("one\n");
        assertThat(folder.resolve("access.log")).hasContent("two\nthree\n");
    }

    @Test
    void linesThatCannotBeWrittenAreCounted() throws IOException {
        Files.createDirectory(folder.resolve("access.log"));
        var log = AccessLog.open(new AccessLogSettings(Format.TEXT, folder.resolve("access.log")));

        log.write(SampleAccessLogEntries.served("/", "1"));
        log.close();

        assertThat(log.dropped()).isEqualTo(1);
    }

    @Test
    void aLineIsWrittenSoonWithoutClosing() throws InterruptedException {
        var written = new LinkedBlockingQueue<Integer>();
        var log = new AsynchronousAccessLog((_, _, length) -> written.add(length), Format.TEXT, 8);

        log.write(SampleAccessLogEntries.served("/", "1"));

        assertThat(written.poll(10, TimeUnit.SECONDS)).isPositive();
        log.close();
    }

    @Test
    void suppressedEntriesAreReportedByAClockThatWasSetBack() throws IOException {
        var file = folder.resolve("access.log");
        var log = AccessLog.open(new AccessLogSettings(Format.TEXT, file));
        long hourBefore = SampleAccessLogEntries.NOON - 3_600_000;
        log.write(SampleAccessLogEntries.rejectedConnection(SampleAccessLogEntries.NOON, RejectionCause.ACL_DENIED));

        for (int i = 0; i <= AccessLogRateLimiter.LINES_PER_SECOND; i++) {
            log.write(SampleAccessLogEntries.rejectedConnection(hourBefore, RejectionCause.ACL_DENIED));
        }
        log.close();

        assertThat(Files.readAllLines(file).getLast()).contains("T11:00:00").endsWith("suppressed=1");
    }

    private static void write(AccessLogFile file, String text) throws IOException {
        var bytes = text.getBytes(StandardCharsets.US_ASCII);
        file.write(bytes, 0, bytes.length);
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
