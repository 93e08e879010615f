package dev.usher.gateway.app;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.foundation.configreader.ConfigException;
import dev.usher.foundation.configreader.LoadedConfig;
import dev.usher.foundation.log.FatalErrors;
import dev.usher.foundation.systemd.SystemdNotifier;
import dev.usher.gateway.app.cli.api.CommandErrors;
import dev.usher.gateway.app.cli.base.BaseCommand;
import dev.usher.gateway.app.process.JavaFlags;
import dev.usher.gateway.app.process.LoggingSetup;
import dev.usher.gateway.app.process.MemoryBudget;
import dev.usher.gateway.app.process.ProgramFingerprint;
import dev.usher.gateway.app.process.SighupHandler;
import dev.usher.gateway.app.process.StartupSockets;
import dev.usher.gateway.app.process.SuccessorPriority;
import dev.usher.gateway.app.process.TemporaryFolder;
import dev.usher.gateway.app.reload.ConfigurationFileWatcher;
import dev.usher.gateway.app.reload.SourceFileWatcher;
import dev.usher.gateway.app.setup.GatewayFlags;
import dev.usher.gateway.app.setup.SpoolFlags;
import dev.usher.gateway.app.takeover.CommandSocket;
import dev.usher.gateway.app.takeover.CommandSocketClient;
import dev.usher.gateway.app.warmup.WarmUp;
import dev.usher.gateway.core.config.ClosedRoutes;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.data.delivery.spool.SpoolFiles;
import dev.usher.gateway.data.delivery.spool.SpoolOwner;
import dev.usher.gateway.data.tls.CertificateLoadException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `usher gateway FILE`: runs a gateway until SIGTERM or a takeover, and reloads its configuration on SIGHUP.
@Command(
        name = "gateway",
        description = {
            "Runs a gateway until SIGTERM or Ctrl-C; requests in flight may then finish.",
            "Changes of FILE are applied automatically, and on SIGHUP.",
            "Without a file: usher gateway --listen :4318 --to host-1:4318,host-2:4318",
            "For syslog by TCP, add: --protocol syslog --director-framing lf",
            "usher init takes the same flags, and writes a file with TLS and a token."
        })
final class GatewayCommand extends BaseCommand {

    /// The most times that a start waits for a recently written file of source addresses to stop changing. The
    /// limit keeps a file that changes all the time from preventing the start.
    private static final int FILE_SETTLE_WAITS_MAX = 5;

    /// The folder for the spool of a gateway that has neither a file nor `--spool`.
    private static final Path DATA_OF_FLAGS = Path.of("data");

    @Parameters(
            arity = "0..1",
            paramLabel = "FILE",
            description = "The configuration, as in config/gateway.yaml. It replaces all flags but --takeover.")
    private @Nullable Path givenFile;

    @Mixin
    private GatewayFlags flags = new GatewayFlags();

    @Option(names = "--print", description = "Prints the file that the other flags stand for, and starts nothing.")
    private boolean print;

    @Option(
            names = "--takeover",
            description =
                    "With FILE, replaces a running gateway that has the same name and data_dir. The new process gets"
                            + " the listening sockets, and the old one finishes its requests. If the new process fails"
                            + " to start, the old one keeps serving.")
    private boolean takeover;

    @Override
    public Integer call() throws IOException {
        var typed = spec.commandLine().getParseResult();
        if (givenFile != null
                && typed.matchedOptions().stream().anyMatch(GatewayCommand::replacesFile)
                && !isFile(givenFile)) {
            var word = typed.matchedPositional(0).originalStringValues().getFirst();
            if (flags.spoolFolder() != null
                    && typed.originalArgs().indexOf(word)
                            == typed.originalArgs().indexOf("--spool") + 2) {
                throw wrongUsage(word + ": unexpected argument (expected: " + SpoolFlags.EXPECTED + ")");
            }
            throw wrongUsage(CommandErrors.describeStray(word, spec, typed.originalArgs()));
        }
        for (var option : typed.matchedOptions()) {
            boolean needsFile = !replacesFile(option);
            if (needsFile == (givenFile == null)) {
                throw wrongUsage(option.longestName()
                        + (needsFile ? " without FILE (expected: both)" : " with FILE (expected: only one of them)"));
            }
        }
        return givenFile == null ? runFromFlags() : run(givenFile, () -> {});
    }

    private static boolean replacesFile(OptionSpec option) {
        return !option.longestName().equals("--takeover");
    }

    private static boolean isFile(Path word) {
        return Files.exists(word) || word.toString().matches(".*\\.ya?ml");
    }

