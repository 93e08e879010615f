package dev.usher.membership.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.ReleasedSidecarFolders;
import dev.usher.membership.protocol.proto.DirectorConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ReleasedSidecarStateTest {

    @ParameterizedTest
    @MethodSource("dev.usher.foundation.time.ReleasedSidecarFolders#all")
    void theStateThatAReleaseWroteIsAllThere(Path recorded, @TempDir Path folder) throws IOException {
        ReleasedSidecarFolders.copy(recorded, folder);

        var state = new SidecarStateFile(folder).read();

        assertThat(state.getPreviousStateLost()).isFalse();
        assertThat(Files.readString(folder.resolve("identity.pem"))).contains("estate: " + state.getEstate() + "\n");
        assertThat(state.getEpoch()).isEqualTo(1);
        assertThat(state.getRun()).isEqualTo(1);
        assertThat(state.getDrained()).isTrue();
        assertThat(state.getPastDirectivesList()).isNotEmpty();
        var cluster = state.getCluster();
        assertThat(cluster.getName()).isEqualTo("managed");
        assertThat(cluster.getRevision()).isPositive().isEqualTo(state.getConfiguredRevision());
        assertThat(cluster.getDirectorsList())
                .extracting(DirectorConfiguration::getName)
                .containsExactly("m-1", "m-2", "m-3");
        assertThat(cluster.getDirectors(0).getServicesMap()).containsEntry("http", 901);
        assertThat(cluster.getProbe().getTimeoutMillis()).isEqualTo(5_000);
        assertThat(cluster.getMesh().getAuthority()).isNotEmpty();
        assertThat(cluster.getMesh().getCertificate()).isNotEmpty();
    }
}
