package dev.usher.gateway.control.store;

import dev.usher.foundation.configreader.ConfigMistake;
import dev.usher.foundation.configreader.ConfigReader;
import dev.usher.foundation.crypto.Sha256;
import dev.usher.foundation.memory.HeldValues;
import dev.usher.gateway.core.config.cluster.ClusterAccessSettings;
import dev.usher.gateway.core.config.cluster.ClusterPolicies;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.ClusterTls;
import dev.usher.gateway.core.config.cluster.ClusterTypeKeys;
import dev.usher.gateway.core.config.cluster.Coordination;
import dev.usher.gateway.core.config.cluster.HeaderSource;
import dev.usher.gateway.core.config.cluster.IssuerSettings;
import dev.usher.gateway.core.config.cluster.Since;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.EncryptedSecret;
import dev.usher.gateway.core.net.IpRange;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Converts a [ClusterRow] to the columns of its table, and back.
///
/// Each column is read on its own, so that the access rules apply whatever else a newer version has written. An item of
/// the allow-list that is not understood admits nobody.
///
/// A cluster with a deny list has both of its lists in `settings`. The columns `restricted` and `sources` then admit
/// nobody, because a gateway falls back on them if it does not understand those lists.
final class ClusterColumns implements RowFormat.Columns {

    private static final String SIDECAR_REVISION = "configuration";
    private static final String ACCESS = "access";
    private static final String HEADERS = "headers";
    private static final String QUERY = "query";

    /// Matches the paths of settings that may fall back to their defaults if the stored value is not understood.
    /// The defaults of these sections serve traffic as well as any other value, if not in the same way.
    private static final Pattern HAS_SAFE_DEFAULT = Pattern.compile("(balancing|retry|update)(\\..*)?");

    private static final Pattern TLS_OR_HEADERS = Pattern.compile("services\\..*\\.(tls|headers)(\\..*)?");

    /// Caches parsed lists of address ranges by the digest of their stored text. Each reading of the store returns
    /// all clusters, and would otherwise parse and hold their lists once more.
    private static final HeldValues<String, List<IpRange>> HELD_LISTS = new HeldValues<>();

    private static final HeldValues<String, ClusterAccessSettings.Restriction> HELD_RESTRICTIONS = new HeldValues<>();

    private final RowFormat.Columns stored;
    private final List<String> problems = new ArrayList<>();
    private boolean policiesUsable;

    private ClusterColumns(RowFormat.Columns stored) {
        this.stored = stored;
    }

    static Map<String, @Nullable Object> write(ClusterRow row) {
        if (row.unreadable() != null) {
            return row.unreadable().columns();
        }
        var settings = row.settings();
        var coordination = settings.coordination().asWritten();
        var tls = coordination.tls();
        var restriction = settings.access().restriction();
        var policies = new JsonObject().put(SIDECAR_REVISION, settings.revision());
        Since.stored(ClusterPolicies.KEYS, settings.policies().withSecrets(ClusterColumns::ciphertext))
                .forEach(policies::put);
        servicesOf(policies)
                .filter(service -> service.containsKey(QUERY))
                .forEach(ClusterColumns::putQueryAmongHeaders);
        var issuers = settings.access().tokens().issuers().stream()
                .map(issuer -> issuer.withSecret(ClusterColumns::ciphertext))
                .toList();
        Since.stored(IssuerSettings.STORED, issuers).forEach(policies::put);
        if (!settings.access().deny().isEmpty()) {
            policies.put(ACCESS, Since.stored(ClusterAccessSettings.SOURCE_KEYS, settings.access()));
            restriction = new ClusterAccessSettings.Restriction(true, List.of());
        }
        var growth = row.growth() == null ? null : row.growth().encode();
        var type = StoredType.of(settings.type(), policies.encode());
        return RowFormat.columns(
                "name", row.name(),
                "type", type.column(),
                "port", coordination.port(),
                "enabled", settings.enabled(),
                "plaintext_accepted", coordination.plaintextAccepted(),
                "tls_enabled", tls.enabled(),
                "tls_certificate", tls.certificate(),
                "tls_authority", tls.authorityCertificate(),
                "tls_key", tls.storedKey(),
                "tls_also_trusted", tls.otherTrustedCertificates(),
                "restricted", restriction.enabled(),
                "sources", restriction.sources().stream().map(IpRange::text).toList(),
                "tokens_demanded", settings.access().tokens().enabled(),
                "settings", type.settings(),
                "revision", row.revision(),
                "created", row.createdEpochMillis(),
                "growth", growth);
    }

