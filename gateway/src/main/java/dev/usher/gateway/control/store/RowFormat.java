package dev.usher.gateway.control.store;

import dev.usher.foundation.configreader.ConfigReader;
import dev.usher.foundation.setting.Section;
import dev.usher.gateway.control.store.CertificateAuthorityAndEnrolmentRows.CertificateAuthorityRow;
import dev.usher.gateway.control.store.CertificateAuthorityAndEnrolmentRows.EnrolmentRow;
import dev.usher.gateway.control.store.CertificateAuthorityAndEnrolmentRows.EstateRow;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.config.cluster.Since;
import dev.usher.gateway.core.config.cluster.TokenAttributes;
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
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// How the rows of one table become named columns, and back. The database and the [StoreCopyFile] both use it.
///
/// A column holds a text, a number or null. Flags are 1 and 0, lists and maps are JSON, encrypted secrets are
/// base64.
///
/// @param key the columns of the table's primary key, separated by commas
/// @param toColumns the function that converts a row to its columns, in the order of the table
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

        /// Reports that the row has a value which this version does not understand. By default the report
        /// is ignored.
        default void report(String problem) {}

        default String text(String column) {
            return required(textOrNull(column), column);
        }

        default @Nullable Long numberOrNull(String column) {
            var number = (Number) value(column);
            return number == null ? null : number.longValue();
        }

        default long number(String column) {
            return required(numberOrNull(column), column);
        }

        default int intNumber(String column) {
            return Math.toIntExact(number(column));
        }

        default boolean flag(String column) {
            return number(column) != 0;
        }

        /// Reads a column that holds a JSON list, and converts each item with `parser`.
        default <T> List<T> list(String column, Function<String, T> parser) {
            return new JsonArray(text(column))
                    .stream().map(String::valueOf).map(parser).toList();
        }

        default <T> @Nullable T nameOrNull(String column, Function<String, T> parser) {
            var text = textOrNull(column);
            return text == null ? null : parser.apply(text);
        }

        /// Reads a Director's settings from the columns that the tables `director` and `member` both have.
        private DirectorSettings director(String nameColumn) {
            var base = DirectorSettings.of(
                    new DirectorName(text(nameColumn)), text("address"), intNumber("port"), services());
            var json = textOrNull("settings");
            if (json == null) {
                return base;
            }
            var parsed = ConfigReader.parseStoredJson(json, section -> {
                StoredType.POOL.read(section);
                return DIRECTOR_JSON.readOver(base, section);
            });
            parsed.mistakes().forEach(mistake -> report("settings." + mistake.path() + ": " + mistake.problem()));
            return Objects.requireNonNullElse(parsed.value(), base);
        }

        private Map<ServiceName, Integer> services() {
            var services = new HashMap<ServiceName, Integer>();
            understood("services", JsonObject::new).stream()
                    .flatMap(JsonObject::stream)
                    .flatMap(entry -> understood("services", _ -> service(entry)).stream())
                    .forEach(service -> services.put(service.getKey(), service.getValue()));
            return services;
        }

        private static Map.Entry<ServiceName, Integer> service(Map.Entry<String, Object> entry) {
            if (entry.getValue() instanceof Integer port) {
                return Map.entry(new ServiceName(entry.getKey()), port);
            }
            throw new IllegalArgumentException(entry.getKey() + ": " + entry.getValue() + " (expected: a port)");
        }

        default EncryptedSecret secret(String column) {
            return EncryptedSecret.of(Base64.getDecoder().decode(text(column)));
        }

        /// Reads the type of a cluster or Director. A type that this version does not know is reported and
        /// counts as self-managed, so that the gateway leaves those sidecars alone.
        default ManagementMode managementMode() {
            var type = StoredType.nameOf(text("type"), textOrNull("settings"));
            for (var mode : ManagementMode.values()) {
                if (mode.name().equals(type)) {
                    return mode;
                }
            }
            report("type: " + type + " (expected: one of " + List.of(ManagementMode.values()) + ")");
            return ManagementMode.SELF_MANAGED;
        }

        /// Reads a column that holds a JSON list, and converts each item with `parser`. Items that are not
        /// understood are reported and left out.
        default <T> List<T> understoodItems(String column, Function<String, T> parser) {
            return understood(column, JsonArray::new).stream()
                    .flatMap(JsonArray::stream)
                    .flatMap(item -> understood(column, _ -> parser.apply(String.valueOf(item))).stream())
                    .toList();
        }

        /// Converts the text of a column with `parser`. If the text is not understood, the problem is
        /// [reported][#report] and the result is empty.
        default <T> Optional<T> understood(String column, Function<String, T> parser) {
            return reporting(column + ": ", () -> parser.apply(text(column)));
        }

        default <T> Optional<T> understood(Supplier<T> reader) {
            return reporting("", reader);
        }

        private <T> Optional<T> reporting(String prefix, Supplier<T> reader) {
            try {
                return Optional.of(reader.get());
            } catch (IllegalArgumentException | DecodeException | ClassCastException | ArithmeticException problem) {
                report(prefix + problem.getMessage());
                return Optional.empty();
            }
        }

        private static <T> T required(@Nullable T value, String column) {
            if (value == null) {
                throw new IllegalArgumentException(column + ": null (expected: a value)");
            }
            return value;
        }
    }

    /// A row of the table `member`: one Director of a cluster, with its position in the cluster's list.
    public record MemberRow(ClusterName cluster, int position, DirectorSettings director) {}

    /// The keys in a Director's column `settings`: all but those that released gateways read from other columns.
    private static final Section<DirectorSettings> DIRECTOR_JSON =
            DirectorSettings.KEYS.without("name", "address", "port", "weight", "zone", "services");

    public static final RowFormat<DirectorRow> DIRECTOR = new RowFormat<>(
            "director",
            "name",
            RowFormat::directorColumns,
            columns -> new DirectorRow(
                    columns.director("name").withEnabled(columns.flag("enabled")),
                    columns.managementMode(),
                    columns.value("enabled_before") == null ? null : columns.flag("enabled_before"),
                    columns.number("revision"),
                    columns.number("created")));

    /// The format of the table `cluster`. A cluster's Directors are rows of [#MEMBER], and [#withMembers] adds them
    /// to the clusters that were read.
    public static final RowFormat<ClusterRow> CLUSTER =
            new RowFormat<>("cluster", "name", ClusterColumns::write, ClusterColumns::read);

    /// The format of the table `member`, which lists the Directors of each cluster. The table demands a
    /// coordination port, so a pool's member, which ignores that port, is stored with at least port 1.
    public static final RowFormat<MemberRow> MEMBER = new RowFormat<>(
            "member",
            "cluster, position",
            row -> columns(
                    "cluster", row.cluster,
                    "position", row.position,
                    "director", row.director.name(),
                    "address", row.director.address(),
                    "port", Math.max(1, row.director.coordinationPort()),
                    "weight", row.director.weight(),
                    "services", row.director.services(),
                    "zone", row.director.zone(),
                    "settings", directorJson(row.director)),
            columns -> new MemberRow(
                    new ClusterName(columns.text("cluster")),
                    columns.intNumber("position"),
                    // A store copy from before there were zones has no such column.
                    columns.director("director")
                            .withBalancing(columns.intNumber("weight"), Objects.toString(columns.value("zone"), ""))));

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
                    "id",
                    row.id(),
                    "cluster",
                    row.cluster(),
                    "name",
                    row.name(),
                    "digest",
                    row.digest(),
                    "created",
                    row.createdEpochMillis(),
                    "expires",
                    row.expiresEpochMillis(),
                    "revoked",
                    row.revokedEpochMillis(),
                    "listeners",
                    row.listeners().stream().sorted().toList(),
                    "sources",
                    TokenSourcesColumn.itemsOf(row),
                    "last_used",
                    row.lastUsedEpochMillis(),
                    "attributes",
                    row.attributesJson(),
                    "bytes_per_second",
                    row.bytesPerSecond() == 0 ? null : (Long) row.bytesPerSecond(),
                    "replaced_by",
                    row.replacedBy(),
                    "also_in",
                    row.alsoIn().isEmpty() ? null : row.alsoIn()),
            RowFormat::token);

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
                    "created", row.createdEpochMillis(),
                    "attributes", row.attributesJson()),
            columns -> new DeviceRow(
                    columns.text("name"),
                    columns.text("type"),
                    columns.textOrNull("address"),
                    columns.nameOrNull("director", DirectorName::new),
                    columns.nameOrNull("cluster", ClusterName::new),
                    attributes(columns),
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

    public static final RowFormat<EstateRow> ESTATE = new RowFormat<>(
            "estate",
            "id",
            row -> columns("id", 1, "name", row.name(), "epoch", row.epoch()),
            columns -> new EstateRow(columns.text("name"), columns.number("epoch")));

    public static final RowFormat<CertificateAuthorityRow> AUTHORITY = new RowFormat<>(
            "authority",
            "name",
            row -> columns("name", row.name(), "certificate", row.certificate(), "sealed_key", row.encryptedKey()),
            columns -> new CertificateAuthorityRow(
                    columns.text("name"), columns.text("certificate"), columns.secret("sealed_key")));

    public static final RowFormat<EnrolmentRow> ENROLMENT = new RowFormat<>(
            "enrolment",
            "director",
            row -> columns(
                    "director", row.director(),
                    "digest", row.keyDigest(),
                    "used", row.keyUsedEpochMillis(),
                    "public_key", row.publicKeyDigest()),
            columns -> new EnrolmentRow(
                    columns.text("director"),
                    columns.textOrNull("digest"),
                    columns.number("used"),
                    columns.textOrNull("public_key")));

    private static Map<String, @Nullable Object> directorColumns(DirectorRow row) {
        var type = StoredType.of(row.type(), directorJson(row.settings()));
        return columns(
                "name", row.name(),
                "type", type.column(),
                "address", row.address(),
                "port", row.port(),
                "services", row.services(),
                "enabled", row.enabled(),
                "enabled_before", row.enabledBeforeClusterDisabled(),
                // Nothing uses this column, but the table requires it, and 0.7.0 reads it.
                "delivered", false,
                "revision", row.revision(),
                "created", row.createdEpochMillis(),
                "settings", type.settings());
    }

    /// Reads a row of the table `token`. A revoked token is read even if its other values are not understood, as a
    /// revocation needs only the digest. An unrevoked token keeps sources that are not understood: gateways do not
    /// accept such a token, but an operator can revoke it.
    private static TokenRow token(Columns columns) {
        var revoked = columns.numberOrNull("revoked");
        var items = TokenSourcesColumn.of(
                revoked == null
                        ? columns.list("sources", text -> text)
                        : columns.understoodItems("sources", text -> text));
        var sources = items.sources();
        sources.forEach(source -> columns.understood("sources", _ -> IpRange.parse(source)));
        return new TokenRow(
                columns.text("id"),
                // The token's id replaces a cluster name that is not understood, as no cluster has that
                // name.
                columns.understood("cluster", ClusterName::new).orElseGet(() -> new ClusterName(columns.text("id"))),
                columns.understood("name", TokenName::parse).orElseGet(() -> new TokenName(columns.text("id"))),
                columns.understood("digest", TokenDigest::parse)
                        .orElseThrow(() -> new IllegalArgumentException("the token is left out")),
                columns.number("created"),
                columns.numberOrNull("expires"),
                revoked,
                Set.copyOf(
                        revoked == null
                                ? columns.list("listeners", ListenerName::new)
                                : columns.understoodItems("listeners", ListenerName::new)),
                sources,
                columns.numberOrNull("last_used"),
                attributes(columns),
                columns.value("bytes_per_second") == null ? 0 : columns.number("bytes_per_second"),
                columns.value("replaced_by") == null ? null : columns.text("replaced_by"),
                items.tenantSelection(),
                columns.value("also_in") == null ? List.of() : columns.understoodItems("also_in", ClusterName::new));
    }

    private static Map<String, String> attributes(Columns columns) {
        return columns.value("attributes") == null
                ? Map.of()
                : columns.understood("attributes", RowFormat::parseAttributes).orElse(Map.of());
    }

    private static Map<String, String> parseAttributes(String json) {
        return new JsonObject(json)
                .stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey,
                                each -> TokenAttributes.parseValue(
                                        each.getValue() instanceof String text ? text : "")));
    }

    /// Returns the JSON for a Director's column `settings`. It returns null if there is no key to store.
    private static @Nullable String directorJson(DirectorSettings director) {
        var values = Since.stored(DIRECTOR_JSON, director);
        return values.isEmpty() ? null : new JsonObject(values).encode();
    }

    /// The rows of [#MEMBER] for the Directors of a cluster.
    public static List<MemberRow> members(ClusterRow cluster) {
        var directors = cluster.directors();
        return directors.stream()
                .map(director -> new MemberRow(cluster.name(), directors.indexOf(director), director))
                .toList();
    }

    /// Returns `clusters` with their Directors filled in from `members`.
    ///
    /// @param members the rows of [#MEMBER], in the order of their positions
    public static List<ClusterRow> withMembers(List<ClusterRow> clusters, List<MemberRow> members) {
        var directors = members.stream()
                .collect(Collectors.groupingBy(
                        MemberRow::cluster, Collectors.mapping(MemberRow::director, Collectors.toList())));
        return clusters.stream()
                .map(row ->
                        row.withSettings(row.settings().withDirectors(directors.getOrDefault(row.name(), List.of()))))
                .toList();
    }

    static Map<String, @Nullable Object> columns(@Nullable Object... namesAndValues) {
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
            case Collection<?> items when items.isEmpty() -> "[]";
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
