package dev.usher.interop.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FreePorts;
import dev.usher.gateway.control.authentication.Argon2;
import dev.usher.gateway.core.model.PasswordHash;
import dev.usher.gateway.core.model.TokenValue;
import dev.usher.interop.ChildJvm;
import dev.usher.interop.PackagedTree;
import dev.usher.membership.mesh.TestMeshAuthority;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;

/// The packaged gateway as a process, with a SQLite store, a control channel, every [ConsoleUser] and a plain
/// listener `agents`. *Confined to one thread at a time.*
final class ConsoleGateway implements AutoCloseable {

    /// The lowest cost, as every test logs in.
    private static final String PASSWORD_HASH = Argon2.hash(
                    ConsoleUser.PASSWORD, new PasswordHash.Cost(8, 1, 1), new SecureRandom())
            .reveal();

    private static final String NO_TARGET = "target: {cluster: none, service: http}";

    private final ScratchFolder folder = new ScratchFolder();
    private final TokenValue apiToken = TokenValue.generate(new SecureRandom());
    private final int adminPort = FreePorts.reserveConsecutive(1);
    private final int controlPort = FreePorts.reserveConsecutive(1);
    private final int agentPort = FreePorts.reserveConsecutive(1);
    private final ConsoleApi api = new ConsoleApi("http://127.0.0.1:" + adminPort, apiToken.reveal());
    private final String name;
    private final String store;
    private final String moreListeners;
    private String target = NO_TARGET;
    private String declarations = "";
    private String moreAdminKeys = "";
    private ChildJvm process;

    /// Starts the gateway and waits until it is ready.
    ConsoleGateway() throws IOException {
        this("");
    }

    /// @param moreListeners items of a YAML list in brackets, with commas between them
    ConsoleGateway(String moreListeners) throws IOException {
        this("edge-1", "", moreListeners);
    }

    /// @param sharedStore the keys of `store`; empty for SQLite
    ConsoleGateway(String name, String sharedStore, String moreListeners) throws IOException {
        this.name = name;
        this.store = sharedStore.isEmpty() ? "url: \"sqlite:" + database() + '"' : sharedStore;
        this.moreListeners = moreListeners;
        var authority = new TestMeshAuthority();
        var server = authority.server(Instant.EPOCH, Instant.parse("2090-01-01T00:00:00Z"), "localhost");
        folder.write("ca.crt", TestMeshAuthority.pem(authority.certificate()));
        folder.write(
                "gateway.crt",
                TestMeshAuthority.pem(server.chain().getFirst()) + TestMeshAuthority.pem(authority.certificate()));
        folder.write("gateway.key", TestMeshAuthority.pem(new JcaPKCS8Generator(server.key(), null)));
        writeConfiguration();
        process = launch();
        awaitReady();
    }

    ConsoleApi api() {
        return api;
    }

    Path database() {
        return folder.resolve("usher.db");
    }

    /// This gateway as an item of `gateways` in a sidecar's file.
    String sidecarEntry() {
        return "{address: \"localhost:%d\", ca_file: \"%s\"}".formatted(controlPort, folder.resolve("ca.crt"));
    }

    /// Makes `cluster` the target of the listener.
    void route(String cluster) {
        route(cluster, "http");
    }

    /// Makes one service of `cluster` the target of the listener.
    void route(String cluster, String service) {
        reconfigure("target: {cluster: \"%s\", service: %s}".formatted(cluster, service), declarations);
    }

    /// Gives the listener these `routes`, in YAML's flow style.
    void routes(String routes) {
        reconfigure("routes: [" + routes + "]", declarations);
    }

    String agentUrl() {
        return "http://127.0.0.1:" + agentPort;
    }

    /// Like [#route], but `OPTIONS` needs no token.
    ///
    /// @return the URL of the listener
    String routeWithPreflights(String cluster) {
        var to = "target: {cluster: %s, service: http}".formatted(cluster);
        reconfigure(
                "routes: [{match: {method: [OPTIONS]}, token: not_required, %s}, {%s}]".formatted(to, to),
                declarations);
        return agentUrl();
    }

