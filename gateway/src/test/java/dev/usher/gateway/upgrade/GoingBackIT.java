package dev.usher.gateway.upgrade;

import static dev.usher.gateway.upgrade.RecordedInstallation.SQLITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.Release;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.UdpPeer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goes back from this version to the last release, by the steps of `docs/operate/upgrading.md` and
/// `CHANGELOG.md`.
@Tag("soak")
@Tag("upgrades")
class GoingBackIT {

    @TempDir
    private Path folder = Path.of("");

    @Test
    void theLastReleaseReplaysWhatThisVersionHasSpooled() throws Exception {
        try (var spools = new RecordedSpools(Release.LAST, folder);
                var udpDevice = new UdpPeer()) {
            var today = spools.start(null);
            try (var tcpDevice = new Socket(InetAddress.getLoopbackAddress(), spools.syslogPort)) {
                tcpDevice.getOutputStream().write("<13>later\n".getBytes(StandardCharsets.UTF_8));
            }
            udpDevice.send(new InetSocketAddress(InetAddress.getLoopbackAddress(), spools.syslogPort), "<13>later");
            spools.awaitSpooled(RecordedSpools.MESSAGES + 2);

            spools.start(Release.LAST, "--takeover");
            assertThat(today.exitCode(90)).as(today::output).isZero();
            spools.startDirector();

            spools.assertAllArrives("9 <13>later", List.of("<13>later"));
        }
    }

    @Test
    void theLastReleaseServesThePoolsAndHeadersThatThisVersionHasStored() throws Exception {
        try (var director = StubDirector.answering("stub");
                var installation = new RecordedInstallation(Release.LAST, SQLITE, folder)) {
            var today = installation.start();
            installation.leadPoolTo(director);
            var token = installation.api.post(
                    "/api/v1/clusters/pool/tokens", "{\"name\": \"later\", \"attributes\": {\"tenant\": \"acme\"}}");

            var newer = installation.changeCluster("""
                    {"balancing": {"policy": "consistent_hash", "hash_on": "trace_id", "drain_linger": "5s"},
                     "access": {"tokens": {"issuers": [
                       {"name": "pods", "issuer": "http://127.0.0.1:%d", "audience": "usher", "subjects": ["*"]}]}},
                     "services": {"http": {"path_prefix": "/otlp", "host": "director", "traces": {"export_size": "1MiB"},
                                           "compression": "gzip"}}}""".formatted(director.port()));
            assertThat(newer.status()).as(newer.body()).isEqualTo(200);

            var released = goBack(installation, today);

            installation.assertPoolSetsHeaders(director, token.json().getString("value"));
            var changed = installation.changeCluster("{\"retry\": {\"budget_percent\": 11}}");
            assertThat(changed.status()).as(changed.body()).isEqualTo(200);
            assertThat(released.output()).doesNotContain("ERROR", "not understood");
        }
    }

    @Test
    void theLastReleaseListsTheIncidentsThatThisVersionHasWritten() throws Exception {
        try (var installation = new RecordedInstallation(Release.LAST, RecordedInstallation.INCIDENTS, folder)) {
            var incidents = new RecordedIncidents(folder);
            var today = installation.start();
            incidents.assertListedBy(installation.api);
            var ids = RecordedIncidents.listedBy(installation.api).stream()
                    .map(each -> each.getString("id"))
                    .toList();

            var released = goBack(installation, today);

            Eventually.holds(
                    "the release lists them",
                    RecordedInstallation.LIMIT,
                    () -> RecordedIncidents.listedBy(installation.api).stream()
                            .map(each -> each.getString("id"))
                            .toList()
                            .containsAll(ids));
            incidents.assertListedBy(installation.api);
            assertThat(released.output()).doesNotContain("ERROR", "is left out", "unclean end");
        }
    }

    private static JavaProcess goBack(RecordedInstallation installation, JavaProcess today) {
        var released = installation.start(Release.LAST, "--takeover");
        assertThat(today.exitCode(90)).as(released::output).isZero();
        return released;
    }
}
