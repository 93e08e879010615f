package dev.usher.gateway.app;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.app.process.MemoryBudget;
import dev.usher.gateway.control.authentication.ApiTokenAuthenticator;
import dev.usher.gateway.control.authentication.AuthenticationDependencies;
import dev.usher.gateway.control.authentication.DatabaseLoginSessions;
import dev.usher.gateway.control.authentication.FirstUserSetup;
import dev.usher.gateway.control.authentication.InMemoryLoginSessions;
import dev.usher.gateway.control.authentication.LoginAuthenticator;
import dev.usher.gateway.control.authentication.OperatorAccounts;
import dev.usher.gateway.control.reconcile.StoreComponents;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.process.AdminSettings;
import dev.usher.gateway.core.config.process.StoreSettings;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.core.config.process.UserSettings;
import dev.usher.gateway.core.net.IpAllowList;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Users, API tokens and login sessions of the management API. The users are those of the configuration; if
/// it has none but a store, the first user.
/// *Thread-safe.*
final class AdminApiAuthenticationSetup implements AutoCloseable {

    private static final Logger LOG = System.getLogger(AdminApiAuthenticationSetup.class.getName());

    private final FirstUserSetup.@Nullable PasswordHashStore firstUser;
    private final BiConsumer<String, String> onFirstUserCreated;
    private final SecureRandom random = new SecureRandom();
    private final LoginAuthenticator logins;
    private final ApiTokenAuthenticator apiTokens;
    private final IpAllowList trustedProxies;

    /// Whether the first user could not be loaded, as the store was unreachable.
    private volatile boolean firstUserPending;

    /// @param onFirstUserCreated gets the first user's e-mail address and password when it is created, and
    /// never again
    /// @throws UncheckedIOException naming the first user's file when it cannot be read or written
    AdminApiAuthenticationSetup(
            GatewayConfiguration configuration,
            @Nullable StoreComponents storeComponents,
            Ticker ticker,
            BiConsumer<String, String> onFirstUserCreated) {
        var settings = configuration.admin();
        // Without a store sessions end with this process.
        var sessions = storeComponents == null
                ? new InMemoryLoginSessions(settings.sessions(), ticker)
                : new DatabaseLoginSessions(storeComponents.store(), settings.sessions(), ticker);
        var store = configuration.store();
        this.firstUser =
                store == null || storeComponents == null ? null : firstUser(configuration, store, storeComponents);
        this.onFirstUserCreated = onFirstUserCreated;
        try {
            this.logins = new LoginAuthenticator(new OperatorAccounts(loadUsers(settings), settings.oidc()), sessions);
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
        this.apiTokens = new ApiTokenAuthenticator(settings.apiTokens());
        this.trustedProxies = IpAllowList.of(settings.trustedProxies());
        updateLocalAccess(settings);
    }

    /// Where the file names people, each logs in, so that permissions and the activity log tell them apart.
    private void updateLocalAccess(AdminSettings settings) {
        logins.local().setEnabled(settings.users().isEmpty() && settings.oidc() == null);
    }

    boolean hasLocalAccess() {
        return logins.local().user().isPresent();
    }

    /// Where the first user is stored: beside a SQLite file, or in the PostgreSQL database that gateways
    /// share.
    private static FirstUserSetup.PasswordHashStore firstUser(
            GatewayConfiguration configuration, StoreSettings store, StoreComponents storeComponents) {
        return switch (store.databaseLocation()) {
            case DatabaseLocation.Sqlite(var database) ->
                FirstUserSetup.passwordHashStore(database.toAbsolutePath().resolveSibling(""));
            case DatabaseLocation.Postgresql _ ->
                FirstUserSetup.passwordHashStore(
                        storeComponents.store(),
                        FirstUserSetup.passwordHashStore(configuration.gateway().dataDir()));
        };
    }

    /// Returns the users that `settings` allow, without replacing the current ones; may create the first
    /// user. While the store is unreachable and has to name the first user, returns none.
    ///
    /// @throws IOException naming the first user's file when it cannot be read or written
    List<UserSettings> loadUsers(AdminSettings settings) throws IOException {
        var memory = MemoryBudget.ofThisProcess();
        for (var user : settings.users()) {
            memory.checkLogin(user.email(), user.hash().cost());
        }
        try {
            return firstUser == null
                    ? settings.users()
                    : FirstUserSetup.configuredOrFirstUser(settings, firstUser, random, onFirstUserCreated);
        } catch (IOException problem) {
            if (!(problem.getCause() instanceof CompletionException)) {
                throw problem;
            }
            LOG.log(Level.WARNING, "no operator can log in until the store is reachable: {0}", problem.getMessage());
            firstUserPending = true;
            return List.of();
        }
    }

    /// Called when the store was read: loads the first user if that was not possible before.
    void onStoreAvailable(AdminSettings settings) {
        if (firstUserPending) {
            firstUserPending = false;
            try {
                logins.replaceAccounts(new OperatorAccounts(loadUsers(settings), settings.oidc()));
            } catch (IOException problem) {
                firstUserPending = true;
                LOG.log(Level.WARNING, "{0}", problem.getMessage());
            }
        }
    }

    /// Replaces all users and API tokens.
    void replaceOperators(AdminSettings settings, List<UserSettings> users) {
        logins.replaceAccounts(new OperatorAccounts(users, settings.oidc()));
        apiTokens.replaceTokens(settings.apiTokens());
        updateLocalAccess(settings);
        // The store may have become reachable after `users` was loaded without it.
        firstUserPending = firstUser != null && users.isEmpty();
        onStoreAvailable(settings);
    }

    AuthenticationDependencies authenticationDependencies() {
        return new AuthenticationDependencies(apiTokens, logins, trustedProxies);
    }

    @Override
    public void close() {
        logins.close();
    }
}
