package dev.usher.gateway.data.director;

import static dev.usher.gateway.testkit.SeededRuns.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.config.cluster.RetrySettings;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RetryBudgetTest {

    private final FakeTicker time = new FakeTicker();
    private RetrySettings settings = RetrySettings.DEFAULT;

    @Test
    void aNewBudgetHoldsTheMinimumOfOneSecond() {
        var budget = budget(20, 10);

        assertThat(withdrawals(budget, 100)).isEqualTo(10);
    }

    @Test
    void theMinimumIsAddedAsTimePasses() {
        var budget = budget(0, 10);
        withdrawals(budget, 100);

        time.advance(Duration.ofMillis(100).minusNanos(1));
        assertThat(budget.tryWithdraw(settings, time.nanos())).isFalse();

        time.advance(Duration.ofNanos(1));
        assertThat(budget.tryWithdraw(settings, time.nanos())).isTrue();
    }

    @Test
    void requestsAddTheirShare() {
        var budget = budget(20, 0);
        for (int i = 0; i < 100; i++) {
            budget.deposit();
        }

        assertThat(withdrawals(budget, 100)).isEqualTo(20);
    }

    @Test
    void unusedRetriesAreSavedForTenSecondsAtMost() {
        var budget = budget(0, 10);

        time.advance(Duration.ofHours(1));

        assertThat(withdrawals(budget, 1_000)).isEqualTo(100);
    }

    @Test
    void aBusyClusterSavesTheShareOfItsLastSecond() {
        var budget = budget(20, 10);
        for (int second = 0; second < 30; second++) {
            IntStream.range(0, 5_000).forEach(_ -> budget.deposit());
            time.advance(Duration.ofSeconds(1));
            budget.credit(settings, time.nanos());
        }

        assertThat(withdrawals(budget, 10_000)).isEqualTo(1_000);
    }

    @Test
    void withoutAMinimumAndAShareNothingIsRetried() {
        assertThat(withdrawals(budget(0, 0), 100)).isZero();
    }

    @Test
    void neverMoreRetriesThanShareAndMinimumAllow() {
        forAll(500, random -> {
            int percent = random.nextInt(101);
            int perSecond = random.nextInt(20);
            var budget = budget(percent, perSecond);
            long from = time.nanos();
            long requests = 0;
            long retries = 0;
            for (int i = 0; i < 2_000; i++) {
                switch (random.nextInt(3)) {
                    case 0 -> {
                        budget.deposit();
                        requests++;
                    }
                    case 1 -> retries += budget.tryWithdraw(settings, time.nanos()) ? 1 : 0;
                    default -> time.advance(Duration.ofNanos(random.nextInt(20_000_000)));
                }
            }

            double seconds = (time.nanos() - from) / 1e9;
            assertThat((double) retries).isLessThanOrEqualTo(requests * percent / 100.0 + (seconds + 1) * perSecond);
        });
    }

    private RetryBudget budget(int percent, int perSecond) {
        settings = new RetrySettings(percent, perSecond);
        var budget = new RetryBudget();
        budget.credit(settings, time.nanos());
        return budget;
    }

    private int withdrawals(RetryBudget budget, int tries) {
        int withdrawn = 0;
        for (int i = 0; i < tries; i++) {
            withdrawn += budget.tryWithdraw(settings, time.nanos()) ? 1 : 0;
        }
        return withdrawn;
    }
}
