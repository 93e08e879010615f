package dev.usher.gateway.control.store.sql;

import java.util.Optional;

/// Shortens a database driver's error message to one line for API responses. The result contains no passwords.
final class DatabaseErrorText {

    private static final int CHARACTERS_MAX = 300;

    private DatabaseErrorText() {}

    static String of(Throwable problem) {
        var message = Optional.ofNullable(problem.getMessage())
                .orElse(problem.getClass().getSimpleName());
        var first = message.lines().findFirst().orElse(message).strip();
        var line = first.endsWith(".") ? first.substring(0, first.length() - 1) : first;
        if (line.equals("The connection attempt failed") && problem.getCause() != null) {
            line += ": " + of(problem.getCause());
        }
        if (line.contains("password authentication failed")) {
            line += " (expected: that user's password as store.password, or percent-encoded in store.url)";
        }
        // For any other failure of a handshake, the driver's message names the file or the fault.
        var tls = StoreTlsFailure.in(line);
        if (tls != null && tls != StoreTlsFailure.HANDSHAKE) {
            return tls.text();
        }
        return line.length() <= CHARACTERS_MAX ? line : line.substring(0, CHARACTERS_MAX);
    }
}
