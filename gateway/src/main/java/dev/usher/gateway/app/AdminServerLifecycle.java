package dev.usher.gateway.app;

import dev.usher.gateway.app.process.EventLoopFactory;
import dev.usher.gateway.app.process.SystemInstantSource;
import dev.usher.gateway.app.reload.CertificateReloader;
import dev.usher.gateway.control.api.AdminApiDependencies;
import dev.usher.gateway.control.api.server.AdminServer;
import dev.usher.gateway.control.api.server.AdminServerBinding;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.listener.ListenerTlsSettings;
import dev.usher.gateway.core.config.listener.ListenerTlsSettings.MinVersion;
import dev.usher.gateway.data.ingress.ServerSockets;
import dev.usher.gateway.data.tls.CertificateLoadException;
import dev.usher.gateway.data.tls.ReloadableCertificates;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Starts and stops the listeners of the management API and the metrics, on an event loop of their own, and
/// reloads the API's certificate.
/// *Confined to one thread,* except for the certificate reload.
final class AdminServerLifecycle implements AutoCloseable {

    private final Vertx vertx;
    private final AdminServerBinding admin;
    private final @Nullable AdminServerBinding metrics;
    private final @Nullable ReloadableCertificates certificates;
    private volatile @Nullable AdminServer server;

    /// Loads the certificate; binds nothing yet.
    ///
    /// @throws CertificateLoadException with everything that is wrong with its files
    AdminServerLifecycle(GatewayConfiguration configuration, ServerSockets sockets) throws CertificateLoadException {
        var address = configuration.admin().address();
        var metricsAddress = configuration.metricsAddress();
        this.metrics = metricsAddress == null
                ? null
                : AdminServerBinding.plainHttp(metricsAddress.host(), metricsAddress.port());
        var tls = configuration.admin().tls();
        if (tls == null) {
            this.certificates = null;
            this.admin = AdminServerBinding.plainHttp(address.host(), address.port());
        } else {
            this.certificates = ReloadableCertificates.open(
                    new ListenerTlsSettings(List.of(tls), MinVersion.TLS_1_2), SystemInstantSource.INSTANCE);
            this.admin = new AdminServerBinding(
                    address.host(), address.port(), new AdminServerBinding.Tls(tls.certificate(), tls.key()));
        }
        this.vertx = EventLoopFactory.forManagementApi(
                sockets, metricsAddress == null ? List.of(address) : List.of(address, metricsAddress));
    }

    /// Starts listening; returns once it does.
    void open(AdminApiDependencies dependencies) {
        server = AdminServer.start(vertx, admin, metrics, dependencies).await();
    }

    /// The port of the management API; 0 before it listens.
    int port() {
        var current = server;
        return current == null ? 0 : current.port();
    }

    /// Has `reloader` reload the certificate when its files change.
    void registerCertificates(CertificateReloader reloader) {
        if (certificates != null) {
            reloader.add("admin", certificates, this::reloadCertificate);
        }
    }

    private void reloadCertificate() throws IOException {
        var current = server;
        if (current != null) {
            current.reloadCertificate();
        }
    }

    /// Closes idle connections now, and the others after their responses or `limit`; returns once that is done.
    void finish(Duration limit) {
        var current = server;
        if (current != null) {
            current.finish(limit).await();
        }
    }

    /// Closes every connection; returns once that is done.
    void stop() {
        var current = server;
        if (current != null) {
            current.stop().await();
        }
    }

    @Override
    public void close() {
        if (certificates != null) {
            certificates.close();
        }
        vertx.close().await();
    }
}
