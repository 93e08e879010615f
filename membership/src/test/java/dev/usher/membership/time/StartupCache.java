package dev.usher.membership.time;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Lets gateways and sidecars of tests start from the AOT cache of `usher prepare`, which `-Pfull` runs before them.
public final class StartupCache {

    private StartupCache() {}

    /// JVM flags; none if there is no cache. Java ignores it unless the class path begins with the same `usher.jar`.
    public static List<String> flags() {
        var cache = Path.of("").toAbsolutePath().resolveSibling("gateway/target/usher-" + Runtime.version() + ".aot");
        return Files.exists(cache) ? List.of("-XX:AOTCache=" + cache, "-Xlog:aot=off", "-Xlog:cds=off") : List.of();
    }
}
