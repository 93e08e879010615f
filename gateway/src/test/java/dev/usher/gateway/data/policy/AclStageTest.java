package dev.usher.gateway.data.policy;

import static dev.usher.gateway.testkit.SampleExchanges.address;
import static dev.usher.gateway.testkit.SampleExchanges.cluster;
import static dev.usher.gateway.testkit.SampleExchanges.listener;
import static dev.usher.gateway.testkit.SampleExchanges.routed;
import static dev.usher.gateway.testkit.SampleExchanges.sources;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.listener.ListenerSettings.TokenRequirement;
import dev.usher.gateway.core.exchange.RejectionCause;
import org.junit.jupiter.api.Test;

class AclStageTest {

    @Test
    void aListenerWithoutAllowListAcceptsAnyAddress() {
        var listener = listener(TokenRequirement.AS_CLUSTER, null);

        assertThat(AclStage.checkConnection(listener, address("203.0.113.7"))).isNull();
    }

    @Test
    void connectionsFromOutsideTheAllowListAreRejected() {
        var listener = listener(TokenRequirement.AS_CLUSTER, sources("10.0.0.0/8"));

        assertThat(AclStage.checkConnection(listener, address("10.1.2.3"))).isNull();
        assertThat(AclStage.checkConnection(listener, address("203.0.113.7"))).isEqualTo(RejectionCause.ACL_DENIED);
    }

    @Test
    void aTrustedProxyMayAlwaysConnect() {
        var listener = listener(TokenRequirement.AS_CLUSTER, sources());

        assertThat(AclStage.checkConnection(listener, address("192.0.2.99"))).isNull();
        assertThat(AclStage.checkConnection(listener, address("192.0.2.98"))).isEqualTo(RejectionCause.ACL_DENIED);
    }

    @Test
    void theClustersAllowListIsCheckedForRoutedRequests() {
        var listener = listener(TokenRequirement.AS_CLUSTER, null);
        var closed = cluster("a", true, sources());
        var narrow = cluster("b", true, sources("10.0.0.1"));
        var open = cluster("c", true, null);
        var source = address("10.0.0.1");

        assertThat(AclStage.checkClusterAccess(routed(listener, closed, source)))
                .isEqualTo(RejectionCause.ACL_DENIED);
        assertThat(AclStage.checkClusterAccess(routed(listener, narrow, source)))
                .isNull();
        assertThat(AclStage.checkClusterAccess(routed(listener, open, source))).isNull();
        assertThat(AclStage.checkClusterAccess(routed(listener, narrow, address("10.0.0.2"))))
                .isEqualTo(RejectionCause.ACL_DENIED);
    }
}
