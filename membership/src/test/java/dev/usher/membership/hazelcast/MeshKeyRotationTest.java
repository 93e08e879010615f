package dev.usher.membership.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.membership.mesh.MeshCredentials;
import dev.usher.membership.mesh.TestMeshAuthority;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class MeshKeyRotationTest {

    private static final MeshCredentials FIRST = new TestMeshAuthority().director("it", "one");
    private static final TestMeshAuthority NEXT_CA = new TestMeshAuthority();
    private static final MeshCredentials NEXT = NEXT_CA.director("it", "one");

    private final FakeTicker ticker = new FakeTicker();
    private final MeshKeyRotation rotation = new MeshKeyRotation(FIRST, this::updateKeys, ticker);
    private MeshCredentials presented = FIRST;
    private List<MeshCredentials> trusted = List.of(FIRST);
    private boolean trustedByAll;

    private void updateKeys(MeshCredentials newPresented, List<MeshCredentials> newTrusted) {
        presented = newPresented;
        trusted = newTrusted;
    }

    @Test
    void newKeysAreTrustedThenPresentedThenTrustedAlone() {
        rotation.rotateTo(NEXT, () -> trustedByAll);
        ticker.advance(Duration.ofSeconds(10));
        assertThat(presented).isEqualTo(FIRST);
        assertThat(trusted).containsExactly(NEXT, FIRST);
        assertThat(rotation.presented()).isEqualTo(FIRST);

        trustedByAll = true;
        ticker.advance(Duration.ofSeconds(1));
        assertThat(presented).isEqualTo(NEXT);
        assertThat(rotation.presented()).isEqualTo(NEXT);
        assertThat(trusted).containsExactly(NEXT, FIRST);

        ticker.advance(MeshKeyRotation.OLD_KEYS_TRUSTED_FOR);
        assertThat(trusted).containsExactly(NEXT);
    }

    @Test
    void newKeysArePresentedAfterATimeoutAnyway() {
        rotation.rotateTo(NEXT, () -> false);

        ticker.advance(MeshKeyRotation.TRUST_TIMEOUT.plusSeconds(1));

        assertThat(presented).isEqualTo(NEXT);
    }

    @Test
    void aCertificateOfTheSameCaIsPresentedAtOnce() {
        var renewed = NEXT_CA.director("it", "one");
        rotation.rotateTo(NEXT, () -> true);
        ticker.advance(Duration.ofSeconds(1));

        rotation.rotateTo(renewed, () -> false);

        assertThat(presented).isEqualTo(renewed);
        assertThat(trusted).containsExactly(renewed, FIRST);
        ticker.advance(MeshKeyRotation.OLD_KEYS_TRUSTED_FOR);
        assertThat(trusted).containsExactly(renewed);
    }

    @Test
    void aRevertedChangeNeverPresentsTheNewKeys() {
        rotation.rotateTo(NEXT, () -> trustedByAll);

        rotation.rotateTo(FIRST, () -> true);

        trustedByAll = true;
        ticker.advance(MeshKeyRotation.TRUST_TIMEOUT.plus(MeshKeyRotation.OLD_KEYS_TRUSTED_FOR));
        assertThat(presented).isEqualTo(FIRST);
        assertThat(trusted).containsExactly(FIRST);
    }
}