    /// Runs a gateway from a configuration generated from the flags, or with `--print` only prints it, and
    /// returns the exit code. The file and the `data_dir` beside it are in a temporary folder, so that nothing
    /// is left behind. Only a spool lies in `data` below the working directory, where the next start finds it. With
    /// `--spool`, the spool's folder is the `data_dir`, so that the printed file counts as the spool's owner.
    private int runFromFlags() throws IOException {
        String yaml;
        try {
            yaml = flags.yaml();
        } catch (IllegalArgumentException problem) {
            throw wrongUsage(String.valueOf(problem.getMessage()));
        }
        if (print) {
            flags.notes().forEach(note -> err().println("note: " + note));
            out().print(yaml);
            out().flush();
            return 0;
        }
        var spool = flags.spoolFolder();
        try (var _ = spool == null ? null : lock(spool);
                var folder = TemporaryFolder.create("usher-")) {
            return run(Files.writeString(folder.path().resolve("gateway.yaml"), yaml), () -> cleanUp(folder));
        } catch (ConfigException problem) {
            throw wrongUsage(GatewayFlags.describe(problem.mistakes()));
        } catch (IOException | UncheckedIOException problem) {
            throw new IOException(GatewayFlags.withFlags(String.valueOf(problem.getMessage())), problem);
        }
    }

    private void cleanUp(TemporaryFolder folder) {
        folder.close();
        if (flags.spoolsInWorkingDirectory()) {
            SpoolFiles.deleteIfEmptyFolder(DATA_OF_FLAGS);
        }
    }

