package dev.usher.gateway.upgrade;

import static dev.usher.gateway.upgrade.MixedSidecarEstate.CURRENT;
import static dev.usher.gateway.upgrade.MixedSidecarEstate.DIRECTORS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.Release;
import dev.usher.gateway.upgrade.MixedSidecarEstate.ClusterKind;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Gateways and sidecars of the released programs together with those of the code under test.
@Tag("full")
@Order(1)
@Tag("upgrades")
class SidecarUpgradeIT {

    private static final String OTHER_HEALTH_CHECK = "health: {check: http, service: http, timeout: 6s}";

    @TempDir
    private Path folder = Path.of("");

    @Test
    void aSidecarOfTheLastReleaseIsReplacedUnderLoad() throws Exception {
        replaceOneAtATime(Release.LAST, ClusterKind.MANAGED_TLS, DIRECTORS.subList(0, 1));
    }

    @Tag("soak")
    @Test
    void sidecarsOfTheLastReleaseAreReplacedOneAtATimeUnderLoad() throws Exception {
        replaceOneAtATime(Release.LAST, ClusterKind.MANAGED_TLS, DIRECTORS);
    }

    @Tag("soak")
    @ParameterizedTest
    @CsvSource({
        "D903F89, MANAGED_TLS",
        "D903F89, SELF_MANAGED_PLAINTEXT",
        "C3BDC7BB, MANAGED_TLS",
        "V0_2_0, MANAGED_TLS",
        "V0_3_0, MANAGED_TLS",
        "V0_3_0, SELF_MANAGED_PLAINTEXT",
        "V0_4_0, MANAGED_TLS",
        "V0_4_0, SELF_MANAGED_PLAINTEXT",
        "V0_5_0, MANAGED_TLS",
        "V0_5_0, SELF_MANAGED_PLAINTEXT",
        "V0_6_0, SELF_MANAGED_PLAINTEXT"
    })
    void sidecarsOfOtherReleasesAndKindsOfClustersAreReplacedToo(Release release, ClusterKind kind) throws Exception {
        replaceOneAtATime(release, kind, DIRECTORS);
    }

    private void replaceOneAtATime(Release release, ClusterKind kind, List<String> directors) throws Exception {
        try (var estate = new MixedSidecarEstate(folder, kind)) {
            start(estate, CURRENT, release);
            assertThat(estate.startRollout("1.1.0").body())
                    .contains(release == Release.D903F89 ? "is of release early 0.1.0" : "has no update driver");

            try (var load = new SidecarUpgradeLoad(estate)) {
                for (var director : directors) {
                    estate.replaceSidecar(director, CURRENT);
                    estate.awaitComplete();
                    if (kind.managed && director.equals(DIRECTORS.getFirst())) {
                        estate.reconfigure("eu-west", OTHER_HEALTH_CHECK);
                    }
                    estate.drainAndUndrainEach();
                }
                if (release == Release.D903F89) {
                    awaitCurrentRosterProtocol(estate);
                    estate.drainAndUndrainEach();
                }
                load.assertNothingLost();
            }

            assertThat(estate.currentLogLines()).noneMatch(line -> line.matches("\\S+ +(SEVERE|ERROR) .*"));
            assertThat(estate.api().metrics().keySet()).noneMatch(name -> name.contains("reason=\"signature\""));
        }
    }

    private static void awaitCurrentRosterProtocol(MixedSidecarEstate estate) {
        for (var director : DIRECTORS) {
            estate.await(
                    director + " has changed its protocol",
                    () -> estate.log(director).contains("now uses roster protocol 3"));
        }
        estate.await(
                "the gateway has closed its old client",
                () -> estate.log("gateway").contains("no longer read with roster protocol 2"));
    }

    @Tag("soak")
    @ParameterizedTest
    @EnumSource(Release.class)
    void anUpgradedGatewayControlsTheSidecarsThatItsPredecessorEnrolled(Release release) {
        try (var estate = new MixedSidecarEstate(folder, ClusterKind.MANAGED_TLS)) {
            start(estate, release, release);

            estate.startGateway(CURRENT);

            estate.awaitComplete();
            estate.reconfigure("eu-west", OTHER_HEALTH_CHECK);
            estate.drainAndUndrainEach();
        }
    }

    @Tag("soak")
    @ParameterizedTest
    @EnumSource(Release.class)
    void aReleasedGatewayControlsASidecarThatWasUpgradedFirst(Release release) {
        try (var estate = new MixedSidecarEstate(folder, ClusterKind.MANAGED_TLS)) {
            start(estate, release, release);

            estate.replaceSidecar("director-1", CURRENT);

            estate.awaitComplete();
            estate.drainAndUndrainEach();
        }
    }

    @Tag("soak")
    @Test
    void theOthersRejoinAnOldSidecarThatStartsAfterThem() {
        try (var estate = new MixedSidecarEstate(folder, ClusterKind.SELF_MANAGED_TLS)) {
            estate.startGateway(CURRENT);
            estate.enrol("director-1", CURRENT);
            estate.enrol("director-2", CURRENT);
            estate.await("two have a quorum", estate::hasQuorum);

            estate.enrol("director-3", Release.D903F89);

            estate.awaitComplete();
            estate.drainAndUndrainEach();
        }
    }

    /// Sidecars of the two releases never join each other.
    @Tag("soak")
    @Test
    void theGatewayReadsBothRostersOfAClusterWithBothReleases() {
        try (var estate = new MixedSidecarEstate(folder, ClusterKind.SELF_MANAGED_PLAINTEXT)) {
            estate.startGateway(CURRENT);
            estate.enrol("director-1", Release.D903F89);
            estate.enrol("director-2", Release.C3BDC7BB);
            estate.enrol("director-3", Release.C3BDC7BB);
            estate.awaitComplete();

            estate.replaceSidecar("director-1", CURRENT);

            estate.awaitComplete();
            estate.drainAndUndrainEach();
        }
    }

    @Tag("soak")
    @Test
    void oldSidecarsMoveToAnotherCluster() {
        try (var estate = new MixedSidecarEstate(folder, ClusterKind.MANAGED_PLAINTEXT)) {
            start(estate, CURRENT, Release.D903F89);

            estate.reconfigure("eu-north", OTHER_HEALTH_CHECK);

            estate.awaitComplete();
        }
    }

    /// The Directors have no TLS, so only a check that uses it fails.
    @Tag("soak")
    @Test
    void anOldSidecarChecksByTcpInPlaceOfTlsUntilItIsUpgraded() {
        try (var estate = new MixedSidecarEstate(folder, ClusterKind.MANAGED_PLAINTEXT)) {
            start(estate, CURRENT, Release.D903F89);
            estate.reconfigure("eu-west", "health: {check: http, service: http}, services: {http: {protocol: h2}}");
            assertThat(estate.log("gateway")).contains("cannot check its Director over TLS");

            estate.replaceSidecar("director-1", CURRENT);

            estate.await(
                    "the new sidecar checks over TLS",
                    () -> estate.log("director-1").contains("state is UNHEALTHY"));
            assertThat(estate.api()
                            .director("director-2")
                            .getJsonObject("sidecar")
                            .getString("state"))
                    .isEqualTo("healthy");
        }
    }

    private static void start(MixedSidecarEstate estate, @Nullable Release gateway, Release sidecars) {
        estate.startGateway(gateway);
        DIRECTORS.forEach(director -> estate.enrol(director, sidecars));
        estate.awaitComplete();
    }
}
