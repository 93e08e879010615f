package dev.usher.gateway.app.command;

import dev.usher.foundation.pem.KeyFile;
import dev.usher.gateway.control.store.EncryptionKeyLoader;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.membership.config.SidecarSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Finds the files and folders of a configuration that a start could not use, and creates none. It does not check
/// permissions to write, as the service may run as another user.
public final class PathCheck {

    private PathCheck() {}

    public static List<String> problems(GatewayConfiguration configuration) {
        var problems = new ArrayList<String>();
        checkFolder("gateway.data_dir", configuration.gateway().dataDir(), problems);
        for (var listener : configuration.listeners()) {
            var spool = listener.protocol().spool();
            checkFolder("listener " + listener.name() + ": spool.dir", spool == null ? null : spool.dir(), problems);
        }
        var accessLog = configuration.log().accessLog();
        if (accessLog != null && accessLog.file() != null) {
            checkFile("log.access.file", accessLog.file(), problems);
        }
        var store = configuration.store();
        if (store != null && store.databaseLocation() instanceof DatabaseLocation.Sqlite(var database)) {
            checkFile("store.url", database, problems);
            try {
                EncryptionKeyLoader.check(store);
            } catch (IOException problem) {
                problems.add(String.valueOf(problem.getMessage()));
            }
        }
        return problems;
    }

    static List<String> problems(SidecarSettings settings) {
        var problems = new ArrayList<String>();
        checkFolder("data_dir", settings.dataDir(), problems);
        for (var gateway : settings.gateways()) {
            if (!hasCertificate(gateway.caFile())) {
                problems.add("gateways.ca_file: " + gateway.caFile() + " (expected: certificates in PEM)");
            }
        }
        return problems;
    }

    private static boolean hasCertificate(Path file) {
        try {
            return !KeyFile.authoritiesIn(file).isEmpty();
        } catch (IOException | CertificateException _) {
            return false;
        }
    }

    private static void checkFile(String key, Path file, List<String> problems) {
        if (Files.isDirectory(file)) {
            problems.add(key + ": " + file + " is a folder (expected: a file)");
        }
        checkFolder(key, file.getParent(), problems);
    }

    private static void checkFolder(String key, @Nullable Path folder, List<String> problems) {
        for (var path = folder; path != null; path = path.getParent()) {
            if (Files.exists(path) && !Files.isDirectory(path)) {
                problems.add(key + ": " + path + " is a file (expected: a folder)");
            }
        }
    }
}
