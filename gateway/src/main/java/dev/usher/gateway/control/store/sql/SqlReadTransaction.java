package dev.usher.gateway.control.store.sql;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.control.store.CertificateAuthorityAndEnrolmentRows.CertificateAuthorityRow;
import dev.usher.gateway.control.store.CertificateAuthorityAndEnrolmentRows.EnrolmentRow;
import dev.usher.gateway.control.store.CertificateAuthorityAndEnrolmentRows.EstateRow;
import dev.usher.gateway.control.store.ClusterOverrideRow;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.control.store.DeviceRow;
import dev.usher.gateway.control.store.DirectorRow;
import dev.usher.gateway.control.store.DrainRow;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.control.store.GatewayReportRows;
import dev.usher.gateway.control.store.LoginSessionRow;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.control.store.ReadTransaction.GatewayClosedConnections;
import dev.usher.gateway.control.store.RolloutRowReader;
import dev.usher.gateway.control.store.RowFormat;
import dev.usher.gateway.control.store.RowProblem;
import dev.usher.gateway.control.store.RunningGateway;
import dev.usher.gateway.control.store.SidecarAssignmentRow;
import dev.usher.gateway.control.store.StoreChangeCounters;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.control.store.TokenSilence;
import dev.usher.gateway.control.store.TolerantRowReader;
import dev.usher.gateway.core.config.cluster.Since;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.model.TokenTraffic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/// Reads the store's rows with SQL. Lists are sorted by name here, because the databases order text
/// differently.
/// *Confined to the transaction's thread.*
class SqlReadTransaction implements ReadTransaction {

    /// The condition that a token's `also_in` has a cluster. Its first part lets the database use an index.
    static final String ALSO_IN = "also_in is not null and also_in like ? escape '!'";

    private static final int IDS_PER_QUERY = 1000;

    /// How long after its last heartbeat a gateway counts as active. Every release sends one each 2 s.
    static final long ACTIVE_GATEWAY_MILLIS = 5_000;

    /// How long after its last heartbeat sidecars still get a gateway's address: it may be restarting, or being
    /// repaired.
    private static final long KNOWN_GATEWAY_MILLIS = 3_600_000;

    /// How long after its last heartbeat a gateway counts as running. A gateway that is cut off for a moment, or
    /// starts again, still has to be able to read what is stored meanwhile.
    private static final long RUNNING_GATEWAY_MILLIS = 30_000;

    private final SqlStatementRunner sql;
    private final TolerantRowReader reader = new TolerantRowReader();
    private StoreChangeCounters countersRead = StoreChangeCounters.NONE;

    SqlReadTransaction(SqlStatementRunner sql) {
        this.sql = sql;
    }

    @Override
    public final StoreChangeCounters changeCounters() {
        var counters = sql
                .list("select kind, value from counter", row -> Map.entry(row.text("kind"), row.number("value")))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        countersRead = new StoreChangeCounters(
                counters.getOrDefault("directors", 0L),
                counters.getOrDefault("clusters", 0L),
                counters.getOrDefault("tokens", 0L),
                counters.getOrDefault("devices", 0L),
                counters.getOrDefault("closures", 0L),
                counters.getOrDefault("rollouts", 0L),
                counters.getOrDefault("store", 0L));
        return countersRead;
    }

    /// What [#changeCounters] has returned; [StoreChangeCounters#NONE] if it was not called.
    final StoreChangeCounters countersRead() {
        return countersRead;
    }

    @Override
    public final List<RowProblem> rowProblems() {
        return reader.problems();
    }

    @Override
    public RolloutRowReader rollouts() {
        return new SqlRolloutRowReader(sql);
    }

    @Override
    public final List<DirectorRow> directors() {
        return sorted(all(RowFormat.DIRECTOR), Comparator.comparing(DirectorRow::name));
    }

    @Override
    public final Optional<DirectorRow> director(DirectorName name) {
        return find(RowFormat.DIRECTOR, "name", name);
    }

    @Override
    public final List<ClusterRow> clusters() {
        var members = rows(RowFormat.MEMBER, "select * from member order by cluster, position");
        return sorted(RowFormat.withMembers(all(RowFormat.CLUSTER), members), Comparator.comparing(ClusterRow::name));
    }

