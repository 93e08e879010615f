package dev.usher.gateway.estate.net.field;

import dev.usher.gateway.estate.net.field.FieldEvent.Kind;
import io.vertx.core.json.JsonObject;

/// Creates and disables the second cluster, a pool with one Director and two tenants. *Thread-safe.*
final class FieldNeighbour {
    static final String HOST = "host4";
    static final String CLUSTER = "/clusters/east";
    static final String FLOODING_TENANT = "shop";

    final String quietToken;
    final String floodingToken;

    private final FieldInstallation installation;

    /// Returns when both gateways have the cluster, its Devices and its tokens.
    FieldNeighbour(FieldInstallation installation) {
        this.installation = installation;
        installation.insist("POST", "/clusters", """
                {"name": "east", "type": "pool", "access": {"tokens": {"enabled": true}},
                 "health": {"service": "http", "path": "/health"},
                 "directors": [{"name": "%s", "address": "%s", "services": {"http": %d, "otlp": %d, "syslog": 5514}}]}
                """.formatted(
                        HOST, installation.address(HOST), FieldCollector.AGENTS_PORT, FieldCollector.OTLP_PORT));
        FieldSender.ofNeighbour().stream()
                .filter(sender -> sender.way().isSyslog())
                .forEach(device ->
                        installation.insist("POST", "/devices", """
                        {"name": "%s", "type": "firewall", "address": "%s", "cluster": "east"}
                        """.formatted(device.name(), device.address())));
        this.quietToken = createToken("office");
        this.floodingToken = createToken(FLOODING_TENANT);
        FieldInstallation.await(
                "the second cluster is healthy",
                () -> installation.gateways.stream().allMatch(FieldNeighbour::isHealthyAt));
    }

    private String createToken(String tenant) {
        return installation
                .insist(
                        "POST",
                        CLUSTER + "/tokens",
                        JsonObject.of("name", tenant).encode())
                .getString("value");
    }

    private static boolean isHealthyAt(FieldGateway gateway) {
        return gateway.get(CLUSTER).stream()
                .flatMap(cluster -> FieldInstallation.objects(cluster, "directors"))
                .anyMatch(director -> "healthy".equals(director.getString("state")));
    }

    /// The event has the cluster's Director as its target, and ends when both gateways use that Director again.
    void disable(long millis, FieldHistory history) {
        long from = FieldClock.now();
        installation.insist("POST", CLUSTER + "/disable", "{}");
        FieldClock.pass(millis);
        installation.insist("POST", CLUSTER + "/enable", "{}");
        FieldInstallation.await(
                "the second cluster is healthy again",
                () -> installation.gateways.stream().allMatch(FieldNeighbour::isHealthyAt));
        history.add(Kind.NEIGHBOUR_DISABLED, HOST, "", from);
    }
}
