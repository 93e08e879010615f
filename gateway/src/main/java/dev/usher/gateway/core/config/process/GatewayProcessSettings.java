package dev.usher.gateway.core.config.process;

import static dev.usher.foundation.setting.Keys.bool;
import static dev.usher.foundation.setting.Keys.duration;
import static dev.usher.foundation.setting.Keys.integer;
import static dev.usher.foundation.setting.Keys.optionalSection;
import static dev.usher.foundation.setting.Keys.path;
import static dev.usher.foundation.setting.Keys.section;
import static dev.usher.foundation.setting.Keys.value;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.setting.Section;
import dev.usher.gateway.core.config.shared.CertificateFileSettings;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The settings of the gateway process itself.
public record GatewayProcessSettings(
        String name,
        Path dataDir,
        Shutdown shutdown,
        @Nullable CertificateFileSettings clientCertificate,
        int deviceAccounts,
        String zone,
        LoadSheddingSettings loadShedding,
        int explainHistory,
        @Nullable Integer eventLoops,
        boolean eventLoopPauses,
        boolean warmUp,
        Duration warmUpLimit) {

    public static final int DEVICE_ACCOUNTS_DEFAULT = 10_000;
    public static final int EXPLAIN_HISTORY_DEFAULT = 1_000;

    public static final Section<GatewayProcessSettings> KEYS = Section.of(
            GatewayProcessSettings.class,
            value("name", NameSyntax.EXPECTED, NameSyntax::parse)
                    .orElse("usher")
                    .doc("The name of this gateway in logs and for other gateways. It may be written as"
                            + " `${env:NAME}` or `${file:path}`."),
            path("data_dir", "data")
                    .doc("Folder for the gateway's own files: incidents; spools; the socket for usher reload and"
                            + " --takeover; with a"
                            + " store, a copy of it, used when the gateway starts while the store is away."),
            section("shutdown", Shutdown.KEYS).doc("What happens on SIGTERM."),
            optionalSection("client_certificate", CertificateFileSettings.KEYS)
                    .doc("What the gateway presents to Directors that ask for a certificate, also in health checks."
                            + " Loaded again when its files change."),
            integer("device_accounts", DEVICE_ACCOUNTS_DEFAULT, 1, 100_000)
                    .doc("For how many source addresses each TCP and UDP listener keeps an account of their traffic,"
                            + " which `usher get devices` shows. Traffic of further addresses is relayed all the"
                            + " same."),
            value("zone", NameSyntax.EXPECTED, NameSyntax::parse)
                    .orElse("")
                    .doc("The zone in which this gateway runs, for clusters with `prefer_local_zone`. It may be"
                            + " written as `${env:NAME}` or `${file:path}`."),
            section("load_shedding", LoadSheddingSettings.KEYS)
                    .doc("When the gateway counts as overloaded. It then answers a part of what its heaviest sources"
                            + " send with 503 and `Retry-After`."),
            integer("explain_history", EXPLAIN_HISTORY_DEFAULT, 0, 100_000)
                    .doc("How many refusals `usher explain` remembers, and as many other exchanges for each event"
                            + " loop."),
            integer("event_loops", 1, 256)
                    .defaultNote("one for each processor, as memory allows")
                    .doc("How many threads relay traffic. A UDP listener keeps its number of sockets in a takeover,"
                            + " so it uses additional event loops only after a restart."),
            bool("event_loop_pauses", true)
                    .doc("Whether an event loop with at least 1,500 requests a second saves CPU time by pauses, which"
                            + " add up to 1 ms to each step of a request."),
            bool("warm_up", true)
                    .doc("Whether a new process relays synthetic traffic before it takes over, or while the gateways"
                            + " at `USHER_WARM_UP_PEER` serve, so that its first requests are fast."
                            + " `USHER_WARM_UP=false` in the environment also turns this off."),
            duration("warm_up_limit", "1m", "1s", "2m")
                    .doc("How long the warm-up may take. It ends sooner when Java has compiled the code, or when no"
                            + " other gateway serves."));

    public record Shutdown(Duration readyDelay, Duration drainTimeout) {
        static final Section<Shutdown> KEYS = Section.of(
                Shutdown.class,
                duration("ready_delay", "5s", "0s", "5m")
                        .doc("How long /readyz reports \"not ready\" before the listeners close."),
                duration("drain_timeout", "30s", "0s", "1h")
                        .doc("How long requests in flight may then take to finish; also those of a listener that a"
                                + " reload ends, or of a Director that is removed or changes its address,"
                                + " and the streams of an unhealthy Director."));
    }

    public Duration notReadyPeriod() {
        return shutdown.readyDelay;
    }

    public Duration drainTimeout() {
        return shutdown.drainTimeout;
    }
}
