package dev.usher.gateway.control.api.resource.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.api.StoredTestEstate;
import dev.usher.gateway.control.api.server.TestAdminServer;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TapApiIT {
    private final StoredTestEstate estate;
    private final TestAdminServer server;

    TapApiIT(@TempDir Path folder) throws Exception {
        estate = new StoredTestEstate(folder);
        server = new TestAdminServer(estate);
    }

    @AfterEach
    void close() throws Exception {
        server.close();
        estate.close();
    }

    @Test
    void aTapIsLoggedWithoutItsTextAndOnlyItsOwnerReadsIt() throws Exception {
        var tap = new JsonObject(
                call("all", "POST", "/taps?source=10.1.0.0/24&contains=private").body());
        var path = "/taps/" + tap.getString("id") + "/read";

        assertThat(call("all", "POST", path).statusCode()).isEqualTo(200);
        assertThat(call("only-TRAFFIC_TAP", "POST", path).body()).contains("tap_not_found");
        assertThat(call("all", "GET", "/activity").body())
                .contains("StartedTap", "10.1.0.0/24")
                .doesNotContain("private");
    }

    @Test
    void aFilterThatCanSelectNothingIsRefused() throws Exception {
        for (var key : List.of("source", "device", "listener", "token", "count", "seconds", "refused")) {
            assertThat(call("all", "POST", "/taps?" + key + "=wrong").body()).contains("bad_query", key + ": ");
        }
    }

    private HttpResponse<String> call(String token, String method, String path) throws Exception {
        return server.send(server.request(method, path, null).header("Authorization", "Bearer " + token));
    }
}