    @Override
    public final Optional<ClusterRow> cluster(ClusterName name) {
        var members = rows(RowFormat.MEMBER, "select * from member where cluster = ? order by position", name);
        return RowFormat.withMembers(
                        find(RowFormat.CLUSTER, "name", name).stream().toList(), members)
                .stream()
                .findFirst();
    }

    @Override
    public final List<ClusterOverrideRow> overrides() {
        return sorted(all(RowFormat.OVERRIDE), Comparator.comparing(ClusterOverrideRow::cluster));
    }

    @Override
    public final Optional<ClusterOverrideRow> override(ClusterName cluster) {
        return find(RowFormat.OVERRIDE, "cluster", cluster);
    }

    @Override
    public final Optional<ClusterName> clusterOf(DirectorName director) {
        return sql.findFirst(
                "select cluster from member where director = ?", row -> new ClusterName(row.text("cluster")), director);
    }

    @Override
    public final List<TokenRow> tokens() {
        return rows(RowFormat.TOKEN, "select * from token where revoked is null");
    }

    @Override
    public final List<TokenRow> revokedTokens() {
        return rows(RowFormat.TOKEN, "select * from token where revoked is not null");
    }

    @Override
    public final List<TokenRow> tokens(ClusterName cluster) {
        return rows(
                RowFormat.TOKEN,
                "select * from token where cluster = ? union all select * from token where " + ALSO_IN
                        + " order by created desc, id desc",
                cluster,
                alsoInPattern(cluster));
    }

    @Override
    public final List<TokenRow> tokensWithIds(List<String> ids) {
        return ids.isEmpty()
                ? List.of()
                : rows(
                        RowFormat.TOKEN,
                        "select * from token where id in (?" + ", ?".repeat(ids.size() - 1) + ")",
                        ids.toArray());
    }

    @Override
    public final List<TokenRow> tokensReusing(List<TokenRow> known) {
        var difference = SqlTokenDifference.read(sql, known);
        var tokens = new ArrayList<>(difference.unchanged());
        difference.otherIds().stream()
                .gather(Gatherers.windowFixed(IDS_PER_QUERY))
                .forEach(ids -> tokens.addAll(tokensWithIds(ids)));
        return tokens;
    }

    @Override
    public final int unrevokedTokenCount(ClusterName cluster) {
        var count = "(select count(*) from token where revoked is null and ";
        var query = "select " + count + "cluster = ?) + " + count + ALSO_IN + ") as tokens";
        return sql.list(query, row -> row.intNumber("tokens"), cluster, alsoInPattern(cluster))
                .getFirst();
    }

    @Override
    public final boolean hasUnrevokedToken(ClusterName cluster, TokenName name) {
        var named = "select id from token where name = ? and revoked is null and ";
        var query = named + "cluster = ? union all " + named + ALSO_IN;
        return sql.findFirst(query, _ -> true, name, cluster, name, alsoInPattern(cluster))
                .isPresent();
    }

    /// Returns the value for [#ALSO_IN].
    static String alsoInPattern(ClusterName cluster) {
        return "%\"" + cluster.value().replace("_", "!_") + "\"%";
    }

    @Override
    public final Optional<TokenRow> token(String id) {
        return find(RowFormat.TOKEN, "id", id);
    }

    @Override
    public final Optional<TokenRow> tokenWithDigest(TokenDigest digest) {
        return find(RowFormat.TOKEN, "digest", digest);
    }

    @Override
    public final boolean isRetiredToken(TokenDigest digest) {
        return sql.findFirst("select digest from retired_token where digest = ?", _ -> true, digest)
                .isPresent();
    }

    @Override
    public final Map<String, Long> tokenLastUses(List<String> ids) {
        return new SqlTokenUsage(sql).lastUses(ids);
    }

    @Override
    public final Map<TokenDigest, TokenTraffic> tokenTraffic(List<TokenDigest> digests) {
        return new SqlTokenUsage(sql).traffic(digests);
    }

