package dev.usher.gateway.app;

import dev.usher.foundation.files.DurableFile;
import dev.usher.gateway.app.cli.base.Terminal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// Hands the first user's password to the operator: on a terminal if there is one, and otherwise in a file that
/// only the gateway's Unix user can read. The output of a service goes to a log, which more people read.
///
/// @param folder the folder that gets the file
record FirstPasswordOutput(Terminal terminal, Path folder) {

    private static final String FILE = "first-user.password";

    void handOut(String email, String password) {
        var line = terminal.console() == null ? save(password) : "Password, shown this once: " + password;
        terminal.out().println("First user: " + email + ", valid until admin.users has a user");
        terminal.out().println(line);
        terminal.out().flush();
    }

    /// Writes the file, and returns the line that tells the operator the result.
    private String save(String password) {
        var file = new DurableFile(folder.resolve(FILE));
        try {
            Files.createDirectories(folder);
            file.write((password + "\n").getBytes(StandardCharsets.UTF_8));
            return "Password: in the file " + file.path();
        } catch (IOException _) {
            return "Password: not saved in " + file.path() + " (expected: a folder in which the gateway can write)."
                    + " To log in, add a user to admin.users.";
        }
    }
}
