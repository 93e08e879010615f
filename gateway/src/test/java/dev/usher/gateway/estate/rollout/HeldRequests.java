package dev.usher.gateway.estate.rollout;

import static org.assertj.core.api.Assertions.assertThatCode;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;

/// Requests whose responses a Director does not end until it is told to, so that its drain cannot finish.
/// *Confined to the test's thread.*
final class HeldRequests implements AutoCloseable {
    private record Held(DirectorMachine machine, RestartableGateway gateway, long startNanos, InputStream body) {}

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<Held> requests = new ArrayList<>();
    private final String cluster;

    HeldRequests(String cluster) {
        this.cluster = cluster;
    }

    /// Sends requests through the gateway until one has reached this Director.
    void hold(DirectorMachine machine, RestartableGateway gateway) {
        machine.setHoldsRequests(true);
        long start = Ticker.system().nanos();
        var uri = URI.create("http://127.0.0.1:" + gateway.port(cluster) + "/hold?" + machine.name());
        var request = HttpRequest.newBuilder(uri).timeout(RolloutEstate.LIMIT).build();
        Eventually.holds(machine.name() + " holds a request of " + gateway.name(), RolloutEstate.LIMIT, () -> {
            var response = http.sendAsync(request, BodyHandlers.ofInputStream()).join();
            return response.statusCode() == 200 && requests.add(new Held(machine, gateway, start, response.body()));
        });
    }

    /// Lets the Director end its responses, and fails if one was cut.
    void release(DirectorMachine machine) {
        machine.setHoldsRequests(false);
        for (var held : requests) {
            if (held.machine.equals(machine) && held.gateway.wasUpSince(held.startNanos)) {
                assertThatCode(held.body::readAllBytes)
                        .as("the response of %s through %s", machine.name(), held.gateway.name())
                        .doesNotThrowAnyException();
            }
        }
        requests.removeIf(held -> held.machine.equals(machine));
    }

    @Override
    public void close() {
        requests.forEach(held -> held.machine.setHoldsRequests(false));
        http.shutdownNow();
    }
}
