package dev.usher.gateway.data.tls;

import dev.usher.gateway.core.config.ListenerTlsSettings;
import io.netty.handler.ssl.SslContext;
import io.netty.util.ReferenceCountUtil;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/// All certificates of a listener as loaded at one time, by server name.
///
/// *Immutable,* except for the reference counts of its TLS contexts.
final class CertificatesByServerName {

    private final List<SslContext> contexts = new ArrayList<>();
    private final Map<String, SslContext> byName = new HashMap<>();
    private final List<ServedCertificate> served = new ArrayList<>();
    private final Map<Path, Instant> authorityExpiry = new HashMap<>();

    private CertificatesByServerName() {}

    /// Loads and checks all certificates; on failure reports all problems and releases everything.
    static CertificatesByServerName load(ListenerTlsSettings options) throws CertificateLoadException {
        var loaded = new CertificatesByServerName();
        var problems = new ArrayList<String>();
        List<X509Certificate> clientAuthorities = List.of();
        var authoritiesFile = options.clientAuthorities();
        try {
            clientAuthorities =
                    authoritiesFile == null ? clientAuthorities : PemFileReader.readCertificates(authoritiesFile);
        } catch (CertificateLoadException e) {
            problems.addAll(e.problems());
        }
        for (var authority : clientAuthorities) {
            loaded.authorityExpiry.merge(
                    authoritiesFile, authority.getNotAfter().toInstant(), BinaryOperator.maxBy(Instant::compareTo));
        }
        for (var files : options.certificates()) {
            try {
                var certificate = CertificateWithKey.load(files);
                loaded.add(
                        certificate.served(), ServerTlsContextFactory.create(certificate, options, clientAuthorities));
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

    private void add(ServedCertificate certificate, SslContext context) {
        contexts.add(context);
        served.add(certificate);
        certificate.names().forEach(name -> byName.putIfAbsent(name, context));
    }

    boolean hasSingle() {
        return contexts.size() == 1;
    }

    List<ServedCertificate> served() {
        return List.copyOf(served);
    }

    Map<Path, Instant> authorityExpiry() {
        return Map.copyOf(authorityExpiry);
    }

    /// The context for `host`: that of the first certificate with exactly this name, else with a wildcard
    /// in place of its first label, else the first of all.
    SslContext contextFor(@Nullable String host) {
        var fallback = contexts.getFirst();
        if (host == null) {
            return fallback;
        }
        int dot = host.indexOf('.');
        var wildcard = dot > 0 ? byName.getOrDefault("*" + host.substring(dot), fallback) : fallback;
        return byName.getOrDefault(host, wildcard);
    }

    /// Releases the contexts; each is freed when its last connection is closed.
    void release() {
        contexts.forEach(ReferenceCountUtil::release);
    }
}
