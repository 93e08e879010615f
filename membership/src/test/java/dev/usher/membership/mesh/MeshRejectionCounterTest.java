package dev.usher.membership.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("other tests write to the same log")
class MeshRejectionCounterTest {

    private final FakeTicker ticker = new FakeTicker();
    private final MeshRejectionCounter rejections = new MeshRejectionCounter("eu-west", ticker);
    private final Logger logger = Logger.getLogger(MeshRejectionCounter.class.getName());
    private final RecordingHandler log = new RecordingHandler();

    @BeforeEach
    void addHandler() {
        logger.addHandler(log);
    }

    @AfterEach
    void removeHandler() {
        logger.removeHandler(log);
    }

    @Test
    void countsEveryRejectionAndLogsOneASecond() {
        for (int attempt = 0; attempt < 100; attempt++) {
            rejections.recordRejection(MeshRejectionReason.PLAINTEXT, "10.0.0.9", "not TLS");
        }
        rejections.recordRejection(MeshRejectionReason.ALPN, "10.0.0.9", "no protocol");
        assertThat(log.records).hasSize(2);

        ticker.advance(Duration.ofSeconds(1));
        rejections.recordRejection(MeshRejectionReason.PLAINTEXT, "10.0.0.9", "not TLS");

        assertThat(rejections.total(MeshRejectionReason.PLAINTEXT)).isEqualTo(101);
        assertThat(rejections.total(MeshRejectionReason.EXPIRED)).isZero();
        assertThat(log.records).hasSize(3);
        assertThat(log.records.getLast().getParameters()).contains(" (and 99 more since the last one logged)");
    }

    private static final class RecordingHandler extends Handler {

        private final List<LogRecord> records = new ArrayList<>();

        @Override
        public void publish(LogRecord record) {
            records.add(record);
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
