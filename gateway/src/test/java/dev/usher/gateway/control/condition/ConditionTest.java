package dev.usher.gateway.control.condition;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.pem.ValidityPeriod;
import dev.usher.gateway.control.cluster.ClusterFixtures;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.snapshot.Director.Eligibility;
import dev.usher.gateway.core.status.ClusterUpdateStatus;
import dev.usher.gateway.core.status.DirectorRosterEntry;
import dev.usher.gateway.core.status.DirectorRotationStatus;
import dev.usher.gateway.core.status.DirectorStatus;
import dev.usher.gateway.core.status.RolloutProgress;
import dev.usher.gateway.data.director.DirectorHealth;
import dev.usher.membership.protocol.DirectorQuorum;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConditionTest {
    private static final long NOW = 1_800_000_000_000L;
    private static final CredentialExpiry NEVER = new CredentialExpiry(List.of(), false, false, null);

    /// Since 1: the sidecar's time; 2: the health checks'; 3: the step's.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            up                  | healthy ok null
            standalone          | healthy ok null
            standalone unknown  | connected ok null
            unused              | healthy ok null
            unused down         | down error 2
            slow                | slow warning 2
            down lost           | down error 2
            unhealthy           | down error null
            down starting       | starting active null
            awaited             | starting active null
            lost                | not_connected warning 1
            standalone lost     | not_connected error 1
            no_channel          | not_connected inactive null
            never_enrolled      | never_connected inactive 1
            draining busy       | draining active null
            draining down lost  | drained inactive null
            step draining down  | updating active 3
            updating down       | updating active null
            failed              | rolled_back warning 3
            failed down         | down error 2
            drift               | outdated_configuration warning null
            disabled down lost  | disabled inactive null
            """)
    void ofADirector(String facts, String expected) {
        var condition = director(facts);

        assertThat(text(condition) + " " + condition.sinceEpochMillis()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            draining      | Gets no traffic until the drain ends.
            draining down | Gets no traffic until the drain ends. It fails its health checks: No route (a:1).
            down          | Out of rotation: No route (a:1).
            ejected       | Still gets traffic, but a service is ejected: No route (a:1).
            """)
    void theReasonSaysWhatTheStateHides(String facts, String reason) {
        assertThat(director(facts).reason()).isEqualTo(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            up,up,up            | UNUSED  | healthy ok       |
            slow,slow,up        | UNUSED  | slow warning     | d-1 and d-2 are slow. 3 of 3 Directors take traffic.
            up,draining down,up | REACHED | healthy ok       |
            draining,draining,up | UNUSED | degraded warning | d-1 and d-2 are drained. 1 of 3 Directors takes traffic.
            up,down,up          | REACHED | degraded warning | d-2 is down. The next failure loses quorum.
            up,down,up          | UNUSED  | degraded warning | d-2 is down. 2 of 3 Directors take traffic.
            up,down,up,up,up    | REACHED | degraded warning | d-2 is down. 4 of 5 Directors take traffic.
            up,lost,up          | REACHED | degraded warning | d-2 is not connected. The next failure loses quorum.
            down,down,up        | REACHED | degraded error   | d-1 and d-2 are down. 1 of 3 Directors takes traffic.
            down,down,down      | LOST    | down error       | No Director takes traffic.
            starting down       | UNUSED  | forming active   | Waits for its Directors to start.
            up,up,awaited       | FORMING | forming active   | Waits for a majority of its sidecars.
            drift | REACHED | outdated_configuration warning | d-1 does not run the current configuration.
            """)
    void ofAClusterByItsDirectors(
            String directors, ClusterConditionRules.Quorum quorum, String expected, @Nullable String reason) {
        var condition = cluster(directors, quorum, null, NEVER);

        assertThat(text(condition)).isEqualTo(expected);
        assertThat(condition.reason()).isEqualTo(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            step down | RUNNING      | 99 | updating active        | 2 of 5 Directors done.
            down      | RUNNING      | 0  | degraded warning       | d-1 is down. 4 of 5 Directors take traffic.
            step      | ROLLING_BACK | 0  | updating active        | Takes the update to 2.5.0 back.
            up        | PAUSED       | 0  | update_paused warning  | 2 of 5 Directors done. Paused: why.
            up        | WAITING      | 9  | update_waiting active  | 2 of 5 Directors done. Waiting: why.
            up        | WAITING      | 10 | update_waiting warning | 2 of 5 Directors done. Waiting: why.
            draining  | WAITING      | 10 | update_waiting active  | 2 of 5 Directors done. Waiting: why.
            failed    | FAILED       | 0  | update_failed warning  | The update to 2.5.0 failed: why.
            """)
    void ofAClusterByItsRollout(
            String first, ClusterUpdateStatus.State state, long minutes, String expected, String reason) {
        var rollout = new RolloutProgress(state, "2.5.0", 2, 5, "why", 0, NOW - minutes * 60_000, Long.MAX_VALUE, null);

        var condition = cluster(first + ",up,up,up,up", ClusterConditionRules.Quorum.REACHED, rollout, NEVER);

        assertThat(text(condition)).isEqualTo(expected);
        assertThat(condition.reason()).isEqualTo(reason);
    }

    @Test
    void aDirectorThatIsDownDoesNotHideAFailedRolloutFromItsAlert() {
        var failed = new RolloutProgress(
                ClusterUpdateStatus.State.FAILED, "2.5.0", 0, 3, "why", 0, NOW, Long.MAX_VALUE, null);

        var rules = rules("down,up,up", ClusterConditionRules.Quorum.REACHED, failed, NEVER);

        assertThat(text(rules.condition(NOW))).isEqualTo("degraded warning");
        assertThat(text(rules.byRollout(NOW))).isEqualTo("update_failed warning");
    }

    @ParameterizedTest
    @CsvSource({
        "21, true, 8, healthy ok",
        "20, true, 8, certificate_expiring warning",
        "0, true, 8, certificate_expiring error",
        "21, true, 7, token_expiring warning",
        "20, true, 0, no_valid_token error",
        "21, false, 0, healthy ok"
    })
    void ofAClusterByItsCredentials(long certificateDays, boolean required, long tokenDays, String expected) {
        var token = new CredentialExpiry.ValidToken(new TokenName("agents"), NOW + tokenDays * 86_400_000);
        var expiry = new CredentialExpiry(List.of(validity(365, certificateDays)), required, false, token);

        assertThat(text(cluster("up", ClusterConditionRules.Quorum.REACHED, null, expiry)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"6, 2, 1", "45, 12, 11", "90, 21, 20", "3652, 21, 20"})
    void aCertificateWarnsByItsLifetime(long days, long quietWith, long warnsWith) {
        assertThat(text(withCertificates(validity(days, quietWith)))).isEqualTo("healthy ok");
        assertThat(text(withCertificates(validity(days, warnsWith)))).isEqualTo("certificate_expiring warning");
    }

    @Test
    void aFreshShortCertificateDoesNotHideTheEndOfItsAuthority() {
        assertThat(withCertificates(validity(6, 5), validity(3652, 10)).reason())
                .isEqualTo("Its certificate expires within 10 days.");
    }

    private static Condition withCertificates(ValidityPeriod... certificates) {
        return cluster(
                "up",
                ClusterConditionRules.Quorum.REACHED,
                null,
                new CredentialExpiry(List.of(certificates), false, false, null));
    }

    private static ValidityPeriod validity(long days, long daysLeft) {
        var end = Instant.ofEpochMilli(NOW).plus(Duration.ofDays(daysLeft));
        return new ValidityPeriod(end.minus(Duration.ofDays(days)), end);
    }

    private static Condition cluster(
            String directors,
            ClusterConditionRules.Quorum quorum,
            @Nullable RolloutProgress rollout,
            CredentialExpiry expiry) {
        return rules(directors, quorum, rollout, expiry).condition(NOW);
    }

    private static ClusterConditionRules rules(
            String directors,
            ClusterConditionRules.Quorum quorum,
            @Nullable RolloutProgress rollout,
            CredentialExpiry expiry) {
        var members = new LinkedHashMap<DirectorName, Condition>();
        int serving = 0;
        for (var facts : directors.split(",", -1)) {
            members.put(new DirectorName("d-" + (members.size() + 1)), director(facts));
            serving += facts.contains("down") || facts.contains("draining") ? 0 : 1;
        }
        return new ClusterConditionRules(
                true, members, serving, DirectorQuorum.majorityOf(members.size()), quorum, null, rollout, expiry);
    }

    private static Condition director(String facts) {
        var words = List.of(facts.split(" ", -1));
        var name = ClusterFixtures.director(1);
        var health = named(words, DirectorHealth.UP);
        var status = new DirectorStatus(
                ClusterFixtures.CLUSTER,
                name,
                health == DirectorHealth.UP,
                health.label(),
                "refused a:1, No route",
                words.contains("busy") ? 1 : 0,
                0,
                0,
                0,
                2,
                new DirectorRotationStatus(health == DirectorHealth.DOWN ? 0 : 100, null, "", null));
        var step = new RolloutProgress.Step(name, words.contains("step"), "", 3);
        return new DirectorConditionRules(
                        named(words, Eligibility.ELIGIBLE),
                        named(words, DirectorConditionRules.SidecarLink.CONNECTED),
                        1L,
                        named(words, DirectorRosterEntry.State.HEALTHY),
                        words.contains("standalone") ? null : status,
                        words.contains("starting"),
                        words.contains("drift"),
                        step.open() || words.contains("failed") ? step : null)
                .condition();
    }

    private static <E extends Enum<E>> E named(List<String> words, E otherwise) {
        return EnumSet.allOf(otherwise.getDeclaringClass()).stream()
                .filter(value -> words.contains(value.name().toLowerCase(Locale.ROOT)))
                .findFirst()
                .orElse(otherwise);
    }

    private static String text(Condition condition) {
        return condition.state().label() + " " + condition.severity().label();
    }
}
