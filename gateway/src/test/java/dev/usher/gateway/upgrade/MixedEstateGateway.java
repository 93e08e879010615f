package dev.usher.gateway.upgrade;

import dev.usher.gateway.core.model.TokenValue;
import dev.usher.gateway.testkit.AdminApi;
import dev.usher.gateway.testkit.LocalPorts;

/// The name and the ports of one gateway of a [MixedSidecarEstate], which all its processes keep.
record MixedEstateGateway(String name, int adminPort, int controlPort, int httpPort, int syslogPort, AdminApi api) {

    static MixedEstateGateway named(String name, LocalPorts ports, TokenValue apiToken) {
        int adminPort = ports.findFree();
        var api = new AdminApi(adminPort, apiToken.reveal());
        return new MixedEstateGateway(name, adminPort, ports.findFree(), ports.findFree(), ports.findFree(), api);
    }
}
