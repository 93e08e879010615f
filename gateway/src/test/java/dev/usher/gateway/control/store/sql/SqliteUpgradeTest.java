package dev.usher.gateway.control.store.sql;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

class SqliteUpgradeTest {

    @Test
    void anUpgradeGivesAssignmentsHigherRevisionsThanSidecarsRun(@TempDir Path folder) throws Exception {
        var file = folder.resolve("usher.db");
        SqliteLibraryLoader.load(folder);
        var source = new SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + file);
        Schema5Database.write(source, "sqlite");

        try (var store = SqlStore.open(new DatabaseLocation.Sqlite(file), Ticker.system())) {
            Schema5Database.assertUpgraded(store);
        }
    }
}
