package dev.usher.gateway.control.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.gateway.core.config.cluster.ClusterAccessSettings;
import dev.usher.gateway.core.config.cluster.ClusterPolicies;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.ClusterTls;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.config.cluster.SidecarCoordination;
import dev.usher.gateway.core.config.cluster.TenantSelection;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.EncryptedSecret;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.ManagementMode;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.net.IpRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreCopyFileTest {

    private static final ClusterName WEST = new ClusterName("west");
    private static final ClusterName EAST = new ClusterName("east");

    private static final String OLD_FORMAT = """
            {"format":2,"store":"STORE","true_until":1800000000123,"copy":{"read":14,"versions":[1,2,3,4,5,6],
            "directors":[{"name":"d-1","type":"MANAGED","address":"10.0.0.1","port":8081,"services":{},
            "enabled":false,"enabled_before":true,"delivered":true,"revision":3,"created":5},{"name":"d-2",
            "type":"SELF_MANAGED","address":"","port":0,"services":{"http":80},"enabled":true,
            "enabled_before":null,"delivered":false,"revision":1,"created":6}],"clusters":[{"name":"west",
            "type":"MANAGED","port":8081,"enabled":false,"plaintext_accepted":true,"tls_enabled":true,
            "tls_certificate":"chain","tls_authority":"ca","tls_sealed_key":"AQID","tls_also_trusted":"former",
            "restricted":true,"sources":["10.0.0.0/8"],"tokens_demanded":true,"settings":"{\\"retry\\":{}}",
            "directors":[{"director":"d-1","address":"10.0.0.1","port":8081,"weight":100,
            "services":{"http":80}}],"revision":4,"created":7}],"overrides":[{"cluster":"east","enabled":false,
            "revision":2}],"tokens":[{"id":"a1","cluster":"west","name":"ci",
            "digest":"sha256:0000000000000001000000000000000200000000000000030000000000000004","created":8,
            "expires":9,"revoked":null,"listeners":[],"sources":[],"last_used":null},{"id":"b2",
            "cluster":"east","name":"old",
            "digest":"sha256:0000000000000002000000000000000200000000000000030000000000000004","created":8,
            "expires":null,"revoked":10,"listeners":["agents","other"],"sources":["192.0.2.1"],"last_used":11}],
            "devices":[{"name":"fw-1","type":"firewall","director":null,"cluster":"west","revision":1,
            "created":12},{"name":"fw-2","type":"firewall","director":"d-1","cluster":null,"revision":1,
            "created":13}],"drains":[{"director":"d-1","user":"ops@example.com","until":15,"forced":true,
            "created":14}],"assignments":[{"director":"d-1","cluster":"west","revision":7,"content":""},
            {"director":"d-2","cluster":null,"revision":8,"content":""},{"director":"d-3","cluster":"east",
            "revision":9,"content":"sha256:1"}]}}""";

    private final Path path;
    private final StoreCopyFile file;

    StoreCopyFileTest(@TempDir Path folder) {
        this.path = folder.resolve("data").resolve("edge-1.store-copy.json");
        this.file = new StoreCopyFile(path, new DatabaseLocation.Sqlite(folder.resolve("usher.db")));
    }

    @Test
    void aCopyIsReadAsItWasWritten() throws IOException {
        var confirmed = new StoreCopyCache.ConfirmedCopy(copy(), 1_800_000_000_123L);

        file.write(confirmed);

        var read = Objects.requireNonNull(file.read());
        assertThat(read).isEqualTo(confirmed);
        assertThat(read.copy()
                        .clusters()
                        .getFirst()
                        .settings()
                        .coordination()
                        .tls()
                        .storedKey())
                .isEqualTo(EncryptedSecret.of(new byte[] {1, 2, 3}));
    }

    @Test
    void onlyTheOwnerMayReadTheFile() throws IOException {
        file.write(new StoreCopyCache.ConfirmedCopy(copy(), 1));

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                .isEqualTo("rw-------");
    }

    @Test
    void withoutAFileThereIsNoCopy() throws IOException {
        assertThat(file.read()).isNull();
    }

    @Test
    void aCopyOfAnotherStoreIsRejected() throws IOException {
        file.write(new StoreCopyCache.ConfirmedCopy(copy(), 1));
        var other = new StoreCopyFile(
                path, new DatabaseLocation.Postgresql("db.example.com", 5432, "usher", "usher", null, Map.of()));

        assertThatThrownBy(other::read)
                .isInstanceOf(IOException.class)
                .hasMessageContaining("store sqlite:")
                .hasMessageContaining("(expected: postgresql://db.example.com:5432/usher)");
    }

    /// So a gateway can be upgraded while its store is away.
    @Test
    void aCopyOfTheFormatBeforeThisOneIsRead() throws IOException {
        var database = path.resolveSibling("../usher.db").normalize();
        Files.createDirectories(path.resolveSibling("."));
        Files.writeString(path, OLD_FORMAT.replace("STORE", "sqlite:" + database));

        var read = Objects.requireNonNull(file.read());

        var expected = copy();
        var cluster = expected.clusters().getFirst();
        assertThat(read.confirmedEpochMillis()).isEqualTo(1_800_000_000_123L);
        assertThat(read.copy())
                .isEqualTo(expected.with(
                        expected.directors(),
                        List.of(cluster.withSettings(cluster.settings().withRevision(1))),
                        expected.overrides()));
        assertThat(file.storeId()).isEqualTo(6);
    }

    @Test
    void anotherFormatIsRejected() throws IOException {
        file.write(new StoreCopyCache.ConfirmedCopy(copy(), 1));
        Files.writeString(path, Files.readString(path).replace("\"format\":3", "\"format\":4"));

        assertThatThrownBy(file::read).isInstanceOf(IOException.class).hasMessageContaining("format 4 (expected: 3)");
    }

    @Test
    void aDamagedFileIsRejected() throws IOException {
        file.write(new StoreCopyCache.ConfirmedCopy(copy(), 1));
        var text = Files.readString(path);
        for (var damaged : List.of(
                "",
                "null",
                "[]",
                text.substring(0, text.length() / 2),
                text.replace("\"west\"", "7"),
                text.replace("sha256:", ""))) {
            Files.writeString(path, damaged);

            assertThatThrownBy(file::read)
                    .as(damaged)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(path + ": ");
        }
    }

    private static StoreCopy copy() {
        var director = new DirectorName("d-1");
        return new StoreCopy(
                List.of(
                        new DirectorRow(
                                DirectorSettings.of(director, "10.0.0.1", 8081, Map.of())
                                        .withEnabled(false),
                                ManagementMode.MANAGED,
                                true,
                                3,
                                5),
                        new DirectorRow(
                                DirectorSettings.of(
                                        new DirectorName("d-2"), "", 0, Map.of(new ServiceName("http"), 80)),
                                ManagementMode.SELF_MANAGED,
                                null,
                                1,
                                6)),
                List.of(new ClusterRow(
                        new ClusterSettings(
                                WEST,
                                false,
                                3,
                                new SidecarCoordination(
                                        true,
                                        8081,
                                        new ClusterTls(
                                                true,
                                                "chain",
                                                "ca",
                                                null,
                                                EncryptedSecret.of(new byte[] {1, 2, 3}),
                                                "former"),
                                        true),
                                List.of(DirectorSettings.of(
                                        director, "10.0.0.1", 8081, Map.of(new ServiceName("http"), 80))),
                                new ClusterAccessSettings(
                                        new ClusterAccessSettings.Restriction(
                                                true, List.of(IpRange.parse("10.0.0.0/8"))),
                                        new ClusterAccessSettings.Tokens(true, List.of())),
                                ClusterPolicies.DEFAULTS),
                        4,
                        7)),
                List.of(new ClusterOverrideRow(EAST, false, 2)),
                List.of(
                        new TokenRow(
                                "a1",
                                WEST,
                                new TokenName("ci"),
                                digest(1),
                                8,
                                9L,
                                null,
                                Set.of(),
                                List.of(),
                                null,
                                Map.of(),
                                0,
                                null,
                                TenantSelection.NONE,
                                List.of()),
                        new TokenRow(
                                "b2",
                                EAST,
                                new TokenName("old"),
                                digest(2),
                                8,
                                null,
                                10L,
                                Set.of(new ListenerName("agents"), new ListenerName("other")),
                                List.of("192.0.2.1"),
                                11L,
                                Map.of(),
                                0,
                                null,
                                TenantSelection.NONE,
                                List.of())),
                List.of(
                        new DeviceRow("fw-1", "firewall", null, null, WEST, 1, 12),
                        new DeviceRow("fw-2", "firewall", null, director, null, 1, 13)),
                List.of(new DrainRow(director, "ops@example.com", 15, true, 14)),
                List.of(
                        new SidecarAssignmentRow(director, WEST, 7, ""),
                        new SidecarAssignmentRow(new DirectorName("d-2"), null, 8, ""),
                        new SidecarAssignmentRow(new DirectorName("d-3"), EAST, 9, "sha256:1")),
                Map.of(),
                Map.of(),
                List.of(),
                new StoreChangeCounters(1, 2, 3, 4, 5, 0, 6),
                14);
    }

    private static TokenDigest digest(long number) {
        return new TokenDigest(number, 2, 3, 4);
    }
}
