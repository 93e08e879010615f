package dev.usher.gateway.app.reload;

import dev.usher.foundation.log.ProblemMemory;
import dev.usher.foundation.pem.ValidityPeriod;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.app.process.SystemInstantSource;
import dev.usher.gateway.core.config.listener.ListenerTlsSettings;
import dev.usher.gateway.core.config.shared.CertificateFileSettings;
import dev.usher.gateway.data.net.CertificateLoadException;
import dev.usher.gateway.data.net.CertificatesFromFiles;
import dev.usher.gateway.data.net.ReloadableCertificates;
import dev.usher.gateway.data.observability.GatewayMeters;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/// Reloads the certificates of all listeners, and the gateway's client certificate, within seconds after their files
/// changed. Files that cannot be read change nothing and are logged; certificates that were read but could not be
/// activated are tried again.
/// *Thread-safe:* one monitor. It checks on a thread of its own, as activation may block.
public final class CertificateReloader implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(CertificateReloader.class.getName());
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

    /// Puts newly loaded, valid certificates into use.
    public interface CertificateActivation {
        void activate() throws IOException;
    }

    private record WatchedCertificates(
            String name,
            CertificatesFromFiles certificates,
            CertificateActivation activation,
            ProblemMemory problems) {}

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("certificate-reload").factory());
    private final GatewayMeters meters;

    /// With the fingerprints of the files at the last check; none while they must be activated again.
    private final Map<WatchedCertificates, Map<Path, Object>> watched = new LinkedHashMap<>();

    /// Why the files of some are not in use.
    private final Map<WatchedCertificates, String> unusable = new ConcurrentHashMap<>();

    public CertificateReloader(GatewayMeters meters) {
        this.meters = meters;
    }

    /// Loads the one certificate of the management API or the control channel; null without `files`.
    public static @Nullable ReloadableCertificates load(@Nullable CertificateFileSettings files)
            throws CertificateLoadException {
        return files == null
                ? null
                : ReloadableCertificates.open(
                        new ListenerTlsSettings(List.of(files), ListenerTlsSettings.MinVersion.TLS_1_2),
                        SystemInstantSource.INSTANCE);
    }

    /// @param name what the certificates belong to, for the log
    public synchronized void add(String name, CertificatesFromFiles certificates, CertificateActivation activation) {
        watched.put(
                new WatchedCertificates(name, certificates, activation, new ProblemMemory()),
                ConfigurationFileWatcher.fingerprints(certificates.files()));
        publishExpiry();
    }

    synchronized void remove(CertificatesFromFiles certificates) {
        watched.keySet().removeIf(entry -> entry.certificates.equals(certificates));
        unusable.keySet().retainAll(watched.keySet());
        publishExpiry();
    }

    public void start() {
        Timers.on(thread).every(CHECK_INTERVAL, this::check);
    }

    /// Reloads those whose files have changed. Blocks.
    public synchronized void check() {
        watched.replaceAll(this::reloadIfChanged);
    }

    /// One line for each owner of certificates whose files were not usable at the last check. Does not block.
    public List<String> problems() {
        return unusable.isEmpty()
                ? List.of()
                : unusable.values().stream().sorted().toList();
    }

    private Map<Path, Object> reloadIfChanged(WatchedCertificates entry, Map<Path, Object> lastFingerprints) {
        var fingerprints = ConfigurationFileWatcher.fingerprints(entry.certificates.files());
        if (fingerprints.equals(lastFingerprints)) {
            return fingerprints;
        }
        try {
            entry.certificates.reload();
            unusable.remove(entry);
            publishExpiry();
            entry.activation.activate();
            entry.problems.forget();
            LOG.log(Level.INFO, "{0}: certificates reloaded", entry.name);
        } catch (CertificateLoadException problem) {
            unusable.put(
                    entry,
                    entry.name + ": certificates not reloaded, the old ones stay in use: " + problem.getMessage());
            LOG.log(Level.WARNING, "{0}", unusable.get(entry));
        } catch (IOException problem) {
            var reason = String.valueOf(problem.getMessage());
            if (entry.problems.isNew(reason)) {
                LOG.log(Level.WARNING, "{0}: the new certificates are not yet in use: {1}", entry.name, reason);
            }
            return Map.of();
        }
        return fingerprints;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }

    private void publishExpiry() {
        var expiry = new HashMap<String, ValidityPeriod>();
        watched.keySet().stream()
                .flatMap(entry -> entry.certificates.served().stream())
                .forEach(served -> expiry.put(
                        served.file().toString(), new ValidityPeriod(served.notBefore(), served.notAfter())));
        for (var entry : watched.keySet()) {
            entry.certificates
                    .authorityValidity()
                    .forEach((file, validity) -> expiry.putIfAbsent(file.toString(), validity));
        }
        meters.certificates(expiry);
    }
}
