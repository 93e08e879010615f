package dev.usher.gateway.app.reload;

import dev.usher.foundation.address.HostAndPort;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.data.net.ProcessFiles;
import dev.usher.gateway.data.server.BoundListener;
import dev.usher.gateway.data.tls.CertificateLoadException;
import dev.usher.gateway.data.tls.ReloadableCertificates;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The listeners of the data plane: loads their certificates, binds them, replaces them when the configuration
/// changes, and closes them. *Thread-safe:* one monitor.
public final class DataPlaneListeners implements AutoCloseable {
    private final ListenerChange.Dependencies dependencies;
    private @Nullable ListenerChange first;
    private List<BoundListener> running = List.of();
    private List<ListenerSettings> configured;
    private volatile boolean listening;

    /// Loads the certificates of all listeners, and binds nothing yet.
    ///
    /// @throws CertificateLoadException with what is wrong with the certificates
    public DataPlaneListeners(List<ListenerSettings> settings, ListenerChange.Dependencies dependencies)
            throws CertificateLoadException {
        this.dependencies = dependencies;
        this.configured = settings;
        this.first = new ListenerChange(running, withLoweredSessions(settings), dependencies);
    }

    private static List<ListenerSettings> withLoweredSessions(List<ListenerSettings> settings) {
        return UdpSessionLimits.apply(settings, ProcessFiles::limit);
    }

    /// Binds all listeners.
    ///
    /// @throws UncheckedIOException naming the listener that could not be bound
    public synchronized void listen() {
        var change = Objects.requireNonNull(first);
        first = null;
        try {
            change.bind();
        } catch (IOException cause) {
            throw new UncheckedIOException(cause.getMessage(), cause);
        }
        running = change.commit();
        dependencies.dataPlane().warnIfOpenFilesAreTooFew(configured);
        dependencies.dataPlane().spools().findOrphans();
        listening = true;
    }

    /// Replaces the running listeners by `next`, together with the snapshot that has their routes. If it fails,
    /// nothing is changed.
    ///
    /// @param publishSnapshot the action that publishes that snapshot; it runs when nothing else can fail any more
    /// @throws IOException with the reason why nothing was changed
    public synchronized void replace(List<ListenerSettings> next, Runnable publishSnapshot)
            throws IOException, CertificateLoadException {
        if (!listening) {
            throw new IOException("the gateway is shutting down");
        }
        if (next.equals(configured)) {
            publishSnapshot.run();
            return;
        }
        var change = new ListenerChange(running, withLoweredSessions(next), dependencies);
        change.bind();
        try {
            publishSnapshot.run();
        } catch (RuntimeException bug) {
            change.rollBack();
            throw bug;
        }
        running = change.commit();
        dependencies.dataPlane().warnIfOpenFilesAreTooFew(next);
        dependencies.dataPlane().spools().findOrphans();
        configured = next;
    }

    /// Whether all listeners are bound and none was closed.
    public boolean isListening() {
        return listening;
    }

    /// Stops listening; open connections stay.
    public synchronized void stopListening() {
        listening = false;
        running.forEach(BoundListener::stopListening);
    }

    @Override
    public synchronized void close() {
        if (first != null) {
            first.rollBack();
            first = null;
        }
        running.stream()
                .map(BoundListener::certificates)
                .filter(Objects::nonNull)
                .forEach(ReloadableCertificates::close);
    }

    @Override
    public synchronized String toString() {
        return configured.stream()
                .map(listener ->
                        listener.name() + " on " + listener.address() + families(listener.address(), hasIpv6()))
                .collect(Collectors.joining(", "));
    }

    /// Returns a remark for the log on which IP versions a wildcard address accepts, such as ` (IPv4 only)`. The
    /// text is empty for any other address.
    static String families(HostAndPort address, boolean hasIpv6) {
        if (!address.isWildcard()) {
            return "";
        }
        return hasIpv6 ? " (IPv4 and IPv6)" : " (IPv4 only)";
    }

    private static boolean hasIpv6() {
        try (var _ = DatagramChannel.open(StandardProtocolFamily.INET6)) {
            return true;
        } catch (IOException | UnsupportedOperationException _) {
            return false;
        }
    }
}
