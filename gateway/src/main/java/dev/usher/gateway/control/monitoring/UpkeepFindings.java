package dev.usher.gateway.control.monitoring;

import dev.usher.foundation.pem.ValidityPeriod;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.api.ConfigurationLoadStatus;
import dev.usher.gateway.control.api.GatewayInfo;
import dev.usher.gateway.control.certificate.CertificateAuthority;
import dev.usher.gateway.control.cluster.ClusterStateTracker;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.core.verdict.FigureFormat;
import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.core.verdict.RolloutNote;
import dev.usher.gateway.core.verdict.TrafficUnit;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Makes the findings about upkeep: sidecars that share a key, a rejected reload, warnings on files of source
/// addresses, running rollouts, tokens in use that expire soon, and certificates that expire soon or have
/// expired. *Thread-safe:* synchronized.
public final class UpkeepFindings {
    /// How long the findings about expiring tokens and certificates are reused, in nanoseconds. Computing them
    /// reads every token and parses certificates, which is too costly for every verdict.
    private static final long LOOK_INTERVAL_NANOS = Duration.ofSeconds(5).toNanos();

    private static final int PROBLEM_LENGTH_MAX = 300;
    private static final int PROBLEMS_SHOWN_MAX = 3;

    private final GatewayInfo gatewayInfo;
    private final ClusterStateTracker clusterStates;
    private final SnapshotHolder snapshots;
    private final Function<TokenDigest, @Nullable Long> tokenLastUses;
    private final Ticker ticker;
    private final Supplier<@Nullable CertificateAuthority> authority;
    private List<Finding> expiries = List.of();
    private long nextLookNanos;

    public UpkeepFindings(
            GatewayInfo gatewayInfo,
            ClusterStateTracker clusterStates,
            SnapshotHolder snapshots,
            Function<TokenDigest, @Nullable Long> tokenLastUses,
            Ticker ticker,
            Supplier<@Nullable CertificateAuthority> authority) {
        this.gatewayInfo = gatewayInfo;
        this.clusterStates = clusterStates;
        this.snapshots = snapshots;
        this.tokenLastUses = tokenLastUses;
        this.ticker = ticker;
        this.authority = authority;
        this.nextLookNanos = ticker.nanos();
    }

    public synchronized List<Finding> current() {
        if (ticker.nanos() - nextLookNanos >= 0) {
            nextLookNanos = ticker.nanos() + LOOK_INTERVAL_NANOS;
            expiries = findExpiries(ticker.epochMillis());
        }
        var problem = gatewayInfo.configuration().get().reloadProblem();
        var findings = new ArrayList<Finding>();
        clusterStates
                .duplicateSidecars()
                .forEach((director, addresses) -> findings.add(ofDuplicateSidecars(director, addresses)));
        if (problem != null) {
            findings.add(ofReload(problem));
        }
        findings.addAll(SourceFileFindings.of(clusterStates.settings()));
        clusterStates
                .rollouts()
                .forEach((cluster, rollout) -> RolloutNote.of(cluster, rollout).forEach(findings::add));
        findings.addAll(expiries);
        return List.copyOf(findings);
    }

    private Finding ofDuplicateSidecars(DirectorName director, String addresses) {
        var clusters = clusterStates.settings().stream()
                .filter(cluster -> cluster.directorNames().contains(director))
                .map(ClusterSettings::name)
                .toList();
        return new Finding(
                Finding.State.UPKEEP,
                Finding.Severity.WARNING,
                new Finding.Subject(null, clusters, "duplicate_sidecar", null, director),
                new Finding.Words(
                        "the sidecars at " + addresses + " share the key of " + director,
                        "rollouts wait",
                        "Stop the wrong one, or enrol the right one again with usher enrolment-key " + director
                                + " --setup."),
                0,
                TrafficUnit.MESSAGES,
                null);
    }

    private List<Finding> findExpiries(long now) {
        var certificates = new TreeMap<>(gatewayInfo.certificates().get());
        certificates.putAll(CertificateGauges.validities(clusterStates.settings(), authority.get()));
        var tokens = snapshots.current().clusters().values().stream()
                .filter(Cluster::enabled)
                .flatMap(each -> ofTokens(each.name(), each.tokens().tokens(), tokenLastUses, now).stream());
        return Stream.concat(ofCertificates(certificates, now), tokens).toList();
    }

    static Finding ofReload(String problems) {
        var all = problems.lines().toList();
        var shown = all.stream()
                .limit(PROBLEMS_SHOWN_MAX)
                .map(problem -> problem.substring(0, Math.min(problem.length(), PROBLEM_LENGTH_MAX)))
                .toList();
        var remedy = all.stream().allMatch(problem -> problem.endsWith(ConfigurationLoadStatus.NEEDS_NEW_PROCESS))
                ? "Apply it with usher reload --or-replace: "
                : "Correct the file: ";
        return note(
                "reload_rejected",
                List.of(),
                new Finding.Words(
                        "the last reload was rejected",
                        "what was loaded before stays in use",
                        remedy
                                + String.join(ConfigurationLoadStatus.PROBLEM_SEPARATOR, shown)
                                + (shown.equals(all) ? "" : " ... usher get gateways shows the rest.")));
    }

    static Stream<Finding> ofCertificates(Map<String, ValidityPeriod> certificates, long now) {
        return certificates.entrySet().stream()
                .filter(each -> each.getValue().isExpiring(Instant.ofEpochMilli(now)))
                .map(each -> {
                    long end = each.getValue().notAfter().toEpochMilli();
                    var cause = "the certificate " + each.getKey() + (end > now ? " expires soon" : " has expired");
                    var effect = end > now ? "peers will reject it in " + timeUntil(end, now) : "peers reject it";
                    return note("certificate_expiring", List.of(), new Finding.Words(cause, effect, "Renew it."));
                });
    }

    /// Returns a finding about the cluster's tokens that expire within 7 days and were used at this gateway
    /// within the last hour; empty if there are none. The finding names the token that expires first.
    static Optional<Finding> ofTokens(
            ClusterName cluster, List<Token> tokens, Function<TokenDigest, @Nullable Long> lastUses, long now) {
        var expiring = tokens.stream()
                .filter(each -> each.expiresAtMillis() > now
                        && each.expiresAtMillis() - now <= TokenGauges.EXPIRING_WITHIN.toMillis())
                .filter(each -> now - Objects.requireNonNullElse(lastUses.apply(each.digest()), 0L)
                        <= TokenGauges.SILENT_AFTER.toMillis())
                .toList();
        var others = expiring.size() > 1 ? ", and those of " + (expiring.size() - 1) + " more within 7 days" : "";
        return expiring.stream()
                .min(TokenGauges.BY_EXPIRY)
                .map(first -> note(
                        "token_expiring",
                        List.of(cluster),
                        new Finding.Words(
                                "the token " + first.name() + " of " + cluster + " is in use and expires soon",
                                "its senders will be refused in " + timeUntil(first.expiresAtMillis(), now) + others,
                                "If the token was rotated, give its senders the new value. Otherwise run usher extend token "
                                        + first.name() + " --cluster " + cluster
                                        + ", or change expires if the token is in the gateway's file.")));
    }

    private static String timeUntil(long end, long now) {
        return FigureFormat.time((end - now) / 1000);
    }

    private static Finding note(String code, List<ClusterName> clusters, Finding.Words words) {
        return Finding.note(Finding.State.UPKEEP, new Finding.Subject(null, clusters, code, null, null), words);
    }
}
