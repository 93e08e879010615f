package dev.usher.gateway.control.api;

import static dev.usher.gateway.control.api.ApiOperation.delete;
import static dev.usher.gateway.control.api.ApiOperation.get;
import static dev.usher.gateway.control.api.ApiOperation.immediate;
import static dev.usher.gateway.control.api.ApiOperation.post;
import static dev.usher.gateway.core.model.Permission.CLUSTER_UPDATE;
import static dev.usher.gateway.core.model.Permission.DIRECTOR_UPDATE;

import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;

/// Lists all operations of the management API. The router and the tests of permissions and documentation
/// use it.
final class ApiOperationTable {

    private ApiOperationTable() {}

    static List<ApiOperation> all(Vertx vertx, AdminApiDependencies dependencies) {
        var inventoryReader = new InventoryReader(vertx, dependencies);
        var storeHandlers = new StoreApiHandlerFactory(vertx, dependencies.storeDependencies());
        var operations = new ArrayList<>(gatewayOperations(vertx, dependencies));
        operations.addAll(new ClusterApiHandlers(inventoryReader, storeHandlers).operations());
        operations.addAll(new DirectorApiHandlers(
                        inventoryReader,
                        storeHandlers,
                        () -> dependencies.controlChannel().get() != null,
                        () -> SidecarSetup.read(dependencies))
                .operations());
        operations.addAll(
                new TokenApiHandlers(inventoryReader, storeHandlers, dependencies.storeDependencies()).operations());
        operations.addAll(new TrafficApiHandlers(inventoryReader, dependencies).operations());
        operations.addAll(new RolloutApiHandlers(storeHandlers).operations());
        operations.addAll(new DeviceApiHandlers(inventoryReader, storeHandlers).operations());
        operations.add(new DeviceAccountApiHandler(inventoryReader, dependencies).operation());
        operations.add(new ExplainApiHandler(vertx, inventoryReader, dependencies).operation());
        operations.addAll(new ActivityLogApiHandlers(storeHandlers).operations());
        return List.copyOf(operations);
    }

    /// Operations on this gateway, login sessions and drains.
    private static List<ApiOperation> gatewayOperations(Vertx vertx, AdminApiDependencies dependencies) {
        var drainHandlers = new DrainApiHandlers(vertx, dependencies);
        var loginHandlers =
                new LoginApiHandlers(vertx, dependencies.authentication().logins());
        var eventStream = new EventStreamApiHandler(vertx, dependencies.events(), dependencies.authentication());
        return List.of(
                post("/sessions", OperationAccessRule.ANONYMOUS, loginHandlers::login)
                        .withBodyMax(LoginRequestBody.BODY_BYTES_MAX),
                get("/sessions/current", OperationAccessRule.ANY_USER, immediate(loginHandlers::current)),
                delete("/sessions/current", OperationAccessRule.ANY_USER, loginHandlers::logout),
                get("/status", OperationAccessRule.ANY_USER, drainHandlers::status),
                get("/openapi.yaml", OperationAccessRule.ANY_USER, immediate(_ -> OpenApiYaml.RESPONSE)),
                get("/events", OperationAccessRule.ANY_USER, immediate(eventStream::subscribe))
                        .withQuery(EventStreamApiHandler.TICKS),
                post(
                                "/clusters/{name}/rebalance",
                                OperationAccessRule.of(CLUSTER_UPDATE),
                                new RebalanceApiHandler(vertx, dependencies)::rebalance)
                        .withDryRun(),
                post("/directors/{name}/drain", OperationAccessRule.of(DIRECTOR_UPDATE), drainHandlers::drain)
                        .withDryRun(),
                post("/directors/{name}/undrain", OperationAccessRule.of(DIRECTOR_UPDATE), drainHandlers::undrain)
                        .withDryRun());
    }
}
