package dev.usher.gateway.core.config;

import static dev.usher.gateway.core.model.Permission.CLUSTER_CREATE;
import static dev.usher.gateway.core.model.Permission.CLUSTER_DELETE;
import static dev.usher.gateway.core.model.Permission.CLUSTER_READ;
import static dev.usher.gateway.core.model.Permission.CLUSTER_UPDATE;
import static dev.usher.gateway.core.model.Permission.DEVICE_READ;
import static dev.usher.gateway.core.model.Permission.DIRECTOR_CREATE;
import static dev.usher.gateway.core.model.Permission.DIRECTOR_DELETE;
import static dev.usher.gateway.core.model.Permission.DIRECTOR_READ;
import static dev.usher.gateway.core.model.Permission.DIRECTOR_UPDATE;
import static dev.usher.gateway.core.model.Permission.TRAFFIC_TAP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.gateway.core.config.process.AdminSettings;
import dev.usher.gateway.core.model.Permission;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class RolesTest {
    private static final String HASH = "$argon2id$v=19$m=65536,t=3,p=1$" + "A".repeat(22) + "$" + "A".repeat(43);

    @Test
    void aRoleStandsForItsPermissionsInEveryList() {
        var admin = read("[admin]");

        assertThat(admin.users().getFirst().permissions())
                .containsExactlyInAnyOrder(Permission.values())
                .isEqualTo(admin.apiTokens().getFirst().permissions())
                .isEqualTo(
                        Objects.requireNonNull(admin.oidc()).groups().getFirst().permissions());
    }

    @Test
    void rolesAndPermissionsAddUpInAnyCase() {
        assertThat(read("[Viewer, traffic_tap, CLUSTER_READ]")
                        .users()
                        .getFirst()
                        .permissions())
                .containsExactlyInAnyOrder(CLUSTER_READ, DIRECTOR_READ, DEVICE_READ, TRAFFIC_TAP);
    }

    @Test
    void anOperatorChangesClustersButNeitherDeletesThemNorReadsMessages() {
        assertThat(read("[operator]").users().getFirst().permissions())
                .contains(CLUSTER_UPDATE, DIRECTOR_UPDATE)
                .doesNotContain(CLUSTER_CREATE, CLUSTER_DELETE, DIRECTOR_CREATE, DIRECTOR_DELETE, TRAFFIC_TAP);
    }

    @Test
    void anUnknownRoleIsRefusedWithTheKnownOnes() {
        assertThatThrownBy(() -> read("[root]"))
                .hasMessageContainingAll("root", "admin, operator, viewer, CLUSTER_READ");
    }

    private static AdminSettings read(String permissions) {
        var text = """
            version: 1
            store:
            listeners: [{name: agents, address: "127.0.0.1:8080", target: {cluster_of: token, service: http}}]
            admin:
              users: [{email: a@example.com, password_hash: "%s", permissions: %s}]
              api_tokens: [{name: ci, email: a@example.com, digest: "sha256:%3$s", permissions: %2$s}]
              oidc:
                issuer: https://login.example.com
                client_id: usher
                redirect_url: https://usher.example.com/login
                groups: [{name: staff, permissions: %2$s}]
            """.formatted(HASH, permissions, "ab".repeat(32));
        return GatewayConfiguration.parse("usher.yaml", text, Path.of(""), _ -> null)
                .value()
                .admin();
    }
}