    @Override
    public final Map<ClusterName, TokenSilence> tokenSilence(long now, long silentBefore, int listedMax) {
        var used =
                "from token where cluster = ? and revoked is null and (expires is null or expires > ?) and last_used";
        var clusters = new HashMap<ClusterName, TokenSilence>();
        for (var cluster : sql.list("select name from cluster", row -> new ClusterName(row.text("name")))) {
            var oldest = sql.list(
                    "select name, last_used " + used + " is not null order by last_used, name limit ?",
                    row -> Map.entry(new TokenName(row.text("name")), row.number("last_used")),
                    cluster,
                    now,
                    listedMax);
            long silent = sql.list(
                            "select count(*) as silent " + used + " < ?",
                            row -> row.number("silent"),
                            cluster,
                            now,
                            silentBefore)
                    .getFirst();
            var uses = oldest.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
            clusters.put(cluster, new TokenSilence(silent, uses));
        }
        return clusters;
    }

    @Override
    public final List<DeviceRow> devices() {
        return sorted(all(RowFormat.DEVICE), Comparator.comparing(DeviceRow::name));
    }

    @Override
    public final Optional<DeviceRow> device(String name) {
        return find(RowFormat.DEVICE, "name", name);
    }

    @Override
    public final List<DrainRow> drains() {
        return sorted(all(RowFormat.DRAIN), Comparator.comparing(DrainRow::director));
    }

    @Override
    public final Optional<DrainRow> drain(DirectorName director) {
        return find(RowFormat.DRAIN, "director", director);
    }

    @Override
    public final Map<DirectorName, Long> drainCommandTimes() {
        return sql
                .list("select * from drain_command", row -> Map.entry(row.text("director"), row.number("given")))
                .stream()
                .filter(row -> NameSyntax.isValid(row.getKey()))
                .collect(Collectors.toMap(row -> new DirectorName(row.getKey()), Map.Entry::getValue));
    }

    @Override
    public final boolean hasDrainCommandAfter(DirectorName director, long epochMillis, String process) {
        var query = "select given from drain_command where director = ? and given > ? and process <> ?";
        return sql.findFirst(query, _ -> true, director, epochMillis, process).isPresent();
    }

    @Override
    public final long databaseEpochMillis() {
        return rollouts().nowMillis();
    }

    @Override
    public final ActivityLogEntry.Page activity(ActivityLogEntry.Query query) {
        return SqlActivityQuery.read(sql, query);
    }

    @Override
    public final ActivityLogEntry.Page wholeActivity(ActivityLogEntry.Query query) {
        return new SqlActivityDetails(sql).complete(activity(query));
    }

    @Override
    public final Optional<ActivityLogEntry.SavedEntry> wholeActivityEntry(long id) {
        return SqlActivityQuery.find(sql, id).map(new SqlActivityDetails(sql)::complete);
    }

    @Override
    public final Optional<LoginSessionRow> session(String digest) {
        return find(RowFormat.SESSION, "digest", digest);
    }

    @Override
    public final List<LoginSessionRow> sessions() {
        return all(RowFormat.SESSION);
    }

    @Override
    public final Optional<String> firstUserPasswordHash() {
        return sql.findFirst("select password_hash from first_user where id = 1", row -> row.text("password_hash"));
    }

    @Override
    public final Optional<EstateRow> estate() {
        return find(RowFormat.ESTATE, "id", 1);
    }

    @Override
    public final Optional<CertificateAuthorityRow> certificateAuthority(String name) {
        return find(RowFormat.AUTHORITY, "name", name);
    }

    @Override
    public final Optional<EnrolmentRow> enrolment(DirectorName director) {
        return find(RowFormat.ENROLMENT, "director", director);
    }

    @Override
    public final Optional<EnrolmentRow> enrolmentByKeyDigest(String digest) {
        return find(RowFormat.ENROLMENT, "digest", digest);
    }

    @Override
    public final Map<DirectorName, Long> enrolledDirectors() {
        return all(RowFormat.ENROLMENT).stream()
                .filter(row ->
                        row.publicKeyDigest() != null && !EnrolmentRow.NO_PUBLIC_KEY.equals(row.publicKeyDigest()))
                .filter(row -> row.keyDigest() != null && NameSyntax.isValid(row.director()))
                .collect(Collectors.toMap(row -> new DirectorName(row.director()), row -> row.keyUsedEpochMillis()));
    }

    @Override
    public final Map<String, String> enrolledKeys() {
        return all(RowFormat.ENROLMENT).stream()
                .filter(row -> row.publicKeyDigest() != null)
                .collect(
                        Collectors.toMap(EnrolmentRow::director, row -> Objects.requireNonNull(row.publicKeyDigest())));
    }

