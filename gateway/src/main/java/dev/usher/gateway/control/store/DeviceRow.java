package dev.usher.gateway.control.store;

import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import org.jspecify.annotations.Nullable;

/// A Device: an appliance that sends telemetry, such as a firewall or a switch.
///
/// @param type free text of the operator, such as `firewall`
/// @param address the source address of its data, as `IpAddress` writes it; null if it is not known
/// @param director the Director to which it is assigned; null for none
/// @param cluster the cluster to which it is assigned; null for none, and if it has a Director
/// @param revision increases by one with each change
public record DeviceRow(
        String name,
        String type,
        @Nullable String address,
        @Nullable DirectorName director,
        @Nullable ClusterName cluster,
        long revision,
        long createdEpochMillis) {}
