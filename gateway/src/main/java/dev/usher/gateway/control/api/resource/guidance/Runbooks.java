package dev.usher.gateway.control.api.resource.guidance;

import dev.usher.gateway.control.console.ManualHandler;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.verdict.Trouble;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Chooses the section of the manual that says what to do about a finding. *Stateless.*
final class Runbooks {
    private static final String RUNBOOKS = "operate/runbooks.md#";

    static final Map<String, String> BY_CODE = Map.ofEntries(
            Map.entry("acl_denied", RUNBOOKS + "a-list-refuses-senders"),
            Map.entry("token_expired", RUNBOOKS + "ushernovalidtoken"),
            Map.entry("no_healthy_director", RUNBOOKS + "usherclusterdown"),
            Map.entry("unknown_cluster", RUNBOOKS + "usherroutebroken"),
            Map.entry("service_missing", "traffic/routing.md#when-a-cluster-lacks-the-service"),
            Map.entry("over_fair_share", "traffic/rate-limits.md#fair-shares"),
            Map.entry("receive_buffer", RUNBOOKS + "usherdatagramsdropped"),
            Map.entry("truncated", RUNBOOKS + "ushermessagestruncated"),
            Map.entry("no_separator", RUNBOOKS + "ushermessagestruncated"),
            Map.entry("copy_dropped", RUNBOOKS + "usherlistenerlosing"),
            Map.entry("abandoned", RUNBOOKS + "usherclusterslow"),
            Map.entry("spans_rejected", "operate/status.md#a-director-rejects-records"),
            Map.entry("records_rejected", "operate/status.md#a-director-rejects-records"),
            Map.entry("not_split", "traffic/tail-sampling.md"),
            Map.entry("channel_moved", "traffic/balancing.md#load-and-refusals"),
            Map.entry("binary_gelf", "traffic/syslog.md"),
            Map.entry("nul_replaced", "traffic/syslog.md"),
            Map.entry("set_aside", RUNBOOKS + "ushermessagessetaside"),
            Map.entry("evicted", RUNBOOKS + "usherspoolfull"),
            Map.entry("spool_faulty", RUNBOOKS + "usherspoolfaulty"),
            Map.entry("rollout_running", "operate/rolling-updates.md"),
            Map.entry("duplicate_sidecar", RUNBOOKS + "ushersidecarduplicated"),
            Map.entry("gateway_isolated", RUNBOOKS + "usherdirectorunreachable"),
            Map.entry("reload_rejected", RUNBOOKS + "usherconfigurationrefused"),
            Map.entry("list_ambiguous", "reference/access-details.md#formats-of-source-lists"),
            Map.entry("senders_locked_out", RUNBOOKS + "a-change-has-locked-out-senders"),
            Map.entry("certificate_changed", RUNBOOKS + "a-renewed-certificate-has-lost-something"),
            Map.entry("certificate_expiring", RUNBOOKS + "ushercertificateexpiring"),
            Map.entry("issuer_unavailable", "reference/causes.md#jwt_keys_unavailable"),
            Map.entry("token_expiring", RUNBOOKS + "ushertokenexpiring"));

    static final Map<String, String> BY_STATE = Map.of(
            "losing", RUNBOOKS + "ushermessageslost",
            "refusing", RUNBOOKS + "ushersendersrefused",
            "holding", RUNBOOKS + "usherclusterslow",
            "spooling", RUNBOOKS + "usherspoolstale",
            "on_fallback", RUNBOOKS + "usheronfallback",
            "directors_out", RUNBOOKS + "usherdirectordown",
            "stale", RUNBOOKS + "ushergatewaydown",
            "slowed", "traffic/rate-limits.md");

    private Runbooks() {}

    /// Returns the URL path, at the admin address, of the manual's section that says what to do about
    /// `finding`. Returns null for the finding that all is delivered.
    static @Nullable String of(ShownFinding finding) {
        return finding.state().equals("all_delivered") ? null : ManualHandler.PAGES + sectionOf(finding);
    }

    private static String sectionOf(ShownFinding finding) {
        var code = finding.code();
        if (code.startsWith(Trouble.ASIDE)) {
            return RUNBOOKS + "ushermessagessetaside";
        }
        if (code.startsWith(Trouble.STATUS)) {
            return RUNBOOKS + "usherrequestsfailing";
        }
        boolean isCause =
                Stream.of(RejectionCause.values()).anyMatch(each -> each.code().equals(code));
        var general = BY_STATE.getOrDefault(finding.state(), "operate/status.md#findings");
        return BY_CODE.getOrDefault(code, isCause ? "reference/causes.md#" + code : general);
    }
}
