package dev.usher.gateway.app.lockout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.model.TokenValue;
import dev.usher.gateway.testkit.GatewayProcess;
import dev.usher.gateway.testkit.JwtSigner;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.UdpPeer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Previews at one gateway. No test leaves a change behind, so they share the gateway and its senders.
@Tag("soak")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LockoutPreviewIT {
    private static final String ISSUER = "https://issuer.example";
    private static final String STORED = "/api/v1/clusters/stored";

    private final LocalPorts ports = new LocalPorts();
    private final int agents = ports.findFree();
    private final int syslog = ports.findFree();
    private final int datagrams = ports.findFree();
    private final StubDirector director = StubDirector.answering("d-1");
    private final TokenValue token = TokenValue.generate(new SecureRandom());
    private final JwtSigner signer = JwtSigner.of("key", "ES384");
    private final Path folder;
    private final GatewayProcess gateway;

    LockoutPreviewIT(@TempDir Path folder) throws IOException {
        this.folder = folder;
        Files.writeString(folder.resolve("keys.json"), signer.keySet());
        var yaml = """
                store:
                listeners:
                  - name: agents
                    address: 127.0.0.1:%1$d
                    routes:
                      - {match: {path_prefix: /jwt}, target: {cluster: signed, service: http}}
                      - {match: {path_prefix: /stored}, target: {cluster: stored, service: http}}
                      - {target: {cluster: main, service: http}}
                  - {name: syslog, protocol: syslog, address: "127.0.0.1:%2$d", token: not_required, target: {cluster: main, service: http}}
                  - name: datagrams
                    protocol: udp
                    address: 127.0.0.1:%3$d
                    token: not_required
                    target: {cluster_of: device, service: flows}
                clusters:
                  - name: main
                    type: pool
                    health: {check: none}
                    directors: [{name: d-1, address: 127.0.0.1, services: {http: %4$d}}]
                    access:
                      restriction: {enabled: true, sources: [127.1.0.0/16]}
                      tokens: {enabled: false, list: [{name: office, expires: unlimited, digest: "${env:DIGEST}"}]}
                  - name: signed
                    type: pool
                    health: {check: none}
                    directors: [{name: d-2, address: 127.0.0.1, services: {http: %4$d}}]
                    access:
                      tokens:
                        enabled: true
                        issuers: [{name: prod, issuer: "%5$s", audience: usher, subjects: ["sa:*:agent"], keys_file: keys.json}]
                """.formatted(agents, syslog, datagrams, director.port(), ISSUER);
        gateway = GatewayProcess.startNamed(
                "edge",
                folder,
                ports,
                "{ready_delay: 0s}",
                yaml,
                Map.of("DIGEST", token.digest().toString()));
    }

    @BeforeAll
    void send() throws IOException {
        gateway.awaitReady();
        manifest("apply", """
                clusters:
                  - name: stored
                    type: pool
                    health: {check: none}
                    directors: [{name: d-3, address: 127.0.0.1, services: {http: %d, flows: %d}}]
                    access: {restriction: {enabled: true, sources: [127.2.0.0/24, 127.2.1.0/24]}}
                devices:
                  - {name: fw-berlin, type: firewall, address: 127.1.7.21}
                  - {name: switch-1, type: switch, address: 127.2.0.9, cluster: stored}
                """.formatted(director.port(), ports.findFree())).outWithCode(0);
        new SampleAgent("127.1.0.1", agents, "/", token.reveal()).awaitServed();
        new SampleAgent("127.1.0.2", agents, "/", "").awaitServed();
        new SampleAgent("127.2.1.1", agents, "/stored", "").awaitServed();
        for (var namespace : List.of("shop", "bank")) {
            var claims = JwtSigner.claims(ISSUER, namespace, Ticker.system().epochMillis() + 3_600_000);
            new SampleAgent("127.3.0.1", agents, "/jwt", signer.sign(claims)).awaitServed();
        }
        try (var firewall = RawClient.connectFrom("127.1.7.21", syslog);
                var device = new UdpPeer("127.2.0.9", 0)) {
            firewall.send("<13>hello\n");
            Eventually.holds("both Devices have sent", Duration.ofMinutes(1), () -> {
                device.send(new InetSocketAddress(InetAddress.getLoopbackAddress(), datagrams), "hello");
                var senders = gateway.adminApi().get("/api/v1/senders").body();
                return senders.contains("fw-berlin") && senders.contains("switch-1");
            });
        }
    }

    @AfterAll
    void stop() {
        gateway.close();
        director.close();
    }

    @Test
    void aNarrowerListNamesTheDeviceAndSaysHowShortTheMemoryIs() throws IOException {
        assertThat(preview("127.1.0.0/16", "127.1.0.0/24"))
                .startsWith("~ cluster main: sources: -127.1.0.0/16 +127.1.0.0/24\nThis would refuse 1 sender that")
                .containsPattern("\n  127.1.7.21  fw-berlin  syslog  .*  acl_denied\n")
                .contains("Gateway edge remembers senders only since");
    }

    @Test
    void aDryRunAppliesNothingAndShowsNothingOfOtherFiles() throws IOException {
        Files.writeString(folder.resolve("block"), "198.51.100.0/24");

        assertThat(preview("127.1.0.0/16", "'${file:block}'"))
                .contains("refuse 3 senders")
                .doesNotContain("198.51");
        assertThat(preview("name: office", "name: branch")).doesNotContain("sha256");
        assertThat(new SampleAgent("127.1.0.2", agents, "/", "").isServed()).isTrue();
    }

    @Test
    void requiringTokensSparesWhoAlreadySendsOne() throws IOException {
        assertThat(preview("enabled: false", "enabled: true"))
                .contains("refuse 1 sender", "127.1.0.2", "token_missing");
    }

    @Test
    void agentsBehindOneAddressAreToldApartByTheirJwts() throws IOException {
        assertThat(preview("sa:*:agent", "sa:shop:agent")).contains("refuse 1 sender", "token prod/sa:bank:agent");
        Files.writeString(folder.resolve("other.json"), signer.keySet());
        assertThat(preview("keys.json", "other.json")).contains("It is unknown", "did not judge 2 senders");
    }

    @Test
    void aListenerLosesItsSendersWithItsPortAndNotWithItsName() throws IOException {
        assertThat(preview("  - {name: syslog,", "#")).contains("- listener syslog", "fw-berlin", "listener_changed");
        assertThat(preview(":" + syslog, ":" + ports.findFree())).contains("fw-berlin");
        assertThat(preview("name: syslog", "name: renamed")).contains("refuse none");
    }

    @Test
    void whatIsNotRememberedIsUnknownAndNotNobody() throws IOException {
        assertThat(preview("- {target:", "- {match: {path_prefix: /v1}, target:"))
                .contains("It is unknown", "did not judge 2 senders: routes of listener agents");
        assertThat(preview("name: agents", "name: agents\n    trusted_proxies: [127.1.0.1]"))
                .contains("It is unknown", "changes its trusted_proxies");
    }

    @Test
    void aKeyThatNoStageJudgesIsNamed() throws IOException {
        assertThat(preview("name: agents", "name: agents\n    limits: {body_size: 1KiB}"))
                .contains("It is unknown", "not judged: listener agents changes its limits.body_size.")
                .doesNotContain("refuse none");
        assertThat(preview("expires: unlimited", "expires: unlimited, bytes_per_second: 1KiB"))
                .contains("not judged: cluster main changes its access.tokens.list.bytes_per_second.");
        assertThat(preview("name: edge", "name: edge, zone: north")).contains("not judged", "gateway.zone");
        assertThat(diff("clusters: [{name: stored, health: {check: http}}]"))
                .contains("It is unknown", "not judged: cluster stored changes its health.check.");
    }

    @Test
    void sendersThatWouldGoToANewClusterAreNotJudged() throws IOException {
        assertThat(preview("main", "renamed")).contains("It is unknown", "the new cluster renamed");
    }

    @Test
    void aDryRunWarnsOfRoutesThatTheStoreCannotServe() throws IOException {
        assertThat(dryRun("cluster: stored, service: http", "cluster: stored, service: otlp")
                        .err())
                .contains("no Director of cluster stored has, and answer 503: [otlp]");
        assertThat(dryRun("cluster: stored,", "cluster: storde,").err()).contains("refuses their traffic: [storde]");
        assertThat(dryRun("signed", "stored").err()).contains("stored cluster stored is ignored");
        assertThat(dryRun("signed", "Stored").err()).contains("whatever its case");
    }

    @Test
    void aDryRunWarnsOfANewCertificateThatSendersWouldReject() throws IOException {
        new TestCertificates().issue(folder, "old", "EC", TestCertificates.NOT_BEFORE.plusSeconds(1), "localhost");
        var tls = "name: agents\n    tls: {certificates: [{cert_file: old.crt, key_file: old.key}]}";

        assertThat(dryRun("name: agents", tls).err()).contains("old.crt: expired on");
        assertThat(dryRun("name: agents", tls.replace("old.key", "old.crt")).err())
                .contains("old.crt");
    }

    @Test
    void aMistakeInTheCopyIsReported() throws IOException {
        var result = dryRun("127.1.0.0/16", "127.1.0.0/33");

        assertThat(result.outWithCode(78)).isEmpty();
        assertThat(result.err()).contains("next.yaml:", "127.1.0.0/33");
    }

    @Test
    void diffNamesTheSendersOfABlockThatAListLoses() throws IOException {
        assertThat(diff("clusters: [{name: stored, access: {restriction: {sources: [127.2.0.0/24]}}}]"))
                .contains("refuse 1 sender", "127.2.1.1", "acl_denied");
    }

    @Test
    void diffNamesADeviceWhoseClusterWouldLackItsService() throws IOException {
        assertThat(diff("devices: [{name: switch-1, cluster: signed}]"))
                .contains("refuse 1 sender", "switch-1", "no_healthy_director");
    }

    @Test
    void diffCoversDenyADisabledClusterAndADeviceThatLosesItsRoute() throws IOException {
        assertThat(diff("clusters: [{name: stored, access: {deny: [127.2.0.9]}}]"))
                .contains("refuse 1 sender", "switch-1");
        assertThat(diff("clusters: [{name: stored, enabled: false}]")).contains("refuse 1 sender", "cluster_disabled");
        assertThat(diff("devices: [{name: switch-1, address: 127.2.0.10}]")).contains("refuse 1 sender", "no_route");
    }

    @Test
    void theCommandForSourcesAndAFileOfSourcesHaveThePreviewToo() throws IOException {
        Files.writeString(folder.resolve("blocked.txt"), "127.1.7.0/24\n");
        var arguments = "sources remove stored 127.2.1.0/24 --dry-run".split(" ", -1);

        var removal = CommandResult.of(gateway.commandEnvironment(), arguments);
        var denial = preview("restriction:", "deny_file: blocked.txt\n      restriction:");

        assertThat(removal.outWithCode(0)).contains("refuse 1 sender", "127.2.1.1");
        assertThat(denial).contains("deny_file", "fw-berlin").doesNotContain("127.1.7.0");
    }

    @Test
    void aShorterAllowListAsksOnlyIfThatWouldRefuseASender() {
        var environment = gateway.commandEnvironment();
        var narrow = "sources set stored 127.2.0.0/24";
        var whole = narrow + " 127.2.1.0/24";
        var agent = new SampleAgent("127.2.1.1", agents, "/stored", "");

        var unanswered = CommandResult.of(environment, narrow.split(" ", -1));
        assertThat(unanswered.outWithCode(1)).isEmpty();
        assertThat(unanswered.err())
                .containsSubsequence("-127.2.1.0/24", "would refuse", "127.2.1.1", "[y/N]", "Nothing was changed");
        var removal = CommandResult.of(environment, "sources remove stored 127.2.1.0/24".split(" ", -1));
        assertThat(removal.err()).contains("127.2.1.1", "Nothing was changed");
        var piped = CommandResult.answering("127.2.0.0/24\n", environment, "sources set stored -f -".split(" ", -1));
        assertThat(piped.err()).contains("127.2.1.1", "Nothing was changed", "--yes");
        assertThat(gateway.adminApi().get(STORED).body()).contains("127.2.1.0/24");

        for (var command : List.of(narrow, narrow + " --yes")) {
            var input = command.equals(narrow) ? "y\n" : "";
            var applied = CommandResult.answering(input, environment, command.split(" ", -1));
            var restored = CommandResult.of(environment, whole.split(" ", -1));
            agent.awaitServed();

            assertThat(applied.outWithCode(0)).isEqualTo("~ cluster stored: sources: -127.2.1.0/24\n");
            assertThat(restored.outWithCode(0)).isEqualTo("~ cluster stored: sources: +127.2.1.0/24\n");
            assertThat(restored.err()).doesNotContain("[y/N]");
        }
    }

    @Test
    void aChangeOfSourcesWarnsOnlyOfAccess() throws IOException {
        var environment = gateway.commandEnvironment();
        var created = manifest(
                "apply",
                "clusters: [{name: other, type: pool, directors: [{name: d-4, address: 127.0.0.1, services: {http: 1}}]}]");
        var changed = CommandResult.of(environment, "sources set other 127.4.0.1".split(" ", -1));
        CommandResult.of(environment, "delete pool other --yes".split(" ", -1)).outWithCode(0);

        assertThat(created.err()).contains("takes no flows");
        assertThat(changed.err()).contains("enabled").doesNotContain("takes no flows");
    }

    @Test
    void aRevertNamesWhomTheChangeHasAdmitted() {
        var api = gateway.adminApi();
        var environment = gateway.commandEnvironment();
        CommandResult.of(environment, "sources", "add", "stored", "127.2.5.1").outWithCode(0);
        new SampleAgent("127.2.5.1", agents, "/stored", "").awaitServed();
        var entry = api.get("/api/v1/activity").json().getJsonArray("items").getJsonObject(0);

        var preview = CommandResult.of(environment, "revert", entry.getString("id"), "--dry-run");
        CommandResult.of(environment, "revert", entry.getString("id"), "--yes").outWithCode(0);

        assertThat(preview.outWithCode(0)).contains("refuse 1 sender", "\n  127.2.5.1 ");
    }

    @Test
    void onlyAChangeThatCanRefuseSomebodyHasAPreview() {
        var api = gateway.adminApi();

        var harmless = api.patch(STORED + "?dry_run=true", "*", "{\"retry\": {\"budget_percent\": 7}}");
        var unjudged = api.patch(STORED + "?dry_run=true", "*", "{\"health\": {\"check\": \"http\"}}");
        var disabling = api.post("/api/v1/clusters/signed/disable?dry_run=true", "{}");

        assertThat(harmless.json().getMap()).containsEntry("changed", true).doesNotContainKey("lockout");
        assertThat(unjudged.json().getJsonObject("lockout").getMap())
                .containsEntry("complete", false)
                .containsEntry("senders_judged", true);
        assertThat(disabling.json().getJsonObject("lockout").getMap())
                .containsEntry("count", 2)
                .containsEntry("complete", true);
    }

    @Test
    void commandsDoNotNeedTheReferencesOfOtherSections() {
        var file = folder.resolve("gateway.yaml").toString();

        assertThat(CommandResult.of(Map.of(), "reload", file).outWithCode(0)).startsWith("Reloaded");
        CommandResult.of(Map.of(), "spool", "status", file).outWithCode(0);
        CommandResult.of(
                        Map.of(),
                        "store",
                        "backup",
                        file,
                        folder.resolve("backup").toString())
                .outWithCode(0);
    }

    @Test
    void diffSaysThatItJudgesEachObjectAlone() throws IOException {
        var yaml = "clusters: [{name: stored, enabled: false}]\ndevices: [{name: switch-1, address: 127.2.0.10}]";

        assertThat(manifest("diff", yaml).err()).contains("combination");
    }

    @Test
    void applyAsksForNoPreviewAndADisabledClusterKeepsItsSenders() throws IOException {
        var applied = manifest("apply", "clusters: [{name: stored, enabled: false}]");
        var narrowed = manifest("diff", "clusters: [{name: stored, access: {deny: [127.2.1.1]}}]");
        var harmless = manifest("diff", "clusters: [{name: stored, access: {deny: [127.9.9.9]}}]");
        manifest("apply", "clusters: [{name: stored, enabled: true}]").outWithCode(0);
        new SampleAgent("127.2.1.1", agents, "/stored", "").awaitServed();

        assertThat(narrowed.out()).contains("1 sender", "disabled now");
        assertThat(harmless.out()).doesNotContain("disabled now");
        assertThat(applied.outWithCode(0)).doesNotContain("refuse");
    }

    @Test
    void aFaultyFileIsReportedAlsoWithoutAGateway(@TempDir Path other) throws IOException {
        var yaml = "version: 1\ngateway: {name: absent, data_dir: '" + other + "'}\nlisteners: 7";
        var file = Files.writeString(other.resolve("gateway.yaml"), yaml);

        assertThat(CommandResult.of(Map.of(), "reload", file.toString()).code()).isEqualTo(78);
    }

    @Test
    void theIdToRevertFollowsTheShortColumns() {
        assertThat(CommandResult.of(gateway.commandEnvironment(), "get", "activity")
                        .outWithCode(0))
                .containsPattern("^WHEN .* OBJECT +ID +DESCRIPTION\n");
    }

    private String preview(String old, String next) throws IOException {
        return dryRun(old, next).outWithCode(0);
    }

    private CommandResult dryRun(String old, String next) throws IOException {
        var text = Files.readString(folder.resolve("gateway.yaml")).replace(old, next);
        var copy = Files.writeString(folder.resolve("next.yaml"), text);
        return CommandResult.of(Map.of(), "reload", "--dry-run", copy.toString());
    }

    private String diff(String yaml) throws IOException {
        return manifest("diff", yaml).outWithCode(1);
    }

    private CommandResult manifest(String command, String yaml) throws IOException {
        var file = Files.writeString(folder.resolve("manifest.yaml"), yaml);
        return CommandResult.of(gateway.commandEnvironment(), command, "-f", file.toString());
    }
}
