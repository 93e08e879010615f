package dev.usher.gateway.app.quickstart;

import dev.usher.gateway.core.model.TokenValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;

/// Gives the tests of other packages the gateway's file that `usher quickstart` writes.
public final class QuickstartFile {
    private QuickstartFile() {}

    public static String text(Path folder) throws IOException {
        var directory = QuickstartDirectory.open(folder);
        Files.writeString(directory.certificateFile(), "");
        Files.writeString(directory.keyFile(), "");
        var random = new SecureRandom();
        return new QuickstartConfigRenderer(
                        directory,
                        new QuickstartPorts(0),
                        true,
                        TokenValue.generate(random),
                        QuickstartUser.generate(random))
                .gatewayYaml();
    }
}