    private static HeaderSource ciphertext(String path, HeaderSource.Secret secret) {
        if (secret instanceof HeaderSource.SealedSecret(var encrypted)) {
            return new HeaderSource.Ciphertext(encrypted);
        }
        throw new IllegalArgumentException(path + ": (not shown) (expected: an encrypted secret)");
    }

    static ClusterRow read(RowFormat.Columns stored) {
        return new ClusterColumns(stored).row();
    }

    private ClusterRow row() {
        var growth = value("growth") == null
                ? null
                : understood("growth", ClusterGrowth::decode).orElse(null);
        var row = new ClusterRow(settings(), null, growth, number("revision"), number("created"));
        if (problems.isEmpty()) {
            return row;
        }
        var columns = write(row);
        columns.replaceAll((name, _) -> value(name));
        var unreadable = new ClusterRow.Unreadable(String.join("; ", problems), policiesUsable, columns);
        return new ClusterRow(row.settings(), unreadable, growth, row.revision(), row.createdEpochMillis());
    }

    private ClusterSettings settings() {
        var json = understood("settings", JsonObject::new);
        int sidecarRevision =
                json.isPresent() && json.get().remove(SIDECAR_REVISION) instanceof Integer revision ? revision : 1;
        var issuers = json.map(this::takeIssuers).orElse(List.of());
        var tokens = new ClusterAccessSettings.Tokens(flag("tokens_demanded"), List.of(), issuers, Map.of());
        var access = json.flatMap(all -> takeSourceLists(all, tokens))
                .orElseGet(() -> new ClusterAccessSettings(
                        new ClusterAccessSettings.Restriction(flag("restricted"), allowedSources()), tokens));
        return new ClusterSettings(
                new ClusterName(text("name")),
                flag("enabled"),
                sidecarRevision,
                coordination(),
                List.of(),
                access,
                json.map(this::policies).orElse(ClusterPolicies.DEFAULTS));
    }

    private List<IpRange> allowedSources() {
        var digest = digest(String.valueOf(value("sources")));
        var held = HELD_LISTS.find(digest);
        if (held != null) {
            return held;
        }
        int problemsBefore = problems.size();
        var sources = List.copyOf(understoodItems("sources", IpRange::parse));
        if (problems.size() == problemsBefore && !sources.isEmpty()) {
            HELD_LISTS.add(digest, sources);
        }
        return sources;
    }

    private static String digest(String text) {
        return Sha256.text(text.getBytes(StandardCharsets.UTF_8));
    }

    /// Removes the key `access` from `json`, and returns the allow-list and the deny list in it together with
    /// `tokens`. The result is empty if the cluster has no deny list, or if any part of the lists is not
    /// understood.
    private Optional<ClusterAccessSettings> takeSourceLists(JsonObject json, ClusterAccessSettings.Tokens tokens) {
        var lists = json.remove(ACCESS);
        if (lists == null) {
            return Optional.empty();
        }
        var text = Json.encode(lists);
        var digest = digest(text);
        var restriction = HELD_RESTRICTIONS.find(digest);
        var deny = HELD_LISTS.find(digest);
        if (restriction != null && deny != null) {
            return Optional.of(new ClusterAccessSettings(restriction, deny, tokens));
        }
        var closed = new ClusterAccessSettings(new ClusterAccessSettings.Restriction(true, List.of()), tokens);
        var parsed = ConfigReader.parseStoredJson(
                text, section -> ClusterAccessSettings.SOURCE_KEYS.readOver(closed, section));
        parsed.mistakes().forEach(mistake -> report("settings.access." + mistake.path() + ": " + mistake.problem()));
        var access = parsed.mistakes().isEmpty() ? parsed.value() : null;
        if (access != null && !access.deny().isEmpty()) {
            HELD_RESTRICTIONS.add(digest, access.restriction());
            HELD_LISTS.add(digest, access.deny());
        }
        return Optional.ofNullable(access);
    }

