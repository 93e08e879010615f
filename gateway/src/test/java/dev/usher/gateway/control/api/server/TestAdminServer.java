package dev.usher.gateway.control.api.server;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.control.api.AdminApiDependencies;
import dev.usher.gateway.control.api.GatewayInfo;
import dev.usher.gateway.control.api.SampleDeviceAccounts;
import dev.usher.gateway.control.api.StoredTestEstate;
import dev.usher.gateway.control.api.StubDataPlane;
import dev.usher.gateway.control.api.TestApiDependencies;
import dev.usher.gateway.control.api.events.EventBroadcaster;
import dev.usher.gateway.control.api.operation.ApiOperation;
import dev.usher.gateway.control.api.operation.IfMatchRevision;
import dev.usher.gateway.control.authentication.ApiTokenAuthenticator;
import dev.usher.gateway.control.authentication.AuthenticationDependencies;
import dev.usher.gateway.control.authentication.InMemoryLoginSessions;
import dev.usher.gateway.control.authentication.LoginAuthenticator;
import dev.usher.gateway.control.authentication.TestOperators;
import dev.usher.gateway.control.cluster.ClusterFixtures;
import dev.usher.gateway.control.cluster.ClusterStateTracker;
import dev.usher.gateway.control.incident.IncidentLog;
import dev.usher.gateway.core.config.process.ApiTokenSettings;
import dev.usher.gateway.core.config.process.LoginSessionSettings;
import dev.usher.gateway.core.config.shared.CertificateFileSettings;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.net.IpRange;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import dev.usher.gateway.testkit.TestCertificates;
import io.vertx.core.Vertx;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Admin server with users, and with API tokens that are named after their permissions: `all`, `none`, and
/// for each permission `only-…` and `without-…`.
public final class TestAdminServer {

    public final FakeTicker time = new FakeTicker();
    public final Vertx vertx = Vertx.vertx();

    private final HttpClient client = HttpClient.newHttpClient();
    private final LoginAuthenticator logins;
    final AdminApiDependencies dependencies;
    private final AdminServer server;

    /// Without a store.
    public TestAdminServer() throws Exception {
        this(null);
    }

    /// @param estate null for a gateway without a store
    public TestAdminServer(@Nullable StoredTestEstate estate) throws Exception {
        this(estate, null);
    }

    /// @param tls null for plain HTTP, which the requests of this class use
    public TestAdminServer(@Nullable StoredTestEstate estate, @Nullable CertificateFileSettings tls) throws Exception {
        var timeouts = new LoginSessionSettings(Duration.ofMinutes(30), Duration.ofHours(12));
        logins = new LoginAuthenticator(TestOperators.accounts(), new InMemoryLoginSessions(timeouts, time));
        var trustedProxies = IpAllowList.of(List.of(IpRange.parse("127.0.0.1")));
        var base = TestApiDependencies.of(
                new GatewayInfo("edge-1", "0.1.0", time.epochMillis()),
                new ClusterStateTracker(List.of(ClusterFixtures.cluster(3)), time),
                new SnapshotHolder(),
                new StubDataPlane(),
                new AuthenticationDependencies(new ApiTokenAuthenticator(apiTokens()), logins, trustedProxies),
                estate == null ? null : estate.storeDependencies(),
                () -> estate == null ? ClusterFixtures.declared(3) : estate.declarations(),
                () -> "usher_build_info 1\n",
                List.of(),
                time);
        dependencies = TestApiDependencies.withDevices(base, SampleDeviceAccounts::all);
        server = AdminServer.deploy(
                        vertx,
                        new AdminServerBinding("127.0.0.1", 0, tls == null ? null : () -> TestCertificates.read(tls)),
                        null,
                        dependencies)
                .await(60, TimeUnit.SECONDS);
    }

    public List<ApiOperation> operations() {
        return ApiOperationTable.all(vertx, dependencies);
    }

    public LoginAuthenticator logins() {
        return logins;
    }

    public AdminServer adminServer() {
        return server;
    }

    public int port() {
        return server.port();
    }

    public HttpRequest.Builder request(String method, String path, @Nullable String body) {
        var publisher = body == null ? HttpRequest.BodyPublishers.noBody() : HttpRequest.BodyPublishers.ofString(body);
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port() + "/api/v1" + path))
                .timeout(Duration.ofSeconds(60))
                .method(method, publisher);
        return body == null ? request : request.header("Content-Type", "application/json");
    }

    /// Sends a request with the API token `token`.
    public HttpResponse<String> call(String method, String path, String token, @Nullable String body) throws Exception {
        return send(request(method, path, body).header("Authorization", "Bearer " + token));
    }

    /// Sends a request with all permissions and `If-Match`.
    public HttpResponse<String> callWithRevision(long revision, String method, String path, @Nullable String body)
            throws Exception {
        return send(request(method, path, body)
                .header("Authorization", "Bearer all")
                .header("If-Match", IfMatchRevision.etag(revision)));
    }

    public HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return client.send(request.build(), BodyHandlers.ofString());
    }

    /// The lines of the response as they arrive.
    public HttpResponse<Stream<String>> open(HttpRequest.Builder request) throws Exception {
        return client.send(request.build(), BodyHandlers.ofLines());
    }

    /// Only the status: the body may be endless.
    public int status(HttpRequest.Builder request) throws Exception {
        var response = client.send(request.build(), BodyHandlers.ofInputStream());
        response.body().close();
        return response.statusCode();
    }

    public ClusterStateTracker clusterStates() {
        return dependencies.clusterStates();
    }

    public IncidentLog incidents() {
        return dependencies.incidents();
    }

    public EventBroadcaster events() {
        return dependencies.events();
    }

    public void close() throws Exception {
        client.shutdownNow();
        client.close();
        logins.close();
        vertx.close().await(60, TimeUnit.SECONDS);
    }

    private static List<ApiTokenSettings> apiTokens() {
        var apiTokens = new ArrayList<ApiTokenSettings>();
        for (var permission : Permission.values()) {
            apiTokens.add(TestOperators.apiToken("only-" + permission, EnumSet.of(permission)));
            var others = EnumSet.complementOf(EnumSet.of(permission));
            apiTokens.add(TestOperators.apiToken("without-" + permission, others));
        }
        apiTokens.add(TestOperators.apiToken("all", Set.of(Permission.values())));
        apiTokens.add(TestOperators.apiToken("none", Set.of()));
        return apiTokens;
    }
}
