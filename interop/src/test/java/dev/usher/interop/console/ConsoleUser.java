package dev.usher.interop.console;

import dev.usher.gateway.core.model.Permission;
import java.util.List;
import java.util.stream.Stream;

/// The users of a [ConsoleGateway].
enum ConsoleUser {
    ADMIN("admin@example.com", ".*"),
    SECOND_ADMIN("second@example.com", ".*"),
    READER("reader@example.com", ".*_READ"),
    DIRECTOR_READER("directors@example.com", "DIRECTOR_READ");

    static final String PASSWORD = "correct horse battery";

    private final String email;
    private final String permissionPattern;

    ConsoleUser(String email, String permissionPattern) {
        this.email = email;
        this.permissionPattern = permissionPattern;
    }

    String email() {
        return email;
    }

    List<String> permissions() {
        return Stream.of(Permission.values())
                .map(Permission::name)
                .filter(name -> name.matches(permissionPattern))
                .toList();
    }
}
