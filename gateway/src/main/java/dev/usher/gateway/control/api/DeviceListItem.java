package dev.usher.gateway.control.api;

import dev.usher.gateway.control.store.DeviceRow;
import dev.usher.gateway.core.status.DeviceStatus;
import dev.usher.gateway.core.status.ListenerDevices;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// One row of the list of Device accounts: an account, a registered Device, or both if they have the same address.
/// *Immutable.*
///
/// @param device null for a source address that no Device has
/// @param account null for a Device that has sent nothing to this gateway
record DeviceListItem(@Nullable DeviceRow device, @Nullable DeviceStatus account) {

    static final String ACTIVE = "active";
    static final String SILENT = "silent";
    static final String NOT_SEEN = "not_seen";

    /// An item for each account, and one for each Device without any.
    static List<DeviceListItem> join(List<DeviceRow> devices, List<ListenerDevices> listeners) {
        var byAddress = new HashMap<String, DeviceRow>();
        devices.stream().filter(row -> row.address() != null).forEach(row -> byAddress.put(row.address(), row));
        var items = new ArrayList<DeviceListItem>();
        var seen = new HashSet<String>();
        for (var listener : listeners) {
            for (var account : listener.devices()) {
                var address = account.source().toString();
                seen.add(address);
                items.add(new DeviceListItem(byAddress.get(address), account));
            }
        }
        devices.stream()
                .filter(row -> !seen.contains(row.address()))
                .forEach(row -> items.add(new DeviceListItem(row, null)));
        return items;
    }

    String state() {
        return account == null ? NOT_SEEN : account.silent() ? SILENT : ACTIVE;
    }

    /// Empty without a registered Device.
    String name() {
        return device == null ? "" : device.name();
    }

    /// Empty if it is not known.
    String address() {
        return account != null
                ? account.source().toString()
                : device == null ? "" : Objects.toString(device.address(), "");
    }

    /// Empty without an account.
    String listener() {
        return account == null ? "" : account.listener().value();
    }

    /// Whether it is assigned to this cluster, or sends to it.
    boolean hasCluster(String name) {
        return (device != null
                        && device.cluster() != null
                        && device.cluster().value().equals(name))
                || (account != null
                        && account.cluster() != null
                        && account.cluster().value().equals(name));
    }

    /// Whether it is assigned to this Director, or sends to it.
    boolean hasDirector(String name) {
        return (device != null
                        && device.director() != null
                        && device.director().value().equals(name))
                || (account != null
                        && account.director() != null
                        && account.director().value().equals(name));
    }

    /// Orders silent ones first; then Devices by name; then other sources by the number of their address.
    String sortKey() {
        var identity = device == null && account != null
                ? "1" + HexFormat.of().toHexDigits(account.source().high())
                        + HexFormat.of().toHexDigits(account.source().low())
                : "0" + name();
        return (state().equals(SILENT) ? "0" : "1") + identity + " " + listener();
    }

    JsonObject json() {
        var json = device != null
                ? DeviceApiHandlers.json(device)
                : new JsonObject()
                        .putNull("name")
                        .putNull("type")
                        .put("address", address())
                        .putNull("director")
                        .putNull("cluster");
        return json.put("id", (device == null ? address() : name()) + (account == null ? "" : "/" + listener()))
                .put("state", state())
                .put("account", account == null ? null : json(account));
    }

    private static JsonObject json(DeviceStatus account) {
        var usualGap = account.usualGap();
        return new JsonObject()
                .put("listener", account.listener().value())
                .put(
                        "cluster",
                        account.cluster() == null ? null : account.cluster().value())
                .put(
                        "director",
                        account.director() == null ? null : account.director().value())
                .put("bytes", account.bytes())
                .put("messages", account.messages())
                .put("connections", account.connections())
                .put("last_seen_at", ClusterStatusJsonWriter.isoTime(account.lastSeenEpochMillis()))
                .put("usual_gap_ms", usualGap == null ? null : usualGap.toMillis());
    }
}
