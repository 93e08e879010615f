package dev.usher.gateway.control.cluster;

import static dev.usher.gateway.control.cluster.TestClusterEditing.AUTHOR;
import static dev.usher.gateway.control.cluster.TestClusterEditing.codes;
import static dev.usher.gateway.control.cluster.TestClusterEditing.done;
import static dev.usher.gateway.control.cluster.TestClusterEditing.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.change.ChangeResult.Done;
import dev.usher.gateway.control.change.RuleViolation;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.core.config.cluster.SampleSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.net.IpRange;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterSettingsEditTest {

    private static final ClusterName EU = new ClusterName("eu-west");

    private final TestClusterEditing editors = new TestClusterEditing();

    @BeforeEach
    void createCluster() {
        editors.createDirectors(3, "self_managed");
        editors.createCluster("eu-west");
    }

    @Test
    void sourcesAreSingleAddressesRangesAndCidrBlocks() {
        var sources = List.of("192.0.2.7", "192.0.2.10-192.0.2.20", "10.0.0.0/8", "2001:db8::/32");

        var row = done(restrict("{\"enabled\": true, \"sources\": [\"" + String.join("\", \"", sources) + "\"]}"));

        var restriction = row.settings().access().restriction();
        assertThat(restriction.enabled()).isTrue();
        assertThat(restriction.sources()).extracting(IpRange::text).isEqualTo(sources);
        assertThat(editors.lastEntry().description())
                .isEqualTo("access.restriction.enabled: false → true; access.restriction.sources: +192.0.2.7,"
                        + " +192.0.2.10-192.0.2.20, +10.0.0.0/8, +2001:db8::/32");
    }

    @Test
    void nullSwitchesNoAccessRuleOff() {
        var json = "{\"access\": {\"restriction\": {\"enabled\": true}, \"tokens\": {\"enabled\": true}}}";
        var before = done(editors.clusters.update(AUTHOR, EU, null, json, false));

        for (var body : List.of(json.replace("true", "null"), "{\"access\": null}")) {
            assertThat(done(editors.clusters.update(AUTHOR, EU, null, body, false)))
                    .isEqualTo(before);
        }
    }

    @Test
    void invalidSourcesAreReportedPrecisely() {
        assertThat(refused(restrict("""
                        {"sources": ["10.0.0.300", "10.0.0.9-10.0.0.1", "10.0.0.0/33", "10.0.0.1/8", "host", "192.0.2.7",
                         "192.0.2.7", "192.0.2.7/32"]}
                        """)))
                .containsExactly(
                        "/sources/0 invalid_value: sources[0]: 10.0.0.300: octet 4 is 300, expected 0..255",
                        "/sources/1 invalid_value: sources[1]: 10.0.0.9-10.0.0.1: the range runs from 10.0.0.9 down to"
                                + " 10.0.0.1, expected the lower one first",
                        "/sources/2 invalid_value: sources[2]: 10.0.0.0/33: prefix length is 33, expected 0..32",
                        "/sources/3 invalid_value: sources[3]: 10.0.0.1/8: host bits are set, expected 10.0.0.0/8",
                        "/sources/4 invalid_value: sources[4]: host: 'h' at position 1, expected an IP address, a range"
                                + " start-end or a CIDR block; host names are not looked up here",
                        "/sources/6 invalid_value: sources[6]: 192.0.2.7: the same as one above (expected: each once)",
                        "/sources/7 invalid_value: sources[7]: 192.0.2.7/32: the same as 192.0.2.7 (expected: each once)");
    }

    @Test
    void anEnabledRestrictionWithoutSourcesGivesAWarning() {
        assertThat(warnings(restrict("{\"enabled\": true, \"sources\": []}"))).containsExactly("nobody_admitted");
        assertThat(warnings(restrict("{\"enabled\": false, \"sources\": [\"10.0.0.0/8\"]}")))
                .isEmpty();
    }

    @Test
    void theFirstSourcesComeIntoForceAndOtherChangesKeepTheSwitch() {
        restrict("{\"sources\": [\"10.0.0.0/8\"]}");
        assertThat(editors.lastEntry().description()).startsWith("access.restriction.enabled: false → true");

        assertThat(warnings(restrict("{\"sources\": []}"))).containsExactly("nobody_admitted");

        restrict("{\"enabled\": false, \"sources\": [\"10.0.0.0/8\"]}");
        restrict("{\"sources\": [\"10.0.0.0/8\", \"192.0.2.7\"]}");
        assertThat(editors.lastEntry().description()).isEqualTo("access.restriction.sources: +192.0.2.7");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "balancing": {"policy": "consistent_hash", "hash_on": "trace_id"}, "update": {"mode": "auto", "method": "immediate", "version": "1", "drain_timeout": "5s"}
            "balancing": {"policy": "round_robin"}, "directors": [{"name": "d-1", "weight": 2}, {"name": "d-2"}, {"name": "d-3"}]
            "balancing": {"hash_on": "token"}
            "services": {"http": {"path_prefix": "/otlp/v1/logs"}}
            """)
    void aPolicyOfWhichTheFileWarnsIsAWarningHereToo(String keys) {
        assertThat(warnings(editors.clusters.update(AUTHOR, EU, null, "{" + keys + "}", false)))
                .containsExactly("doubtful_policy");
    }

    @Test
    void omittedRestrictionSettingsStay() {
        done(restrict("{\"enabled\": true, \"sources\": [\"10.0.0.0/8\"]}"));

        var row = done(restrict("{\"sources\": [\"10.0.0.0/8\", \"192.0.2.7\"]}"));

        var restriction = row.settings().access().restriction();
        assertThat(restriction.enabled()).isTrue();
        assertThat(restriction.sources()).extracting(IpRange::text).containsExactly("10.0.0.0/8", "192.0.2.7");
        assertThat(editors.lastEntry().description()).isEqualTo("access.restriction.sources: +192.0.2.7");
    }

    /// A change would replace what a newer version wrote by defaults.
    @Test
    void aClusterThatCannotBeReadCanOnlyBeDeleted() {
        var settings = done(restrict("{\"enabled\": false}")).settings();
        editors.store
                .change(changes -> {
                    changes.put(new ClusterRow(
                            settings, new ClusterRow.Unreadable("policy: by_moon", true, Map.of()), null, 2, 1));
                    changes.logActivity(AUTHOR.activityEntry("Cluster", "eu-west", "UpdatedCluster", ""));
                    return 0;
                })
                .join();

        assertThat(codes(restrict("{\"enabled\": true}"))).containsExactly("written_by_newer_version");
        assertThat(codes(editors.clusters.disable(AUTHOR, EU, null, false)))
                .containsExactly("written_by_newer_version");
        done(editors.clusters.delete(AUTHOR, EU, null, false));
    }

    @Test
    void tokensCanBeRequired() {
        var row = done(
                editors.clusters.update(AUTHOR, EU, null, "{\"access\": {\"tokens\": {\"enabled\": true}}}", false));

        assertThat(row.settings().access().tokens().enabled()).isTrue();
        assertThat(editors.lastEntry().description()).isEqualTo("access.tokens.enabled: false → true");
    }

    @Test
    void updateSettingsAreStoredAndLogged() {
        var row = done(update(
                "\"mode\": \"auto\", \"method\": \"schedule\", \"version\": \"2.5.0\", \"cron\": \"0 2 * * 0\""));

        assertThat(SampleSettings.stored(row.settings().policies())
                        .getJsonObject("update")
                        .getMap())
                .containsEntry("cron", "0 2 * * 0")
                .containsEntry("interval", "30s")
                .containsEntry("soak", "30s");
        assertThat(editors.lastEntry().description())
                .contains("update.version: none → 2.5.0", "update.method: none → schedule");
        done(editors.clusters.update(AUTHOR, EU, null, "{\"update\": null}", false));
        assertThat(editors.lastEntry().description()).contains("update.version: 2.5.0 → none");
    }

    @Test
    void modeMethodAndVersionAreRequired() {
        assertThat(refused(update("")))
                .containsExactly(
                        "/update/mode missing: update.mode: missing (expected: auto)",
                        "/update/method missing: update.method: missing (expected: immediate, schedule)",
                        "/update/version missing: update.version: missing (expected: 1 to 64 letters, digits, '.', '_', '+'"
                                + " or '-', the first a letter or digit)");
    }

    @Test
    void aScheduleNeedsACronExpression() {
        assertThat(codes(update("\"mode\": \"auto\", \"method\": \"schedule\", \"version\": \"2.5.0\"")))
                .containsExactly("missing");
        assertThat(
                        codes(
                                update(
                                        "\"mode\": \"auto\", \"method\": \"immediate\", \"version\": \"2.5.0\", \"cron\": \"0 2 * * 0\"")))
                .containsExactly("invalid_value");
    }

    @Test
    void cronTimesMustBeAtLeast30SecondsApart() {
        assertThat(
                        refused(
                                update(
                                        "\"mode\": \"auto\", \"method\": \"schedule\", \"version\": \"2\", \"cron\": \"*/20 * * * * *\"")))
                .containsExactly(
                        "/update/cron invalid_value: update.cron: */20 * * * * *: due twice within 20 s (expected: at"
                                + " least 30 s between)");
    }

    @Test
    void theFallbackIntervalIsAtLeast30Seconds() {
        assertThat(refused(update(
                        "\"mode\": \"auto\", \"method\": \"immediate\", \"version\": \"2\", \"interval\": \"29s\"")))
                .containsExactly(
                        "/update/interval invalid_value: update.interval: \"29s\" (expected: 30s..1d, with unit ms, s,"
                                + " m, h or d)");
    }

    private CompletableFuture<ChangeResult<ClusterRow>> restrict(String json) {
        return editors.clusters.updateRestriction(AUTHOR, EU, null, json, false);
    }

    private CompletableFuture<ChangeResult<ClusterRow>> update(String keys) {
        return editors.clusters.update(AUTHOR, EU, null, "{\"update\": {" + keys + "}}", false);
    }

    private static List<String> warnings(CompletableFuture<ChangeResult<ClusterRow>> answer) {
        return answer.join() instanceof Done<ClusterRow> done
                ? done.warnings().stream()
                        .map(RuleViolation::code)
                        .map(RuleViolation.Code::label)
                        .toList()
                : List.of();
    }
}
