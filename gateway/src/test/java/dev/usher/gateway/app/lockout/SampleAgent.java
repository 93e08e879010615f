package dev.usher.gateway.app.lockout;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.RawClient;
import java.io.IOException;
import java.time.Duration;

/// An Agent at an address of the loopback network.
///
/// @param token empty for none
record SampleAgent(String address, int port, String path, String token) {
    /// Sends one request on a new connection.
    boolean isServed() {
        try (var client = RawClient.connectFrom(address, port)) {
            var credential = token.isEmpty() ? "" : "Authorization: Bearer " + token + "\r\n";
            client.send("POST " + path + " HTTP/1.1\r\nHost: x\r\nConnection: close\r\n" + credential
                    + "Content-Length: 1\r\n\r\nx");
            return client.readToEnd().startsWith("HTTP/1.1 200");
        } catch (IOException _) {
            return false;
        }
    }

    void awaitServed() {
        Eventually.holds(address + " is served", Duration.ofMinutes(1), this::isServed);
    }
}