    /// Locks the spool's folder and returns the channel that holds the lock, or throws if a running gateway
    /// uses the folder. Two gateways with the same name and `data_dir` would otherwise share a spool, as during
    /// a takeover.
    private FileChannel lock(Path spool) throws IOException {
        FileChannel channel;
        try {
            channel = FileChannel.open(
                    Files.createDirectories(spool).resolve(SpoolFlags.LOCK),
                    Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } catch (IOException _) {
            throw wrongUsage("--spool: " + spool + " (expected: a folder in which this user can write)");
        }
        // A gateway that runs the printed file takes no lock.
        if (channel.tryLock() == null || new CommandSocketClient(spool.resolve("usher.sock")).exists()) {
            channel.close();
            throw wrongUsage("--spool: " + spool + " (expected: a folder that no running gateway uses)");
        }
        return channel;
    }

    private GatewayConfiguration load(Path file) {
        var loaded = loadWhenSourceFilesSettle(file);
        ClosedRoutes.warnings(
                        loaded.value(), Instant.ofEpochMilli(context().ticker().epochMillis()))
                .forEach(warning -> err().println("warning: " + warning));
        return withWarnings(loaded);
    }

    private LoadedConfig<GatewayConfiguration> loadWhenSourceFilesSettle(Path file) {
        var loaded = GatewayConfiguration.loadToRun(file);
        for (int round = 0; round < FILE_SETTLE_WAITS_MAX; round++) {
            var clusters = loaded.value().clusters();
            var wait =
                    SourceFileWatcher.waitAtStart(clusters, context().ticker().epochMillis());
            if (wait.isZero()) {
                break;
            }
            try {
                context().sleeper().sleep(wait);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                break;
            }
            loaded = GatewayConfiguration.loadToRun(file);
            // The first wait may be too short to show that a file is only replaced by the same list.
            if (round > 0
                    && SourceFileWatcher.filesOf(clusters)
                            .equals(SourceFileWatcher.filesOf(loaded.value().clusters()))) {
                break;
            }
        }
        return loaded;
    }

    private int run(Path file, Runnable afterStop) throws IOException {
        try (var stop = new StopAtExit()) {
            start(file, stop, afterStop).run(stop, afterStop);
            return 0;
        } catch (CertificateLoadException problem) {
            err().println(problem.getMessage());
            return BAD_CONFIGURATION;
        }
    }

    /// Loads the configuration, warms up if allowed, and starts the gateway. This method returns before the
    /// gateway runs on, so that no variable keeps the first configuration and its lists in memory.
    private GatewayProcessLifecycle start(Path file, StopAtExit stop, Runnable afterStop)
            throws IOException, CertificateLoadException {
        var sighup = SighupHandler.install();
        var program = ProgramFingerprint.identify();
        var watcher = new ConfigurationFileWatcher(file);
        var configuration = load(file);
        prepareProcess(file, configuration);
        JavaFlags.warnOfIgnoredFlags();
        flags.notes()
                .forEach(
                        note -> System.getLogger(GatewayCommand.class.getName()).log(System.Logger.Level.INFO, note));
        if (configuration.gateway().warmUp() && isWarmUpAllowed() && warmUp(configuration, afterStop)) {
            // An edit during the warm-up, such as the removal of a token, must not be undone for a moment.
            watcher = new ConfigurationFileWatcher(file);
            configuration = loadWhenSourceFilesSettle(file).value();
            prepareProcess(file, configuration);
        }
        SuccessorPriority.restore();
        var systemd = SystemdNotifier.fromEnvironment();
        if (takeover) {
            new ImpliedListsCheck(file, configuration).run();
        }
        var startupSockets = StartupSockets.obtain(configuration, takeover, systemd);
        var firstPassword = new FirstPasswordOutput(
                context().terminal(), AdminApiAuthenticationSetup.firstUserFolder(configuration));
        var options = new Gateway.StartOptions(
                watcher,
                configuration,
                startupSockets,
                firstPassword::handOut,
                stop::register,
                givenFile == null && flags.spoolFolder() == null,
                spoolOwner(file, configuration));
        var gateway = Gateway.start(options, context().ticker());
        // The start counts as done here, before a predecessor lets go of its sockets.
        FatalErrors.started();
        sighup.onSignal(gateway::reload);
        return new GatewayProcessLifecycle(gateway, options, program, systemd);
    }

    private SpoolOwner spoolOwner(Path file, GatewayConfiguration configuration) {
        var settings = configuration.gateway();
        if (givenFile != null) {
            return new SpoolOwner(settings.name(), settings.dataDir(), file);
        }
        if (flags.spoolFolder() != null) {
            return new SpoolOwner(settings.name(), settings.dataDir(), settings.dataDir());
        }
        var listener = configuration.listeners().getFirst();
        var dataDir = flags.spoolsInWorkingDirectory() ? DATA_OF_FLAGS : settings.dataDir();
        return SpoolOwner.ofFlags(settings.name(), dataDir, listener.address().toString());
    }

    private static void prepareProcess(Path file, GatewayConfiguration configuration) {
        LoggingSetup.install(configuration.log().format());
        MemoryBudget.ofThisProcess()
                .checkEventLoops(file, configuration.gateway().eventLoops());
    }

    /// Warms this process up while another gateway serves the traffic, and returns true. Returns false at once
    /// if no other gateway serves.
    private boolean warmUp(GatewayConfiguration configuration, Runnable afterStop) throws IOException {
        var settings = configuration.gateway();
        var peer = warmUpPeer();
        var serving = new ServingGateway(
                takeover ? CommandSocket.pathOf(settings) : null, peer == null ? null : new WarmUpPeer(peer));
        if (!serving.exists()) {
            if (peer != null) {
                System.getLogger(GatewayCommand.class.getName())
                        .log(
                                System.Logger.Level.INFO,
                                "no warm-up, as USHER_WARM_UP_PEER ({0}) is not the admin address of a ready gateway",
                                peer);
            }
            return false;
        }
        var ticker = context().ticker();
        var predecessor = serving.predecessorProcess();
        WarmUp.run(configuration, serving::exists, ticker, afterStop);
        var shutdown = settings.shutdown();
        var stopLimit = shutdown.readyDelay().plus(shutdown.drainTimeout()).plus(GatewayProcessLifecycle.CLOSE_TIME);
        predecessor.ifPresent(process -> serving.awaitEndIfStopping(process, stopLimit, ticker));
        return true;
    }

    /// Whether the environment variable `USHER_WARM_UP` allows a warm-up, as it does when unset. The variable
    /// is for gateways without a file, and for files that older versions read too.
    private boolean isWarmUpAllowed() {
        var value = context().environment().getOrDefault("USHER_WARM_UP", "");
        return switch (value.strip().toLowerCase(Locale.ROOT)) {
            case "", "true", "on", "yes", "1" -> true;
            case "false", "off", "no", "0" -> false;
            default -> throw wrongUsage("USHER_WARM_UP: " + value + " (expected: true or false)");
        };
    }

    /// Returns the admin address of other gateways from `USHER_WARM_UP_PEER`, or null if that variable is not
    /// set. It is not a key of the file, because the Helm chart sets it, also for the images of older versions.
    private @Nullable HostAndPort warmUpPeer() {
        var value = context().environment().getOrDefault("USHER_WARM_UP_PEER", "");
        try {
            return value.isBlank() ? null : HostAndPort.parse(value.strip());
        } catch (IllegalArgumentException _) {
            throw wrongUsage("USHER_WARM_UP_PEER: " + value + " (expected: " + HostAndPort.EXPECTED + ")");
        }
    }
}
