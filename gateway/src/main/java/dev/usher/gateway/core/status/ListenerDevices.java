package dev.usher.gateway.core.status;

import dev.usher.gateway.core.model.ListenerName;
import java.util.List;

/// The Devices that have sent to one listener of this gateway. *Immutable.*
///
/// @param notTracked connections and sessions that got no account, as the listener had no room for one
/// @param replaced accounts that were given up to make room
public record ListenerDevices(ListenerName listener, List<DeviceStatus> devices, long notTracked, long replaced) {

    public ListenerDevices {
        devices = List.copyOf(devices);
    }
}
