package dev.usher.gateway.app.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.QuickstartOffsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuickstartPortsTest {

    @Test
    void testsReserveEveryPort() {
        var ports = new QuickstartPorts(0);
        var all = new ArrayList<>(
                List.of(ports.https(), ports.http(), ports.syslog(), ports.admin(), ports.control(), ports.metrics()));
        for (int number = 1; number <= QuickstartPorts.DIRECTOR_COUNT; number++) {
            all.addAll(List.of(ports.director(number), ports.directorSyslog(number), ports.coordination(number)));
        }

        assertThat(QuickstartOffsets.PORTS).containsExactlyInAnyOrderElementsOf(all);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1000, 49_000, 49_500, 50_000})
    void suggestsAnotherOffsetThatIsAllowed(int offset) {
        assertThat(new QuickstartPorts(offset).otherOffset())
                .isNotEqualTo(offset)
                .isBetween(0, QuickstartPorts.OFFSET_MAX);
    }
}
