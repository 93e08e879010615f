package dev.usher.gateway.app.setup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.app.cli.base.CommandEnvironment;
import dev.usher.gateway.app.cli.base.Terminal;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.listener.ClusterOf;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.core.model.Permission;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.CertificateException;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
class InitCommandTest {
    private static final String HTTP =
            "--to 192.0.2.11:4318,192.0.2.12:4318 --host usher.example.com --allow 10.0.0.0/8";
    private static final String STORE = "--store postgresql://usher:s3cret@db.example.com/usher?sslmode=verify-full";

    private record Result(int code, String out, String err) {
        String ok() {
            assertThat(code).as(err).isZero();
            return out;
        }
    }

    @TempDir
    private Path parent = Path.of("");

    private Path folder = Path.of("");

    @BeforeEach
    void chooseAFolderThatNeedsQuotes() {
        folder = parent.resolve("it's ${a} folder");
    }

    /// A Collector puts a file into a header as it is, and drops its data if that header has a line break.
    @Test
    void theTokensFileHoldsNothingButTheToken() throws IOException {
        init(HTTP).ok();

        assertThat(read("agents.token")).isNotEmpty().doesNotContainAnyWhitespaces();
    }

    @Test
    void withoutATestRequestItSaysWhatSendersNeed() {
        var printed = init(HTTP + " --ingest remote_write").ok();

        assertThat(printed)
                .doesNotContain("Send:")
                .containsSubsequence("Senders use https://usher.example.com:8443 ", "ca.crt", "agents.token");
    }

