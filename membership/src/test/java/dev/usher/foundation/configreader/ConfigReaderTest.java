package dev.usher.foundation.configreader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigReaderTest {

    private enum Colour {
        RED,
        DARK_BLUE
    }

    private record Route(String host, int port) {
        static final Section<Route> KEYS = Section.of(
                Route.class,
                Keys.value("host", "a host name", ConfigReaderTest::host).required(),
                Keys.integer("port", 1, 65_535).required());
    }

    private record Limits(int connections, long headerSize) {
        static final Section<Limits> KEYS = Section.of(
                Limits.class,
                Keys.integer("connections", 100, 1, 1_000),
                Keys.size("header_size", "32KiB", "1KiB", "1MiB"));
    }

    private record SampleConfig(
            String name,
            boolean open,
            Duration idle,
            Colour colour,
            Limits limits,
            List<Route> routes,
            List<String> hosts,
            @Nullable Instant expires) {

        static SampleConfig read(ConfigSection section) {
            section.rejectUnsupported("roof");
            return Section.of(
                            SampleConfig.class,
                            Keys.string("name").required(),
                            Keys.bool("open", true),
                            Keys.duration("idle", "5m", "1s", "1h"),
                            Keys.choice("colour", Colour.RED, "green"),
                            Keys.section("limits", Limits.KEYS),
                            Keys.list("routes", Route.KEYS),
                            Keys.values("hosts", "host names", ConfigReaderTest::host),
                            Keys.value("expires", "an instant", DurationAndSizeFormat::parseInstant))
                    .read(section);
        }
    }

    @TempDir
    Path folder = Path.of("");

    @Test
    void readsEveryKindOfValue() {
        var config = parse("""
                name: 007
                open: false
                idle: 90s
                colour: dark_blue
                limits: {connections: 7, header_size: 64KiB}
                routes:
                  - {host: a.example, port: 80}
                  - host: b.example
                    port: 443
                hosts: [x, "y"]
                expires: 2027-02-22T00:00:00Z
                """);

        assertThat(config)
                .isEqualTo(new SampleConfig(
                        "007",
                        false,
                        Duration.ofSeconds(90),
                        Colour.DARK_BLUE,
                        new Limits(7, 64 << 10),
                        List.of(new Route("a.example", 80), new Route("b.example", 443)),
                        List.of("x", "y"),
                        Instant.parse("2027-02-22T00:00:00Z")));
    }

    @Test
    void absentAndEmptyValuesGetTheirDefaults() {
        var config = parse("""
                name: home
                limits:
                routes: null
                """);

        assertThat(config)
                .isEqualTo(new SampleConfig(
                        "home",
                        true,
                        Duration.ofMinutes(5),
                        Colour.RED,
                        new Limits(100, 32 << 10),
                        List.of(),
                        List.of(),
                        null));
    }

    @Test
    void reportsAllMistakesAtOnceWithTheirPositions() {
        assertThat(mistakes("""
                open: maybe
                idle: 5
                colour: green
                limits: {conections: 7, header_size: 2MiB}
                routes:
                  - {host: a.example, port: 70000}
                  - host: "not a host"
                    port: "https"
                    weight: 3
                  - gone
                hosts: {a: b}
                expires: tomorrow
                roof: flat
                name: home
                open: false
                """)).isEqualTo("""
                1. sample.yaml:1:7: open: maybe (expected: true or false)
                2. sample.yaml:2:7: idle: 5 (expected: 1s..1h, with unit ms, s, m, h or d)
                3. sample.yaml:3:9: colour: green is not supported yet (expected: red, dark_blue)
                4. sample.yaml:4:10: limits.conections: unknown key (did you mean connections?)
                5. sample.yaml:4:38: limits.header_size: 2MiB (expected: 1KiB..1MiB, with unit B, KiB, MiB or GiB)
                6. sample.yaml:6:29: routes[0].port: 70000 (expected: 1..65535)
                7. sample.yaml:7:11: routes[1].host: "not a host" (expected: a host name)
                8. sample.yaml:8:11: routes[1].port: "https" (expected: 1..65535)
                9. sample.yaml:9:5: routes[1].weight: unknown key (expected: host, port)
                10. sample.yaml:10:5: routes[2]: gone (expected: keys and values)
                11. sample.yaml:11:8: hosts: keys and values (expected: a list of host names)
                12. sample.yaml:12:10: expires: tomorrow (expected: an instant)
                13. sample.yaml:13:1: roof: is not supported yet (expected: absent)
                14. sample.yaml:15:1: open: duplicate key (expected: once; already set in line 1)""");
    }

    @Test
    void aMissingValueIsReportedAtTheStartOfItsSection() {
        assertThat(mistakes("routes: [{port: 1}]")).isEqualTo("""
                1. sample.yaml:1:1: name: missing (expected: text that is not blank)
                2. sample.yaml:1:10: routes[0].host: missing (expected: a host name)""");
    }

    @Test
    void aKeyThatIsNotTextIsReportedAtItsPlace() {
        assertThat(mistakes("name: home\n[a]: 1\n"))
                .startsWith("1. sample.yaml:2:1: ")
                .contains(" as a key (expected: text)");
    }

    @Test
    void aYamlSyntaxErrorDoesNotQuoteTheDocument() {
        assertThat(mistakes("name: home\nidle: [hunter2\nopen: true\n"))
                .startsWith("1. sample.yaml:3:5: not YAML: ")
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "# nothing", "null", "just words", "[a]", "name: a\n---\nname: b", "\t- x", "? [a]\n: b"})
    void rejectsDocumentsThatAreNotOneMapping(String text) {
        assertThat(mistakes(text)).startsWith("1. sample.yaml:");
    }

    @Test
    void rejectsNestingThatWouldExhaustTheStack() {
        assertThat(mistakes("name: " + "[".repeat(100_000)))
                .isEqualTo("1. sample.yaml:1:38: nested too deeply (expected: at most 32 levels)");
    }

    @Test
    void rejectsAliasesThatExpandTooMuch() {
        var text = new StringBuilder("a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n");
        for (var level = 1; level < 10; level++) {
            text.append("a%d: &a%d [%s]\n".formatted(level, level, ("*a" + (level - 1) + ", ").repeat(10)));
        }

        assertThat(mistakes(text.toString())).contains("aliases expand to too many values");
    }

    @Test
    void rejectsAListThatContainsItself() {
        assertThat(mistakes("hosts: &a [x, *a]")).contains("aliases expand to too many values");
    }

    @Test
    void resolvesAliases() {
        var config = parse("name: &n home\nhosts: [*n, *n]");

        assertThat(config.hosts()).containsExactly("home", "home");
    }

    @Test
    void rejectsFilesOfMoreThanSixteenMebibytes() {
        assertThat(mistakes("name: a\n#" + "x".repeat(16 << 20)))
                .isEqualTo("1. sample.yaml:1:1: too large (expected: at most 16MiB)");
    }

    @Test
    void readsAFileAndReportsAMissingOne() throws IOException {
        var file = Files.writeString(folder.resolve("sample.yaml"), "name: home");
        var missingFile = folder.resolve("none.yaml");

        assertThat(ConfigReader.read(file, SampleConfig::read).value().name()).isEqualTo("home");
        assertThatThrownBy(() -> ConfigReader.read(missingFile, SampleConfig::read))
                .hasMessage("1. " + missingFile + ":1:1: no such file (expected: a YAML file)");
    }

    @Test
    void resolvesSecretsFromFileAndEnvironment() throws IOException {
        Files.writeString(folder.resolve("key"), "s3cret\n");
        var environment = Map.of("KEY", "fr0m env");

        assertThat(secret("${file:key}", environment).reveal()).isEqualTo("s3cret");
        assertThat(secret("${env:KEY}", environment).reveal()).isEqualTo("fr0m env");
        assertThat(secret("itself", environment).reveal()).isEqualTo("itself");
        assertThat(secret("itself", environment)).hasToString("(not shown)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"${file:gone}", "${env:GONE}", "hunter2-${env:KEY}", "${vault:hunter2}"})
    void namesAnUnresolvedSecretButNeverShowsItsValue(String text) {
        assertThatThrownBy(() -> secret(text, Map.of("KEY", "hunter2")))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("(expected: ")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void aRedactedValueIsNotShownInItsMistake() {
        Function<ConfigSection, Integer> reader = section -> {
            var digest = section.redactedValue("digest", "sha256:…", text -> Integer.parseInt(text));
            section.rejectUnknownKeys();
            return digest.get();
        };

        assertThatThrownBy(
                        () -> ConfigReader.parseYaml("a.yaml", "digest: usher_hunter2", folder, name -> null, reader))
                .hasMessage("1. a.yaml:1:9: digest: (not shown) (expected: sha256:…)");
    }

    @Test
    void aCheckReportsItsMistakeAtTheValue() {
        Function<ConfigSection, String> reader =
                Section.around(Keys.string("name")).check((name, values) -> {
                    values.mistake("name", name + " (expected: away)");
                    values.warning("name", "a dull name");
                })::read;

        assertThatThrownBy(() -> ConfigReader.parseYaml("a.yaml", "name: home", folder, name -> null, reader))
                .hasMessage("1. a.yaml:1:7: name: home (expected: away)");
    }

    @Test
    void returnsWarnings() {
        Function<ConfigSection, String> reader = section -> {
            section.addWarning("name", "a dull name");
            return Section.around(Keys.string("name")).read(section);
        };

        var loaded = ConfigReader.parseYaml("a.yaml", "name: home", folder, name -> null, reader);

        assertThat(loaded.value()).isEqualTo("home");
        assertThat(loaded.warnings()).hasToString("[a.yaml:1:7: name: a dull name]");
    }

    @Test
    void aReaderMustCallRejectUnknownKeys() {
        assertThatThrownBy(() -> ConfigReader.parseYaml("a.yaml", "a: b", folder, name -> null, section -> "done"))
                .isInstanceOf(IllegalStateException.class);
    }

    private SecretText secret(String text, Map<String, String> environment) {
        Function<ConfigSection, SecretText> reader =
                Section.around(Keys.secret("key").required())::read;
        return ConfigReader.parseYaml("a.yaml", "key: " + text, folder, environment::get, reader)
                .value();
    }

    private SampleConfig parse(String text) {
        return ConfigReader.parseYaml("sample.yaml", text, folder, name -> null, SampleConfig::read)
                .value();
    }

    private String mistakes(String text) {
        var thrown = catchThrowableOfType(ConfigException.class, () -> parse(text));
        return String.valueOf(thrown.getMessage());
    }

    private static String host(String text) {
        if (!Pattern.matches("[a-z0-9.-]+", text)) {
            throw new IllegalArgumentException("not a host");
        }
        return text;
    }
}
