package dev.usher.gateway.control.store;

import dev.usher.gateway.core.config.ClusterAccessSettings;
import dev.usher.gateway.core.config.ClusterPolicies;
import dev.usher.gateway.core.config.ClusterSettings;
import dev.usher.gateway.core.config.ClusterTls;
import dev.usher.gateway.core.config.DirectorSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.EncryptedSecret;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.ManagementMode;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.net.IpRange;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// How the rows of one table become named columns, and back. The database and the [StoreCopyFile] both use it.
///
/// A column holds a text, a number or null. Flags are 1 and 0, lists and maps are JSON, encrypted secrets are
/// base64.
///
/// @param key its primary key
/// @param toColumns the columns in the order of the table
public record RowFormat<T>(
        String table,
        String key,
        Function<T, Map<String, @Nullable Object>> toColumns,
        Function<Columns, T> fromColumns) {

    /// Reads the columns of one row.
    @FunctionalInterface
    public interface Columns {

        @Nullable
        Object value(String column);

        default @Nullable String textOrNull(String column) {
            return (String) value(column);
        }

        default String text(String column) {
            return Objects.requireNonNull(textOrNull(column), column);
        }

        default @Nullable Long numberOrNull(String column) {
            var number = (Number) value(column);
            return number == null ? null : number.longValue();
        }

        default long number(String column) {
            return Objects.requireNonNull(numberOrNull(column), column);
        }

        default int intNumber(String column) {
            return Math.toIntExact(number(column));
        }

        default boolean flag(String column) {
            return number(column) != 0;
        }

        /// Converts each text of a JSON list.
        default <T> List<T> list(String column, Function<String, T> parser) {
            return new JsonArray(text(column))
                    .stream().map(String.class::cast).map(parser).toList();
        }

        default <T> @Nullable T nameOrNull(String column, Function<String, T> parser) {
            var text = textOrNull(column);
            return text == null ? null : parser.apply(text);
        }

        private Map<ServiceName, Integer> services() {
            var services = new HashMap<ServiceName, Integer>();
            new JsonObject(text("services"))
                    .forEach(entry -> services.put(new ServiceName(entry.getKey()), (Integer) entry.getValue()));
            return services;
        }

        private EncryptedSecret secret(String column) {
            return EncryptedSecret.of(Base64.getDecoder().decode(text(column)));
        }
    }

    /// A Director's place in a cluster.
    public record MemberRow(ClusterName cluster, int position, DirectorSettings director) {}

    public static final RowFormat<DirectorRow> DIRECTOR = new RowFormat<>(
            "director",
            "name",
            row -> columns(
                    "name", row.name(),
                    "type", row.type(),
                    "address", row.address(),
                    "port", row.port(),
                    "services", row.services(),
                    "enabled", row.enabled(),
                    "enabled_before", row.enabledBeforeClusterDisabled(),
                    "delivered", row.configurationDelivered(),
                    "revision", row.revision(),
                    "created", row.createdEpochMillis()),
            columns -> new DirectorRow(
                    new DirectorName(columns.text("name")),
                    ManagementMode.valueOf(columns.text("type")),
                    columns.text("address"),
                    columns.intNumber("port"),
                    columns.services(),
                    columns.flag("enabled"),
                    columns.value("enabled_before") == null ? null : columns.flag("enabled_before"),
                    columns.flag("delivered"),
                    columns.number("revision"),
                    columns.number("created")));

    /// Its Directors are rows of [#MEMBER]; [#withMembers] adds them to the clusters read.
    public static final RowFormat<ClusterRow> CLUSTER =
            new RowFormat<>("cluster", "name", RowFormat::clusterColumns, RowFormat::cluster);

    public static final RowFormat<MemberRow> MEMBER = new RowFormat<>(
            "member",
            "cluster, position",
            row -> columns(
                    "cluster", row.cluster,
                    "position", row.position,
                    "director", row.director.name(),
                    "address", row.director.address(),
                    "port", row.director.coordinationPort(),
                    "weight", row.director.weight(),
                    "services", row.director.services(),
                    "zone", row.director.zone()),
            columns -> new MemberRow(
                    new ClusterName(columns.text("cluster")),
                    columns.intNumber("position"),
                    new DirectorSettings(
                            new DirectorName(columns.text("director")),
                            columns.text("address"),
                            columns.intNumber("port"),
                            columns.intNumber("weight"),
                            // A store copy from before there were zones has no such column.
                            Objects.requireNonNullElse(columns.textOrNull("zone"), ""),
                            columns.services(),
                            true)));

    public static final RowFormat<ClusterOverrideRow> OVERRIDE = new RowFormat<>(
            "cluster_override",
            "cluster",
            row -> columns("cluster", row.cluster(), "enabled", row.enabled(), "revision", row.revision()),
            columns -> new ClusterOverrideRow(
                    new ClusterName(columns.text("cluster")), columns.flag("enabled"), columns.number("revision")));

    public static final RowFormat<TokenRow> TOKEN = new RowFormat<>(
            "token",
            "id",
            row -> columns(
                    "id", row.id(),
                    "cluster", row.cluster(),
                    "name", row.name(),
                    "digest", row.digest(),
                    "created", row.createdEpochMillis(),
                    "expires", row.expiresEpochMillis(),
                    "revoked", row.revokedEpochMillis(),
                    "listeners", row.listeners().stream().sorted().toList(),
                    "sources", row.sources(),
                    "last_used", row.lastUsedEpochMillis()),
            columns -> new TokenRow(
                    columns.text("id"),
                    new ClusterName(columns.text("cluster")),
                    new TokenName(columns.text("name")),
                    TokenDigest.parse(columns.text("digest")),
                    columns.number("created"),
                    columns.numberOrNull("expires"),
                    columns.numberOrNull("revoked"),
                    columns.list("listeners", ListenerName::new).stream().collect(Collectors.toSet()),
                    columns.list("sources", text -> text),
                    columns.numberOrNull("last_used")));

    public static final RowFormat<DeviceRow> DEVICE = new RowFormat<>(
            "device",
            "name",
            row -> columns(
                    "name", row.name(),
                    "type", row.type(),
                    "address", row.address(),
                    "director", row.director(),
                    "cluster", row.cluster(),
                    "revision", row.revision(),
                    "created", row.createdEpochMillis()),
            columns -> new DeviceRow(
                    columns.text("name"),
                    columns.text("type"),
                    columns.textOrNull("address"),
                    columns.nameOrNull("director", DirectorName::new),
                    columns.nameOrNull("cluster", ClusterName::new),
                    columns.number("revision"),
                    columns.number("created")));

    public static final RowFormat<DrainRow> DRAIN = new RowFormat<>(
            "drain",
            "director",
            row -> columns(
                    "director", row.director(),
                    "user_name", row.user(),
                    "deadline", row.deadlineEpochMillis(),
                    "forced", row.forced(),
                    "created", row.createdEpochMillis()),
            columns -> new DrainRow(
                    new DirectorName(columns.text("director")),
                    columns.text("user_name"),
                    columns.number("deadline"),
                    columns.flag("forced"),
                    columns.number("created")));

    public static final RowFormat<SidecarAssignmentRow> ASSIGNMENT = new RowFormat<>(
            "assignment",
            "director",
            row -> columns(
                    "director", row.director(),
                    "cluster", row.cluster(),
                    "revision", row.revision(),
                    "content", row.configurationDigest()),
            columns -> new SidecarAssignmentRow(
                    new DirectorName(columns.text("director")),
                    columns.nameOrNull("cluster", ClusterName::new),
                    columns.number("revision"),
                    columns.text("content")));

    public static final RowFormat<LoginSessionRow> SESSION = new RowFormat<>(
            "session",
            "digest",
            row -> columns(
                    "digest", row.digest(),
                    "email", row.email(),
                    "csrf", row.csrf(),
                    "created", row.createdEpochMillis(),
                    "used", row.usedEpochMillis()),
            columns -> new LoginSessionRow(
                    columns.text("digest"),
                    columns.text("email"),
                    columns.text("csrf"),
                    columns.number("created"),
                    columns.number("used")));

    public static final RowFormat<CertificateAuthorityAndEnrolmentRows.EstateRow> ESTATE = new RowFormat<>(
            "estate",
            "id",
            row -> columns("id", 1, "name", row.name(), "epoch", row.epoch()),
            columns ->
                    new CertificateAuthorityAndEnrolmentRows.EstateRow(columns.text("name"), columns.number("epoch")));

    public static final RowFormat<CertificateAuthorityAndEnrolmentRows.CertificateAuthorityRow> AUTHORITY =
            new RowFormat<>(
                    "authority",
                    "name",
                    row -> columns(
                            "name", row.name(), "certificate", row.certificate(), "sealed_key", row.encryptedKey()),
                    columns -> new CertificateAuthorityAndEnrolmentRows.CertificateAuthorityRow(
                            columns.text("name"), columns.text("certificate"), columns.secret("sealed_key")));

    public static final RowFormat<CertificateAuthorityAndEnrolmentRows.EnrolmentRow> ENROLMENT = new RowFormat<>(
            "enrolment",
            "director",
            row -> columns(
                    "director", row.director(),
                    "digest", row.keyDigest(),
                    "used", row.keyUsedEpochMillis(),
                    "public_key", row.publicKeyDigest()),
            columns -> new CertificateAuthorityAndEnrolmentRows.EnrolmentRow(
                    columns.text("director"),
                    columns.textOrNull("digest"),
                    columns.number("used"),
                    columns.textOrNull("public_key")));

    private static Map<String, @Nullable Object> clusterColumns(ClusterRow row) {
        if (row.unreadable() != null) {
            return row.unreadable().columns();
        }
        var settings = row.settings();
        var tls = settings.tls();
        var restriction = settings.access().restriction();
        var policies = new JsonObject().put("configuration", settings.revision());
        settings.policies().sections().forEach((name, values) -> policies.put(name, new JsonObject(values)));
        return columns(
                "name", row.name(),
                "type", settings.type(),
                "port", settings.coordinationPort(),
                "enabled", settings.enabled(),
                "plaintext_accepted", settings.plaintextAccepted(),
                "tls_enabled", tls.enabled(),
                "tls_certificate", tls.certificate(),
                "tls_authority", tls.authorityCertificate(),
                "tls_key", tls.storedKey(),
                "tls_also_trusted", tls.otherTrustedCertificates(),
                "restricted", restriction.enabled(),
                "sources", restriction.sources().stream().map(IpRange::text).toList(),
                "tokens_demanded", settings.access().tokens().enabled(),
                "settings", policies.encode(),
                "revision", row.revision(),
                "created", row.createdEpochMillis());
    }

    /// A row that cannot be read must not keep the others from being read.
    private static ClusterRow cluster(Columns columns) {
        try {
            return readableCluster(columns);
        } catch (IllegalArgumentException | DecodeException problem) {
            var defaults = new ClusterRow(
                    new ClusterSettings(
                            new ClusterName(columns.text("name")),
                            ManagementMode.valueOf(columns.text("type")),
                            columns.intNumber("port"),
                            columns.flag("enabled"),
                            1,
                            columns.flag("plaintext_accepted"),
                            ClusterTls.OFF,
                            List.of(),
                            ClusterAccessSettings.OPEN,
                            ClusterPolicies.DEFAULTS),
                    columns.number("revision"),
                    columns.number("created"));
            var stored = clusterColumns(defaults);
            stored.replaceAll((name, _) -> columns.value(name));
            return new ClusterRow(
                    defaults.settings(),
                    new ClusterRow.Unreadable(String.valueOf(problem.getMessage()), stored),
                    defaults.revision(),
                    defaults.createdEpochMillis());
        }
    }

    private static ClusterRow readableCluster(Columns columns) {
        var json = new JsonObject(columns.text("settings"));
        int configurationRevision = Objects.requireNonNullElse((Integer) json.remove("configuration"), 1);
        var policies = ClusterPolicies.parse(json.encode());
        var settings = new ClusterSettings(
                new ClusterName(columns.text("name")),
                ManagementMode.valueOf(columns.text("type")),
                columns.intNumber("port"),
                columns.flag("enabled"),
                configurationRevision,
                columns.flag("plaintext_accepted"),
                new ClusterTls(
                        columns.flag("tls_enabled"),
                        columns.text("tls_certificate"),
                        columns.text("tls_authority"),
                        null,
                        columns.secret("tls_key"),
                        columns.text("tls_also_trusted")),
                List.of(),
                new ClusterAccessSettings(
                        new ClusterAccessSettings.Restriction(
                                columns.flag("restricted"), columns.list("sources", IpRange::parse)),
                        new ClusterAccessSettings.Tokens(columns.flag("tokens_demanded"), List.of())),
                policies);
        return new ClusterRow(settings, columns.number("revision"), columns.number("created"));
    }

    /// The rows of [#MEMBER] for the Directors of a cluster.
    public static List<MemberRow> members(ClusterRow cluster) {
        var directors = cluster.directors();
        return directors.stream()
                .map(director -> new MemberRow(cluster.name(), directors.indexOf(director), director))
                .toList();
    }

    /// Clusters with their Directors.
    ///
    /// @param members in the order of their positions
    public static List<ClusterRow> withMembers(List<ClusterRow> clusters, List<MemberRow> members) {
        var directors = members.stream()
                .collect(Collectors.groupingBy(
                        MemberRow::cluster, Collectors.mapping(MemberRow::director, Collectors.toList())));
        return clusters.stream()
                .map(row ->
                        row.withSettings(row.settings().withDirectors(directors.getOrDefault(row.name(), List.of()))))
                .toList();
    }

    private static Map<String, @Nullable Object> columns(@Nullable Object... namesAndValues) {
        var columns = new LinkedHashMap<String, @Nullable Object>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            columns.put((String) Objects.requireNonNull(namesAndValues[i]), columnValue(namesAndValues[i + 1]));
        }
        return columns;
    }

    private static @Nullable Object columnValue(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case Boolean flag -> flag ? 1L : 0L;
            case Integer number -> number.longValue();
            case Long number -> number;
            case EncryptedSecret secret -> Base64.getEncoder().encodeToString(secret.bytes());
            case Collection<?> items ->
                new JsonArray(items.stream().map(Object::toString).toList()).encode();
            case Map<?, ?> ports -> json(ports);
            default -> value.toString();
        };
    }

    private static String json(Map<?, ?> ports) {
        var json = new TreeMap<String, Object>();
        ports.forEach((name, port) -> json.put(name.toString(), port));
        return new JsonObject(json).encode();
    }
}
