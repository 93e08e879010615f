package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The later drain or undrain wins at both gateways and at the sidecar, which is connected to the first gateway only.
@Tag("soak")
@Order(1)
class DrainsAtTwoGatewaysIT {

    private final TwoGatewayEstate estate;
    private final TwoGatewayEstate.Edge first;
    private final TwoGatewayEstate.Edge second;

    DrainsAtTwoGatewaysIT(@TempDir Path folder) throws IOException, SQLException {
        this.estate = new TwoGatewayEstate(folder);
        this.first = estate.first;
        this.second = estate.second;
    }

    @AfterEach
    void close() throws IOException {
        estate.close();
    }

    @Test
    void theLaterCommandWinsEverywhere() throws SQLException {
        start(null);

        assertADrainWinsOverAnOlderUnsavedUndrain();
        assertAnUndrainNeedsNoStream();
    }

    @Test
    void releasedSidecarsFollowTheLaterCommand() throws SQLException {
        start(Release.LAST);

        assertADrainWinsOverAnOlderUnsavedUndrain();
        assertAnUndrainNeedsNoStream();
    }

    @Test
    void anUnsavedDrainReachesTheOtherGatewayByTheRosterUntilALaterUndrain() throws SQLException {
        start(null);
        first.cutFromStore();
        first.command("drain");
        estate.await("withdrawn", () -> second.shows("withdrawn", "draining"));

        assertThat(second.command("undrain").getString("state")).isEqualTo("healthy");
        first.reconnectToStore();

        estate.awaitEverywhere("healthy", "healthy");
    }

    @Test
    void laterCommandsAtAReleasedGatewayWin() throws SQLException {
        second.start(Release.LAST);
        second.awaitReady();
        first.start(null);
        estate.startSidecars(Release.LAST);
        first.cutFromStore();
        first.command("undrain");

        second.command("drain");
        first.reconnectToStore();

        estate.awaitEverywhere("drained", "draining");
        assertAnUndrainNeedsNoStream();
    }

    private void start(@Nullable Release sidecars) throws SQLException {
        first.start(null);
        second.start(null);
        estate.startSidecars(sidecars);
    }

    private void assertADrainWinsOverAnOlderUnsavedUndrain() throws SQLException {
        first.command("drain");
        estate.awaitEverywhere("drained", "draining");
        first.cutFromStore();
        assertThat(first.command("undrain").getString("note")).contains("The store is unreachable");
        estate.await(
                "the sidecar is told",
                () -> "told".equals(first.command("undrain").getString("sidecar")));
        estate.await("undrained at one gateway", () -> first.shows("healthy", "healthy"));

        second.command("drain");
        first.reconnectToStore();

        estate.awaitEverywhere("drained", "draining");
    }

    private void assertAnUndrainNeedsNoStream() {
        assertThat(second.command("undrain").getString("sidecar")).isEqualTo("not_connected");

        estate.awaitEverywhere("healthy", "healthy");
    }
}
