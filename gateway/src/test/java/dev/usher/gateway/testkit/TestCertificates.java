package dev.usher.gateway.testkit;

import dev.usher.foundation.crypto.CertifiedKey;
import dev.usher.foundation.pem.KeyFile;
import dev.usher.foundation.pem.Pem;
import dev.usher.foundation.pem.ValidityPeriod;
import dev.usher.gateway.core.config.shared.CertificateFileSettings;
import dev.usher.gateway.core.snapshot.DirectorCertificateVerifier;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.CRLNumber;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.X509v2CRLBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.cert.ocsp.BasicOCSPRespBuilder;
import org.bouncycastle.cert.ocsp.CertificateID;
import org.bouncycastle.cert.ocsp.CertificateStatus;
import org.bouncycastle.cert.ocsp.OCSPException;
import org.bouncycastle.cert.ocsp.OCSPRespBuilder;
import org.bouncycastle.cert.ocsp.RespID;
import org.bouncycastle.cert.ocsp.jcajce.JcaCertificateID;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.operator.jcajce.JcaDigestCalculatorProviderBuilder;

/// A certificate authority for one test, which issues certificates.
public final class TestCertificates {

    public static final Instant NOT_BEFORE = Instant.parse("2020-01-01T00:00:00Z");
    public static final Instant NOT_AFTER = Instant.parse("2100-01-01T00:00:00Z");

    private final X500Name name;
    private final KeyPair keys = generateKeys("EC");
    private final AtomicLong serial = new AtomicLong();
    private final X509Certificate certificate;

    public TestCertificates() {
        this.name = new X500Name("CN=Usher Test Authority");
        this.certificate = signAuthority(name, keys, NOT_AFTER);
    }

    /// An intermediate authority.
    public TestCertificates(String commonName, TestCertificates parent, Instant notAfter) {
        this.name = new X500Name("CN=" + commonName);
        this.certificate = parent.signAuthority(name, keys, notAfter);
    }

    /// A certificate with the name and key of `other`, signed by this authority.
    public X509Certificate crossSign(TestCertificates other) {
        return crossSign(other, NOT_AFTER);
    }

    public X509Certificate crossSign(TestCertificates other, Instant notAfter) {
        return signAuthority(other.name, other.keys, notAfter);
    }

    public X509Certificate certificate() {
        return certificate;
    }

    /// An issued certificate, with its PEM files.
    public record IssuedCertificate(Path certificate, Path key, X509Certificate leaf) {}

    /// Issues a certificate for `hosts` (host names or IP addresses) and writes `fileName.crt`, with the CA
    /// certificate at its end, and `fileName.key`.
    public IssuedCertificate issue(Path directory, String fileName, String... hosts) {
        return issue(directory, fileName, "EC", NOT_AFTER, hosts);
    }

    /// The same with a key of `algorithm`, `EC` or `RSA`, and a given expiry.
    public IssuedCertificate issue(
            Path directory, String fileName, String algorithm, Instant notAfter, String... hosts) {
        return issue(directory, fileName, algorithm, new ValidityPeriod(NOT_BEFORE, notAfter), hosts);
    }

    /// @param algorithm also `P-384`, `P-521` or `Ed25519`
    public IssuedCertificate issue(
            Path directory, String fileName, String algorithm, ValidityPeriod validity, String... hosts) {
        var pair = generateKeys(algorithm);
        var leaf = sign(new X500Name("CN=" + fileName), pair, validity, false, hosts);
        var crt = directory.resolve(fileName + ".crt");
        var key = directory.resolve(fileName + ".key");
        write(crt, pem(leaf) + pem(certificate));
        write(key, pkcs8(pair.getPrivate()));
        return new IssuedCertificate(crt, key, leaf);
    }

    /// A revocation list as PEM.
    public String revocationList(IssuedCertificate... revoked) {
        return revocationList(NOT_AFTER, revoked);
    }

    public String revocationList(Instant nextUpdate, IssuedCertificate... revoked) {
        return signed(new X509v2CRLBuilder(name, Date.from(NOT_BEFORE)).setNextUpdate(Date.from(nextUpdate)), revoked);
    }

    /// A revocation list as PEM, issued `seconds` after [#NOT_BEFORE].
    ///
    /// @param number the list's CRL number; 0 for none
    public String revocationList(int number, int seconds, IssuedCertificate... revoked) throws IOException {
        var builder = new X509v2CRLBuilder(name, Date.from(NOT_BEFORE.plusSeconds(seconds)));
        if (number > 0) {
            builder.addExtension(Extension.cRLNumber, false, new CRLNumber(BigInteger.valueOf(number)));
        }
        return signed(builder, revoked);
    }

