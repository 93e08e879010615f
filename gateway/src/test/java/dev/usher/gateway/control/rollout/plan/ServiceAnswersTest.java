package dev.usher.gateway.control.rollout.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.status.AnswerCounts;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServiceAnswersTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            # refusals among its 9 faults, its requests, requests of the peers, their refusals, surely worse
            9, 11, 1, 0, false
            9, 11, 5, 0, true
            9, 11, 5, 1, false
            0, 11, 1, 0, true
            9,  9, 1, 0, true
            """)
    void refusalsCountOnlyOnceThePeersHaveShownThatTheyHaveRoom(
            int refusals, int requests, int peerRequests, int peerRefusals, boolean worse) {
        var answers = new ServiceAnswers(
                new AnswerCounts(requests, 0, 0, 9, refusals),
                new AnswerCounts(peerRequests, 0, 0, peerRefusals, peerRefusals));

        assertThat(answers.isSurelyFarWorse()).isEqualTo(worse);
    }
}
