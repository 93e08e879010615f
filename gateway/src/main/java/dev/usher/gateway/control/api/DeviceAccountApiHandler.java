package dev.usher.gateway.control.api;

import dev.usher.gateway.control.api.ApiResponse.JsonResponse;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.status.ListenerDevices;
import java.util.List;
import java.util.function.Predicate;

/// Lists what each source address has sent to this gateway, together with the registered Devices. *Thread-safe.*
record DeviceAccountApiHandler(InventoryReader reader, AdminApiDependencies dependencies) {

    private static final String STATE = "state";
    private static final String DEVICE = "device";
    private static final String LISTENER = "listener";
    private static final String DIRECTOR = "director";
    private static final List<String> STATES =
            List.of(DeviceListItem.ACTIVE, DeviceListItem.SILENT, DeviceListItem.NOT_SEEN);

    ApiOperation operation() {
        return ApiOperation.get(
                        "/device-accounts",
                        OperationAccessRule.of(Permission.DEVICE_READ),
                        reader.readHandler(this::list))
                .withQuery(
                        ApiListFilter.SEARCH,
                        STATE,
                        DEVICE,
                        LISTENER,
                        ApiListFilter.CLUSTER,
                        DIRECTOR,
                        CursorPagination.CURSOR,
                        CursorPagination.LIMIT);
    }

    private ApiResponse list(ApiRequest request, InventoryReader.InventoryView view) {
        var filter = filter(request);
        var listeners = dependencies.devices().get();
        var items = DeviceListItem.join(view.copy().devices(), listeners).stream()
                .filter(filter)
                .toList();
        return JsonResponse.ok(CursorPagination.of(request)
                .sortedPage(items, DeviceListItem::sortKey, DeviceListItem::json)
                .put("gateway", dependencies.gatewayInfo().name())
                .put(
                        "silent",
                        items.stream()
                                .filter(item -> item.state().equals(DeviceListItem.SILENT))
                                .count())
                .put(
                        "not_tracked",
                        listeners.stream()
                                .mapToLong(ListenerDevices::notTracked)
                                .sum())
                .put(
                        "replaced",
                        listeners.stream().mapToLong(ListenerDevices::replaced).sum()));
    }

    private static Predicate<DeviceListItem> filter(ApiRequest request) {
        var search = ApiListFilter.of(request);
        var state = request.query(STATE);
        if (state != null && !STATES.contains(state)) {
            throw new CursorPagination.InvalidQueryParameter(
                    "state: " + state + " (expected: active, silent or not_seen)");
        }
        var device = request.query(DEVICE);
        var listener = request.query(LISTENER);
        var cluster = request.query(ApiListFilter.CLUSTER);
        var director = request.query(DIRECTOR);
        return item -> (state == null || item.state().equals(state))
                && (device == null || item.name().equals(device))
                && (listener == null || item.listener().equals(listener))
                && (cluster == null || item.hasCluster(cluster))
                && (director == null || item.hasDirector(director))
                && (search.matches(item.name(), true, true) || search.matches(item.address(), true, true));
    }
}
