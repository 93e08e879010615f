package dev.usher.gateway.core.config.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.usher.foundation.configreader.ConfigException;
import dev.usher.foundation.configreader.ConfigReader;
import dev.usher.foundation.configreader.SecretText;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoreSettingsTest {

    private static final String KEY = "5e".repeat(32);

    @TempDir
    private Path folder = Path.of("");

    @Test
    void aSqlitePathIsRelativeToTheConfigurationFile() {
        assertThat(read("{}"))
                .isEqualTo(new StoreSettings(new DatabaseLocation.Sqlite(folder.resolve("data/usher.db")), null));
        assertThat(read("{url: 'sqlite:other.db'}").databaseLocation())
                .isEqualTo(new DatabaseLocation.Sqlite(folder.resolve("other.db")));
        assertThat(read("{url: 'sqlite:/var/lib/usher/usher.db'}").databaseLocation())
                .isEqualTo(new DatabaseLocation.Sqlite(Path.of("/var/lib/usher/usher.db")));
    }

    @Test
    void parsesAPostgresqlUrl() {
        var expected = new DatabaseLocation.Postgresql(
                "db.example.com", 6432, "estate", "ada", new SecretText("p:a@s"), Map.of("sslmode", "verify-full"));

        assertThat(read(
                        "{url: 'postgresql://ada:p%3Aa%40s@db.example.com:6432/estate?sslmode=verify-full', secret_key: "
                                + KEY + "}"))
                .isEqualTo(new StoreSettings(expected, new SecretText(KEY)));
        assertThat(read("{url: 'postgresql://ada@db.example.com/estate', secret_key: " + KEY + "}")
                        .databaseLocation())
                .isEqualTo(new DatabaseLocation.Postgresql("db.example.com", 5432, "estate", "ada", null, Map.of()));
        assertThat(read("{url: 'postgresql://ada@[::1]/estate', password: x, secret_key: " + KEY + "}")
                        .databaseLocation())
                .isEqualTo(
                        new DatabaseLocation.Postgresql("::1", 5432, "estate", "ada", new SecretText("x"), Map.of()));
    }

    @Test
    void theUrlMayComeFromASecretFile() throws IOException {
        Files.writeString(folder.resolve("url"), "postgresql://ada:secret@db/estate\n");

        var location = (DatabaseLocation.Postgresql)
                read("{url: '${file:url}', secret_key: " + KEY + "}").databaseLocation();

        assertThat(Objects.requireNonNull(location.password()).reveal()).isEqualTo("secret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mysql://ada:hunter2@db/estate",
                "postgresql://db/hunter2",
                "postgresql://ada:hunter2@db",
                "postgresql://ada:hunter2@db:99999/estate",
                "postgresql://ada:hunter2@db/estate?socketFactory=evil",
                "hunter2 hunter2",
            })
    void anInvalidUrlIsReportedWithoutShowingIt(String url) {
        assertThat(mistakes("{url: '" + url + "', secret_key: " + KEY + "}"))
                .contains("store.url: (not shown) (expected: sqlite:path or postgresql://user@host:port/database")
                .doesNotContain("hunter2");
    }

    @Test
    void postgresqlRequiresASecretKey() {
        assertThat(mistakes("{url: 'postgresql://ada@db/estate'}"))
                .contains("store.secret_key: missing (expected: 32 random bytes");
    }

    private StoreSettings read(String text) {
        return ConfigReader.parseYaml("gateway.yaml", "store: " + text, folder, _ -> null, root -> {
                    var store = root.section("store", StoreSettings.KEYS::read);
                    root.rejectUnknownKeys();
                    return store.get();
                })
                .value();
    }

    private String mistakes(String text) {
        return String.valueOf(
                catchThrowableOfType(ConfigException.class, () -> read(text)).getMessage());
    }
}
