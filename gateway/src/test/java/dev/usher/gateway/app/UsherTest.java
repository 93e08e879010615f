package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import dev.usher.foundation.pem.Pem;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.app.cli.base.CommandEnvironment;
import dev.usher.gateway.app.cli.base.Terminal;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.process.StoreSettings;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.model.TokenValue;
import dev.usher.gateway.testkit.TestCertificates;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("full")
class UsherTest {

    private static final Path MINIMAL = Path.of("..", "config", "minimal.yaml");

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private Instant now = Instant.parse("2026-11-30T23:59:59.999Z");

    @TempDir
    Path folder = Path.of("");

    @Test
    void acceptsAValidFile() {
        assertThat(usher("validate", MINIMAL.toString())).isZero();

        assertThat(out).hasToString(MINIMAL + ": valid (1 listener, 1 cluster)\n");
        assertThat(err).hasToString("");
    }

    @Test
    void saysWhatScrapersNeedIfOtherMachinesReachTheAdminAddress() throws IOException {
        var file = Files.writeString(folder.resolve("gateway.yaml"), """
                version: 1
                admin: {trusted_proxies: [127.0.0.1]}
                listeners: [{name: in, address: "127.0.0.1:0", target: {cluster: main, service: http}}]
                clusters: [{name: main, directors: ["127.0.0.1:1"]}]
                """);

        assertThat(usher("validate", file.toString())).as(err::toString).isZero();

        assertThat(err.toString()).contains("/metrics", "admin.api_tokens", "metrics.token_file");
    }

    @Test
    void warnsOfCertificatesThatWouldTurnAllSendersAway() throws IOException {
        var root = new TestCertificates();
        var past = TestCertificates.NOT_BEFORE.plusSeconds(1);
        root.issue(folder, "old", "EC", past);
        Files.writeString(folder.resolve("ca.crt"), new TestCertificates("old", root, past).caPem());
        var file = Files.writeString(folder.resolve("gateway.yaml"), """
                version: 1
                listeners:
                  - name: in
                    address: 127.0.0.1:0
                    tls: {certificates: [{cert_file: old.crt, key_file: old.key}], client_ca_file: ca.crt}
                    target: {cluster: main, service: http}
                clusters:
                  - {name: main, directors: ["127.0.0.1:1"], services: {http: {tls: {enabled: true, ca: "${file:ca.crt}"}}}}
                """);

        assertThat(usher("validate", file.toString())).as(err::toString).isZero();

        assertThat(err.toString()
                        .lines()
                        .filter(line -> line.startsWith("warning: ") && line.contains("expired on " + past)))
                .hasSize(3);
        assertThat(err.toString()).contains("old.crt", "ca.crt", "cluster/main/service/http/ca");
    }

    @Test
    void acceptsTheFileOfASidecarWhoseEnrolmentKeyIsGone() throws IOException {
        var file = Files.writeString(
                folder.resolve("sidecar.yaml"),
                Files.readString(MINIMAL.resolveSibling("sidecar.yaml")) + "enrolment_key: ${env:SPENT_KEY}\n");

        assertThat(usher("validate", file.toString())).isZero();

        assertThat(out).hasToString(file + ": valid (for sidecars)\n");
    }

    @Test
    void refusesFilesAndFoldersThatAStartCouldNotUse() throws IOException {
        Files.writeString(folder.resolve("u.db.key"), "short");
        var file = Files.writeString(
                folder.resolve("gateway.yaml"),
                Files.readString(MINIMAL) + "gateway: {data_dir: u.db.key/a}\nstore: {url: 'sqlite:u.db'}\n");
        var sidecar = Files.writeString(
                folder.resolve("sidecar.yaml"),
                "{version: 1, data_dir: d, gateways: [{address: 'localhost:1', ca_file: u.db.key}]}");

        assertThat(usher("validate", file.toString())).isEqualTo(78);
        assertThat(err.toString()).contains("is a file (expected: a folder)", "u.db.key: not a key");
        assertThat(usher("validate", sidecar.toString())).isEqualTo(78);
        assertThat(err.toString()).contains("gateways.ca_file");
    }

