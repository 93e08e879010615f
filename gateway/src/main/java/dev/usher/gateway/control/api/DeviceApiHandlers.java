package dev.usher.gateway.control.api;

import static dev.usher.gateway.control.api.ApiOperation.delete;
import static dev.usher.gateway.control.api.ApiOperation.get;
import static dev.usher.gateway.control.api.ApiOperation.patch;
import static dev.usher.gateway.control.api.ApiOperation.post;
import static dev.usher.gateway.core.model.Permission.DEVICE_CREATE;
import static dev.usher.gateway.core.model.Permission.DEVICE_DELETE;
import static dev.usher.gateway.core.model.Permission.DEVICE_READ;
import static dev.usher.gateway.core.model.Permission.DEVICE_UPDATE;

import dev.usher.gateway.control.api.ApiResponse.JsonResponse;
import dev.usher.gateway.control.api.ApiResponse.Problem;
import dev.usher.gateway.control.api.InventoryReader.InventoryView;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.cluster.DeviceEditor;
import dev.usher.gateway.control.store.DeviceRow;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// API handlers that list, show, create, change and delete Devices. *Thread-safe.*
final class DeviceApiHandlers {

    private static final String DEVICES = "/devices";
    private static final String DEVICE = DEVICES + "/{name}";
    private static final String DIRECTOR = "director";

    private final InventoryReader inventoryReader;
    private final StoreApiHandlerFactory storeHandlers;

    DeviceApiHandlers(InventoryReader inventoryReader, StoreApiHandlerFactory storeHandlers) {
        this.inventoryReader = inventoryReader;
        this.storeHandlers = storeHandlers;
    }

    /// Starts a change of one Device.
    private interface Change {
        CompletableFuture<ChangeResult<DeviceRow>> begin(DeviceEditor devices, ApiRequest request);
    }

    List<ApiOperation> operations() {
        var read = OperationAccessRule.of(DEVICE_READ);
        return List.of(
                get(DEVICES, read, inventoryReader.readHandler(DeviceApiHandlers::list))
                        .withQuery(
                                ApiListFilter.SEARCH,
                                ApiListFilter.CLUSTER,
                                DIRECTOR,
                                CursorPagination.CURSOR,
                                CursorPagination.LIMIT),
                post(
                                DEVICES,
                                OperationAccessRule.of(DEVICE_CREATE),
                                change(DeviceApiHandlers::create, DeviceApiHandlers::created))
                        .withDryRun(),
                get(DEVICE, read, inventoryReader.readHandler(DeviceApiHandlers::show)),
                patch(
                                DEVICE,
                                OperationAccessRule.of(DEVICE_UPDATE),
                                change(DeviceApiHandlers::update, (_, row) -> toResponse(row)))
                        .withIfMatch()
                        .withDryRun(),
                delete(
                                DEVICE,
                                OperationAccessRule.of(DEVICE_DELETE),
                                change(DeviceApiHandlers::remove, (_, _) -> JsonResponse.noContent()))
                        .withIfMatch()
                        .withDryRun());
    }

    private static Problem notFound(ApiRequest request) {
        return new Problem(404, "device_not_found", request.pathName() + " (expected: the name of a Device)");
    }

    private static ApiResponse list(ApiRequest request, InventoryView view) {
        var filter = ApiListFilter.of(request);
        var director = request.query(DIRECTOR);
        var devices = devicesOf(request.query(ApiListFilter.CLUSTER), view).stream()
                .filter(device -> director == null
                        || (device.director() != null
                                && device.director().value().equals(director)))
                .filter(device -> filter.matches(device.name(), true, true))
                .toList();
        return JsonResponse.ok(
                CursorPagination.of(request).sortedPage(devices, DeviceRow::name, DeviceApiHandlers::json));
    }

    /// Those that block the deletion of a cluster; all without a name.
    private static List<DeviceRow> devicesOf(@Nullable String clusterName, InventoryView view) {
        if (clusterName == null) {
            return view.copy().devices();
        }
        var cluster = view.inventory().cluster(clusterName);
        return cluster == null ? List.of() : view.context().assignedDevices(cluster.row());
    }

    private static ApiResponse show(ApiRequest request, InventoryView view) {
        return view.copy().devices().stream()
                .filter(device -> device.name().equals(request.pathName()))
                .findFirst()
                .<ApiResponse>map(DeviceApiHandlers::toResponse)
                .orElseGet(() -> notFound(request));
    }

    private ApiOperation.RequestHandler change(
            Change change, ChangeResponseMapper.SuccessResponse<DeviceRow> successResponse) {
        return storeHandlers.changeHandler(
                (storeDependencies, request) -> change.begin(storeDependencies.devices(), request),
                DeviceApiHandlers::notFound,
                successResponse);
    }

    private static CompletableFuture<ChangeResult<DeviceRow>> create(DeviceEditor devices, ApiRequest request) {
        return devices.create(request.author(), request.bodyText(), request.dryRun());
    }

    private static CompletableFuture<ChangeResult<DeviceRow>> update(DeviceEditor devices, ApiRequest request) {
        return devices.update(
                request.author(), request.pathName(), request.expectedRevision(), request.bodyText(), request.dryRun());
    }

    private static CompletableFuture<ChangeResult<DeviceRow>> remove(DeviceEditor devices, ApiRequest request) {
        return devices.delete(request.author(), request.pathName(), request.expectedRevision(), request.dryRun());
    }

    private static JsonResponse created(ApiRequest request, DeviceRow row) {
        return new JsonResponse(201, json(row))
                .withHeader("ETag", IfMatchRevision.etag(row.revision()))
                .withHeader("Location", AdminRouter.API_PREFIX + DEVICES + "/" + row.name());
    }

    private static JsonResponse toResponse(DeviceRow row) {
        return JsonResponse.ok(json(row)).withHeader("ETag", IfMatchRevision.etag(row.revision()));
    }

    static JsonObject json(DeviceRow row) {
        var director = row.director();
        var cluster = row.cluster();
        return new JsonObject()
                .put("name", row.name())
                .put("type", row.type())
                .put("address", row.address())
                .put("director", director == null ? null : director.value())
                .put("cluster", cluster == null ? null : cluster.value())
                .put("revision", row.revision())
                .put("created_at", ClusterStatusJsonWriter.isoTime(row.createdEpochMillis()));
    }
}
