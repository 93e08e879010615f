package dev.usher.gateway.data.director.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.probe.ProbeListener;
import dev.usher.foundation.probe.ProbeResult;
import dev.usher.foundation.probe.ProbedHealth;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.UdpPeer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class DirectorUdpPortCheckTest {
    @Test
    void aClosedPortFails() {
        assertThat(firstResult(new LocalPorts().findFree()).ok()).isFalse();
    }

    @Test
    void anOpenPortGetsEmptyDatagramsAndPasses() {
        try (var director = new UdpPeer()) {
            assertThat(firstResult(director.port()).ok()).isTrue();
            assertThat(director.await(4).text()).isEmpty();
        }
    }

    private static ProbeResult firstResult(int port) {
        try (var executor = Executors.newSingleThreadScheduledExecutor()) {
            var result = new CompletableFuture<ProbeResult>();
            var address = new EndpointHealth.Address(new ServiceName("syslog"), "127.0.0.1", port);
            var check = new DirectorUdpPortCheck(address, Timers.on(executor), new ProbeListener() {
                @Override
                public void onHealthChanged(ProbedHealth health, ProbeResult each) {}

                @Override
                public void onResult(ProbeResult each) {
                    result.complete(each);
                }
            });
            try {
                return result.join();
            } finally {
                check.close();
            }
        }
    }
}