    @Test
    void argumentsAreReadLikeTheValuesOfAFile() {
        assertThat(usher("create", "director", "a", "--port", "1,000")).isEqualTo(2);
        assertThat(err.toString()).contains("1,000 (expected: a whole number)");
        assertThat(usher("validate", "~/no-such-usher.yaml")).isEqualTo(78);
        assertThat(err.toString()).doesNotContain("~");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', textBlock = """
            keys_file # ``
            keys_file # <html>Sign in</html>
            keys_file # {"keys": []}
            keys_file # {"keys": [{"kty": "oct", "k": "c2VjcmV0"}]}
            keys_file # {"jwks_uri": "https://id.test/keys"}
            credential_file # Bearer c2VjcmV0
            """)
    void warnsOfAnUnusableFileOfAnIssuer(String key, String content) throws IOException {
        var named = Files.writeString(folder.resolve("of issuer"), content);

        assertThat(usher("validate", fileWithIssuer(key, StandardCharsets.UTF_8)))
                .isZero();

        assertThat(err.toString())
                .contains("gateway.yaml:11:", "clusters[0].access.tokens.issuers[0]." + key + ": " + named)
                .doesNotContain("c2VjcmV0");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8", "UTF-16LE"})
    void acceptsAKeyFileAsWindowsSavesIt(Charset charset) throws IOException, JOSEException {
        var key = new ECKeyGenerator(Curve.P_256).generate().toPublicJWK();
        Files.writeString(folder.resolve("of issuer"), "\uFEFF{\"keys\":\r\n[" + key + "]}\r\n", charset);

        assertThat(usher("validate", fileWithIssuer("keys_file", charset))).isZero();

        assertThat(err).hasToString("");
    }

    private String fileWithIssuer(String key, Charset charset) throws IOException {
        var text = """
            version: 1
            listeners: [{name: in, address: '127.0.0.1:1', target: {cluster: main}}]
            clusters:
              - name: main
                directors: ['127.0.0.1:2']
                access:
                  tokens:
                    enabled: true
                    issuers:
                      - {name: a, issuer: 'https://id.test', audience: usher, subjects: [a],
                         %s: of issuer}
            """.formatted(key);
        return Files.writeString(folder.resolve("gateway.yaml"), "\uFEFF" + text.replace("\n", "\r\n"), charset)
                .toString();
    }

    @Test
    void printsWarningsOfAValidFile() throws IOException {
        var file = folder.resolve("gateway.yaml");
        Files.writeString(
                file,
                Files.readString(MINIMAL)
                        .replace("address: 127.0.0.1:8080", "address: 127.0.0.1:8080\n    token: required"));

        assertThat(usher("validate", file.toString())).isZero();

        assertThat(err.toString()).startsWith("warning: " + file + ":8:12: listeners[0].token: required, but");
    }

    @Test
    void warnsOfARouteToAClusterThatIsNotInTheFile() throws IOException {
        var file = folder.resolve("gateway.yaml");
        Files.writeString(file, Files.readString(MINIMAL).replace("cluster: local", "cluster: typo") + "\nstore: {}\n");

        assertThat(usher("validate", file.toString())).isZero();

        assertThat(err.toString()).contains("agents", "typo", "unless the store has it", "503");
    }

    @Test
    void printsEveryMistakeAndExitsWith78() throws IOException {
        var file = Files.writeString(folder.resolve("gateway.yaml"), "version: 2\nlisteners: 5\n");

        assertThat(usher("validate", file.toString())).isEqualTo(78);

        assertThat(err).hasToString("""
                1. %1$s:1:10: version: 2 (expected: 1)
                2. %1$s:2:12: listeners: 5 (expected: a list)
                %1$s: 2 mistakes
                """.formatted(file));
    }

    @Test
    void reportsAKeyThatDoesNotBelongToItsCertificate() throws IOException {
        var authority = new TestCertificates();
        var certificate = authority.issue(folder, "agents", "localhost");
        var other = authority.issue(folder, "other", "localhost");
        var file = folder.resolve("gateway.yaml");
        var tls = "address: 127.0.0.1:8080\n    tls: {certificates: [{cert_file: agents.crt, key_file: %s.key}]}";
        var text = Files.readString(MINIMAL);

        TestCertificates.write(file, text.replace("address: 127.0.0.1:8080", tls.formatted("agents")));
        assertThat(usher("validate", file.toString())).isZero();
        TestCertificates.write(file, text.replace("address: 127.0.0.1:8080", tls.formatted("other")));
        assertThat(usher("validate", file.toString())).isEqualTo(78);

        assertThat(err.toString())
                .isEqualTo(other.key() + ": not the key of the certificate (expected: the key of "
                        + certificate.certificate() + ")\n" + file + ": 1 mistake\n");
    }

    @Test
    void checksTheClientCertificateOfTheGateway() throws IOException {
        var authority = new TestCertificates();
        var certificate = authority.issue(folder, "gateway", "gateway-1").certificate();
        var other = authority.issue(folder, "other", "gateway-2").key();
        var file = folder.resolve("gateway.yaml");
        var text =
                Files.readString(MINIMAL) + "\ngateway: {client_certificate: {cert_file: gateway.crt, key_file: %s}}\n";

        TestCertificates.write(file, text.formatted("gateway.key"));
        assertThat(usher("validate", file.toString())).isZero();
        TestCertificates.write(file, text.formatted("other.key"));
        assertThat(usher("validate", file.toString())).isEqualTo(78);

        assertThat(err.toString())
                .startsWith(other + ": not the key of the certificate (expected: the key of " + certificate);
    }

    @Test
    void aMissingFileIsABadConfiguration() {
        assertThat(usher("validate", "gone.yaml")).isEqualTo(78);

        assertThat(err.toString()).startsWith("1. gone.yaml:1:1: no such file (expected: a YAML file)\n");
    }

    @ParameterizedTest
    @CsvSource({
        "1_month,2026-12-30T23:59:59Z",
        "3_months,2027-02-28T23:59:59Z",
        "1_year,2027-11-30T23:59:59Z",
        "unlimited,unlimited"
    })
    void aTokenExpiresByTheCalendar(String expires, String expiry) {
        assertThat(usher("token", "new", "--name", "branch", "--expires", expires, "-o", "yaml"))
                .isZero();

        assertThat(out.toString().lines()).last().isEqualTo("expires: " + expiry);
    }

    @Test
    void aOneYearTokenOf29FebruaryExpiresOn28February() {
        now = Instant.parse("2028-02-29T12:00:00Z");

        usher("token", "new", "--name", "leap", "--expires", "1_year", "-o", "json");

        assertThat(out.toString()).endsWith("\"expires\": \"2029-02-28T12:00:00Z\"}\n");
    }

    @Test
    void aNewTokenIsValidForThreeMonthsAndHasTheDigestOfItsValue() {
        assertThat(usher("token", "new", "--name", "branch", "-o", "json")).isZero();

        var value = TokenValue.generate(new Random(7));
        assertThat(out)
                .hasToString(
                        "{\"value\": \"%s\", \"name\": \"branch\", \"digest\": \"%s\", \"expires\": \"2027-02-28T23:59:59Z\"}\n"
                                .formatted(value.reveal(), value.digest()));
    }

    @Test
    void thePrintedTokenEntryIsValidConfiguration() throws IOException {
        usher("token", "new", "--name", "branch");
        var entry = out.toString()
                .lines()
                .filter(line -> line.contains("expires: "))
                .findFirst()
                .orElseThrow()
                .strip();
        var tokens = "    access: {tokens: {enabled: true, list: [" + entry.substring(2) + "]}}\n    directors:";

        var text = Files.readString(MINIMAL).replace("    directors:", tokens);
        var configuration = GatewayConfiguration.parse("pasted.yaml", text, folder, name -> null)
                .value();

        assertThat(configuration.clusters().getFirst().access().tokens().list())
                .singleElement()
                .satisfies(token -> assertThat(token.digest())
                        .isEqualTo(TokenValue.generate(new Random(7)).digest()));
    }

    @Test
    void printsTheHashOfAPipedPassword() {
        assertThat(usherWith("correct horse battery\n", "password")).isZero();

        assertThat(out.toString())
                .matches("\\$argon2id\\$v=19\\$m=65536,t=3,p=1\\$[A-Za-z0-9+/]{22}\\$[A-Za-z0-9+/]{43}\n");
    }

    @Test
    void rejectsAShortPassword() {
        assertThat(usherWith("short\n", "password")).isEqualTo(1);
        assertThat(usherWith("", "password")).isEqualTo(1);

        assertThat(err).hasToString("""
                password: 5 characters (expected: 12..1024)
                password: 0 characters (expected: 12..1024)
                """);
    }

    @Test
    void aCommandThatOnlyGroupsOthersListsThemAndExitsWith2() {
        var top = Usher.commandLine(Usher.systemContext());
        var groups = Stream.concat(Stream.of(top), top.getSubcommands().values().stream())
                .filter(command -> !command.getSubcommands().isEmpty())
                .toList();

        assertThat(groups).hasSizeGreaterThan(10).allSatisfy(group -> {
            err.getBuffer().setLength(0);
            assertThat(group.equals(top) ? usher() : usher(group.getCommandName()))
                    .isEqualTo(2);
            assertThat(err.toString())
                    .startsWith("Usage: " + group.getCommandSpec().qualifiedName());
            group.getSubcommands().values().stream()
                    .filter(command -> !command.getCommandSpec().usageMessage().hidden())
                    .forEach(command -> assertThat(err.toString()).contains("\n  " + command.getCommandName() + " "));
        });
        assertThat(out).hasToString("");
    }

    @Test
    void wrongUsageExitsWith2() {
        assertThat(usher()).isEqualTo(2);
        assertThat(usher("token")).isEqualTo(2);
        assertThat(usher("dance")).isEqualTo(2);
        assertThat(usher("token", "new")).isEqualTo(2);
        assertThat(usher("token", "new", "--name", "a b")).isEqualTo(2);
        assertThat(usher("token", "new", "--name", "a", "--expires", "soon")).isEqualTo(2);
        assertThat(err.toString()).contains("soon (expected: 1_month, 3_months, 1_year, unlimited)");
    }

    @Test
    void thePrintedApiTokenEntryIsValidConfiguration() throws IOException {
        usher("token", "new", "--name", "ci", "--api", "ci@example.com", "--permission", "CLUSTER_UPDATE");

        var text = Files.readString(MINIMAL)
                + out.toString().substring(out.toString().indexOf("admin:"));
        var admin = GatewayConfiguration.parse("pasted.yaml", text, folder, _ -> null)
                .value()
                .admin();
        assertThat(admin.apiTokens()).singleElement().satisfies(token -> {
            assertThat(token.digest())
                    .isEqualTo(TokenValue.generate(new Random(7)).digest());
            assertThat(token.permissions()).containsExactly(Permission.CLUSTER_UPDATE);
        });
        assertThat(usher("token", "new", "--name", "ci", "--api", "a@b.c", "--expires", "1_year"))
                .isEqualTo(2);
    }

    @Test
    void anEmptyStoreSectionIsASqliteFile() throws IOException {
        var text = Files.readString(MINIMAL).replace("cluster: local", "cluster: later") + "store:\n";

        assertThat(GatewayConfiguration.parse("gateway.yaml", text, folder, _ -> null)
                        .value()
                        .store())
                .isEqualTo(new StoreSettings(new DatabaseLocation.Sqlite(folder.resolve("data/usher.db")), null));
    }

    @Test
    void aServerCertificateIsSignedByTheAuthorityAndDoesNotOutliveIt() throws Exception {
        var dir = "--dir=" + folder;
        assertThat(usher("certificate", "server", "edge", "--host", "a.example", dir))
                .isOne();
        assertThat(err.toString()).contains("usher certificate authority");

        assertThat(usher("certificate", "authority", "--days", "30", dir)).isZero();
        assertThat(usher("certificate", "server", "edge", "--host", "a.example", "10.0.0.1", dir))
                .isZero();

        var authority = Pem.parse(Files.readString(folder.resolve("ca.crt"))).getFirst();
        var chain = Pem.parse(Files.readString(folder.resolve("edge.crt")));
        chain.getFirst().verify(authority.getPublicKey());
        assertThat(chain).endsWith(authority);
        assertThat(chain.getFirst().getNotAfter()).isEqualTo(authority.getNotAfter());
        assertThat(chain.getFirst().getSubjectAlternativeNames()).hasToString("[[2, a.example], [7, 10.0.0.1]]");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve("edge.key"))))
                .isEqualTo("rw-------");

        assertThat(usher("certificate", "authority", dir)).isOne();
        assertThat(err.toString()).contains("ca.crt: exists").doesNotContain("renew");
        assertThat(usher("certificate", "server", "edge", "--host", "a.example", dir))
                .isOne();
        assertThat(err.toString()).contains("edge.crt: exists", "To renew it, choose another NAME");
    }

    @ParameterizedTest
    @CsvSource({"eu.crt,eu.key", "eu.key,eu.crt"})
    void noCertificateOrKeyIsOverwritten(String existing, String other) throws IOException {
        Files.writeString(folder.resolve(existing), "mine");

        assertThat(usher("certificate", "cluster", "eu", "--dir=" + folder)).isOne();

        assertThat(folder.resolve(existing)).hasContent("mine");
        assertThat(folder.resolve(other)).doesNotExist();
    }

    @Test
    void aStoreIsNotCopiedToOneWithAnotherKeyOrOverABackup() throws IOException {
        Files.createFile(folder.resolve("usher.db"));
        var text = Files.readString(MINIMAL);
        var from = Files.writeString(folder.resolve("from.yaml"), text + "store: {url: 'sqlite:usher.db'}");
        var to = Files.writeString(
                folder.resolve("to.yaml"),
                text + "store: {url: 'postgresql://u@127.0.0.1:1/u', secret_key: " + "ab".repeat(32) + "}");

        assertThat(usher("store", "copy", from.toString(), to.toString())).isEqualTo(78);
        assertThat(usher("store", "backup", from.toString(), folder.toString())).isOne();

        assertThat(err.toString()).contains("store.secret_key: another key", "usher.db.key}", "expected: a new name");
    }

    @Test
    void printsItsVersion() {
        assertThat(usher("version")).isZero();
        assertThat(usher("--version")).isZero();

        assertThat(out.toString().lines()).hasSize(2).allMatch(line -> line.startsWith("usher "));
    }

    @Test
    void helpListsTheSubcommands() {
        assertThat(usher("--help")).isZero();

        assertThat(out.toString()).contains("validate", "token", "password", "version", "78");
        assertThat(out.toString()).containsSubsequence("See what is happening:", "  console ", "Run:", "  gateway ");
        assertThat(out.toString().replaceFirst("(?s).*Other:", "").lines().filter(line -> line.matches("  [a-z].*")))
                .as("only version and help have no job")
                .hasSize(2);
    }

    private int usher(String... arguments) {
        return usherWith("", arguments);
    }

    private int usherWith(String in, String... arguments) {
        var terminal = Terminal.piped(in, new PrintWriter(out, true), new PrintWriter(err, true));
        var ticker = new Ticker() {
            @Override
            public long nanos() {
                return 0;
            }

            @Override
            public long epochMillis() {
                return now.toEpochMilli();
            }
        };
        var context = new CommandEnvironment(terminal, Map.of(), ticker, _ -> {}, ZoneOffset.UTC, new Random(7));
        return Usher.commandLine(context).execute(arguments);
    }
}