    @Override
    public final List<SidecarAssignmentRow> assignments() {
        return sorted(all(RowFormat.ASSIGNMENT), Comparator.comparing(SidecarAssignmentRow::director));
    }

    @Override
    public final long assignmentRevision() {
        return sql.findFirst("select value from counter where kind = 'assignments'", row -> row.number("value"))
                .orElse(0L);
    }

    @Override
    public final GatewayReportRows.Writer gatewayReports() {
        return new SqlGatewayReportRows(sql);
    }

    @Override
    public final List<String> activeGateways() {
        return gatewaysSeenWithin(ACTIVE_GATEWAY_MILLIS);
    }

    @Override
    public final List<String> knownGateways() {
        return gatewaysSeenWithin(KNOWN_GATEWAY_MILLIS);
    }

    @Override
    public final List<RunningGateway> runningGateways() {
        record Heartbeat(RunningGateway gateway, long ageMillis) {}
        var now = sql.database().currentMillisSql();
        var heartbeats = sql.list(
                "select name, settings_level, " + now + " - seen as age from gateway where seen > " + now
                        + " - ? and settings_level >= ?",
                row -> new Heartbeat(
                        new RunningGateway(
                                GatewayInstance.parse(row.text("name")).name(), row.intNumber("settings_level")),
                        row.number("age")),
                RUNNING_GATEWAY_MILLIS,
                Since.PREVIOUS_RELEASE);
        var newest = heartbeats.stream()
                .collect(Collectors.toMap(each -> each.gateway.name(), Heartbeat::ageMillis, Math::min));
        return heartbeats.stream()
                .filter(each -> each.ageMillis < ACTIVE_GATEWAY_MILLIS
                        || newest.getOrDefault(each.gateway.name(), 0L) == each.ageMillis)
                .map(Heartbeat::gateway)
                .sorted(Comparator.comparing(RunningGateway::name))
                .toList();
    }

    private List<String> gatewaysSeenWithin(long millis) {
        var names = sql.list(
                "select name from gateway where seen > " + sql.database().currentMillisSql() + " - ?",
                row -> row.text("name"),
                millis);
        return sorted(names, Comparator.naturalOrder());
    }

    @Override
    public final List<String> gatewayAddresses() {
        var addresses = sql.list(
                "select name, address from gateway where seen > "
                        + sql.database().currentMillisSql() + " - ?",
                row -> Map.entry(row.text("name"), row.text("address")),
                KNOWN_GATEWAY_MILLIS);
        return sorted(addresses, Map.Entry.comparingByKey()).stream()
                .map(Map.Entry::getValue)
                .filter(address -> !address.isEmpty())
                .distinct()
                .toList();
    }

    @Override
    public final Map<TokenDigest, Integer> tokenConnectionsAtOtherGateways(String gateway) {
        var total = new HashMap<TokenDigest, Integer>();
        var others = sql.list(
                "select carried from gateway where seen > " + sql.database().currentMillisSql() + " - ? and name <> ?",
                row -> tokenCounts(row.text("carried")),
                ACTIVE_GATEWAY_MILLIS,
                gateway);
        others.forEach(other -> other.forEach((token, count) -> total.merge(token, count, Integer::sum)));
        return total;
    }

    private static Map<TokenDigest, Integer> tokenCounts(String text) {
        return text.lines()
                .map(line -> line.split(" ", 2))
                .collect(Collectors.toMap(line -> TokenDigest.parse(line[0]), line -> Integer.valueOf(line[1])));
    }

    @Override
    public final List<GatewayClosedConnections> closedConnections(String token) {
        var counts = sql.list(
                "select * from closure where token = ?",
                row -> new GatewayClosedConnections(row.text("gateway"), row.intNumber("connections")),
                token);
        return sorted(counts, Comparator.comparing(GatewayClosedConnections::gateway));
    }

    private <T> List<T> all(RowFormat<T> format) {
        return rows(format, "select * from " + format.table());
    }

    private <T> Optional<T> find(RowFormat<T> format, String column, Object value) {
        return rows(format, "select * from " + format.table() + " where " + column + " = ?", value).stream()
                .findFirst();
    }

    final <T> List<T> rows(RowFormat<T> format, String query, Object... values) {
        return sql.list(query, row -> reader.read(format, row), values).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private static <T> List<T> sorted(List<T> rows, Comparator<T> order) {
        return rows.stream().sorted(order).toList();
    }
}
