package dev.usher.gateway.control.channel;

import static org.assertj.core.api.Assertions.assertThatCode;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.membership.protocol.proto.Ack;
import org.junit.jupiter.api.Test;

class PendingDirectivesTest {

    @Test
    void anAnswerOfADirectorThatWasNeverSentADirectiveIsIgnored() {
        var directives = new PendingDirectives(new FakeTicker());
        var answerToAnEarlierProcess = Ack.newBuilder().setId("1").build();

        assertThatCode(() -> directives.onAck(new DirectorName("director-1"), answerToAnEarlierProcess))
                .doesNotThrowAnyException();
    }
}
