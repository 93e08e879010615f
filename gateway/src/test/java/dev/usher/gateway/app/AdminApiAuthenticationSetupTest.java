package dev.usher.gateway.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.authentication.FirstUserSetup;
import dev.usher.gateway.control.authentication.LoginResult;
import dev.usher.gateway.control.reconcile.InterruptibleStore;
import dev.usher.gateway.control.reconcile.StoreComponents;
import dev.usher.gateway.control.store.SecretEncryptor;
import dev.usher.gateway.control.store.StoreCopyFile;
import dev.usher.gateway.control.store.StoreUnavailableException;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation.Sqlite;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Login of the first user, whose password hash is in the store, after an outage of the store.
@Tag("full")
class AdminApiAuthenticationSetupTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String USERS = """
            admin:
              users:
                - email: ops@example.com
                  password_hash: "$argon2id$v=19$m=65536,t=3,p=1$YWFhYWFhYWFhYWFhYWFhYQ$iJ/eUZorhPBDwV4V46aJZ4BdVZuIZun8DGvYoVOtW+k"
                  permissions: [CLUSTER_READ]
            """;

    private final List<String> passwords = new CopyOnWriteArrayList<>();
    private final Path folder;
    private final InterruptibleStore store;
    private final StoreComponents storeComponents;
    private final GatewayConfiguration withUsers;
    private final GatewayConfiguration withoutUsers;

    AdminApiAuthenticationSetupTest(@TempDir Path folder) {
        this.folder = folder;
        var database = folder.resolve("usher.db");
        var copy = new StoreCopyFile(folder.resolve("store-copy.json"), new Sqlite(database));
        this.store = new InterruptibleStore(database);
        this.storeComponents = StoreComponents.open(
                store.store, SecretEncryptor.of(SecretEncryptor.newKey()), copy, true, Ticker.system());
        this.withUsers = configuration(USERS);
        this.withoutUsers = configuration("");
    }

    private GatewayConfiguration configuration(String admin) {
        return GatewayConfiguration.parse("gateway.yaml", """
                        version: 1
                        gateway: {data_dir: data}
                        store: {url: "postgresql://usher@127.0.0.1/usher", secret_key: "%s"}
                        listeners:
                          - {name: in, address: "127.0.0.1:0", target: {cluster: eu-west, service: http}}
                        """.formatted("5e".repeat(32)) + admin, folder, _ -> null)
                .value();
    }

    @AfterEach
    void close() {
        storeComponents.close();
    }

    @Test
    void afterAStartWithoutTheStoreTheFirstUserLogsInOnceItIsReachable() {
        store.setAvailable(false);
        try (var operatorAccess = start(withoutUsers)) {
            assertThat(passwords).isEmpty();

            store.setAvailable(true);

            assertFirstUserLogsIn(operatorAccess);
        }
    }

    @Test
    void afterAReloadWithoutTheStoreTheFirstUserLogsInOnceItIsReachable() throws Exception {
        try (var operatorAccess = start(withUsers)) {
            reload(operatorAccess, false);
            assertThat(passwords).isEmpty();

            store.setAvailable(true);

            assertFirstUserLogsIn(operatorAccess);
        }
    }

    @Test
    void theFirstUserLogsInWhenTheStoreBecameReachableDuringTheReload() throws Exception {
        try (var operatorAccess = start(withUsers)) {
            reload(operatorAccess, true);

            assertFirstUserLogsIn(operatorAccess);
        }
    }

    @Test
    void theRightPasswordIsNotCalledWrongWhileTheFirstUserIsUnknown() {
        start(withoutUsers).close();
        store.setAvailable(false);
        try (var operatorAccess = start(withoutUsers)) {
            // More than the failures after which an account has to wait.
            for (int attempt = 0; attempt < 10; attempt++) {
                assertThat(logIn(operatorAccess)).isInstanceOf(LoginResult.UsersUnknown.class);
            }

            store.setAvailable(true);

            assertFirstUserLogsIn(operatorAccess);
        }
    }

    @Test
    void aSessionDoesNotEndBecauseItsUserIsNotReadYet() {
        String cookie;
        try (var operatorAccess = start(withoutUsers)) {
            cookie = ((LoginResult.LoggedIn) logIn(operatorAccess)).cookie();
        }
        store.setAvailable(false);
        var operatorAccess = start(withoutUsers);
        // So that the first user stays unread.
        operatorAccess.close();

        store.setAvailable(true);

        assertThat(operatorAccess.authenticationDependencies().logins().findAndRenew(cookie))
                .failsWithin(LIMIT)
                .withThrowableThat()
                .withCauseInstanceOf(StoreUnavailableException.class);
    }

    private LoginResult logIn(AdminApiAuthenticationSetup operatorAccess) {
        var logins = operatorAccess.authenticationDependencies().logins();
        return logins.login(FirstUserSetup.EMAIL, passwords.getFirst(), "127.0.0.1")
                .join();
    }

    private AdminApiAuthenticationSetup start(GatewayConfiguration configuration) {
        return new AdminApiAuthenticationSetup(
                configuration, storeComponents, Ticker.system(), (_, password) -> passwords.add(password));
    }

    /// Does what [Gateway] does when the configured users are removed while the store is unreachable.
    private void reload(AdminApiAuthenticationSetup operatorAccess, boolean reachableMeanwhile) throws IOException {
        store.setAvailable(false);
        var users = operatorAccess.loadUsers(withoutUsers.admin());
        store.setAvailable(reachableMeanwhile);
        operatorAccess.replaceOperators(withoutUsers.admin(), users);
    }

    private void assertFirstUserLogsIn(AdminApiAuthenticationSetup operatorAccess) {
        Eventually.holds(
                "the first user is read",
                LIMIT,
                () -> !passwords.isEmpty() && !(logIn(operatorAccess) instanceof LoginResult.UsersUnknown));
        assertThat(logIn(operatorAccess)).isInstanceOf(LoginResult.LoggedIn.class);
    }
}
