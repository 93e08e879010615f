package dev.usher.interop.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FreePorts;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/// The wizard adapts to the listeners and to the other gateways.
class PoolWizardIT extends BrowserTestCase {

    @Test
    void itBeginsWithAPoolAsksForThePortsOfTheListenersAndOffersTls() throws IOException {
        int port = FreePorts.reserveConsecutive(6);
        var listeners = """
                {name: secure, address: '127.0.0.1:%d', target: {cluster_of: token, service: http}, \
                tls: {certificates: [{cert_file: gateway.crt, key_file: gateway.key}]}}, \
                {name: devices, protocol: syslog, address: '127.0.0.1:%d', token: not_required, \
                target: {cluster_of: device, service: syslog}}""".formatted(port, port + 1);
        try (var own = new ConsoleGateway(listeners)) {
            own.routes("{target: {cluster_of: token, service: http}}");
            var form = new FormPage(open(login(own, ConsoleUser.ADMIN), "/clusters/new"));

            var addresses = "http://127.0.0.1:%d/otlp\nhttp://127.0.0.1:%d/otlp".formatted(port + 3, port + 2);
            form.fill("Cluster name", "both", "Addresses", addresses, "Port for syslog", "1 2 3");
            form.assertDescribed("Service", "The listeners agents and secure need it");
            form.assertDescribed("Port for syslog", "The listener devices needs it");
            assertUsableAndSave(form.page(), "wizard-ports");
            form.click("Next");
            form.assertError("Port for syslog", "or 2 ports");
            form.fill("Port for syslog", "70000");
            form.click("Next");
            form.assertError("Port for syslog", "65535");
            form.fill("Port for syslog", (port + 5) + ", " + (port + 4));
            finish(form);

            form.assertShows("endpoint: https://localhost:" + port);
            assertThat(form.page().locator("main")).not().containsText("takes no");
            var pool = own.api().get("/clusters/both");
            assertThat(pool.getJsonArray("directors"))
                    .map(each -> ((JsonObject) each).getJsonObject("services"))
                    .containsExactly(
                            JsonObject.of("http", port + 3, "syslog", port + 5),
                            JsonObject.of("http", port + 2, "syslog", port + 4));
            assertThat(pool.getJsonObject("services").getJsonObject("http").getString("path_prefix"))
                    .isEqualTo("/otlp");
            assertThat(pool.getJsonObject("balancing").getBoolean("fair_share")).isTrue();
            form.page().close();
        }
    }

    private static void finish(FormPage form) {
        form.click("Next");
        assertThat(form.field("Check")).isVisible();
        form.click("Next");
        form.click("Create pool");
        form.click("I have saved it");
    }
}
