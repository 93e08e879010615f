package dev.usher.gateway.control.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.membership.protocol.proto.GatewayDrain;
import dev.usher.membership.protocol.proto.Status;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class SidecarUpdateStatusFilterTest {
    @Test
    void aSidecarCanNeitherFillTheStoreNorForgeLogLines() {
        var flood = "line\n".repeat(10_000);
        var status = Status.newBuilder()
                .addAllGatewayDrains(Collections.nCopies(
                        100, GatewayDrain.newBuilder().setGateway(flood).build()));
        status.getUpdateStepBuilder()
                .setProblem(flood)
                .setOutput(flood)
                .getUpdateBuilder()
                .setRollout(flood)
                .setVersion(flood);

        var limited = SidecarUpdateStatusFilter.limited(status.build());

        assertThat(limited.getSerializedSize()).isLessThan(11_000);
        assertThat(limited.getUpdateStep().getProblem())
                .startsWith("line line ")
                .doesNotContain("\n");
    }
}
