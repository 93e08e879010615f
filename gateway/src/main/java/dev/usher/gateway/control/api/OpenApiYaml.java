package dev.usher.gateway.control.api;

import dev.usher.gateway.control.api.operation.ApiResponse;
import dev.usher.gateway.control.api.operation.ApiResponse.TextResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;

/// `openapi.yaml`, the description of the management API, loaded once as a response.
public final class OpenApiYaml {

    public static final ApiResponse RESPONSE = new TextResponse(200, "application/yaml", read(), Map.of());

    private OpenApiYaml() {}

    private static String read() {
        try (var in = OpenApiYaml.class.getResourceAsStream("openapi.yaml")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
