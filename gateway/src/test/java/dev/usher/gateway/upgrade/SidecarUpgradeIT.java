package dev.usher.gateway.upgrade;

import static dev.usher.gateway.upgrade.MixedSidecarEstate.CURRENT;
import static dev.usher.gateway.upgrade.MixedSidecarEstate.DIRECTORS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.Release;
import dev.usher.gateway.testkit.TestPostgresql;
import dev.usher.gateway.upgrade.MixedSidecarEstate.ClusterKind;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Gateways and sidecars of the last release together with those of the code under test.
@Tag("soak")
@Order(1)
@Tag("upgrades")
class SidecarUpgradeIT {

    private static final String OTHER_HEALTH_CHECK = "health: {check: http, service: http, timeout: 6s}";

    @TempDir
    private Path folder = Path.of("");

    @Test
    void aSidecarOfTheLastReleaseIsReplacedUnderLoad() throws Exception {
        try (var estate = new MixedSidecarEstate(folder, ClusterKind.MANAGED_TLS)) {
            estate.start(CURRENT, Release.LAST);
            assertThat(estate.startRollout("1.1.0").body()).contains("has no update driver");

            try (var load = new SidecarUpgradeLoad(estate)) {
                load.assertQuorumDuring(() -> {
                    replaceSidecars(estate, DIRECTORS.subList(0, 1), CURRENT);
                    estate.reconfigure(OTHER_HEALTH_CHECK);
                    estate.drainAndUndrainEach();
                });
                load.assertNothingLost();
            }

            assertNoErrors(estate);
        }
    }

    /// Takes the steps of `docs/operate/upgrading.md`, one process at a time.
    @ParameterizedTest
    @EnumSource
    void twoGatewaysOnPostgresqlAndThreeSidecarsAreUpgradedAndGoBackUnderLoad(ClusterKind kind) throws Exception {
        try (var server = TestPostgresql.start();
                var estate = new MixedSidecarEstate(folder, kind, server.createDatabase())) {
            estate.start(Release.LAST, Release.LAST);

            try (var load = new SidecarUpgradeLoad(estate)) {
                replaceGateways(estate, CURRENT);
                if (kind.managed) {
                    estate.reconfigure(OTHER_HEALTH_CHECK);
                }
                load.assertQuorumDuring(() -> {
                    replaceSidecars(estate, DIRECTORS, CURRENT);
                    estate.drainAndUndrainEach();
                    replaceSidecars(estate, DIRECTORS, Release.LAST);
                });
                replaceGateways(estate, Release.LAST);
                load.assertNothingLost();
            }

            assertNoErrors(estate);
        }
    }

    @Test
    void aGatewayOfTheLastReleaseControlsASidecarThatWasUpgradedFirst() {
        try (var estate = new MixedSidecarEstate(folder, ClusterKind.MANAGED_TLS)) {
            estate.start(Release.LAST, Release.LAST);

            replaceSidecars(estate, DIRECTORS.subList(0, 1), CURRENT);

            estate.drainAndUndrainEach();
        }
    }

    private static void replaceGateways(MixedSidecarEstate estate, @Nullable Release release) {
        for (var gateway : estate.gateways()) {
            estate.startGateway(gateway, release);
            estate.awaitComplete();
            estate.drainAndUndrainEach();
        }
    }

    private static void replaceSidecars(MixedSidecarEstate estate, List<String> directors, @Nullable Release release) {
        for (var director : directors) {
            estate.replaceSidecar(director, release);
            estate.awaitComplete();
        }
    }

    private static void assertNoErrors(MixedSidecarEstate estate) {
        assertThat(estate.logLines()).noneMatch(line -> line.matches("\\S+ +(SEVERE|ERROR) .*"));
        assertThat(estate.api().metrics().keySet()).noneMatch(name -> name.contains("reason=\"signature\""));
    }
}
