package dev.usher.gateway.data.net;

import dev.usher.gateway.core.config.listener.ListenerTlsSettings;
import dev.usher.gateway.core.config.shared.CertificateFileSettings;
import io.netty.handler.ssl.SslContext;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// All certificates of a listener as loaded at one time, by server name.
///
/// *Immutable,* except for the reference counts of its TLS contexts.
final class CertificatesByServerName {

    /// @param ocsp what to staple to a handshake; null for nothing
    record Entry(
            CertificateWithKey certificate,
            SslContext context,
            @Nullable StapledOcspResponse ocsp) {}

    private final List<Entry> entries = new ArrayList<>();
    private final Map<String, Entry> byName = new HashMap<>();
    private @Nullable ClientCertificateVerifier clientVerifier;

    private CertificatesByServerName() {}

    /// Loads and checks all certificates; on failure reports all problems and releases everything.
    static CertificatesByServerName load(ListenerTlsSettings options) throws CertificateLoadException {
        var loaded = new CertificatesByServerName();
        var problems = new ArrayList<String>();
        try {
            loaded.loadClientVerifier(options);
        } catch (CertificateLoadException e) {
            problems.addAll(e.problems());
        }
        for (var files : options.certificates()) {
            try {
                loaded.add(CertificateWithKey.load(files), files, options);
            } catch (CertificateLoadException e) {
                problems.addAll(e.problems());
            }
        }
        if (!problems.isEmpty()) {
            loaded.release();
            throw new CertificateLoadException(problems);
        }
        return loaded;
    }

    /// The same certificates, with the client authorities and revocation lists that the files have now; null if those
    /// are unusable.
    @Nullable
    CertificatesByServerName withCurrentClientVerifier(ListenerTlsSettings options) {
        var loaded = new CertificatesByServerName();
        try {
            loaded.loadClientVerifier(options);
            for (int i = 0; i < entries.size(); i++) {
                loaded.add(entries.get(i).certificate, options.certificates().get(i), options);
            }
            return loaded;
        } catch (CertificateLoadException _) {
            loaded.release();
            return null;
        }
    }

    private void loadClientVerifier(ListenerTlsSettings options) throws CertificateLoadException {
        var file = options.clientAuthorities();
        if (file != null) {
            clientVerifier = ClientCertificateVerifier.load(file, options.revocationLists());
        }
    }

    private void add(CertificateWithKey certificate, CertificateFileSettings files, ListenerTlsSettings options)
            throws CertificateLoadException {
        var ocspFile = files.ocspResponse();
        var ocsp = ocspFile == null
                ? null
                : StapledOcspResponse.load(ocspFile, certificate.chain().getFirst());
        var context = ServerTlsContextFactory.create(certificate, options, clientVerifier, ocsp != null);
        var entry = new Entry(certificate, context, ocsp);
        entries.add(entry);
        certificate.served().names().forEach(name -> byName.putIfAbsent(name, entry));
    }

    /// Null if clients are not asked for a certificate.
    @Nullable
    ClientCertificateVerifier clientVerifier() {
        return clientVerifier;
    }

    boolean hasSingle() {
        return entries.size() == 1;
    }

    List<ServedCertificate> served() {
        return entries.stream().map(entry -> entry.certificate.served()).toList();
    }

    /// The entry for `host`: that of the first certificate with exactly this name, else with a wildcard
    /// in place of its first label, else the first of all.
    Entry entryFor(@Nullable String host) {
        var fallback = entries.getFirst();
        if (host == null) {
            return fallback;
        }
        int dot = host.indexOf('.');
        var wildcard = dot > 0 ? byName.getOrDefault("*" + host.substring(dot), fallback) : fallback;
        return byName.getOrDefault(host, wildcard);
    }

    /// Releases the contexts; each is freed when its last connection is closed.
    void release() {
        entries.forEach(entry -> ReferenceCountUtil.release(entry.context));
    }
}
