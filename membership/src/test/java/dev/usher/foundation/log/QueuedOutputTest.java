package dev.usher.foundation.log;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.log.WriteProgress.Patience;
import dev.usher.foundation.time.FakeTicker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class QueuedOutputTest {

    private final FakeTicker time = new FakeTicker();
    private final CompletableFuture<Void> writing = new CompletableFuture<>();
    private final CompletableFuture<Void> readerReturns = new CompletableFuture<>();
    private final ByteArrayOutputStream read = new ByteArrayOutputStream();
    private final List<Long> reports = new CopyOnWriteArrayList<>();
    private final QueuedOutput output = new QueuedOutput("test", new Pipe(), 12, reports::add, time);
    private final PrintStream printer = new PrintStream(output, true, US_ASCII);

    @Test
    void linesThatDoNotFitAreDroppedWholeAndReportedOnceTheReaderIsBack() {
        printer.print("one\ntwo\nthr");
        printer.print("ee\nfour\n5\n");
        assertThat(output.dropped()).isEqualTo(2);
        assertThat(reports).isEmpty();

        readerReturns.complete(null);
        output.awaitWritten(Patience.COMMAND);

        assertThat(read.toString(US_ASCII)).isEqualTo("one\ntwo\n5\n");
        assertThat(reports).containsExactly(2L);
    }

    @Test
    void aLineAboveTheLimitIsDroppedAndALastOneWithoutAnEndIsWritten() {
        readerReturns.complete(null);
        "x".repeat(100).chars().forEach(printer::write);
        printer.print("\nlast");

        output.awaitWritten(Patience.COMMAND);

        assertThat(read.toString(US_ASCII)).isEqualTo("last");
        assertThat(reports).containsExactly(1L);
    }

    @Test
    void aStopDoesNotWaitForAReaderThatIsStuck() {
        printer.println("one");
        writing.join();
        time.advance(Patience.STOP.oneWrite().plusNanos(1));

        output.awaitWritten(Patience.STOP);

        assertThat(read.size()).isZero();
        readerReturns.complete(null);
    }

    @Test
    void linesThatCannotBeWrittenAreCounted() {
        readerReturns.complete(null);
        printer.print("!\n!\nok\n");

        output.awaitWritten(Patience.COMMAND);

        assertThat(read.toString(US_ASCII)).isEqualTo("ok\n");
        assertThat(reports).containsExactly(2L);
    }

    @Test
    void eachWriteToAPipeHasWholeLinesOfAtMost4KiB() throws IOException {
        var bytes = (("x".repeat(999) + "\n").repeat(6) + "y".repeat(4999) + "\n").getBytes(US_ASCII);
        var sizes = new ArrayList<Integer>();
        var pipe = new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] piece, int offset, int length) {
                sizes.add(length);
                super.write(piece, offset, length);
            }
        };

        WholeLines.write(pipe, bytes, 0, bytes.length);

        assertThat(sizes).containsExactly(4000, 2000, 4096, 904);
        assertThat(pipe.toByteArray()).isEqualTo(bytes);
    }

    /// Blocks until its reader returns, and fails for `!`.
    private final class Pipe extends OutputStream {

        @Override
        public void write(int value) {
            read.write(value);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            writing.complete(null);
            readerReturns.join();
            if (bytes[offset] == '!') {
                throw new IOException("No space left on device");
            }
            read.write(bytes, offset, length);
        }
    }
}
