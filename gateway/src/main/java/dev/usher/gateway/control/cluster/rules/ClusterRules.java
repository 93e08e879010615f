package dev.usher.gateway.control.cluster.rules;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.setting.Section;
import dev.usher.gateway.control.change.RuleViolation;
import dev.usher.gateway.control.change.RuleViolation.Code;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.control.store.DeviceRow;
import dev.usher.gateway.core.config.ClusterWarnings;
import dev.usher.gateway.core.config.ClusterWarnings.StoredTokens;
import dev.usher.gateway.core.config.cluster.ClusterAccessSettings;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.ClusterTls;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ManagementMode;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Validates creation, change and deletion of clusters, and computes the rows that result.
public final class ClusterRules {

    static final int COUNT_MAX = 300;

    /// The keys of a cluster without `directors`. That list is read separately, because each Director's missing
    /// values come from its own earlier settings.
    private static final Section<ClusterSettings> OTHER_KEYS = ClusterSettings.API_KEYS.without("directors");

    private ClusterRules() {}

    /// Returns the rules by which Directors join and leave a cluster of this type: those of a pool, or those of
    /// a cluster with sidecars.
    ///
    /// @param type null for a cluster with sidecars whose type is not chosen yet
    public static MemberRules memberRules(@Nullable ManagementMode type) {
        return type == ManagementMode.POOL ? new PoolMemberRules() : new QuorumMemberRules(type);
    }

    /// Reads a request that creates a cluster.
    public static ClusterRequestBody readNew(ConfigSection section, ValidationContext context) {
        NewNameRule.checkSyntax(section, "cluster");
        // The type is not that of the base, as its default depends on the request.
        var settings =
                Objects.requireNonNull(OTHER_KEYS.getter("type", _ -> null).readPart(ClusterSettings.BLANK, section));
        return memberRules(settings.type()).readNew(section, settings, context);
    }

    /// Reads a request that changes the cluster `before`.
    public static ClusterRequestBody readChange(
            ConfigSection section, ClusterSettings before, ValidationContext context) {
        var given = Objects.requireNonNull(OTHER_KEYS.readPart(before, section));
        return memberRules(before.type()).readChange(section, before, given, context);
    }

    /// Validates a request that creates a cluster. Returns the new cluster's row, or null if there are errors
    /// in `violations`.
    public static @Nullable ClusterRow create(
            ValidationContext context,
            ClusterRequestBody body,
            ClusterTls tls,
            long now,
            RuleViolationCollector violations) {
        var name = body.name();
        if (name != null) {
            var stored = context.clusters().stream().map(ClusterRow::name);
            var declared = context.declared().clusters().stream().map(ClusterSettings::name);
            CommonRules.checkNewName(name.value(), "cluster", stored, declared, violations);
        }
        CommonRules.checkLimit(context.clusters(), COUNT_MAX, "clusters", violations);
        ClusterDirectorRules.checkCount(body, violations);
        memberRules(body.settings().type()).checkNew(context, body, violations);
        var directors = body.directors().stream()
                .map(ClusterRequestBody.DirectorEntry::settings)
                .toList();
        var settings = body.settings().withTls(tls).withDirectors(directors);
        ClusterDirectorRules.check(context, settings, body, violations);
        return violations.hasNoErrors() ? new ClusterRow(settings, 1, now) : null;
    }

    /// The cluster `before` with the changes of `body`, or null if there are errors.
    public static @Nullable ClusterRow update(
            ValidationContext context,
            ClusterRow before,
            ClusterRequestBody body,
            ClusterTls tls,
            RuleViolationCollector violations) {
        var given = body.settings();
        memberRules(before.settings().type()).checkEnabled(context, body, violations);
        CommonRules.checkSameName(before.name(), given.name(), "", violations);
        CommonRules.checkSameType(before.settings().type(), given.type(), violations);
        CommonRules.checkSameEnabled(before.settings().enabled(), given.enabled(), violations);
        var directors = memberRules(given.type()).directorsAfter(context, before.settings(), body, violations);
        var settings = given.withTls(tls).withDirectors(directors);
        ClusterDirectorRules.check(context, settings, body, violations);
        return violations.hasNoErrors() ? before.withSettings(settings) : null;
    }

    public static ClusterRow withRestriction(ClusterRow before, ClusterAccessSettings.Restriction restriction) {
        var settings = before.settings().withAccess(before.settings().access().withRestriction(restriction));
        return before.withSettings(settings);
    }

    /// Adds the warnings that the cluster would get in the gateway's file.
    public static void addWarnings(
            ValidationContext context,
            ClusterSettings settings,
            StoredTokens tokens,
            RuleViolationCollector violations) {
        warnOfRefusedDevices(context, settings, violations);
        var file = context.declared();
        var clusters = Stream.concat(context.clusters().stream().map(ClusterRow::settings), file.clusters().stream())
                .toList();
        var warnings = new ClusterWarnings(file.listenerSettings(), clusters, file.zone(), file.oidc());
        for (var warning : warnings.of(settings, tokens)) {
            var code = switch (warning.kind()) {
                case NOBODY_ADMITTED -> Code.NOBODY_ADMITTED;
                case PLAINTEXT -> Code.READABLE_ON_THE_WAY;
                case DOUBTFUL -> Code.DOUBTFUL_POLICY;
            };
            violations.addWarning(warning.path(), code, warning.detail());
        }
    }

    /// Adds a warning for each listener whose Devices the cluster would refuse, because it requires tokens that
    /// they cannot send. In a configuration file, which has both the listener and the cluster, this is a
    /// mistake instead.
    private static void warnOfRefusedDevices(
            ValidationContext context, ClusterSettings settings, RuleViolationCollector violations) {
        for (var listener : context.declared().listenerSettings()) {
            if (settings.access().tokens().enabled()
                    && listener.cannotMeetClusterTokens()
                    && listener.routes().stream()
                            .anyMatch(route -> route.reaches(settings.name(), settings.serviceNames()))) {
                violations.addWarning(
                        "access.tokens.enabled",
                        Code.DEVICES_REFUSED,
                        "access.tokens.enabled: the Devices of listener " + listener.name()
                                + " cannot send tokens, and are refused (expected: token: not_required there)");
            }
        }
    }

    /// Why a cluster cannot be deleted: Devices are assigned to it or its Directors. Empty if it can.
    public static List<RuleViolation> checkDelete(ValidationContext context, ClusterRow row) {
        var devices = context.assignedDevices(row).stream().map(DeviceRow::name).toList();
        return CommonRules.checkNoDevices(row.name(), devices);
    }

    /// Why a cluster cannot be changed: the configuration file declares it. Empty for others.
    public static List<RuleViolation> checkEditable(ValidationContext context, ClusterName name) {
        var declared = context.declared().clusterIgnoreCase(name);
        return declared == null
                ? List.of()
                : List.of(new RuleViolation(
                        "",
                        Code.DECLARED_IN_YAML,
                        "cluster " + declared.name()
                                + " is declared in the configuration (expected: a change of that file)"));
    }

    /// All values of `row` that are part of its sidecars' configuration.
    public static List<Object> sidecarRelevantValues(ClusterRow row) {
        var settings = row.settings();
        return List.of(
                settings.coordination(),
                settings.directors().stream()
                        .map(each -> List.of(
                                each.address(), each.coordinationPort(), each.weight(), each.zone(), each.services()))
                        .toList(),
                settings.policies().health(),
                settings.policies().sidecarCheck(),
                settings.policies().healthCheckUsesTls());
    }
}
