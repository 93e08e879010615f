package dev.usher.gateway.app.reload;

import static java.util.function.Predicate.not;

import dev.usher.foundation.configreader.ConfigException;
import dev.usher.foundation.configreader.ConfigMistake;
import dev.usher.foundation.configreader.LoadedConfig;
import dev.usher.foundation.pem.CertificateUse;
import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.app.process.AlignedTimers;
import dev.usher.gateway.app.takeover.ReloadResult;
import dev.usher.gateway.app.takeover.ReloadResult.Outcome;
import dev.usher.gateway.control.api.ConfigurationLoadStatus;
import dev.usher.gateway.control.issuer.IssuerFiles;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.cluster.DirectorAuthorities;
import dev.usher.gateway.data.tls.CertificateLoadException;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reloads the configuration file when it changes, or on request. A configuration with a mistake, or with a
/// change that needs a new process, is rejected completely.
///
/// *Thread-safe:* all reloads run one after the other, on a thread of its own.
public final class ConfigurationReloader implements AutoCloseable, MeterBinder {

    private static final Logger LOG = System.getLogger(ConfigurationReloader.class.getName());
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);
    private static final String NO_CHANGE = "nothing changed in the file";

    private final ConfigurationFileWatcher watcher;
    private final SourceFileWatcher sourceFiles;
    private final ConfigurationApplier applier;
    private final ReloadWarnings warnings;
    private final LongAdder applied = new LongAdder();
    private final LongAdder refused = new LongAdder();
    private final Ticker ticker;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("config-reload").factory());
    private GatewayConfiguration current;
    /// The text with which a reload that finds no change is answered. It names the last applied changes, because
    /// the file watcher is usually faster than an operator's `usher reload`, which then finds nothing to do.
    private String withoutChange = NO_CHANGE;

    /// The problem with certificates that made the last reload fail; null if that reload had no such problem.
    private volatile @Nullable CertificateLoadException certificateProblem;

    private volatile ConfigurationLoadStatus status;
    private volatile List<String> listProblems = List.of();

    /// Whether the lists in `sourceFiles` have changes that are not yet applied to `current`.
    private boolean listsChanged;

    /// Applies a configuration whose changes need no restart.
    public interface ConfigurationApplier {
        /// Puts the configuration `next` into force, either completely or not at all.
        ///
        /// @throws IOException with the reason why nothing was applied
        void apply(GatewayConfiguration next) throws IOException, CertificateLoadException;
    }

    /// Creates a reloader that gives only the warnings that follow from the file, and none that depend on the
    /// gateway's state.
    public ConfigurationReloader(
            ConfigurationFileWatcher watcher,
            GatewayConfiguration current,
            ConfigurationApplier applier,
            Ticker ticker) {
        this(watcher, current, applier, new ReloadWarnings(_ -> List.of()), ticker);
    }

    /// Creates a reloader, which does not check the file until [#start] is called.
    ///
    /// @param current the configuration in use
    public ConfigurationReloader(
            ConfigurationFileWatcher watcher,
            GatewayConfiguration current,
            ConfigurationApplier applier,
            ReloadWarnings warnings,
            Ticker ticker) {
        this.warnings = warnings;
        this.watcher = watcher;
        this.current = current;
        this.sourceFiles = new SourceFileWatcher(current.clusters(), ticker);
        this.applier = applier;
        this.ticker = ticker;
        this.status = new ConfigurationLoadStatus(ticker.epochMillis(), null);
    }

    /// Starts checking the file for changes.
    ///
    /// @param afterCheck the callback that gets the configuration in use after each check, on the thread of the
    ///     reloads
    public void start(Consumer<GatewayConfiguration> afterCheck) {
        SourceFileNotes.logNotes(List.of(), current.clusters());
        new AlignedTimers(Timers.on(thread), ticker).every(CHECK_INTERVAL, () -> {
            if (watcher.hasChanged()
                    || sourceFiles.hasCorrectedFile()
                    || (certificateProblem != null && certificateProblem.isOutdated(now()))) {
                reload();
            }
            checkSourceFiles(false);
            afterCheck.accept(current);
        });
    }

    /// Reloads the configuration soon, whether its file changed or not.
    ///
    /// @param first an action that runs before the reload, on the same thread
    public CompletableFuture<ReloadResult> reloadSoon(Runnable first) {
        try {
            return CompletableFuture.supplyAsync(
                            () -> {
                                first.run();
                                watcher.markAsSeen();
                                checkSourceFiles(true);
                                return afterRest(reload());
                            },
                            thread)
                    .thenCompose(result -> result);
        } catch (RejectedExecutionException _) {
            return CompletableFuture.completedFuture(
                    new ReloadResult(Outcome.REFUSED, List.of("the gateway is shutting down")));
        }
    }

    /// When the active configuration was loaded, and why a later reload was rejected.
    public ConfigurationLoadStatus status() {
        return status.withProblems(listProblems);
    }

    /// The certificates whose dates keep a changed configuration from being applied.
    List<CertificateUse> refusedCertificates() {
        var problem = certificateProblem;
        return problem == null ? List.of() : problem.refused();
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Map.of("applied", applied, "refused", refused)
                .forEach((result, count) -> FunctionCounter.builder(
                                "usher_config_reloads", count, LongAdder::doubleValue)
                        .description("Configuration reloads, by result.")
                        .tag("result", result)
                        .register(registry));
    }

    /// Checks the files of sources, and applies their changed lists. It does not read the configuration file, which
    /// may have a mistake of its own.
    private void checkSourceFiles(boolean requested) {
        listsChanged |= sourceFiles.check(requested);
        var problems = sourceFiles.problems();
        try {
            if (listsChanged) {
                var next = current.withSourceFiles(sourceFiles);
                var changes = String.join(
                        ", ", ConfigurationDifference.between(current, next).reloadable());
                SourceFileNotes.logWarnings(current.clusters(), next.clusters());
                apply(next, changes);
                LOG.log(Level.INFO, "files of sources reloaded: {0}", changes);
            }
        } catch (IOException | CertificateLoadException problem) {
            problems = List.of(String.valueOf(problem.getMessage()));
        }
        listProblems = problems;
    }

    /// Completes with `result` once pending changes of the files of sources have had [SourceFileWatcher#REST] to
    /// take effect, and adds these changes to it. Whoever asks for a reload thus gets the answer when removed
    /// sources have left their lists.
    private CompletableFuture<ReloadResult> afterRest(ReloadResult result) {
        if (!sourceFiles.awaitsRest()) {
            return CompletableFuture.completedFuture(result.withUnusableLists(listProblems));
        }
        var before = current;
        var earlier = result.lines().stream().filter(not(withoutChange::equals)).toList();
        return CompletableFuture.supplyAsync(
                () -> {
                    checkSourceFiles(false);
                    var since = ConfigurationDifference.between(before, current).reloadable();
                    if (since.isEmpty() || result.outcome() != Outcome.APPLIED) {
                        return result.withUnusableLists(listProblems);
                    }
                    var changes = Stream.concat(earlier.stream(), since.stream())
                            .distinct()
                            .toList();
                    return new ReloadResult(Outcome.APPLIED, changes, result.warnings())
                            .withUnusableLists(listProblems);
                },
                task -> Timers.on(thread).after(SourceFileWatcher.REST, task));
    }

    private Instant now() {
        return Instant.ofEpochMilli(ticker.epochMillis());
    }

    private ReloadResult reload() {
        certificateProblem = null;
        sourceFiles.forgetUnreadable();
        try {
            return applyIfReloadable(
                    GatewayConfiguration.loadToRun(watcher.file(), IssuerFiles::problems, sourceFiles));
        } catch (ConfigException mistakes) {
            return reject(
                    Outcome.REFUSED,
                    mistakes.mistakes().stream().map(ConfigMistake::toString).toList());
        } catch (CertificateLoadException problem) {
            certificateProblem = problem;
            return reject(Outcome.REFUSED, problem.problems());
        } catch (IOException problem) {
            return reject(Outcome.REFUSED, List.of(String.valueOf(problem.getMessage())));
        } catch (RuntimeException problem) {
            LOG.log(Level.ERROR, "configuration not reloaded: internal error", problem);
            return reject(Outcome.REFUSED, List.of("internal error (the gateway's log has the details)"));
        }
    }

    private ReloadResult applyIfReloadable(LoadedConfig<GatewayConfiguration> loaded)
            throws IOException, CertificateLoadException {
        var emptied = loaded.value().emptiedLists(current);
        if (!emptied.isEmpty()) {
            return reject(
                    Outcome.REFUSED,
                    emptied.stream().map(line -> watcher.file() + ": " + line).toList());
        }
        var found = warnings.find(current, loaded, now());
        found.unlogged().forEach(warning -> LOG.log(Level.WARNING, "{0}", warning));
        var next = loaded.value();
        var difference = ConfigurationDifference.between(current, next);
        if (!difference.restartRequired().isEmpty()) {
            return reject(
                    Outcome.NEEDS_NEW_PROCESS,
                    difference.restartRequired().stream()
                            .map(path -> watcher.file() + ": " + path + ConfigurationLoadStatus.NEEDS_NEW_PROCESS)
                            .toList());
        }
        long nowMillis = ticker.epochMillis();
        var changes = String.join(", ", difference.reloadable());
        if (changes.isEmpty()) {
            changes = withoutChange;
        } else {
            CertificateLoadException.throwIfAny(
                    DirectorAuthorities.refusals(current.clusters(), next.clusters(), now()));
            apply(next, changes);
        }
        status = new ConfigurationLoadStatus(nowMillis, null);
        LOG.log(Level.INFO, "configuration reloaded: {0}", changes);
        applied.increment();
        return new ReloadResult(Outcome.APPLIED, List.of(changes), found.all());
    }

    private void apply(GatewayConfiguration next, String changes) throws IOException, CertificateLoadException {
        applier.apply(next);
        SourceFileNotes.logNotes(current.clusters(), next.clusters());
        SourceFileNotes.logCounts(current.clusters(), next.clusters());
        current = next;
        sourceFiles.watch(next.clusters());
        listsChanged = false;
        withoutChange = changes + "; already applied at " + now().truncatedTo(ChronoUnit.SECONDS);
    }

    private ReloadResult reject(Outcome outcome, List<String> problems) {
        withoutChange = NO_CHANGE;
        status = new ConfigurationLoadStatus(status.loadedEpochMillis(), String.join("\n", problems));
        LOG.log(Level.WARNING, "configuration not reloaded, the old one stays in use; problems: {0}", problems.size());
        problems.forEach(problem -> LOG.log(Level.WARNING, "{0}", problem));
        refused.increment();
        return new ReloadResult(outcome, problems);
    }

    /// Stops checking for changes. A reload that is running may still be applied.
    @Override
    public void close() {
        thread.shutdownNow();
    }
}
