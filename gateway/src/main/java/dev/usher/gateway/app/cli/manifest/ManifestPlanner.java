package dev.usher.gateway.app.cli.manifest;

import dev.usher.foundation.configreader.ConfigException;
import dev.usher.foundation.configreader.ConfigMistake;
import dev.usher.foundation.configreader.ConfigReader;
import dev.usher.foundation.configreader.ProxyWords;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.app.cli.api.ChangeWarnings;
import dev.usher.gateway.app.cli.api.ClusterFormat;
import dev.usher.gateway.app.cli.api.ResourceKind;
import dev.usher.gateway.app.cli.api.ResourceReader;
import dev.usher.gateway.app.cli.api.ResourceSettings;
import dev.usher.gateway.app.cli.printer.LockoutPrinter;
import dev.usher.gateway.app.cli.printer.SettingsDifference;
import dev.usher.gateway.app.client.AdminApiClient;
import dev.usher.gateway.app.client.AdminApiException;
import dev.usher.gateway.app.client.ControlCharacterEscaper;
import dev.usher.gateway.control.token.AccessTokenRequestBody;
import dev.usher.gateway.control.token.TokenChange;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Plans the changes for a manifest, and changes nothing. The gateway's dry runs validate each object and say what it
/// would become, so no rule or default is repeated here. *Confined to one thread.*
final class ManifestPlanner {

    private static final String DRY_RUN = "?dry_run=true";

    private final AdminApiClient client;
    private final Ticker ticker;
    private final Consumer<String> notes;
    private final Map<String, ManifestEntry> entries = new LinkedHashMap<>();
    private final List<ConfigMistake> mistakes = new ArrayList<>();
    private final Set<String> clustersWithAllServices = new HashSet<>();

    ManifestPlanner(AdminApiClient client, List<ManifestEntry> manifest, Ticker ticker, Consumer<String> notes) {
        this.client = client;
        this.ticker = ticker;
        this.notes = notes;
        manifest.forEach(entry -> entries.put(entry.toString(), entry));
    }

    /// Returns one planned change for each entry of the manifest, or throws a [ConfigException] with all
    /// mistakes.
    ///
    /// @param known the objects that were read already, by their labels
    List<PlannedChange> plan(Map<String, JsonObject> known) throws IOException {
        entries.values().stream()
                .map(ManifestEntry::document)
                .distinct()
                .flatMap(document -> document.warnings().stream())
                .forEach(warning -> notes.accept("warning: " + warning));
        var changes = new ArrayList<PlannedChange>();
        for (var entry : entries.values()) {
            var current = known.containsKey(entry.toString()) ? known.get(entry.toString()) : find(entry);
            try {
                changes.add(current == null ? creation(entry) : change(entry, current));
            } catch (AdminApiException refusal) {
                reasons(refusal).forEach(reason -> mistakes.add(entry.mistake(reason.pointer(), reason.problem())));
            }
        }
        if (mistakes.isEmpty()) {
            mistakes.addAll(ManifestConflicts.in(changes));
        }
        if (!mistakes.isEmpty()) {
            mistakes.sort(Comparator.comparing(ConfigMistake::file).thenComparingInt(ConfigMistake::line));
            throw new ConfigException(mistakes);
        }
        return changes;
    }

    private @Nullable JsonObject find(ManifestEntry entry) throws IOException {
        if (entry.kind() != ResourceKind.TOKEN) {
            var object = client.find(entry.kind().path(entry.settings()));
            if (object != null) {
                ResourceReader.requireName(entry.kind(), entry.name(), object);
            }
            return object;
        }
        var cluster = entry.settings().getString("cluster");
        if (client.find("/clusters/" + cluster) == null) {
            return null;
        }
        var page = new ResourceReader(client, cluster)
                .list(ResourceKind.TOKEN, "?search=" + entry.name(), Integer.MAX_VALUE);
        return AdminApiClient.items(page).stream()
                .filter(token -> entry.name().equals(token.getString("name")) && token.getValue("revoked_at") == null)
                .findFirst()
                .orElse(null);
    }

