package dev.usher.gateway.data.count;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.core.verdict.Trouble;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// One event loop's tally with many senders, as it arrives in the sum of the step.
class ListenerStepTallyTest {
    private static final int SOURCES = 100_000;
    private static final double ERROR = 0.003;
    private static final Trouble DENIED = new Trouble(false, "acl_denied", TrafficUnit.MESSAGES, null);

    private final ListenerStepTally tally = new ListenerStepTally();

    @Test
    void figuresAreExactForAsManySendersAsTheTableHolds() {
        for (int i = 0; i < 5 * HeavyHitters.KEYS_MAX; i++) {
            tally.onServed(null, IpAddress.v4(i % HeavyHitters.KEYS_MAX), null, null, 1, 100);
        }

        assertThat(endStep().values())
                .hasSize(HeavyHitters.KEYS_MAX)
                .allMatch(each -> each.count() == 5 && each.bytes() == 500);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void everySenderAmongAHundredThousandIsCountedWithinTheStatedError(int seed) {
        var random = new Random(seed);
        var counts = new long[SOURCES];
        var bytes = new long[SOURCES];
        for (int i = 0; i < 200_000; i++) {
            // Source 0 sends 1 % of the datagrams. Source 1 sends rarely, but much; so does source 2, in many at once.
            int source = i % 10_000 < 2 ? 1 + i % 10_000 : i % 100 == 50 ? 0 : random.nextInt(3, SOURCES);
            int count = source == 2 ? 100 : 1;
            int size = source == 1 ? 20_000 : random.nextInt(200);
            tally.onServed(null, IpAddress.v4(source), null, null, count, size);
            counts[source] += count;
            bytes[source] += size;
        }

        var found = endStep();

        assertThat(found).hasSizeLessThanOrEqualTo(HeavyHitters.KEYS_MAX);
        double countError = ERROR * LongStream.of(counts).sum();
        double bytesError = ERROR * LongStream.of(bytes).sum();
        assertThat(IntStream.range(0, SOURCES)).allMatch(source -> {
            var figures = found.getOrDefault(IpAddress.v4(source), new HeavyHitters.Counts());
            return isWithin(counts[source] - figures.count(), countError)
                    && isWithin(bytes[source] - figures.bytes(), bytesError);
        });
    }

    @Test
    void aBusySenderThatBeginsDuringARefusedFloodLosesOnlyItsFirstDatagram() {
        var busy = IpAddress.v4(0);
        for (int i = 1; i <= SOURCES; i++) {
            tally.onFailed(DENIED, i > SOURCES / 2 && i % 50 == 0 ? busy : IpAddress.v4(i), null, 100, false);
        }

        assertThat(tally.pair(null).refused.count()).isEqualTo(SOURCES);
        var figures = Objects.requireNonNull(endStep().get(busy));
        assertThat(figures.refused()).isBetween(999L, 1000L);
        assertThat(figures.cause()).isEqualTo(DENIED.code());
        assertThat(tally.troubles().values())
                .singleElement()
                .satisfies(each -> assertThat(each.senders().get(busy)).isBetween(990L, 1000L));
    }

    private static boolean isWithin(long shortfall, double error) {
        return shortfall >= 0 && shortfall <= error;
    }

    private Map<IpAddress, HeavyHitters.Counts> endStep() {
        var sum = new ListenerStepTally();
        sum.addAll(tally);
        return sum.addresses.all();
    }
}
