package dev.usher.gateway.control.store.sql;

import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Why a PostgreSQL server could not be verified, with the edit that mends it.
///
/// The texts name neither the server nor a file, so the status may show them to every operator. The driver has no
/// error codes for these failures, so they are recognised by its messages.
enum StoreTlsFailure {
    NO_TLS(
            "The server does not support SSL",
            "the server offers no TLS (expected: TLS at the server, or sslmode=disable and no sslrootcert in"
                    + " store.url)"),
    UNKNOWN_AUTHORITY(
            "PKIX path (building failed|validation failed.*(signature check failed|does not chain))",
            "the server's certificate is from an unknown authority (expected: that authority's certificate as"
                    + " sslrootcert in store.url)"),
    OTHER_NAME(
            "could not be verified by hostnameverifier",
            "the server's name could not be verified (expected: a host in store.url that its certificate names, or"
                    + " sslmode=verify-ca with sslrootcert)"),
    HANDSHAKE(
            "SSL error: ",
            "the TLS handshake has failed (expected: a valid certificate at the server, and usable files as"
                    + " sslrootcert, sslcert and sslkey in store.url)");

    private final Pattern driverText;
    private final String text;

    StoreTlsFailure(String driverText, String text) {
        this.driverText = Pattern.compile(driverText);
        this.text = text;
    }

    /// Returns the failure that `problem` reports; null if it is about something else. The problem of a URL with
    /// several hosts has those of the hosts as suppressed exceptions, and the first failure among them counts.
    static @Nullable StoreTlsFailure of(Throwable problem) {
        for (var ofHost : problem.getSuppressed()) {
            var failure = of(ofHost);
            if (failure != null) {
                return failure;
            }
        }
        return in(Objects.requireNonNullElse(problem.getMessage(), ""));
    }

    /// Returns the failure that a message of the driver reports; null if it is about something else.
    static @Nullable StoreTlsFailure in(String message) {
        for (var failure : values()) {
            if (failure.driverText.matcher(message).find()) {
                return failure;
            }
        }
        return null;
    }

    String text() {
        return text;
    }
}