    private PlannedChange creation(ManifestEntry entry) throws IOException {
        var body = entry.settings().copy();
        if (entry.kind() == ResourceKind.TOKEN) {
            body.remove("cluster");
        }
        if (entry.kind() == ResourceKind.CLUSTER) {
            completeDirectors(entry, body, JsonObject.of());
        }
        var awaited = new ArrayList<String>();
        var result = JsonObject.of();
        try {
            result = client.post(entry.kind().listPath(entry.settings()) + DRY_RUN, body);
            warnOfDryRun(entry, result);
        } catch (AdminApiException refusal) {
            for (var reason : reasons(refusal)) {
                if (!isResolvedByManifest(entry, reason, awaited)) {
                    mistakes.add(entry.mistake(reason.pointer(), reason.problem()));
                } else if (entry.kind() == ResourceKind.TOKEN) {
                    ConfigReader.parseJson(body.encode(), AccessTokenRequestBody::read)
                            .mistakes()
                            .forEach(mistake -> mistakes.add(entry.mistake(
                                    "/" + mistake.path().replace('[', '/').replace("]", ""), mistake.problem())));
                }
            }
        }
        return new PlannedChange(
                entry, null, body, SettingsDifference.lines(JsonObject.of(), entry.settings()), awaited, result);
    }

    /// Copies into a cluster's request `body` the settings that the manifest gives the Directors which join it,
    /// as the dry run cannot know them yet.
    private void completeDirectors(ManifestEntry cluster, JsonObject body, JsonObject current) {
        var format = ClusterFormat.of(current.isEmpty() ? body : current);
        var inherited = format.inheritedKeys();
        for (var member : format.mayJoin(body, current)) {
            var director = entries.get("director " + member.getValue("name"));
            if (director != null && !ResourceSettings.directors(current).containsKey(director.name())) {
                ResourceSettings.pick(director.settings(), inherited).getMap().forEach(member.getMap()::putIfAbsent);
                var type = Objects.toString(body.getValue("type"), "self_managed");
                if (director.settings().getValue("type") instanceof String own && !format.admits(own, type)) {
                    mistakes.add(director.mistake("/type", own + " (expected: " + type + ", like " + cluster + ")"));
                }
            }
        }
    }

    /// Whether a dry run was refused only for something that applying the manifest resolves: an object that an
    /// earlier change creates, or a Director that is not connected yet. For a cluster, the Director's name is
    /// added to `awaited`.
    private boolean isResolvedByManifest(ManifestEntry entry, AdminApiException.Reason reason, List<String> awaited) {
        var name = String.valueOf(JsonPointer.from(reason.pointer().matches("[\\w/]*") ? reason.pointer() : "")
                .queryJson(entry.settings()));
        boolean resolved = switch (reason.code()) {
            case "cluster_unknown", "cluster_not_found" ->
                entries.containsKey("cluster "
                        + (reason.pointer().startsWith("/also_in/")
                                ? name
                                : entry.settings().getValue("cluster")));
            case "director_unknown" -> entries.containsKey("director " + name);
            case "director_not_connected" -> true;
            default -> false;
        };
        if (resolved && entry.kind() == ResourceKind.CLUSTER) {
            awaited.add(name);
        }
        return resolved;
    }

