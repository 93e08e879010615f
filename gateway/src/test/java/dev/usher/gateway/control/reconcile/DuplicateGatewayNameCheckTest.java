package dev.usher.gateway.control.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.store.GatewayInstance;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

@ResourceLock("log of DuplicateGatewayNameCheck")
class DuplicateGatewayNameCheckTest {

    private static final Logger LOG = Logger.getLogger(DuplicateGatewayNameCheck.class.getName());

    private final List<String> warnings = new ArrayList<>();
    private final Handler listener = new Handler() {
        @Override
        public void publish(LogRecord line) {
            warnings.add(String.valueOf(line.getParameters()[0]));
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };
    private final DuplicateGatewayNameCheck nameCheck =
            new DuplicateGatewayNameCheck(new GatewayInstance("gateway-1", "aaaa"));

    @BeforeEach
    void listen() {
        LOG.addHandler(listener);
    }

    @AfterEach
    void stopListening() {
        LOG.removeHandler(listener);
    }

    @Test
    void warnsOnceOfAnotherGatewayWithTheSameName() {
        check(
                3 * DuplicateGatewayNameCheck.CHECKS_BEFORE_WARNING,
                "gateway-1 aaaa",
                "gateway-1 bbbb",
                "gateway-2 cccc");

        assertThat(warnings).containsExactly("gateway-1");
    }

    @Test
    void doesNotWarnOfItsOwnPreviousInstance() {
        check(DuplicateGatewayNameCheck.CHECKS_BEFORE_WARNING - 1, "gateway-1 aaaa", "gateway-1 bbbb");
        check(DuplicateGatewayNameCheck.CHECKS_BEFORE_WARNING, "gateway-1 aaaa", "gateway-2 bbbb");
        check(DuplicateGatewayNameCheck.CHECKS_BEFORE_WARNING - 1, "gateway-1 aaaa", "gateway-1 cccc");

        assertThat(warnings).isEmpty();
    }

    private void check(int times, String... active) {
        for (int time = 0; time < times; time++) {
            nameCheck.check(List.of(active));
        }
    }
}