    /// Removes the key `issuers` from `json`, and returns the JWT issuers in it. If any part is not understood, it
    /// returns no issuer at all: an unknown key may restrict an issuer, and without one entry a later entry might
    /// apply.
    private List<IssuerSettings> takeIssuers(JsonObject json) {
        var items = json.remove("issuers");
        if (items == null) {
            return List.of();
        }
        var parsed =
                ConfigReader.parseStoredJson(JsonObject.of("issuers", items).encode(), IssuerSettings.STORED::read);
        parsed.mistakes().forEach(mistake -> report("settings." + mistake.path() + ": " + mistake.problem()));
        return parsed.mistakes().isEmpty() ? Objects.requireNonNull(parsed.value()) : List.of();
    }

    private Coordination coordination() {
        var keys = ClusterTypeKeys.of(managementMode());
        var tls = new ClusterTls(
                flag("tls_enabled"),
                text("tls_certificate"),
                text("tls_authority"),
                null,
                understood("tls_key", _ -> secret("tls_key")).orElse(EncryptedSecret.NONE),
                // A store copy of format 1 has no such column.
                Objects.requireNonNullElse(textOrNull("tls_also_trusted"), ""));
        return keys.coordination(intNumber("port"), tls, flag("plaintext_accepted"));
    }

    private ClusterPolicies policies(JsonObject json) {
        json.remove(StoredType.POOL.name());
        servicesOf(json).forEach(service -> {
            if (service.getValue(HEADERS) instanceof JsonObject headers && headers.containsKey(QUERY)) {
                service.put(QUERY, headers.remove(QUERY));
            }
        });
        var parsed = ClusterPolicies.parseWithMistakes(json.encode());
        parsed.mistakes().forEach(mistake -> report("settings." + mistake.path() + ": " + mistake.problem()));
        var policies = parsed.value();
        policiesUsable = policies != null && parsed.mistakes().stream().allMatch(ClusterColumns::canBeIgnored);
        return Objects.requireNonNullElse(policies, ClusterPolicies.DEFAULTS);
    }

    /// Moves a service's `query` to where it is stored. Release 0.7.0 would serve without an unknown key of the
    /// service itself, and so without the tenant, but uses no policies that have an unknown key among the headers.
    private static void putQueryAmongHeaders(JsonObject service) {
        var headers = service.getJsonObject(HEADERS, new JsonObject());
        service.put(HEADERS, headers.put(QUERY, service.remove(QUERY)));
    }

    private static Stream<JsonObject> servicesOf(JsonObject policies) {
        return policies.getValue("services") instanceof JsonObject services
                ? services.fieldNames().stream()
                        .map(services::getValue)
                        .filter(JsonObject.class::isInstance)
                        .map(JsonObject.class::cast)
                : Stream.empty();
    }

    /// Whether the cluster can serve traffic although this stored setting is not understood. That holds for a
    /// setting with a safe default, and for an unknown key outside TLS and headers. It does not hold for a health
    /// check or a protocol that the Directors may not speak, nor for anything that may weaken TLS or headers.
    private static boolean canBeIgnored(ConfigMistake mistake) {
        return HAS_SAFE_DEFAULT.matcher(mistake.path()).matches()
                || (mistake.problem().startsWith("unknown key")
                        && !TLS_OR_HEADERS.matcher(mistake.path()).matches());
    }

    @Override
    public @Nullable Object value(String column) {
        return stored.value(column);
    }

    @Override
    public void report(String problem) {
        problems.add(problem);
        stored.report(problem);
    }
}