    private PlannedChange change(ManifestEntry entry, JsonObject current) throws IOException {
        var kind = entry.kind();
        var before = ResourceSettings.of(kind, current);
        if (ResourceSettings.hasExpired(current, ticker)) {
            mistakes.add(entry.mistake(
                    "/name", entry.name() + " has expired (expected: a new name, or usher delete token first)"));
        }
        if (kind == ResourceKind.TOKEN) {
            return tokenChange(entry, current, before);
        }
        if (kind == ResourceKind.DIRECTOR && current.getValue("cluster") != null) {
            before.mergeIn(ResourceSettings.pick(current, ResourceSettings.INHERITED));
            // In a pool, its own coordination port is neither used nor shown.
            before.getMap().putIfAbsent("port", entry.settings().getValue("port"));
            checkUnchanged(
                    entry, before.mergeIn(ResourceSettings.pick(current, "enabled")), current.getString("cluster"));
            return new PlannedChange(entry, current, null, List.of(), List.of(), JsonObject.of());
        }
        var body = entry.settings().copy();
        var enabled = kind.hasTraffic() && body.getValue("enabled") instanceof Boolean ? body.remove("enabled") : null;
        if (kind == ResourceKind.CLUSTER) {
            completeDirectors(entry, body, current);
            ResourceSettings.resolvePorts(body);
        }
        var result = dryRun(entry, current, body);
        var after = ResourceSettings.of(kind, result);
        boolean changed = result.getBoolean("changed", true);
        var difference = new ArrayList<>(
                SettingsDifference.lines(before, enabled == null ? after : after.put("enabled", enabled)));
        warnOfDryRun(entry, result);
        if (changed && difference.isEmpty()) {
            var hidden = String.join(" or ", SettingsDifference.hiddenPaths(body));
            difference.add(ControlCharacterEscaper.escapeLine("~ a value that is not shown"
                    + (hidden.isEmpty() ? "" : " (" + hidden + ")") + ", or the order of a list"));
        }
        if (kind == ResourceKind.CLUSTER && Boolean.FALSE.equals(enabled) && current.getBoolean("enabled")) {
            // This refuses all its senders, whatever else changes.
            var disabled = client.send("POST", kind.path(current) + "/disable" + DRY_RUN, null, null);
            result.put(LockoutPrinter.FIELD, disabled.getValue(LockoutPrinter.FIELD));
        } else if (kind == ResourceKind.CLUSTER
                && Boolean.TRUE.equals(enabled)
                && !current.getBoolean("enabled")
                && result.getValue(LockoutPrinter.FIELD) == null) {
            // Enabling makes the JWTs ambiguous that another cluster accepts too.
            var switched = client.send("POST", kind.path(current) + "/enable" + DRY_RUN, null, null);
            if (LockoutPrinter.refusesSomebody(switched)) {
                result.put(LockoutPrinter.FIELD, switched.getValue(LockoutPrinter.FIELD));
            }
        }
        return new PlannedChange(entry, current, changed ? body : null, difference, List.of(), result);
    }

    private PlannedChange tokenChange(ManifestEntry entry, JsonObject current, JsonObject before) throws IOException {
        var body = ResourceSettings.pick(entry.settings(), TokenChange.KEYS);
        var digest = ResourceSettings.pick(entry.settings(), "digest");
        if (!digest.isEmpty()) {
            // The API shows no digests, but refuses to import another one under the same name.
            var token =
                    ResourceSettings.pick(before, AccessTokenRequestBody.KEYS).mergeIn(digest);
            client.post(
                    "/clusters/" + current.getString("cluster") + "/import-tokens" + DRY_RUN,
                    JsonObject.of("tokens", JsonArray.of(token)));
        }
        checkValidity(entry, current, before.getString("expires"));
        var accepted =
                ResourceSettings.pick(entry.settings(), "expires").mergeIn(body).mergeIn(digest);
        checkUnchanged(entry, before.copy().mergeIn(accepted), current.getString("cluster"));
        var old = ResourceSettings.pick(before, TokenChange.KEYS);
        var result =
                body.isEmpty() || SettingsDifference.lines(old, body).isEmpty() ? old : dryRun(entry, current, body);
        var next = ResourceSettings.pick(result, TokenChange.KEYS);
        return new PlannedChange(entry, current, body, SettingsDifference.lines(old, next), List.of(), result);
    }

    /// Reports an existing token whose `expires` differs from the manifest's: as a warning if it may have been
    /// extended, and otherwise as a mistake. In a manifest, `expires` is the validity with which a token is
    /// created. Applying the manifest again must neither extend the token each time, nor fail because somebody
    /// has extended it.
    private void checkValidity(ManifestEntry entry, JsonObject token, String present) {
        var written = entry.settings().getValue("expires");
        if (written == null
                || SettingsDifference.lines(JsonObject.of("expires", present), JsonObject.of("expires", written))
                        .isEmpty()) {
            return;
        }
        if (ResourceSettings.mayBeExtended(token, written.toString())) {
            var end = Objects.toString(token.getValue("expires_at"), "never");
            notes.accept("warning: " + entry.mistake("/expires", "no effect, as the token exists and expires: " + end));
        } else {
            mistakes.add(entry.mistake(
                    "/expires",
                    written + " (expected: " + present + "; to keep the token for longer, run usher extend token "
                            + entry.name() + ")"));
        }
    }

