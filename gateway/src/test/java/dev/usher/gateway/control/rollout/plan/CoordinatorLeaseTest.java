package dev.usher.gateway.control.rollout.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.rollout.plan.CoordinatorLease.Candidate;
import org.junit.jupiter.api.Test;

class CoordinatorLeaseTest {
    private final CoordinatorLease lease = CoordinatorLease.NONE.claim(new Candidate("a", 1, 0, false), 6, 1_000);

    @Test
    void itsHolderRenewsItInTheSameTerm() {
        assertThat(lease.claim(new Candidate("a", 1, lease.term(), false), 6, 2_000))
                .isEqualTo(new CoordinatorLease("a", 1, lease.term(), 7_000, 6));
    }

    @Test
    void anotherGatewayGetsItAfterItsExpiryInANewTerm() {
        var other = new Candidate("b", 1, 0, false);

        assertThat(lease.claim(other, 9, 5_999)).isEqualTo(lease);
        assertThat(lease.claim(other, 0, 6_000)).isEqualTo(new CoordinatorLease("b", 1, 6_000, 11_000, 0));
    }

    @Test
    void onlyAGatewayThatReachesMoreTakesItEarlier() {
        var other = new Candidate("b", 1, 0, true);

        assertThat(lease.claim(other, 6, 2_000)).isEqualTo(lease);
        assertThat(lease.claim(other, 7, 2_000).holder()).isEqualTo("b");
    }

    @Test
    void aNewEpochBeginsANewTermEvenIfTheClockWentBack() {
        var next = lease.claim(new Candidate("a", 2, lease.term(), false), 6, 500);

        assertThat(next.epoch()).isEqualTo(2);
        assertThat(next.term()).isGreaterThan(lease.term());
    }
}
