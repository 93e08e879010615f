package dev.usher.membership.hazelcast;

import static dev.usher.membership.protocol.RosterProtocol.V2;
import static dev.usher.membership.protocol.RosterProtocol.V3;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.membership.discovery.RunningSidecar;
import dev.usher.membership.protocol.RosterProtocol;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Which protocol a sidecar of a cluster with five Directors uses, by the sidecars that it finds.
class RosterProtocolSelectorTest {

    private int directors;

    @Test
    void theFirstSidecarUsesTheNewProtocol() {
        assertThat(choose()).isEqualTo(V3);
    }

    @Test
    void allFollowASingleSidecarOfTheFirstRelease() {
        assertThat(choose(fixed(V2), flexible(V3), flexible(V3), flexible(V3), flexible(V3)))
                .isEqualTo(V2);
    }

    @Test
    void theOldProtocolStaysWhileAnAbsentSidecarMayNeedIt() {
        assertThat(choose(flexible(V2), flexible(V2), flexible(V2), flexible(V2)))
                .isEqualTo(V2);
    }

    @Test
    void theOldProtocolEndsWhenAllHaveTheNewOne() {
        assertThat(choose(flexible(V2), flexible(V2), flexible(V2), flexible(V2), flexible(V2)))
                .isEqualTo(V3);
    }

    @Test
    void sidesWithoutAReleasedSidecarMeetInTheNewProtocol() {
        assertThat(choose(flexible(V2), flexible(V2), flexible(V3))).isEqualTo(V3);
    }

    @Test
    void theReleaseWithMoreSidecarsDecidesAndTheNewerOneWinsATie() {
        assertThat(choose(fixed(V2), fixed(V2), fixed(V3), flexible(V3))).isEqualTo(V2);
        assertThat(choose(fixed(V2), flexible(V2), fixed(V3))).isEqualTo(V3);
    }

    private static RosterProtocol choose(RunningSidecar... running) {
        return RosterProtocolSelector.choose(Set.of(running), 5);
    }

    private RunningSidecar fixed(RosterProtocol protocol) {
        return new RunningSidecar("director-" + ++directors, protocol, true);
    }

    private RunningSidecar flexible(RosterProtocol protocol) {
        return new RunningSidecar("director-" + ++directors, protocol, false);
    }
}