    private JsonObject dryRun(ManifestEntry entry, JsonObject current, JsonObject body) throws IOException {
        try {
            return client.send("PATCH", entry.kind().path(current) + DRY_RUN, body, current.getLong("revision"));
        } catch (AdminApiException refusal) {
            if (entry.kind().hasTraffic()) {
                throw refusal;
            }
            // A Device or a token may name a cluster or Director that is still to be created.
            reasons(refusal).stream()
                    .filter(reason -> !isResolvedByManifest(entry, reason, new ArrayList<>()))
                    .forEach(reason -> mistakes.add(entry.mistake(reason.pointer(), reason.problem())));
            var kept = entry.kind() == ResourceKind.TOKEN
                    ? ResourceSettings.pick(current, TokenChange.KEYS)
                    : ResourceSettings.pick(current, "name", "type");
            return kept.mergeIn(body);
        }
    }

    /// Records a mistake for each key of `entry` that differs from `before`, or only a warning if the cluster's
    /// entry overrides the key. It is for what the API does not change: the Directors of a cluster, and most
    /// keys of a token.
    private void checkUnchanged(ManifestEntry entry, JsonObject before, String cluster) {
        boolean token = entry.kind() == ResourceKind.TOKEN;
        var owner = token ? null : entries.get("cluster " + cluster);
        var overrides = owner == null
                ? JsonObject.of()
                : ResourceSettings.directors(owner.settings())
                        .getJsonObject(entry.name(), JsonObject.of())
                        .copy()
                        .mergeIn(ResourceSettings.pick(owner.settings(), "enabled"));
        for (var key : entry.settings().fieldNames()) {
            if (entry.settings().getValue(key) == null
                    || SettingsDifference.lines(
                                    ResourceSettings.pick(before, key), ResourceSettings.pick(entry.settings(), key))
                            .isEmpty()) {
                continue;
            }
            if (!before.containsKey(key)) {
                mistakes.add(entry.mistake(
                        "/" + key,
                        "unknown key" + ProxyWords.forKey("", key, before.fieldNames()) + " (expected: "
                                + String.join(", ", before.fieldNames()) + ")"));
            } else if (overrides.containsKey(key)) {
                notes.accept("warning: " + entry.mistake("/" + key, "no effect, as " + owner + " sets it"));
            } else {
                mistakes.add(entry.mistake(
                        "/" + key,
                        entry.settings().getValue(key) + " (expected: " + before.getValue(key)
                                + (token
                                        ? "; this cannot be changed, give the token a new name)"
                                        : "; change it in cluster " + cluster + ")")));
            }
        }
    }

    /// Passes the warnings of a dry run on as notes. A warning about a missing service is left out if the
    /// manifest gives the cluster all services, since the dry run of a Device or a token sees its cluster as it
    /// is now.
    private void warnOfDryRun(ManifestEntry entry, JsonObject result) {
        var warnings = AdminApiClient.objects(result, "warnings");
        if (entry.kind() == ResourceKind.CLUSTER && warnings.stream().noneMatch(ChangeWarnings::isAboutAService)) {
            clustersWithAllServices.add(entry.name());
        }
        var cluster = result.getValue("cluster", entry.settings().getValue("cluster"));
        boolean mended = cluster instanceof String name && clustersWithAllServices.contains(name);
        warnings.stream()
                .filter(warning -> !mended || !ChangeWarnings.isAboutAService(warning))
                .forEach(warning -> notes.accept(lineOf(entry, warning)));
    }

    private static String lineOf(ManifestEntry entry, JsonObject warning) {
        // A warning about a service names its cluster, and is the same for thousands of Devices.
        var subject = ChangeWarnings.isAboutAService(warning) ? "" : entry + ": ";
        return ChangeWarnings.label(warning) + subject + warning.getString("detail");
    }

    /// Passes one line to `notes` for each warning in the API's response to a change.
    static void warn(ManifestEntry entry, JsonObject result, Consumer<String> notes) {
        AdminApiClient.objects(result, "warnings").forEach(warning -> notes.accept(lineOf(entry, warning)));
    }

    /// Returns the reasons of a refusal that concerns the manifest's content, and rethrows any other refusal.
    private static List<AdminApiException.Reason> reasons(AdminApiException refusal) throws AdminApiException {
        if (!Set.of(400, 404, 409, 422).contains(refusal.status())) {
            throw refusal;
        }
        return refusal.reasons();
    }
}
