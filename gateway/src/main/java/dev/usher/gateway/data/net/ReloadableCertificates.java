package dev.usher.gateway.data.net;

import dev.usher.foundation.pem.ValidityPeriod;
import dev.usher.gateway.core.config.listener.ListenerTlsSettings;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.IllegalReferenceCountException;
import io.netty.util.ReferenceCountUtil;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The certificates of one listener, which can be reloaded while they are in use.
///
/// A reload loads and checks everything before anything changes: either all new connections get the new
/// certificates, or they keep the old ones and the caller gets the error. Usable client authorities and revocation
/// lists apply in both cases. Open connections keep the certificate they began with.
/// An expired certificate is served nevertheless, with a warning: many Agents do not check
/// it, and those that do report it.
///
/// *Thread-safe:* one volatile reference. If a reload releases a context just when a connection takes it,
/// its reference count shows that, and the connection takes the new one.
public final class ReloadableCertificates implements CertificatesFromFiles, AutoCloseable {

    private static final Logger LOG = System.getLogger(ReloadableCertificates.class.getName());

    private final ListenerTlsSettings options;
    private final InstantSource clock;
    private volatile @Nullable CertificatesByServerName current;
    private volatile @Nullable ClientCertificateVerifier clientVerifier;

    private ReloadableCertificates(ListenerTlsSettings options, InstantSource clock, CertificatesByServerName initial) {
        this.options = options;
        this.clock = clock;
        use(initial);
    }

    private void use(CertificatesByServerName loaded) {
        var verifier = loaded.clientVerifier();
        var earlier = clientVerifier;
        if (verifier != null && earlier != null) {
            verifier.warnOfListsOlderThan(earlier);
        }
        // First, so that a connection whose handshake used the old one is checked again.
        current = loaded;
        clientVerifier = verifier;
        warnOfInvalidDates(loaded.served(), clock.instant());
        if (verifier != null) {
            verifier.warnOfOldLists(clock.instant());
        }
    }

    /// Loads and checks all certificates of `options`.
    ///
    /// @param clock for warnings about expired certificates
    /// @throws CertificateLoadException with all problems of all certificates
    public static ReloadableCertificates open(ListenerTlsSettings options, InstantSource clock)
            throws CertificateLoadException {
        return new ReloadableCertificates(options, clock, CertificatesByServerName.load(options));
    }

    /// Loads and checks all certificates of `options` without serving them.
    ///
    /// @throws CertificateLoadException with all problems of all certificates
    public static void check(ListenerTlsSettings options) throws CertificateLoadException {
        CertificatesByServerName.load(options).release();
    }

    @Override
    public synchronized void reload() throws CertificateLoadException {
        var previous = loaded();
        try {
            use(CertificatesByServerName.load(options));
            previous.release();
        } catch (CertificateLoadException problem) {
            // A revocation must not wait for a renewal that is half done.
            var partly = previous.clientVerifier() == null ? null : previous.withCurrentClientVerifier(options);
            if (partly != null) {
                use(partly);
                previous.release();
            }
            throw problem;
        }
    }

    /// Null if clients are not asked for a certificate. Also answers after [#close].
    public @Nullable ClientCertificateVerifier clientVerifier() {
        return clientVerifier;
    }

    @Override
    public List<Path> files() {
        var all = new ArrayList<@Nullable Path>();
        options.certificates()
                .forEach(files -> Collections.addAll(all, files.certificate(), files.key(), files.ocspResponse()));
        Collections.addAll(all, options.clientAuthorities(), options.revocationLists());
        return all.stream().filter(Objects::nonNull).toList();
    }

    /// In the order of the options.
    @Override
    public List<ServedCertificate> served() {
        return loaded().served();
    }

    @Override
    public Map<Path, ValidityPeriod> authorityValidity() {
        var file = options.clientAuthorities();
        var verifier = loaded().clientVerifier();
        return file == null || verifier == null ? Map.of() : Map.of(file, verifier.validity());
    }

    /// Creates the first handler in the pipeline of a new connection. Add it before the channel is active
    /// or immediately after.
    ///
    /// It looks at the first byte and replaces itself by a TLS handler, or calls `onPlainHttp` when the
    /// client speaks plain HTTP. What `onPlainHttp` writes to its context is sent unencrypted; all further
    /// input is dropped, and it must see to it that the connection is closed. Until that first byte a
    /// connection costs no TLS state. The handshake ends with an `SslHandshakeCompletionEvent`.
    ///
    /// @param handshakeTimeout limit for the first byte to arrive, and then for the handshake
    public ChannelHandler tlsDetectingHandler(Duration handshakeTimeout, Consumer<ChannelHandlerContext> onPlainHttp) {
        return new PlainHttpDetector(this, handshakeTimeout.toMillis(), onPlainHttp);
    }

    /// Creates a handler that fires an `SniCompletionEvent` with the server name that the client asks for, and then
    /// replaces itself by a TLS handler.
    ///
    /// @param handshakeTimeout limit for the ClientHello to arrive, and then for the handshake
    public ChannelHandler serverNameReportingHandler(Duration handshakeTimeout) {
        return new CertificateSelectionHandler(this, handshakeTimeout.toMillis());
    }

    ChannelHandler tlsHandler(ByteBufAllocator allocator, long timeoutMillis) {
        return loaded().hasSingle()
                ? tlsHandler(null, allocator, timeoutMillis)
                : new CertificateSelectionHandler(this, timeoutMillis);
    }

    SslHandler tlsHandler(@Nullable String host, ByteBufAllocator allocator, long timeoutMillis) {
        CertificatesByServerName.Entry entry;
        SslContext context;
        do {
            entry = loaded().entryFor(host);
            context = tryRetain(entry.context());
        } while (context == null);
        try {
            var handler = context.newHandler(allocator);
            handler.setHandshakeTimeoutMillis(timeoutMillis);
            var ocsp = entry.ocsp();
            if (ocsp != null && clock.instant().isBefore(ocsp.nextUpdate())) {
                ((ReferenceCountedOpenSslEngine) handler.engine()).setOcspResponse(ocsp.encoded());
            }
            return handler;
        } finally {
            ReferenceCountUtil.release(context);
        }
    }

    /// Adds a reference to the context and returns it; null when a reload has just released it.
    private static @Nullable SslContext tryRetain(SslContext context) {
        try {
            return ReferenceCountUtil.retain(context);
        } catch (IllegalReferenceCountException replaced) {
            return null;
        }
    }

    private CertificatesByServerName loaded() {
        var certificates = current;
        if (certificates == null) {
            throw new IllegalStateException("certificates: closed (expected: open)");
        }
        return certificates;
    }

    /// Logs each certificate that has expired or is not valid yet.
    static void warnOfInvalidDates(List<ServedCertificate> certificates, Instant now) {
        for (var certificate : certificates) {
            if (!now.isBefore(certificate.notAfter())) {
                LOG.log(Level.WARNING, "{0}: expired on {1}", certificate.file(), certificate.notAfter());
            } else if (now.isBefore(certificate.notBefore())) {
                LOG.log(Level.WARNING, "{0}: not valid before {1}", certificate.file(), certificate.notBefore());
            }
        }
    }

    /// Releases the certificates; open connections keep theirs.
    @Override
    public synchronized void close() {
        var last = current;
        current = null;
        if (last != null) {
            last.release();
        }
    }
}