    /// Puts `yaml`, such as a `clusters` section, at the end of the configuration file.
    void declare(String yaml) {
        reconfigure(target, yaml);
    }

    /// Sends a request to the listener, as an Agent does, and returns its status.
    ///
    /// @param token empty for none
    int send(String path, String token) {
        var request = HttpRequest.newBuilder(URI.create(agentUrl() + path));
        return ConsoleApi.send(token.isEmpty() ? request : request.header("Authorization", "Bearer " + token))
                .statusCode();
    }

    String log() {
        return process.output();
    }

    /// Kills the gateway, and starts it again after `action`.
    void whileStopped(Runnable action) {
        process.kill();
        try {
            action.run();
        } finally {
            process = launch();
            awaitReady();
        }
    }

    /// During `action` the gateway's connections stay open and silent.
    void whileFrozen(Runnable action) {
        process.signal("STOP");
        try {
            action.run();
        } finally {
            process.signal("CONT");
        }
    }

    /// Deletes all Devices, clusters and Directors. The activity log stays.
    void clear() {
        reconfigure(NO_TARGET, "");
        for (var list : List.of("/devices", "/clusters", "/directors")) {
            api.items(list + "?limit=1000").forEach(item -> api.delete(list + "/" + item.getString("name")));
        }
    }

    @Override
    public void close() throws IOException {
        try (folder) {
            process.close();
            assertThat(process.output()).doesNotContain("ERROR", "SEVERE");
        }
    }

    private void reconfigure(String newTarget, String yaml) {
        if (newTarget.equals(target) && yaml.equals(declarations)) {
            return;
        }
        target = newTarget;
        declarations = yaml;
        reload();
    }

    /// @param line a key of `admin` with its value; empty for none
    void configureAdmin(String line) {
        moreAdminKeys = "\n  " + line;
        reload();
    }

    private void reload() {
        var before = api.get("/status").getJsonObject("configuration");
        writeConfiguration();
        api.await("/status", status -> !status.getJsonObject("configuration").equals(before));
        assertThat(api.get("/status").getJsonObject("configuration").getValue("reload_problem"))
                .isNull();
    }

    private void writeConfiguration() {
        var users = Stream.of(ConsoleUser.values())
                .map(user -> JsonObject.of(
                        "email", user.email(), "password_hash", PASSWORD_HASH, "permissions", user.permissions()))
                .toList();
        folder.write("gateway.yaml", """
                version: 1
                gateway: {name: %s}
                store: {%s}
                admin:
                  address: 127.0.0.1:%d
                  api_tokens: [{name: script, email: script@example.com, digest: "%s", permissions: %s}]
                  users: %s
                control: {address: "127.0.0.1:%d", advertise: localhost, tls: {cert_file: gateway.crt, key_file: gateway.key}}
                log: {access: {file: access.log}}
                listeners: [{name: agents, address: "127.0.0.1:%d", %s}, %s]
                %s""".formatted(
                        name,
                        store,
                        adminPort,
                        apiToken.digest(),
                        ConsoleUser.ADMIN.permissions(),
                        users + moreAdminKeys,
                        controlPort,
                        agentPort,
                        target,
                        moreListeners,
                        declarations));
    }

    private ChildJvm launch() {
        var file = folder.resolve("gateway.yaml").toString();
        return PackagedTree.startWithFlags(folder.resolve("gateway.log"), "-Xmx512m", "gateway", file);
    }

    private void awaitReady() {
        try {
            Eventually.holds("the gateway is ready", ConsoleApi.TIMEOUT, this::isReady);
        } catch (AssertionError failure) {
            process.close();
            throw new AssertionError(process.output(), failure);
        }
    }

    private boolean isReady() {
        assertThat(process.alive()).isTrue();
        try {
            return ConsoleApi.send(HttpRequest.newBuilder(URI.create(api.url() + "/readyz")))
                            .statusCode()
                    == 200;
        } catch (UncheckedIOException notListening) {
            return false;
        }
    }
}
