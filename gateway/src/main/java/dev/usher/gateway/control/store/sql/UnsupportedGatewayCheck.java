package dev.usher.gateway.control.store.sql;

import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.core.config.cluster.Since;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import javax.sql.DataSource;

/// Keeps this gateway from joining a shared store while a gateway older than the previous release runs on it.
///
/// The settings level in a heartbeat tells the release. A gateway that has just ended leaves a recent heartbeat too,
/// so the check is repeated until the heartbeat is renewed or 5 s old. It only reads. *Not thread-safe:* its owner
/// locks.
final class UnsupportedGatewayCheck {

    /// The name of the release that announces [Since#PREVIOUS_RELEASE].
    private static final String PREVIOUS_RELEASE = "0.7.0";

    private List<Heartbeat> firstSeen = List.of();
    private boolean passed;

    /// Thrown if a gateway older than the previous release runs on the store. The message names the remedy.
    static final class Refusal extends SQLException {
        private static final long serialVersionUID = 1L;

        private Refusal(String gateways) {
            super("in use by a release older than " + PREVIOUS_RELEASE + " (expected: " + PREVIOUS_RELEASE
                    + " or later; stop all older gateways and then start this release, or upgrade release by"
                    + " release); running: " + gateways);
        }
    }

    /// Thrown while it is not known yet whether such a gateway has ended.
    static final class Undecided extends SQLException {
        private static final long serialVersionUID = 1L;

        private Undecided(String gateways) {
            super("waiting up to " + SqlReadTransaction.ACTIVE_GATEWAY_MILLIS / 1000
                    + " s to see whether a release older than " + PREVIOUS_RELEASE + " still runs at " + gateways);
        }
    }

    private record Heartbeat(String instance, long seenEpochMillis) {}

    /// Throws [Refusal] or [Undecided] unless this gateway may join the store.
    ///
    /// Once the check has passed it does nothing, because an old gateway that is started later must not cut
    /// this one off from revocations.
    void run(SqlDatabase database, DataSource source) throws SQLException {
        if (passed) {
            return;
        }
        var recent = recentHeartbeats(database, source);
        if (recent.isEmpty()) {
            passed = true;
            return;
        }
        if (firstSeen.isEmpty()) {
            firstSeen = recent;
        }
        throw firstSeen.containsAll(recent) ? new Undecided(names(recent)) : new Refusal(names(recent));
    }

    /// Reads the recent heartbeats of gateways older than the previous release, from a store that may not be migrated
    /// yet. An empty database has no table of heartbeats, and the table of 0.1.0 has no settings level. A
    /// heartbeat in the future is from before the clock was set back, so it is not recent.
    private static List<Heartbeat> recentHeartbeats(SqlDatabase database, DataSource source) throws SQLException {
        var heartbeats = new ArrayList<Heartbeat>();
        try (var connection = source.getConnection();
                var statement = connection.createStatement()) {
            if (!hasColumn(connection, "seen")) {
                return heartbeats;
            }
            var query = "select name, seen from gateway where %s - seen between 0 and %s and %s < %s"
                    .formatted(
                            database.currentMillisSql(),
                            SqlReadTransaction.ACTIVE_GATEWAY_MILLIS,
                            hasColumn(connection, "settings_level") ? "settings_level" : "0",
                            Since.PREVIOUS_RELEASE);
            try (var rows = statement.executeQuery(query)) {
                while (rows.next()) {
                    heartbeats.add(new Heartbeat(rows.getString("name"), rows.getLong("seen")));
                }
            }
        }
        return heartbeats;
    }

    private static boolean hasColumn(Connection connection, String column) throws SQLException {
        try (var columns = connection.getMetaData().getColumns(null, connection.getSchema(), "gateway", column)) {
            return columns.next();
        }
    }

    private static String names(List<Heartbeat> heartbeats) {
        return heartbeats.stream()
                .map(each -> "gateway " + GatewayInstance.parse(each.instance()).name())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }
}
