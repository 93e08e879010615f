package dev.usher.gateway.app;

import dev.usher.gateway.core.config.ListenerSettings;
import dev.usher.gateway.core.config.SourceAddressMode;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.data.pipeline.BoundListener;
import dev.usher.gateway.data.pipeline.DataPlane;
import dev.usher.gateway.data.tls.CertificateLoadException;
import dev.usher.gateway.data.tls.ReloadableCertificates;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Loads the certificates of all data plane listeners, binds and closes them. *Thread-safe* once it
/// listens.
final class DataPlaneListeners implements AutoCloseable {

    private final List<ListenerSettings> settings;
    private final Map<ListenerName, ReloadableCertificates> certificates;
    private final DataPlane dataPlane;
    private final List<BoundListener> sockets = new ArrayList<>();
    private volatile boolean listening;

    private DataPlaneListeners(
            List<ListenerSettings> settings,
            Map<ListenerName, ReloadableCertificates> certificates,
            DataPlane dataPlane) {
        this.settings = settings;
        this.certificates = certificates;
        this.dataPlane = dataPlane;
    }

    /// Loads all certificates; binds nothing yet.
    ///
    /// @throws CertificateLoadException with everything that is wrong with them
    static DataPlaneListeners loadCertificates(List<ListenerSettings> settings, DataPlane dataPlane)
            throws CertificateLoadException {
        var certificates = new LinkedHashMap<ListenerName, ReloadableCertificates>();
        for (var listener : settings) {
            var tls = listener.tls();
            if (tls != null) {
                certificates.put(listener.name(), ReloadableCertificates.open(tls, SystemInstantSource.INSTANCE));
            }
        }
        return new DataPlaneListeners(
                UdpSessionLimits.apply(settings, UdpSessionLimits::openFilesMax), certificates, dataPlane);
    }

    /// Binds all listeners.
    ///
    /// @throws UncheckedIOException naming the listener that could not be bound
    void listen() {
        for (var listener : settings) {
            var problem = listener.protocol().sourceAddress() == SourceAddressMode.TRANSPARENT
                    ? dataPlane.transparentSourceProblem()
                    : null;
            if (problem != null) {
                throw new UncheckedIOException(
                        "listener " + listener.name() + ": " + problem, new IOException(problem));
            }
        }
        for (var listener : settings) {
            try {
                sockets.add(dataPlane.listen(listener, certificates.get(listener.name())));
            } catch (IOException cause) {
                throw new UncheckedIOException(
                        "listener " + listener.name() + ": " + listener.address() + " (" + cause.getMessage() + ")",
                        cause);
            }
        }
        listening = true;
    }

    /// Whether all listeners are bound and none was closed.
    boolean isListening() {
        return listening;
    }

    /// Registers the certificates of all listeners, so that `reloader` loads them again when their files change.
    void registerCertificates(CertificateReloader reloader) {
        certificates.forEach((name, loaded) -> reloader.add("listener " + name, loaded, () -> {}));
    }

    /// Stops listening; open connections stay.
    void stopListening() {
        listening = false;
        sockets.forEach(socket -> socket.stopListening().run());
    }

    @Override
    public void close() {
        certificates.values().forEach(ReloadableCertificates::close);
    }

    @Override
    public String toString() {
        return settings.stream()
                .map(listener -> listener.name() + " on " + listener.address())
                .collect(Collectors.joining(", "));
    }
}
