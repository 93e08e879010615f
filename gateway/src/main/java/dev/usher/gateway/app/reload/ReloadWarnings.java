package dev.usher.gateway.app.reload;

import dev.usher.foundation.configreader.LoadedConfig;
import dev.usher.gateway.core.config.ClosedRoutes;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.data.net.ProcessFiles;
import dev.usher.gateway.data.server.DataPlane;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// The warnings about a file that is to replace the running configuration. A reload and its dry run both take them
/// from here, so the two cannot differ. *Thread-safe.*
///
/// @param ofGateway gives the warnings that depend on the state of the gateway, such as its store and its spools
public record ReloadWarnings(Function<GatewayConfiguration, List<String>> ofGateway) {

    /// The warnings about a configuration file.
    ///
    /// @param unlogged those of `all` that no other part of the gateway logs when the file is applied
    record Found(List<String> unlogged, List<String> all) {}

    /// Returns the warnings for a running gateway, which also cover its renewed certificates, its store, its spools
    /// and its limit of open files.
    ///
    /// @param ofStore returns the warnings about a configuration in combination with the store's rows
    public static ReloadWarnings of(
            Function<GatewayConfiguration, List<String>> ofStore,
            DataPlane dataPlane,
            CertificateReloader certificates) {
        return new ReloadWarnings(next -> Stream.of(
                        certificates.renewalWarnings(),
                        ofStore.apply(next),
                        dataPlane.spools().leftBehindBy(next.listeners()),
                        UdpSessionLimits.warnings(next.listeners(), ProcessFiles::limit),
                        dataPlane.openFileWarnings(
                                UdpSessionLimits.lowered(next.listeners(), ProcessFiles::limit), next.listeners()))
                .flatMap(List::stream)
                .toList());
    }

    /// Collects all warnings about replacing `current` by `loaded`, without applying anything. Blocks.
    Found find(GatewayConfiguration current, LoadedConfig<GatewayConfiguration> loaded, Instant now) {
        var next = loaded.value();
        var unlogged = Stream.of(
                        loaded.warnings().stream().map(String::valueOf).toList(),
                        ClosedRoutes.warnings(next, now),
                        CertificateChanges.warnings(current, next, now))
                .flatMap(List::stream)
                .toList();
        var all = new LinkedHashSet<>(unlogged);
        all.addAll(CertificateChanges.ofNewSettings(current, next, now));
        all.addAll(ofGateway.apply(next));
        return new Found(unlogged, List.copyOf(all));
    }
}
