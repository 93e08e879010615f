package dev.usher.gateway.control.api.server;

import dev.usher.foundation.configreader.ConfigReader;
import dev.usher.gateway.control.api.operation.ApiCaller;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/// Checks scrapes against the token in `metrics.token_file`. It reads the file each time, as Prometheus does,
/// so that both follow a replaced Kubernetes Secret without a restart. *Immutable.*
record ScrapeToken(Path file) {

    private static final int FILE_BYTES_MAX = 4096;

    /// Throws a problem with the status 401 unless the header `authorization` has the token. Blocks.
    void check(@Nullable String authorization) {
        if (authorization == null
                || !authorization.regionMatches(true, 0, ApiCaller.BEARER, 0, ApiCaller.BEARER.length())) {
            throw ApiCallerAuthenticator.unauthorized(
                    "token_missing",
                    "Send the token of metrics.token_file as \"Authorization: Bearer <token>\".",
                    ApiCallerAuthenticator.CHALLENGE);
        }
        var expected = read();
        var sent = ApiCaller.bearerToken(authorization).getBytes(StandardCharsets.UTF_8);
        if (expected.length == 0 || !MessageDigest.isEqual(sent, expected)) {
            throw ApiCallerAuthenticator.unauthorized(
                    "token_unknown",
                    "The token is unknown (expected: that of metrics.token_file, which the gateway must be able to read).",
                    ApiCallerAuthenticator.CHALLENGE);
        }
    }

    /// Returns the token, or no bytes if the file cannot be read.
    private byte[] read() {
        try (var in = Files.newInputStream(file)) {
            var text = new StringWriter();
            ConfigReader.decode(new ByteArrayInputStream(in.readNBytes(FILE_BYTES_MAX)))
                    .transferTo(text);
            return text.toString().strip().getBytes(StandardCharsets.UTF_8);
        } catch (IOException _) {
            return new byte[0];
        }
    }
}
