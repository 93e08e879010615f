package dev.usher.gateway.control.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.cluster.ClusterFixtures;
import dev.usher.gateway.core.config.cluster.HealthSettings;
import dev.usher.gateway.core.config.cluster.SampleSettings;
import dev.usher.gateway.core.config.cluster.Since;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ManagementMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class SettingsLevelsTest {

    /// What the previous release reads. Only a release changes this list, by adding the keys that it brought.
    private static final List<String> RELEASED = List.of(
            "access.deny",
            "access.restriction.enabled",
            "access.restriction.sources",
            "access.tokens.enabled",
            "access.tokens.issuers.attributes.*",
            "access.tokens.issuers.attributes.*.claim",
            "access.tokens.issuers.audience",
            "access.tokens.issuers.audience_claim",
            "access.tokens.issuers.bytes_per_second",
            "access.tokens.issuers.ca",
            "access.tokens.issuers.credential_file",
            "access.tokens.issuers.issuer",
            "access.tokens.issuers.keys_file",
            "access.tokens.issuers.keys_url",
            "access.tokens.issuers.name",
            "access.tokens.issuers.proxy",
            "access.tokens.issuers.subject_claim",
            "access.tokens.issuers.subjects",
            "balancing.circuit_breaker.failures",
            "balancing.circuit_breaker.max_in_flight",
            "balancing.drain_linger",
            "balancing.hash_load_limit",
            "balancing.hash_on",
            "balancing.local_zone_min_percent",
            "balancing.panic_threshold",
            "balancing.policy: consistent_hash",
            "balancing.policy: least_requests",
            "balancing.policy: round_robin",
            "balancing.policy: weighted",
            "balancing.prefer_local_zone",
            "balancing.rebalance.automatic",
            "balancing.rebalance.close_tcp",
            "balancing.rebalance.delay",
            "balancing.rebalance.grace",
            "balancing.rebalance.percent_per_second",
            "balancing.slow_start",
            "directors.address",
            "directors.description",
            "directors.name",
            "directors.port",
            "directors.services.*",
            "directors.weight",
            "directors.zone",
            "discover.dns",
            "discover.refresh",
            "discover.resolvers",
            "discover.service",
            "discover.services.*",
            "discover.slow_start",
            "discover.srv",
            "enabled",
            "health.check: grpc",
            "health.check: http",
            "health.check: none",
            "health.check: tcp",
            "health.healthy_after",
            "health.interval",
            "health.path",
            "health.port",
            "health.service",
            "health.silence_timeout",
            "health.timeout",
            "health.unhealthy_after",
            "name",
            "plaintext: accepted",
            "port",
            "retry.budget_percent",
            "retry.minimum_per_second",
            "services.*",
            "services.*.compression: gzip",
            "services.*.compression: none",
            "services.*.headers.health_checks",
            "services.*.headers.remove",
            "services.*.headers.set.*",
            "services.*.headers.set.*.secret",
            "services.*.headers.set.*.token_attribute",
            "services.*.host",
            "services.*.path_prefix",
            "services.*.protocol: auto",
            "services.*.protocol: h2",
            "services.*.protocol: h2c",
            "services.*.protocol: http1",
            "services.*.tls.ca",
            "services.*.tls.enabled",
            "services.*.tls.server_name",
            "services.*.traces.export_size",
            "services.*.traces.gzip",
            "services.*.traces.part_size",
            "tls.also_trusted",
            "tls.ca",
            "tls.certificate",
            "tls.enabled",
            "tls.private_key",
            "type: managed",
            "type: pool",
            "type: self_managed",
            "update.allow_version_skip",
            "update.canary",
            "update.cron",
            "update.drain_timeout",
            "update.health_timeout",
            "update.interval",
            "update.method: immediate",
            "update.method: schedule",
            "update.mode: auto",
            "update.soak",
            "update.time_zone",
            "update.version");

    @Test
    void everyNewKeyAndEveryNewChoiceHasTheLevelOfThisRelease() {
        var declared = new HashMap<>(SettingsLevels.LEVELS);
        declared.values().removeIf(level -> level == Since.THIS_RELEASE);

        assertThat(declared.keySet())
                .as("a new setting needs Since with THIS_RELEASE")
                .containsExactlyInAnyOrderElementsOf(RELEASED);
        assertThat(declared.values()).containsOnly(Since.PREVIOUS_RELEASE);
    }

    @Test
    void eachReleaseHasTheNextLevel() throws IOException {
        var levels = Map.of("0.7", 9, "0.8", 10);
        var version = Pattern.compile("<version>(\\d+\\.\\d+)\\.")
                .matcher(Files.readString(Path.of("../pom.xml")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);

        assertThat(levels)
                .as("a new version raises PREVIOUS_RELEASE in Since and in UnsupportedGatewayCheck")
                .containsEntry(version, Since.THIS_RELEASE);
    }

    @Test
    void thePreviousReleaseReadsTheDefaults() {
        var policies = SampleSettings.parse("""
                {"update": {"mode": "auto", "method": "immediate", "version": "1.0.0"}}""");
        var cluster = ClusterFixtures.settings(new ClusterName("eu-west"), ManagementMode.MANAGED, List.of());

        assertThat(SettingsLevels.needed(cluster.withPolicies(policies)).values())
                .containsOnly(Since.PREVIOUS_RELEASE);
    }

    @Test
    void policiesAreReadBackAndUpdateSettingsKeepTheTextThatRolloutsCompare() {
        var policies = SampleSettings.parse("""
                {"balancing": {"slow_start": "0s", "circuit_breaker": {"failures": 3}}, "services": {"http": {}},
                 "update": {"mode": "auto", "method": "immediate", "version": "1"}}""");

        assertThat(SampleSettings.parse(SampleSettings.stored(policies).encode()))
                .isEqualTo(policies);
        assertThat(Objects.requireNonNull(policies.update()).values())
                .hasToString("{mode=auto, method=immediate, version=1, interval=30s, time_zone=UTC, drain_timeout=1m,"
                        + " health_timeout=5m, soak=30s, canary=0, allow_version_skip=false}");
    }

    /// The previous release has another default.
    @Test
    void theDefaultLoadLimitOfAHashIsWrittenOut() {
        var policies = SampleSettings.parse("""
                {"balancing": {"policy": "consistent_hash"}}""");

        assertThat(SampleSettings.stored(policies).encode()).contains("\"hash_load_limit\":0");
    }

    /// The previous release takes a stored `true` for its own rule, and drops a stored `false`.
    @Test
    void fairSharesAreStoredOnlyIfTheyAreOff() {
        var off = SampleSettings.parse("""
                {"balancing": {"fair_share": false}}""");

        assertThat(SampleSettings.stored(SampleSettings.parse("{}")).encode()).doesNotContain("fair_share");
        assertThat(SampleSettings.stored(off).encode()).contains("\"fair_share\":false");
        assertThat(SettingsLevels.LEVELS).containsEntry("balancing.fair_share", Since.THIS_RELEASE);
    }

    @Test
    void noHealthCheckIsKeptFromSidecars() {
        var policies = SampleSettings.parse("""
                {"health": {"check": "none"}}""");

        assertThat(policies.sidecarCheck()).isEqualTo(HealthSettings.CheckKind.TCP);
    }
}
