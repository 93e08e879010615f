package dev.usher.interop.console;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;

/// Starts a gateway whose store has `director-0001` to `director-1000`, of which the first 180 form `cluster-01` to
/// `cluster-60`, and 1,000,000 entries in the activity log, spread over the clusters. No Director runs.
final class LargeEstate {

    private static final String NUMBERS =
            "with recursive numbers(n) as (select 1 union all select n + 1 from numbers limit %d) ";

    private LargeEstate() {}

    static ConsoleGateway start() throws IOException {
        var gateway = new ConsoleGateway();
        gateway.whileStopped(() -> seed(gateway.database()));
        return gateway;
    }

    private static void seed(Path database) {
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + database);
                var sql = connection.createStatement()) {
            sql.executeUpdate("pragma journal_mode = off; pragma synchronous = off; pragma cache_size = -200000");
            sql.executeUpdate(NUMBERS.formatted(1000) + """
                    insert into director (name, type, address, port, services, enabled, delivered, revision, created)
                    select printf('director-%04d', n), iif(n > 180 and n % 4 = 0, 'SELF_MANAGED', 'MANAGED'),
                      printf('127.77.%d.%d', n / 250, n % 250 + 1), 2, '{"http":1}', 1, 0, 1, unixepoch() * 1000 from numbers""");
            sql.executeUpdate(NUMBERS.formatted(60) + """
                    insert into cluster (name, type, port, enabled, plaintext_accepted, tls_enabled, tls_certificate,
                      tls_authority, tls_key, restricted, sources, tokens_demanded, settings, revision, created)
                    select printf('cluster-%02d', n), 'MANAGED', 2, 1, 1, 0, '', '', '', 0, '[]', 0, '{}', 1, unixepoch() * 1000
                    from numbers""");
            sql.executeUpdate(NUMBERS.formatted(180) + """
                    insert into member (cluster, position, director, address, port, weight, services)
                    select printf('cluster-%02d', (n + 2) / 3), (n - 1) % 3, name, address, port, 1, services
                    from numbers join director on name = printf('director-%04d', n)""");
            sql.executeUpdate(NUMBERS.formatted(1_000_000) + """
                    insert into activity (id, user_name, user_ip, object_type, object, action, description, search, created)
                    select n, 'admin@example.com', '192.0.2.1', 'Cluster', printf('cluster-%02d', n % 60 + 1), 'UpdatedCluster',
                      'Change ' || n, printf('change %d cluster-%02d admin@example.com', n, n % 60 + 1),
                      (unixepoch() - 1000001 + n) * 1000 from numbers""");
            sql.executeUpdate("update counter set value = value + iif(kind = 'activity', 1000000, 1)");
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
