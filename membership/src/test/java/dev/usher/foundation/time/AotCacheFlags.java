package dev.usher.foundation.time;

import java.nio.file.Path;
import java.util.List;

/// Lets gateways and sidecars of tests start from the AOT caches of `usher prepare`, which `-Pfull` and `-Psoak` run.
public final class AotCacheFlags {

    private AotCacheFlags() {}

    /// JVM flags; none if there is no cache. Java ignores it unless the class path begins with the same `usher.jar`.
    public static List<String> ifTrained(boolean sidecar) {
        var name = (sidecar ? "usher-sidecar-" : "usher-") + Runtime.version() + ".aot";
        var cache = Path.of("").toAbsolutePath().resolveSibling("gateway/target/" + name);
        return cache.toFile().length() > 0
                ? List.of("-XX:AOTCache=" + cache, "-Xlog:aot=off", "-Xlog:cds=off")
                : List.of();
    }
}
