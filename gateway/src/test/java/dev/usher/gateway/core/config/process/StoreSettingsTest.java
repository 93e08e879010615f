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
import org.junit.jupiter.params.provider.CsvSource;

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
    @CsvSource(delimiter = '|', textBlock = """
            mysql://ada:hunter2@db/estate | the scheme is unknown (expected: sqlite:path or postgresql://
            hunter2 hunter2 | the scheme is unknown
            postgresql://db/hunter2 | the user is missing
            postgresql://ada:hunter2@db | the database is missing
            postgresql://ada:hunter2@/estate | the host is missing
            postgresql://ada:hunter2@d!b/estate | the host is not valid
            postgresql://ada:hunter2@db:99999/estate | the port is not valid (expected: 1..65535)
            postgresql://ada:hunter2/estate | the port is not valid
            postgresql://ada:x@hunter2/x@db/estate | the user or the password has a /
            postgresql://ada:%hunter2@db/estate | the password has a %
            postgresql://ada:1/?hunter2=@db/estate | parameter number 1 is unknown
            postgresql://ada@db/estate?password=x&hunter2 | parameter number 2 has no value
            postgresql://ada:hunter2@db/estate?socketFactory=evil | parameter socketFactory is unknown
            postgresql://ada@db/estate?connect_timeout=hunter2 | connect_timeout is not valid
            postgresql://ada@db/estate?target_session_attrs=standby | target_session_attrs is none of
            postgresql://ada@db/estate?port=1,2 | 2 ports
            postgresql://ada@db/estate?sslrootcert=system&sslmode=require | sslmode is too weak
            """)
    void anInvalidUrlIsReportedWithoutShowingIt(String url, String message) {
        assertThat(mistakes("{url: '" + url + "', secret_key: " + KEY + "}"))
                .contains("store.url: " + message)
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            postgres://u@usher_db:1,[::1]:2,c/d | postgres:///?host=usher_db,::1,c&port=1,2,5432&user=u&dbname=d
            postgres://u@%2Frun%2Fpostgresql/d | postgres://u@/d?host=/run/postgresql
            postgres://u@srv:p#?@+@h/d | postgres://u%40srv:p%23%3F%40%2B@h/d
            jdbc:postgresql://h/d?user=u&password=a+b&ssl=true | postgres://u:a%20b@h/d?sslmode=verify-full
            postgres://u@h/d?pgbouncer=true&connect_timeout=0& | postgres://u@h/d
            """)
    void formsOfAUrlMeanTheSame(String one, String other) {
        assertThat(read("{url: '" + one + "', secret_key: " + KEY + "}"))
                .isEqualTo(read("{url: '" + other + "', secret_key: " + KEY + "}"));
    }

    @Test
    void postgresqlRequiresASecretKey() {
        assertThat(mistakes("{url: 'postgresql://ada@db/estate'}"))
                .contains("store.secret_key: missing (expected: 32 random bytes");
    }

    @Test
    void aMissingTlsFileGivesAWarning() {
        var text = "{url: 'postgresql://ada@db/estate?ssl=true&sslrootcert=rot.crt', secret_key: " + KEY + "}";

        var loaded = ConfigReader.parseYaml("gateway.yaml", text, folder, _ -> null, StoreSettings.KEYS::read);

        assertThat(loaded.warnings()).singleElement().asString().contains("readable sslrootcert");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            db/d | verify-full | sslmode=disable
            10.0.0.1,localhost,[::1],%2Frun/d | verify-full prefer prefer disable | sslmode=disable
            127.0.0.1,db/d?sslrootcert=root.crt | verify-ca verify-full | remove sslrootcert
            db/d?sslmode=require&sslrootcert=root.crt | verify-ca | remove sslrootcert
            db/d?sslmode=disable&sslrootcert=root.crt | verify-ca | remove sslrootcert
            db/d?sslmode=verify-ca&sslrootcert=root.crt | verify-ca | ''
            db/d?sslmode=disable | disable | ''
            db/d?ssl=true | verify-full | ''
            localhost/d | prefer | ''
            """)
    void eachServerIsVerifiedOffLoopbackAndAgainstANamedAuthority(String url, String modes, String note)
            throws IOException {
        Files.createFile(folder.resolve("root.crt"));
        var text = "{url: 'postgresql://ada@" + url + "', secret_key: " + KEY + "}";

        var loaded = ConfigReader.parseYaml("gateway.yaml", text, folder, _ -> null, StoreSettings.KEYS::read);

        var database = (DatabaseLocation.Postgresql) loaded.value().databaseLocation();
        assertThat(database.servers()).map(database::sslMode).containsExactly(modes.split(" "));
        assertThat(String.join("", database.notesOnImpliedChecks()))
                .contains(note)
                .matches(notes -> notes.isEmpty() == note.isEmpty());
        assertThat(loaded.warnings()).isEmpty();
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
