package dev.usher.gateway.data.tally;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.verdict.SampleFigures;
import dev.usher.gateway.core.verdict.SilentSender;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KnownSendersTest {
    private static final IpAddress STEADY = IpAddress.v4(1);

    private final KnownSenders known = new KnownSenders();

    @ParameterizedTest
    @ValueSource(ints = {1, 30})
    void aSteadySenderIsSilentAfterThreeOfItsGapsAndAOneOffNever(int gap) {
        known.onServed(IpAddress.v4(2));
        sendSteadily(gap);

        pass(2 * gap);
        assertThat(known.silent(SampleFigures.LISTENER)).isEmpty();

        pass(1);
        assertThat(known.silent(SampleFigures.LISTENER))
                .extracting(SilentSender::address)
                .containsExactly("0.0.0.1");
    }

    @Test
    void forgedAddressesAreLimitedAndDisplaceNoSteadySender() {
        sendSteadily(1);

        IntStream.rangeClosed(2, 100_000).forEach(i -> known.onServed(IpAddress.v4(i)));
        assertThat(known.onSeen(IpAddress.v4(KnownSenders.ADDRESSES_MAX + 1))).isFalse();
        pass(31);

        assertThat(known.onSeen(STEADY)).isTrue();
        assertThat(known.onSeen(IpAddress.v4(2))).isFalse();
    }

    @Test
    void aFullTableKnowsAllItsAddressesAndNoOthers() {
        fill();
        pass(1);

        assertThat(IntStream.rangeClosed(1, 100_000).filter(i -> known.onSeen(IpAddress.v4(i))))
                .hasSize(KnownSenders.ADDRESSES_MAX)
                .allMatch(i -> i <= KnownSenders.ADDRESSES_MAX);
    }

    @Test
    void aTableThatWasFullTakesAndKeepsNewAddresses() {
        var newcomer = IpAddress.v4(-1);
        fill();
        pass(31);

        known.onServed(newcomer);
        fill();
        pass(1);

        assertThat(known.onSeen(newcomer)).isTrue();
    }

    @Test
    void aSenderCountsForAStepAlsoIfItsFirstMessageCameBeforeThePreviousStepHadEnded() {
        var shared = new SharedTally();
        for (int step = 0; step < 8; step += 2) {
            var tally = new ListenerTally(shared.known);
            tally.onServed(STEADY, null, 1, 100);
            shared.take();
            shared.known.endStep(step);
            tally.onServed(STEADY, null, 1, 100);
            shared.add(tally);
            shared.take();
            shared.known.endStep(step + 1);
        }

        IntStream.range(8, 11).forEach(shared.known::endStep);

        assertThat(shared.known.silent(SampleFigures.LISTENER))
                .containsExactly(new SilentSender("0.0.0.1", SampleFigures.LISTENER, 7, 2000));
    }

    private void fill() {
        IntStream.rangeClosed(1, KnownSenders.ADDRESSES_MAX).forEach(i -> known.onServed(IpAddress.v4(i)));
    }

    private void sendSteadily(int gap) {
        for (int i = 0; i < 4; i++) {
            known.onServed(STEADY);
            pass(gap);
        }
    }

    private void pass(int steps) {
        IntStream.range(0, steps).forEach(known::endStep);
    }
}
