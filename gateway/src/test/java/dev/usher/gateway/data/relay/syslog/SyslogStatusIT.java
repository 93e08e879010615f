package dev.usher.gateway.data.relay.syslog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.TestGateway;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SyslogStatusIT extends HoldCheckScenario {
    @Test
    void aDirectorThatAlwaysResetsIsANoteWithItsRemedy() throws IOException {
        first.serve(socket -> {
            first.collect(socket);
            ConnectionFaults.reset(socket);
        });
        try (var gateway = alone("")) {
            sendOneByOne(gateway, 1);

            assertThat(findings(gateway)).anySatisfy(note -> {
                assertThat(note.needsAttention()).isFalse();
                assertThat(note.text()).contains("first", "reset");
                assertThat(note.words().nextStep()).contains("linger_timeout 1");
            });
        }
    }

    @Test
    void aMessageThatBreaksConnectionsHasItsDeviceDirectorAndFramingNamed() throws IOException {
        first.serve(resettingAtPoison(new AtomicInteger()));
        try (var gateway = alone("")) {
            send(gateway, "<13>before\npoison\n<13>after\n");
            await("it is given up", () -> gateway.messages(Count.POSSIBLY_LOST) > 0);

            var loss = findings(gateway).getFirst();
            assertThat(loss.words().nextStep())
                    .contains("first", "director_framing: octet_counted")
                    .doesNotContain("spool");
            assertThat(loss.subject().code()).isEqualTo("possibly_lost");
            assertThat(loss.subject().sender()).isEqualTo("127.0.0.1");
        }
    }

    private static List<Finding> findings(TestGateway gateway) {
        gateway.dataPlane().overview().measureNow();
        return gateway.dataPlane().overview().findings();
    }
}
