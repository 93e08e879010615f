package dev.usher.gateway.control.authentication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.gateway.control.reconcile.InterruptibleStore;
import dev.usher.gateway.core.config.process.AdminSettings;
import dev.usher.gateway.core.config.process.ApiTokenSettings;
import dev.usher.gateway.core.config.process.LoginSessionSettings;
import dev.usher.gateway.core.config.process.UserSettings;
import dev.usher.gateway.core.model.PasswordHash;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class FirstUserSetupTest {

    private static final UserSettings ADA = new UserSettings(
            "ada@example.com", PasswordHash.of(PasswordHash.Cost.DEFAULT, new byte[16], new byte[32]), Set.of());
    private static final ApiTokenSettings CI = new ApiTokenSettings(
            new TokenName("ci"), "ci@example.com", new TokenDigest(1, 2, 3, 4), Set.of(Permission.CLUSTER_READ));

    @TempDir
    private Path folder = Path.of("");

    private final List<String> reported = new ArrayList<>();
    private final Random random = new Random(7);

    @Test
    void isCreatedOnceAndItsPasswordReportedOnce() throws Exception {
        var first = users(List.of(), List.of());
        var again = users(List.of(), List.of());

        assertThat(first).hasSize(1).isEqualTo(again);
        assertThat(first.getFirst().email()).isEqualTo(FirstUserSetup.EMAIL);
        assertThat(first.getFirst().permissions()).containsExactlyInAnyOrder(Permission.values());
        assertThat(reported).hasSize(1);
        assertThat(reported.getFirst()).matches("admin@localhost [A-Za-z0-9_-]{24}");
    }

    @Test
    void isStoredAsAHashThatOnlyTheFilesOwnerCanRead() throws Exception {
        users(List.of(), List.of());

        var file = folder.resolve(FirstUserSetup.FILE);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(Files.readString(file))
                .contains("$argon2id$")
                .doesNotContain(
                        reported.getFirst().substring(reported.getFirst().indexOf(' ') + 1));
    }

    @Test
    void isNotCreatedWhenAUserOrApiTokenIsConfigured() throws Exception {
        assertThat(users(List.of(ADA), List.of())).containsExactly(ADA);
        assertThat(users(List.of(), List.of(CI))).isEmpty();
        assertThat(folder.resolve(FirstUserSetup.FILE)).doesNotExist();
    }

    @Test
    void isNoLongerValidOnceUsersAreConfigured() throws Exception {
        users(List.of(), List.of());

        assertThat(users(List.of(ADA), List.of())).containsExactly(ADA);
    }

    @Test
    void doesNotReplaceAnUnreadableFile() throws Exception {
        Files.writeString(folder.resolve(FirstUserSetup.FILE), "{\"password_hash\": 7}");

        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> users(List.of(), List.of()))
                .withMessageContaining(FirstUserSetup.FILE);
        assertThat(reported).isEmpty();
    }

    @Test
    void isCopiedFromItsFileToASharedStore() throws Exception {
        var first = users(List.of(), List.of());
        var shared = new InterruptibleStore(folder.resolve("usher.db"));
        try (var store = shared.store) {
            assertThat(users(
                            List.of(),
                            List.of(),
                            FirstUserSetup.passwordHashStore(store, FirstUserSetup.passwordHashStore(folder))))
                    .isEqualTo(first);

            var other = FirstUserSetup.passwordHashStore(
                    store, FirstUserSetup.passwordHashStore(folder.resolve("another gateway")));
            assertThat(users(List.of(), List.of(), other)).isEqualTo(first);
        }
        assertThat(reported).hasSize(1);
    }

    @Test
    void staysValidWhileTheStoreIsUnreachable() throws Exception {
        var shared = new InterruptibleStore(folder.resolve("usher.db"));
        try (var store = shared.store) {
            var hashStore = FirstUserSetup.passwordHashStore(store, FirstUserSetup.passwordHashStore(folder));
            var first = users(List.of(), List.of(), hashStore);

            shared.setAvailable(false);

            assertThat(users(List.of(), List.of(), hashStore)).hasSize(1).isEqualTo(first);
        }
    }

    private List<UserSettings> users(List<UserSettings> users, List<ApiTokenSettings> tokens) throws IOException {
        return users(users, tokens, FirstUserSetup.passwordHashStore(folder));
    }

    private List<UserSettings> users(
            List<UserSettings> users, List<ApiTokenSettings> tokens, FirstUserSetup.PasswordHashStore hashStore)
            throws IOException {
        var settings = new AdminSettings(
                new HostAndPort("127.0.0.1", 8480),
                null,
                List.of(),
                tokens,
                users,
                null,
                new LoginSessionSettings(Duration.ofMinutes(30), Duration.ofHours(12)),
                true);
        return FirstUserSetup.configuredOrFirstUser(
                settings, hashStore, random, (email, password) -> reported.add(email + " " + password));
    }
}
