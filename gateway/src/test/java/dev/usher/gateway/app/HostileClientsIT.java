package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.ExternalProgram;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.TestCertificates;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Scanners and attacks against a gateway process with the default limits, while a good client must be served.
@Tag("soak")
class HostileClientsIT {
    private static final Pattern HEAP_USED = Pattern.compile("Total +\\d+ +(\\d+)");
    private static final Pattern FILLER = Pattern.compile("(\\d+) +\\S*jdk\\.internal\\.vm\\.Filler");

    private final TestCertificates authority = new TestCertificates();
    private final Path folder;
    private final EdgeGateway gateway;
    private final int plain;
    private final int tls;

    HostileClientsIT(@TempDir Path folder) {
        this.folder = folder;
        gateway = new EdgeGateway(folder);
        plain = gateway.ports.findFree();
        tls = gateway.ports.findFree();
    }

    @BeforeEach
    void start() {
        // A scanner wants a certificate as a public authority would make it.
        ExternalProgram.run(folder, "sh", "-ec", """
                openssl req -x509 -newkey rsa:2048 -nodes -keyout ca.key -out ca.crt -subj /CN=authority -days 900
                printf 'subjectAltName=DNS:localhost\\nextendedKeyUsage=serverAuth\\ncrlDistributionPoints=URI:http://localhost/crl' >extensions
                openssl req -newkey rsa:2048 -nodes -keyout scanned.key -subj /CN=localhost |
                  openssl x509 -req -CA ca.crt -CAkey ca.key -days 90 -extfile extensions -out scanned.crt
                """);
        authority.issue(folder, "wildcard", "*.example.com");
        var certificates =
                "[{cert_file: scanned.crt, key_file: scanned.key}, {cert_file: wildcard.crt, key_file: wildcard.key}]";
        var rates = "limits: {connections_per_second_per_source: 100000, requests_per_second_per_source: 100000}";
        gateway.start(
                // These listeners serve no Devices, so this only lets the table of remembered senders fill sooner.
                ", device_accounts: 1",
                "",
                "name: plain, address: '127.0.0.1:" + plain + "', " + EdgeGateway.TARGET,
                "name: tls, address: '127.0.0.1:" + tls + "', tls: {certificates: " + certificates + "}, " + rates
                        + ", " + EdgeGateway.TARGET);
    }

    @AfterEach
    void closeGateway() {
        try (gateway) {
            assertThat(gateway.process().process().output()).doesNotContain("ERROR", "\tat ", "LEAK");
        }
    }

    /// One part at a time, as the whole scan takes longer than a program may here.
    @ParameterizedTest
    @ValueSource(strings = {"--protocols --standard --pfs --server-preference", "--server-defaults", "--vulnerable"})
    void testsslFindsNothingOfMediumSeverityOrWorse(String parts) throws IOException {
        ExternalProgram.run(
                folder,
                "sh",
                "-c",
                "testssl --quiet --color 0 --nodns none --ip 127.0.0.1 --add-ca ca.crt --jsonfile scan.json " + parts
                        + " localhost:" + tls + " </dev/null");

        var findings = new JsonArray(Files.readString(folder.resolve("scan.json")))
                .stream().map(JsonObject.class::cast).toList();
        assertThat(findings)
                .hasSizeGreaterThan(10)
                // That one is about the scanner's own OpenSSL, which has no GOST.
                .filteredOn(finding -> !finding.getString("id").equals("engine_problem"))
                .filteredOn(finding -> !finding.getString("severity").matches("OK|INFO|LOW"))
                .isEmpty();
    }

    /// Slow headers, slow body, ranges and slow reading, from one address and with twice its limit of connections.
    @ParameterizedTest
    @ValueSource(strings = {"-H -i 5", "-B -i 5 -s 8192 -t POST", "-R -a 10 -b 1000", "-X -w 1 -y 8 -n 5 -z 1 -k 10"})
    void slowhttptestKeepsNoGoodClientOut(String mode) {
        try (var good = new RepeatedAction(_ -> {
            try (var client = RawClient.connectFrom("127.0.0.2", plain)) {
                assertThat(client.post("/", "event").status()).isEqualTo(200);
            }
            assertThat(gateway.process().adminApi().ready()).isTrue();
            // An overloaded gateway promises each source only ten connections a second.
            ConnectionFaults.pause(Duration.ofMillis(150));
        })) {
            ExternalProgram.run(
                    folder,
                    "sh",
                    "-c",
                    "ulimit -n 4096; slowhttptest " + mode + " -c 2000 -r 500 -l 45 -u http://127.0.0.1:" + plain
                            + "/");

            assertThat(good.stop()).isPositive();
        }
        assertThat(gateway.process().adminApi().metric("usher_connections_total{listener=\"plain\"}"))
                .isGreaterThan(1_000);
    }

    /// Compares the heap only after the gateway's bounded tables are full. The largest of them remembers 16,385
    /// served senders, and every second connection is served.
    @Test
    void churnAndRandomServerNamesHoldTheHeapFlat() {
        var context = authority.clientContext();
        var random = new Random(1);
        try (var churn = new RepeatedAction(number -> connectOnce(context, random, number))) {
            awaitThousands(churn, 34);
            long warm = liveHeapBytes();
            awaitThousands(churn, 17);
            long end = liveHeapBytes();
            int connections = churn.stop();

            System.out.println("connections: " + connections + "; live heap: " + warm + " bytes, then " + end);
            assertThat(connections).isGreaterThan(50_000);
            assertThat(warm).isPositive();
            assertThat(end - warm).isLessThan(1 << 20);
        }
    }

    /// The time limit is for each thousand.
    private static void awaitThousands(RepeatedAction action, int thousands) {
        for (int i = 0; i < thousands; i++) {
            action.awaitMore(1_000);
        }
    }

    /// From ever other addresses: a request, a handshake alone, or rubbish.
    private void connectOnce(SSLContext context, Random random, int number) throws IOException {
        var source = "127." + (1 + random.nextInt(200)) + "." + random.nextInt(256) + "." + (1 + random.nextInt(250));
        try (var raw = RawClient.connectFrom(source, tls)) {
            if (number % 4 == 0) {
                raw.send("\26\3\1\0\5hello").reset();
                return;
            }
            var name = Long.toHexString(random.nextLong()) + ".example.com";
            var socket = (SSLSocket) context.getSocketFactory().createSocket(raw.socket(), name, tls, true);
            socket.startHandshake();
            socket.getSession().invalidate();
            if (number % 4 > 1) {
                assertThat(RawClient.connect(socket).get("/" + name).status()).isEqualTo(200);
            }
        }
    }

    /// After a full collection, which may leave a twentieth of the heap as dead space and fill that with objects.
    private long liveHeapBytes() {
        var jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        var histogram = ExternalProgram.run(
                folder, jcmd, Long.toString(gateway.process().process().pid()), "GC.class_histogram");
        return sum(HEAP_USED, histogram) - sum(FILLER, histogram);
    }

    private static long sum(Pattern bytes, String histogram) {
        return bytes.matcher(histogram)
                .results()
                .mapToLong(found -> Long.parseLong(found.group(1)))
                .sum();
    }
}
