package dev.usher.membership.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.ReleasedSidecarFolders;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ReleasedSidecarIdentityTest {

    @ParameterizedTest
    @MethodSource("dev.usher.foundation.time.ReleasedSidecarFolders#all")
    void theIdentityThatAReleaseWroteIsAllThere(Path recorded, @TempDir Path folder) throws Exception {
        ReleasedSidecarFolders.copy(recorded, folder);

        var stored = new SidecarIdentityFile(folder).readOrCreate();

        var identity = Objects.requireNonNull(stored.identity());
        assertThat(identity.estate()).isNotBlank();
        assertThat(identity.chain().getFirst().getPublicKey())
                .isEqualTo(stored.keyPair().getPublic());
        assertThat(stored.usedKeyDigest()).matches("sha256:[0-9a-f]{64}");
        assertThat(folder.resolve("identity.pem")).hasSameTextualContentAs(recorded.resolve("identity.pem"));
    }
}