    @Test
    void theFileHoldsOnlyTheDigestAndOnlyTheOwnerReadsTheSecrets() throws IOException, NoSuchAlgorithmException {
        var printed = init(HTTP).ok();

        var token = read("agents.token").strip();
        var digest = MessageDigest.getInstance("SHA-256").digest(token.getBytes(UTF_8));
        assertThat(read("usher.yaml"))
                .contains(HexFormat.of().formatHex(digest))
                .doesNotContain(token);
        assertThat(printed)
                .startsWith("Wrote usher.yaml, ca.crt, ca.key, gateway.crt, gateway.key and agents.token")
                .containsPattern("The token expires on \\d{4}-.*\nThe certificate expires on \\d{4}-")
                .doesNotContain(token);
        assertSecret("ca.key", "gateway.key", "agents.token");
        var access = load().clusters().getFirst().access();
        assertThat(access.tokens().enabled()).isTrue();
        assertThat(access.restriction().enabled()).isTrue();
        assertThat(load().gateway().notReadyPeriod()).isPositive();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP",
                "HTTP --syslog 5514 --spool /var/spool/usher --spool-size 2GiB --expires never",
                "HTTP --ingest otlp_grpc",
                "HTTP --ingest otlp_http,otlp_grpc --hash-on token --admin 0.0.0.0:9000",
                "HTTP --protocol grpc --listen 4317 --health-check grpc",
                "HTTP --protocol syslog",
                "HTTP --protocol udp STORE",
                "HTTP --syslog 5514 STORE",
                "HTTP --store sqlite:data/usher.db",
                "--to https://192.0.2.1:4318/otlp --to-header X-Org:a --host 192.0.2.9,2001:db8::1,[::1]",
                "--to [2001:db8::2]:4318 --host localhost",
                "--discover collectors.example.com:4318 --host localhost",
                "--discover _otlp._tcp.example.com --otlp-grpc-port 4317 --host localhost",
                "--to 192.0.2.1:514 --allow 10.0.0.1 --protocol syslog --director-framing as_received",
                "--to 192.0.2.1:514 --allow 10.0.0.1 --protocol syslog --director-framing octet_counted",
                "--to 192.0.2.1:514 --allow 0.0.0.0/0,::/0 --protocol udp",
                "--to 192.0.2.1:2055 --allow 10.0.0.1 --protocol flow --source-address proxy_v2",
                "--to 192.0.2.1:2055 --allow 10.0.0.1 --protocol flow --source-address transparent",
                "--to 192.0.2.1:2055 --allow 10.0.0.1 --protocol flow --source-address none",
                "--to 192.0.2.1:5044 --allow 10.0.0.1 --protocol tcp --listen 5044 --host localhost"
            })
    void whatItWritesIsValidWithoutAWarningAlsoInAnotherPlace(String flags) throws IOException {
        init(flags).ok();
        folder = Files.move(folder, parent.resolve("moved"));

        var result = usher("validate", folder.resolve("usher.yaml").toString());

        assertThat(result.ok()).contains(": valid");
        assertThat(result.err.lines())
                .allMatch(line -> flags.contains("STORE")
                        ? line.matches("note: .* route to cluster collectors, .*")
                        : flags.contains("--admin") && line.startsWith("note: to scrape /metrics"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --host localhost | missing: --to
            --to 192.0.2.1:4318 | missing: --host
            --to 192.0.2.1 --host localhost | --to: 192.0.2.1
            --to 192.0.2.1:1 --host https://a.example | --host: https://a.example
            --to 192.0.2.1:1 --host localhost --allow 10.0.0.0/33 | --allow:
            --to 127.0.0.1:8443 --host localhost | --to:
            --to 192.0.2.1:514 --protocol syslog | missing: --allow
            --to 192.0.2.1:4318 --host localhost --syslog 5514 | missing: --allow
            HTTP --syslog 8443 | --syslog:
            HTTP --protocol tcp | missing: --listen
            HTTP --protocol flow | --source-address: missing
            HTTP --protocol flow --source-address syslog_header | --source-address: syslog_header
            HTTP --protocol syslog --expires 1y | http or grpc with --expires
            HTTP --path-prefix api | --path-prefix: api
            --to 192.0.2.1:1 --host localhost --allow , | --allow: no address
            HTTP --spool spool | with --spool)
            HTTP --spool-size 1GiB | with --spool-size
            HTTP --protocol syslog --spool-size 10GB | --spool-size:
            HTTP --otlp-grpc-port 0 | --otlp-grpc-port: 0
            HTTP --otlp-grpc-port 4317 --ingest otlp_http | --otlp-grpc-port: 4317
            HTTP --tls-key missing.key | missing: --tls-certificate
            HTTP --tls-certificate missing.crt --tls-key missing.key | --tls-certificate:
            HTTP --tls-certificate pom.xml --tls-key pom.xml | pom.xml
            HTTP --tls-client-ca pom.xml | --tls-client-ca: pom.xml
            HTTP --store mysql://usher:s3cret@db/usher | --store: the scheme is unknown
            HTTP --store postgresql://usher:s3cret@db | --store: the database is missing
            HTTP --store postgresql://usher:${env:UNSET}@db/usher | UNSET
            """)
    void aWrongFlagIsNamedAndNothingIsWritten(String flags, String problem) {
        var result = init(flags);

        assertThat(result.code).as(result.err).isEqualTo(2);
        assertThat(result.err).contains(problem).doesNotContain("s3cret");
        assertThat(parent).isEmptyDirectory();
    }

    @Test
    void anExistingFileOrADanglingLinkStopsItBeforeAnyWrite() throws IOException {
        Files.createDirectory(folder);
        Files.writeString(folder.resolve("ca.key"), "mine");
        Files.createSymbolicLink(folder.resolve("agents.token"), parent.resolve("elsewhere"));

        var result = init(HTTP);

        assertThat(result.code).isEqualTo(1);
        assertThat(result.err).contains("ca.key", "agents.token: exist");
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("ca.key", "agents.token");
        assertThat(read("ca.key")).isEqualTo("mine");
        assertThat(parent.resolve("elsewhere")).doesNotExist();
    }

    @Test
    void aFailedWriteRemovesTheFilesAndFoldersBeforeIt() {
        var files = new NewFiles(folder.resolve("below"));
        files.add("first", "text", true);
        files.add("n".repeat(300), "text", false);

        assertThatIOException().isThrownBy(files::write).withMessageEndingWith("Nothing was written.");

        assertThat(parent).isEmptyDirectory();
    }

    @Test
    void withAStoreEachMachineGivesItsNameAndThePoolHasAFileOfItsOwn() throws IOException {
        var printed = init(HTTP + " STORE").ok();

        var loaded = load();
        assertThat(loaded.gateway().name())
                .isEqualTo(
                        Files.readString(Path.of("/proc/sys/kernel/hostname")).strip());
        assertThat(loaded.clusters()).isEmpty();
        assertThat(loaded.admin().tls()).isNotNull();
        assertThat(loaded.metricsAddress()).isNotNull();
        assertThat(loaded.admin().users().getFirst().permissions()).containsExactlyInAnyOrder(Permission.values());
        assertThat(read("pool.yaml")).contains("192.0.2.12", "10.0.0.0/8", "tokens: {enabled: true}");
        assertThat(printed).containsSubsequence("usher gateway", "usher login", "usher apply", "usher create token");
        assertThat(printed + read("usher.yaml") + read("pool.yaml"))
                .doesNotContain(
                        "s3cret",
                        read("admin.password").strip(),
                        read("store.key").strip());
        assertThat(read("usher.yaml")).contains("token_file: metrics.token").doesNotContain(read("metrics.token"));
        assertSecret("store.url", "store.key", "admin.password", "metrics.token");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ${env:DB_PASSWORD} | from-variable
            a"b${c}#d | a"b${c}#d
            """)
    void theDatabaseGetsThePasswordThatWasMeant(String typed, String password) {
        init(HTTP + " --store postgresql://usher:" + typed + "@db/usher").ok();

        var database = (DatabaseLocation.Postgresql)
                Objects.requireNonNull(load().store()).databaseLocation();
        assertThat(Objects.requireNonNull(database.password()).reveal()).isEqualTo(password);
    }

    @Test
    void syslogComesByTcpAndUdpWithSpoolsAndNeedsNoSecret() throws IOException {
        init("--protocol syslog --to 192.0.2.1:4318 --allow 10.0.0.0/8").ok();

        assertThat(load().listeners())
                .allMatch(listener -> listener.protocol().spool() != null)
                .map(listener -> listener.name() + " " + listener.address().port())
                .containsExactly("syslog-tcp 5514", "syslog-udp 5514");
        assertThat(read("usher.yaml")).contains("director_protocol: otlp_http");
        assertThat(folder.toFile().list()).containsExactly("usher.yaml");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--protocol udp", "--syslog 5514", "--protocol tcp --listen 5044"})
    void withAStoreADeviceThatIsNotRegisteredReachesThePool(String flags) {
        init(HTTP + " STORE " + flags).ok();

        assertThat(load().listeners())
                .filteredOn(listener -> !listener.name().toString().equals("agents"))
                .isNotEmpty()
                .allSatisfy(listener -> assertThat(listener.routes())
                        .map(route -> route.matchesEverything() ? route.cluster() : route.clusterOf())
                        .containsExactly(ClusterOf.DEVICE, PoolFlags.NAME));
    }

    @Test
    void noUdpListenerBypassesClientCertificates() {
        var authority = ownCertificate().resolve("ca.crt").toString();

        init("--protocol syslog --to 192.0.2.1:514 --host localhost --tls-client-ca", authority)
                .ok();

        assertThat(load().listeners())
                .singleElement()
                .extracting(ListenerSettings::tls)
                .isNotNull();
    }

    @Test
    void anOwnCertificateReplacesTheCaAndMustCoverTheHost() {
        var own = ownCertificate();
        String[] files = {
            own.resolve("own.crt").toString(),
            "--tls-key",
            own.resolve("own.key").toString()
        };

        assertThat(init("--to 192.0.2.1:1 --host other.example --tls-certificate", files).err)
                .contains("--host: other.example", "own.example");
        assertThat(init("--to 192.0.2.1:1 --tls-certificate", files).ok()).contains("https://own.example:8443/");

        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("usher.yaml", "agents.token");
        assertThat(usher("validate", folder.resolve("usher.yaml").toString()).err)
                .isEmpty();
    }

    @Test
    void anEncryptedKeyIsRefusedWithTheCommandThatDecryptsIt() throws IOException, InterruptedException {
        var own = ownCertificate();
        var key = own.resolve("encrypted.key").toString();
        var openssl = new ProcessBuilder(
                "openssl",
                "pkey",
                "-in",
                own.resolve("own.key").toString(),
                "-aes128",
                "-passout",
                "pass:word",
                "-out",
                key);
        assertThat(openssl.start().waitFor()).isZero();

        var result = init(
                "--to 192.0.2.1:1 --tls-certificate", own.resolve("own.crt").toString(), "--tls-key", key);

        assertThat(result.err).contains("--tls-key: " + key + " is encrypted", "openssl pkey");
    }

    @ParameterizedTest
    @CsvSource({
        "--to 192.0.2.1:4317 --host a.example, true",
        "'--to 192.0.2.1:4318,192.0.2.2:4317 --host a.example', true",
        "--discover collectors.example:4317 --host a.example, true",
        "--to 192.0.2.1:4317 --host a.example --protocol grpc, false",
        "--to 192.0.2.1:4318 --host a.example, false"
    })
    void theGrpcPortGetsANoteWhereHttpWouldGoToIt(String flags, boolean noted) {
        var result = init(flags);

        assertThat(result.code).as(result.err).isZero();
        assertThat(result.err.contains("usually takes only gRPC"))
                .as(result.err)
                .isEqualTo(noted);
    }

    @Test
    void aPortOnLoopbackIsReachedByItsAddressWhichTheCertificateNames() throws CertificateException {
        var printed = init(HTTP + " STORE --admin 9000").ok();

        assertThat(printed).contains("login https://127.0.0.1:9000 ", "https://usher.example.com:8443/");
        assertThat(InitCertificate.read("", folder.resolve("gateway.crt"))
                        .getFirst()
                        .getSubjectAlternativeNames())
                .map(name -> String.valueOf(name.get(1)))
                .containsExactly("usher.example.com", "127.0.0.1");
    }

    @Test
    void thePoolsManifestHoldsTheCaOfTheDirectorsBecauseItCannotReferToAFile() throws IOException {
        usher("certificate", "authority", "--dir", parent.toString()).ok();

        init(HTTP + " STORE --to-ca", parent.resolve("ca.crt").toString()).ok();

        assertThat(read("pool.yaml")).contains("-----BEGIN CERTIFICATE-----").doesNotContain("${file:");
    }

    @Test
    void aFileWithAHeaderForTheDirectorsIsASecret() throws IOException {
        init(HTTP + " --to-header Authorization:s3cret").ok();

        assertSecret("usher.yaml");
    }

    @Test
    void theShellCompletesItsFlagsAndTheRoles() {
        assertThat(usher("--complete", "ini").ok()).isEqualTo("init\n");
        assertThat(usher("--complete", "init", "--sto").ok()).isEqualTo("--store\n");
        assertThat(usher("--complete", "init", "--protocol", "sys").ok()).isEqualTo("syslog\n");
        assertThat(usher("--complete", "token", "new", "--permission", "op").ok())
                .isEqualTo("operator\n");
    }

    private Path ownCertificate() {
        var own = parent.resolve("${own} \"certificates\"");
        usher("certificate", "authority", "--dir", own.toString()).ok();
        usher("certificate", "server", "own", "--host", "own.example", "--dir", own.toString())
                .ok();
        return own;
    }

    private void assertSecret(String... names) throws IOException {
        for (var name : names) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(name))))
                    .as(name)
                    .isEqualTo("rw-------");
        }
    }

    private String read(String name) throws IOException {
        return Files.readString(folder.resolve(name));
    }

    private GatewayConfiguration load() {
        return GatewayConfiguration.load(folder.resolve("usher.yaml")).value();
    }

    /// @param words follow the flags, and may have spaces
    private Result init(String flags, String... words) {
        var typed = flags.replace("HTTP", HTTP).replace("STORE", STORE).split(" ", -1);
        return usher(Stream.of(new String[] {"init", "--dir", folder.toString()}, typed, words)
                .flatMap(Stream::of)
                .toArray(String[]::new));
    }

    private static Result usher(String... words) {
        var out = new StringWriter();
        var err = new StringWriter();
        var terminal = Terminal.piped("", new PrintWriter(out), new PrintWriter(err));
        var context = new CommandEnvironment(
                terminal,
                Map.of("DB_PASSWORD", "from-variable"),
                Ticker.system(),
                _ -> {},
                ZoneOffset.UTC,
                new Random(7));
        int code = Usher.execute(context, words);
        return new Result(code, out.toString(), err.toString());
    }
}
