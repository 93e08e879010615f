package dev.usher.gateway.data.tls;

import dev.usher.foundation.crypto.CertifiedKey;
import dev.usher.foundation.pem.CertificateUse;
import dev.usher.foundation.pem.ValidCertificates;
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
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The certificates of one listener, which can be reloaded while they are in use.
///
/// A reload loads and checks everything before anything changes: either all new connections get the new
/// certificates, or they keep the old ones and the caller gets the error. Usable client authorities and revocation
/// lists apply in both cases. Open connections keep the certificate they began with.
///
/// A file that [ValidCertificates] refuses holds up no other. Without a valid one, an expired certificate is served
/// with a warning: many Agents do not check it, and those that do report it.
///
/// *Thread-safe:* one volatile reference. If a reload releases a context just when a connection takes it,
/// its reference count shows that, and the connection takes the new one.
public final class ReloadableCertificates implements CertificatesFromFiles, AutoCloseable {

    private static final Logger LOG = System.getLogger(ReloadableCertificates.class.getName());

    private final ListenerTlsSettings options;
    private final InstantSource clock;
    private final AtomicReference<List<String>> renewalWarnings = new AtomicReference<>(List.of());
    private final String listener;
    private final TicketSecrets secrets;
    private volatile @Nullable CertificatesByServerName current;
    private volatile @Nullable ClientCertificateVerifier clientVerifier;

    private ReloadableCertificates(
            ListenerTlsSettings options, InstantSource clock, String listener, TicketSecrets secrets) {
        this.options = options;
        this.clock = clock;
        this.listener = listener;
        this.secrets = secrets;
    }

    private void use(ListenerCertificateFiles files) throws CertificateLoadException {
        var loaded = new CertificatesByServerName(files, options, listener);
        var verifier = files.clientVerifier();
        // The certificates are set before the verifier, so that a connection whose handshake used the old
        // verifier is checked again.
        current = loaded;
        clientVerifier = verifier;
        warn(files.warnings(CertificateWarnings.Side.SERVER, clock.instant()));
        if (verifier != null) {
            verifier.warnOfOldLists(clock.instant());
        }
    }

    /// Loads and checks all certificates of `options`.
    ///
    /// @param listener the listener's name; TLS sessions pass between instances with the same name and `secrets`
    /// @throws CertificateLoadException with all problems of all certificates
    public static ReloadableCertificates open(
            ListenerTlsSettings options, InstantSource clock, String listener, TicketSecrets secrets)
            throws CertificateLoadException {
        var certificates = new ReloadableCertificates(options, clock, listener, secrets);
        certificates.use(ListenerCertificateFiles.read(options, clock.instant()));
        return certificates;
    }

    /// Loads and checks all certificates of `options`, for an instance whose TLS sessions no other instance can
    /// resume.
    public static ReloadableCertificates open(ListenerTlsSettings options, InstantSource clock)
            throws CertificateLoadException {
        return open(options, clock, "", new TicketSecrets(new SecureRandom(), List.of()));
    }

    /// Loads and checks all certificates of `options` without serving them, and returns the warnings.
    ///
    /// @throws CertificateLoadException with all problems of all certificates
    public static List<String> check(ListenerTlsSettings options, CertificateWarnings.Side side, Instant now)
            throws CertificateLoadException {
        var files = ListenerCertificateFiles.read(options, now);
        new CertificatesByServerName(files, options, "").release();
        return files.warnings(side, now);
    }

    @Override
    public List<CertificateIdentity> identities() {
        return loaded().files().certificates().stream()
                .map(CertificateWarnings::identityOf)
                .toList();
    }

    @Override
    public List<String> renewalWarnings() {
        return Objects.requireNonNull(renewalWarnings.get());
    }

    @Override
    public List<String> takeRenewalWarnings() {
        return renewalWarnings.getAndSet(List.of());
    }

    @Override
    public synchronized void reload() throws CertificateLoadException {
        List<ValidCertificates.Refusal> refusals;
        List<String> olderLists;
        try {
            var next = ListenerCertificateFiles.read(options, clock.instant());
            olderLists = olderListProblems(next.clientVerifier(), clientVerifier);
            refusals = replaceBy(next);
        } catch (CertificateLoadException problem) {
            reloadClientVerifier();
            throw problem;
        }
        CertificateLoadException.throwIfAny("", refusals, olderLists);
    }

    /// Throws if these certificates, which are to take the place of `earlier`, have an older revocation list.
    public void checkListsAgainst(ReloadableCertificates earlier) throws CertificateLoadException {
        CertificateLoadException.throwIfAny("", List.of(), olderListProblems(clientVerifier, earlier.clientVerifier));
    }

