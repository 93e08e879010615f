package dev.usher.gateway.estate.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class NamespaceNetworkIT {

    @Test
    void aNetworkOutlivesAnotherWithTheSameNodeNames() {
        try (var network = NamespaceNetwork.open(List.of("gw"))) {
            NamespaceNetwork.open(List.of("gw")).close();

            var node = network.node("gw");
            assertThat(SystemCommand.run("ip", "-n", node.namespace(), "address", "show", "eth0"))
                    .contains(node.address());
        }
    }
}
