package dev.usher.gateway.estate;

import dev.usher.foundation.time.FreePorts;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.cluster.ClusterEditor;
import dev.usher.gateway.control.cluster.DirectorEditor;
import dev.usher.gateway.control.cluster.rules.DeclaredClustersAndListeners;
import dev.usher.gateway.control.store.SecretEncryptor;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.control.store.sql.SqlStore;
import dev.usher.gateway.control.token.AccessTokenLifecycle;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.testkit.StubDirector;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/// Changes clusters and tokens in the store as another gateway's management API would.
final class StoreEditor implements AutoCloseable {

    /// The `store.secret_key` of all gateways in these tests.
    static final String SECRET_KEY = "0123456789abcdef".repeat(4);

    private static final ChangeAuthor AUTHOR = new ChangeAuthor("ops@example.com", "192.0.2.7");

    private final Store store;
    private final DirectorEditor directors;
    private final ClusterEditor clusters;
    private final AccessTokenLifecycle tokens;

    /// @param yaml listeners and clusters of the gateways' configuration file
    StoreEditor(DatabaseLocation database, String yaml) {
        var configuration = GatewayConfiguration.parse(
                        "gateway.yaml", "version: 1\nstore: {}\n" + yaml, Path.of("."), _ -> null)
                .value();
        var declarations = DeclaredClustersAndListeners.of(configuration);
        var listeners = configuration.listeners().stream()
                .map(listener -> listener.name())
                .collect(Collectors.toSet());
        var ticker = Ticker.system();
        var random = new SecureRandom();
        this.store = SqlStore.open(database, ticker);
        this.directors = new DirectorEditor(store, () -> declarations, _ -> true, ticker, random);
        this.clusters = new ClusterEditor(store, SecretEncryptor.of(SECRET_KEY), () -> declarations, _ -> true, ticker);
        this.tokens = new AccessTokenLifecycle(
                store,
                () -> new AccessTokenLifecycle.DeclaredConfiguration(configuration.clusters(), Set.copyOf(listeners)),
                ticker,
                random);
    }

    Store store() {
        return store;
    }

    /// Creates a self-managed cluster that requires tokens, and its Directors.
    void createCluster(String cluster, List<StubDirector> stubs) {
        stubs.forEach(stub -> requireDone(directors.create(
                AUTHOR, """
                {"name": "%s", "type": "self_managed", "address": "127.0.0.1", "port": %d, "services": {"http": %d}}
                """.formatted(stub.name(), FreePorts.reserveConsecutive(2), stub.port()), false)));
        var names = stubs.stream()
                .map(stub -> "{\"name\": \"" + stub.name() + "\"}")
                .collect(Collectors.joining(", "));
        requireDone(clusters.create(AUTHOR, """
                {"name": "%s", "type": "self_managed", "directors": [%s], "access": {"tokens": {"enabled": true}}}
                """.formatted(cluster, names), false));
    }

    void updateCluster(String cluster, String json) {
        requireDone(clusters.update(AUTHOR, new ClusterName(cluster), null, json, false));
    }

    void updateToken(TokenRow token, String json) {
        requireDone(tokens.update(AUTHOR, token.cluster(), token.id(), json, false));
    }

    void enable(String cluster, boolean enabled) {
        var name = new ClusterName(cluster);
        requireDone(enabled ? clusters.enable(AUTHOR, name, null, false) : clusters.disable(AUTHOR, name, null, false));
    }

    /// Creates an access token that does not expire.
    AccessTokenLifecycle.CreatedToken createToken(String cluster, String name) {
        return requireDone(tokens.create(
                AUTHOR, new ClusterName(cluster), "{\"name\": \"" + name + "\", \"expires\": \"unlimited\"}", false));
    }

    TokenRow revokeToken(String cluster, String id) {
        return requireDone(tokens.revoke(AUTHOR, new ClusterName(cluster), id, false));
    }

    private static <T> T requireDone(CompletableFuture<ChangeResult<T>> change) {
        var result = change.join();
        if (result instanceof ChangeResult.Done<T> done) {
            return done.value();
        }
        throw new AssertionError(String.valueOf(result));
    }

    @Override
    public void close() {
        store.close();
    }
}
