package dev.usher.gateway.app;

import dev.usher.foundation.log.ProblemMemory;
import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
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
import dev.usher.gateway.core.net.IpAllowList;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Sets up the users, API tokens and login sessions of the management API. The users are those of the
/// configuration. If it names none but has a store, the only user is the generated first user, who is not
/// created while API tokens are configured. While the first user cannot be read, the users are unknown, and a
/// separate thread tries again. *Thread-safe:* the monitor orders replacements of the users, and is not held
/// during store calls.
final class AdminApiAuthenticationSetup implements AutoCloseable {

    private static final Logger LOG = System.getLogger(AdminApiAuthenticationSetup.class.getName());
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private final FirstUserSetup.@Nullable PasswordHashStore firstUser;
    private final BiConsumer<String, String> onFirstUserCreated;
    private final SecureRandom random = new SecureRandom();
    private final LoginAuthenticator logins;
    private final ApiTokenAuthenticator apiTokens;
    private final IpAllowList trustedProxies;

    private final ProblemMemory problems = new ProblemMemory();
    private final ScheduledExecutorService retries = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("first-user").factory(), new ThreadPoolExecutor.DiscardPolicy());

    /// Counts the replacements of the users, so that a slow retry cannot undo a reload.
    private long revision;

    /// Loads the users and API tokens of `configuration`, and creates the first user if one is needed.
    ///
    /// @param onFirstUserCreated a callback that gets the first user's e-mail address and password when that
    ///     user is created, and never again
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
        this.logins = new LoginAuthenticator(OperatorAccounts.unknown(settings.oidc()), sessions);
        try {
            replaceUsers(settings, loadUsers(settings));
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
        this.apiTokens = new ApiTokenAuthenticator(settings.apiTokens());
        this.trustedProxies = IpAllowList.of(settings.trustedProxies());
        updateLocalAccess(settings);
    }

    /// Allows local access without a login only if the settings have neither users nor OIDC. Otherwise each
    /// person logs in, so that permissions and the activity log tell them apart.
    private void updateLocalAccess(AdminSettings settings) {
        logins.local().setEnabled(settings.users().isEmpty() && settings.oidc() == null);
    }

    boolean hasLocalAccess() {
        return logins.local().user().isPresent();
    }

    /// Returns the place where the first user's password hash is stored: beside a SQLite file, or in the
    /// PostgreSQL database that gateways share.
    private static FirstUserSetup.PasswordHashStore firstUser(
            GatewayConfiguration configuration, StoreSettings store, StoreComponents storeComponents) {
        var ownFile = FirstUserSetup.passwordHashStore(firstUserFolder(configuration));
        return switch (store.databaseLocation()) {
            case DatabaseLocation.Sqlite _ -> ownFile;
            case DatabaseLocation.Postgresql _ -> FirstUserSetup.passwordHashStore(storeComponents.store(), ownFile);
        };
    }

    /// Returns the folder for the first user's files: that of a SQLite database, or else `gateway.data_dir`.
    static Path firstUserFolder(GatewayConfiguration configuration) {
        var store = configuration.store();
        return store != null && store.databaseLocation() instanceof DatabaseLocation.Sqlite(var database)
                ? database.toAbsolutePath().resolveSibling("")
                : configuration.gateway().dataDir();
    }

    /// Returns the users that `settings` allow, without replacing the current ones, and may create the first
    /// user. If the first user is needed and the store is unreachable, the result says that the users are
    /// unknown.
    ///
    /// @throws IOException naming the first user's file when it cannot be read or written
    OperatorAccounts loadUsers(AdminSettings settings) throws IOException {
        var memory = MemoryBudget.ofThisProcess();
        for (var user : settings.users()) {
            memory.checkLogin(user.email(), user.hash().cost());
        }
        try {
            var users = firstUser == null
                    ? settings.users()
                    : FirstUserSetup.configuredOrFirstUser(settings, firstUser, random, onFirstUserCreated);
            return new OperatorAccounts(users, settings.oidc());
        } catch (IOException problem) {
            if (!(problem.getCause() instanceof CompletionException)) {
                throw problem;
            }
            logOnce("no operator can log in until the store is reachable: " + problem.getMessage());
            return OperatorAccounts.unknown(settings.oidc());
        }
    }

    /// Replaces all users and API tokens.
    void replaceOperators(AdminSettings settings, OperatorAccounts users) {
        replaceUsers(settings, users);
        apiTokens.replaceTokens(settings.apiTokens());
        updateLocalAccess(settings);
    }

    private synchronized void replaceUsers(AdminSettings settings, OperatorAccounts users) {
        logins.replaceAccounts(users);
        long current = ++revision;
        if (users.areKnown()) {
            problems.forget();
        } else {
            Timers.on(retries).after(RETRY_INTERVAL, () -> retry(settings, current));
        }
    }

    private void retry(AdminSettings settings, long expectedRevision) {
        if (!isCurrent(expectedRevision)) {
            return;
        }
        var users = OperatorAccounts.unknown(settings.oidc());
        try {
            users = loadUsers(settings);
        } catch (IOException | RuntimeException problem) {
            logOnce(String.valueOf(problem.getMessage()));
        }
        synchronized (this) {
            if (isCurrent(expectedRevision)) {
                replaceUsers(settings, users);
            }
        }
    }

    private synchronized boolean isCurrent(long expectedRevision) {
        return revision == expectedRevision;
    }

    private synchronized void logOnce(String problem) {
        if (problems.isNew(problem)) {
            LOG.log(Level.WARNING, "{0}", problem);
        }
    }

    AuthenticationDependencies authenticationDependencies() {
        return new AuthenticationDependencies(apiTokens, logins, trustedProxies);
    }

    @Override
    public void close() {
        retries.shutdownNow();
        logins.close();
    }
}
