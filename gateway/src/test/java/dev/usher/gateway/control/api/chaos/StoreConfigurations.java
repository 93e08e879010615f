package dev.usher.gateway.control.api.chaos;

import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.testkit.TestPostgresql;

/// Values of `store` for configuration files.
final class StoreConfigurations {

    private StoreConfigurations() {}

    /// A PostgreSQL database that several gateways share.
    static String postgresql(DatabaseLocation.Postgresql database) {
        return "{url: \"" + TestPostgresql.url(database) + "\", secret_key: \"" + "5e".repeat(32) + "\"}";
    }
}