    private List<String> olderListProblems(
            @Nullable ClientCertificateVerifier next, @Nullable ClientCertificateVerifier earlier) {
        var file = options.revocationLists();
        return file == null || next == null || earlier == null ? List.of() : next.olderListProblems(file, earlier);
    }

    /// Reloads only the client authorities and revocation lists, after a full reload has failed. A revocation must
    /// not wait for a renewal that is half done.
    private void reloadClientVerifier() {
        try {
            if (clientVerifier != null) {
                replaceBy(loaded().files().withCurrentClientVerifier(options));
            }
        } catch (CertificateLoadException _) {
            // The reload that has failed names these files too.
        }
    }

    /// Starts to serve `next`, except for the certificates that are refused for their dates and for older
    /// revocation lists. Returns the refusals of the certificates.
    private List<ValidCertificates.Refusal> replaceBy(ListenerCertificateFiles next) throws CertificateLoadException {
        var previous = loaded();
        var now = clock.instant();
        var refusals = ValidCertificates.among(uses(), now).refusals(next.uses(), now);
        use(next.without(refusals, previous.files(), now).withNewerListsOf(previous.files()));
        previous.release();
        var renewed = loaded().files().certificates().iterator();
        var warnings = new ArrayList<String>();
        previous.files()
                .certificates()
                .forEach(each -> warnings.addAll(CertificateWarnings.ofRenewal(each, renewed.next())));
        warn(warnings);
        renewalWarnings.set(warnings);
        return refusals;
    }

    @Override
    public List<CertificateUse> uses() {
        return loaded().files().uses();
    }

    @Override
    public boolean isOutdated(Instant now) {
        return loaded().files().certificates().stream()
                .anyMatch(each -> each.certified().isOutdated(now));
    }

    /// The first of the certificates in use.
    public CertifiedKey first() {
        return loaded().files().certificates().getFirst().certified();
    }

    /// The current verifier of client certificates; null if clients are not asked for a certificate. It stays
    /// available after [#close].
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

    /// Returns the certificates in use, in the order of the listener's settings.
    @Override
    public List<ServedCertificate> served() {
        return loaded().served();
    }

    @Override
    public Map<Path, ValidityPeriod> authorityValidity() {
        var file = options.clientAuthorities();
        var verifier = loaded().files().clientVerifier();
        return file == null || verifier == null ? Map.of() : Map.of(file, verifier.validity());
    }

    /// Creates the handler that gets the first bytes of a new connection.
    ///
    /// It looks at the first byte and replaces itself by a TLS handler, or calls `onPlainHttp` when the
    /// client speaks plain HTTP. What `onPlainHttp` writes to its context is sent unencrypted; all further
    /// input is dropped, and it must see to it that the connection is closed. Until that first byte a
    /// connection costs no TLS state. The handshake ends with an `SslHandshakeCompletionEvent`.
    ///
    /// @param handshakeTimeout the time limit for the handshake, from its first byte
    public ChannelHandler tlsDetectingHandler(Duration handshakeTimeout, Consumer<ChannelHandlerContext> onPlainHttp) {
        return new PlainHttpDetector(this, handshakeTimeout.toMillis(), onPlainHttp);
    }

    /// Creates a handler that fires an `SniCompletionEvent` with the server name that the client asks for, and then
    /// replaces itself by a TLS handler.
    ///
    /// @param handshakeTimeout the time limit for the ClientHello to arrive, and then again for the handshake
    public ChannelHandler serverNameReportingHandler(Duration handshakeTimeout) {
        return new CertificateSelectionHandler(this, handshakeTimeout.toMillis());
    }

    ChannelHandler tlsHandler(ByteBufAllocator allocator, long timeoutMillis) {
        return loaded().hasSingle()
                ? tlsHandler(null, OfferedAlgorithms.NONE, allocator, timeoutMillis)
                : new CertificateSelectionHandler(this, timeoutMillis);
    }

    SslHandler tlsHandler(
            @Nullable String host, OfferedAlgorithms offered, ByteBufAllocator allocator, long timeoutMillis) {
        var now = clock.instant();
        CertificatesByServerName.Entry entry;
        SslContext context;
        do {
            entry = loaded().entryFor(host, key -> offered.canUse(key, options.ciphers()), now);
            context = tryRetain(entry.context());
        } while (context == null);
        try {
            entry.ticketKeys().update(secrets.current(now));
            var handler = context.newHandler(allocator);
            handler.setHandshakeTimeoutMillis(timeoutMillis);
            var ocsp = entry.ocsp();
            if (ocsp != null && now.isBefore(ocsp.nextUpdate())) {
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

    static void warn(List<String> warnings) {
        warnings.forEach(warning -> LOG.log(Level.WARNING, "{0}", warning));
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