    private String signed(X509v2CRLBuilder builder, IssuedCertificate... revoked) {
        for (var issued : revoked) {
            builder.addCRLEntry(issued.leaf().getSerialNumber(), Date.from(NOT_BEFORE), 0);
        }
        try {
            return pem(builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate())));
        } catch (OperatorCreationException e) {
            throw new AssertionError(e);
        }
    }

    /// An OCSP response that calls `issued` good, as DER.
    public byte[] ocspResponse(IssuedCertificate issued, Instant nextUpdate) {
        try {
            var digest = new JcaDigestCalculatorProviderBuilder().build().get(CertificateID.HASH_SHA1);
            var id = new JcaCertificateID(digest, certificate, issued.leaf().getSerialNumber());
            var response = new BasicOCSPRespBuilder(new RespID(name))
                    .addResponse(id, CertificateStatus.GOOD, Date.from(NOT_BEFORE), Date.from(nextUpdate))
                    .build(
                            new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()),
                            null,
                            Date.from(NOT_BEFORE));
            return new OCSPRespBuilder()
                    .build(OCSPRespBuilder.SUCCESSFUL, response)
                    .getEncoded();
        } catch (GeneralSecurityException | OperatorCreationException | OCSPException | IOException e) {
            throw new AssertionError(e);
        }
    }

    /// The CA certificate as PEM.
    public String caPem() {
        return pem(certificate);
    }

    /// Issues a certificate for `localhost`, and returns the key `tls` of a listener that serves it.
    public String listenerTls(Path directory) {
        var issued = issue(directory, "listener", "localhost");
        return "tls: {certificates: [{cert_file: %s, key_file: %s}]}".formatted(issued.certificate(), issued.key());
    }

    /// The first message of a client with TLS 1.3.
    public byte[] clientHello() throws IOException {
        var engine = clientContext().createSSLEngine();
        engine.setUseClientMode(true);
        engine.setEnabledProtocols(new String[] {"TLSv1.3"});
        var bytes = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), bytes);
        return Arrays.copyOf(bytes.array(), bytes.position());
    }

    /// A TLS context for clients that trust only this authority.
    public SSLContext clientContext() {
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {trustManager()}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    /// A TLS context for a server with a certificate that [#issue] wrote. It trusts clients with a
    /// certificate of this authority.
    public SSLContext serverContext(IssuedCertificate issued) {
        try {
            var pkcs8 = Pem.decodeAll(Pem.PRIVATE_KEY, Files.readString(issued.key()))
                    .getFirst();
            var store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            store.setKeyEntry(
                    "server",
                    KeyFactory.getInstance(issued.leaf().getPublicKey().getAlgorithm())
                            .generatePrivate(new PKCS8EncodedKeySpec(pkcs8)),
                    new char[0],
                    new Certificate[] {issued.leaf()});
            var keyManagers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keyManagers.init(store, new char[0]);
            var context = SSLContext.getInstance("TLS");
            context.init(keyManagers.getKeyManagers(), new TrustManager[] {trustManager()}, null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new AssertionError(e);
        }
    }

    /// Trusts only this authority.
    public DirectorCertificateVerifier trustManager() {
        try {
            var store = KeyStore.getInstance(KeyStore.getDefaultType());
            store.load(null, null);
            store.setCertificateEntry("authority", certificate);
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            return new DirectorCertificateVerifier((X509ExtendedTrustManager) trust.getTrustManagers()[0]);
        } catch (GeneralSecurityException | IOException e) {
            throw new AssertionError(e);
        }
    }

    /// Connects to a port of 127.0.0.1 and returns the certificate that the server presents.
    public Certificate servedCertificate(int port) {
        try (var socket = (SSLSocket) clientContext().getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.startHandshake();
            return socket.getSession().getPeerCertificates()[0];
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Encodes a certificate, key or other object that Bouncy Castle supports as PEM.
    public static String pem(Object object) {
        var text = new StringWriter();
        try (var writer = new JcaPEMWriter(text)) {
            writer.writeObject(object);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
        return text.toString();
    }

    /// What the files hold now.
    public static CertifiedKey read(CertificateFileSettings files) {
        try {
            var key = Pem.privateKey(Files.readString(files.key()));
            var bundle = KeyFile.authoritiesIn(files.certificate());
            return Objects.requireNonNull(CertifiedKey.find(key, bundle, NOT_BEFORE));
        } catch (GeneralSecurityException | IOException e) {
            throw new AssertionError(e);
        }
    }

    public static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static String pkcs8(PrivateKey key) {
        try {
            return pem(new JcaPKCS8Generator(key, null));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static KeyPair generateKeys(String algorithm) {
        try {
            var generator = KeyPairGenerator.getInstance(algorithm.startsWith("P-") ? "EC" : algorithm);
            generator.initialize(
                    switch (algorithm) {
                        case "EC" -> 256;
                        case "P-384" -> 384;
                        case "P-521" -> 521;
                        case "Ed25519" -> 255;
                        default -> 2048;
                    });
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    private X509Certificate signAuthority(X500Name subject, KeyPair subjectKeys, Instant notAfter) {
        return sign(subject, subjectKeys, new ValidityPeriod(NOT_BEFORE, notAfter), true);
    }

    private X509Certificate sign(
            X500Name subject, KeyPair subjectKeys, ValidityPeriod validity, boolean authority, String... hosts) {
        try {
            var builder = new JcaX509v3CertificateBuilder(
                    name,
                    BigInteger.valueOf(serial.incrementAndGet()),
                    Date.from(validity.notBefore()),
                    Date.from(validity.notAfter()),
                    subject,
                    subjectKeys.getPublic());
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(authority));
            if (hosts.length > 0) {
                builder.addExtension(Extension.subjectAlternativeName, false, subjectAlternativeNames(hosts));
            }
            var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate());
            return new JcaX509CertificateConverter().getCertificate(builder.build(signer));
        } catch (GeneralSecurityException | OperatorCreationException | CertIOException e) {
            throw new AssertionError(e);
        }
    }

    private static GeneralNames subjectAlternativeNames(String... hosts) {
        return new GeneralNames(Stream.of(hosts)
                .map(name -> new GeneralName(isAddress(name) ? GeneralName.iPAddress : GeneralName.dNSName, name))
                .toArray(GeneralName[]::new));
    }

    private static boolean isAddress(String name) {
        return name.indexOf(':') >= 0 || name.matches("[0-9.]+");
    }
}
