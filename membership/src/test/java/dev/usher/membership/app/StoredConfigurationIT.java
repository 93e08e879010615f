package dev.usher.membership.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FreePorts;
import dev.usher.membership.channel.ControlChannelClientSettings.GatewayAddress;
import dev.usher.membership.config.DirectorVersionSettings;
import dev.usher.membership.config.ProgramLocator;
import dev.usher.membership.config.SidecarSettings;
import dev.usher.membership.mesh.MeshCredentials;
import dev.usher.membership.mesh.TestMeshAuthority;
import dev.usher.membership.protocol.proto.ClusterConfiguration;
import dev.usher.membership.protocol.proto.DirectorConfiguration;
import dev.usher.membership.protocol.proto.MeshConfiguration;
import dev.usher.membership.protocol.proto.SidecarState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A managed sidecar starts with a stored configuration that has TLS, before it has read its identity.
class StoredConfigurationIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String DIRECTOR = "restarted-1";
    private static final Logger LOGGER = Logger.getLogger(SidecarRuntime.class.getName());

    @TempDir
    private Path folder;

    private final TestMeshAuthority authority = new TestMeshAuthority();
    private final MeshCredentials keys = authority.director("restarted", DIRECTOR);
    private final InProcessGateway gateway = new InProcessGateway("estate-a");
    private final List<String> errors = new CopyOnWriteArrayList<>();
    private SidecarRuntime sidecar;

    @BeforeEach
    void startWithoutIdentity() throws Exception {
        LOGGER.setFilter(line -> {
            var message = new SimpleFormatter().formatMessage(line);
            if (line.getLevel().equals(Level.SEVERE) && message.startsWith(DIRECTOR)) {
                errors.add(message);
            }
            return true;
        });
        var data = SidecarDataFolder.open(folder, DIRECTOR);
        new SidecarStateFile(data.path())
                .write(SidecarState.newBuilder()
                        .setEstate("estate-a")
                        .setCluster(configuration())
                        .build());
        var settings = new SidecarSettings(
                DIRECTOR,
                null,
                null,
                new DirectorVersionSettings("2.5.0", List.of()),
                List.of(new GatewayAddress("gateway-1", 8482, folder.resolve("ca.crt"))),
                null,
                folder,
                Duration.ZERO,
                null);
        sidecar = new SidecarRuntime(
                settings, ProgramLocator.beside(folder.resolve("sidecar.yaml")), DIRECTOR, gateway, data);
        sidecar.start();
        Eventually.holds("it has started", TIMEOUT, () -> gateway.hello().hasStatus());
    }

    @AfterEach
    void stop() {
        sidecar.stop(TIMEOUT);
        LOGGER.setFilter(null);
    }

    @Test
    void joinsWithoutAnErrorOnceItsIdentityIsRead() throws Exception {
        gateway.enrolAndConnect(keys);

        Eventually.holds(
                "it has joined", TIMEOUT, () -> gateway.hello().getStatus().getPresent() == 1);
        assertThat(errors).isEmpty();
    }

    @Test
    void logsAnErrorWhenTheConfigurationIsForAnotherKey() throws Exception {
        gateway.enrolAndConnect(authority.director("restarted", DIRECTOR));

        Eventually.holds("an error", TIMEOUT, () -> !errors.isEmpty());
        assertThat(errors).singleElement().asString().contains("stored configuration not usable", "another key");
        Eventually.holds(
                "it asks for a configuration",
                TIMEOUT,
                () -> gateway.hello().getStatus().getConfigRevision() == 0);
    }

    private ClusterConfiguration configuration() throws Exception {
        var cluster = ClusterConfiguration.newBuilder()
                .setName("restarted")
                .setRevision(1)
                .setMesh(MeshConfiguration.newBuilder()
                        .setAuthority(
                                ByteString.copyFrom(authority.certificate().getEncoded()))
                        .setCertificate(
                                ByteString.copyFrom(keys.chain().getFirst().getEncoded())));
        for (int number = 1; number <= 3; number++) {
            cluster.addDirectors(DirectorConfiguration.newBuilder()
                    .setName("restarted-" + number)
                    .setAddress("127.0.0.1")
                    .setPort(FreePorts.reserveConsecutive(1)));
        }
        return cluster.build();
    }
}
