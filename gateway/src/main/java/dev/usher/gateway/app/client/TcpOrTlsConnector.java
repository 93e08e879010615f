package dev.usher.gateway.app.client;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/// Opens connections to one server, with TLS if its URL says so. *Confined to one thread.*
///
/// Java's default handshake takes a new process longer than all the rest of a command, so a cheaper one is tried
/// first. That one accepts only servers that the default would accept too; all others are left to the default.
final class TcpOrTlsConnector {

    private static final int CONNECT_MILLIS = 5_000;

    // Types of subject alternative names (RFC 5280, 4.2.1.6).
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    private final boolean secure;
    private final String host;
    private final int port;
    private final @Nullable SSLContext tls;

    private boolean needsDefaultHandshake;

    /// @param tls null to trust Java's authorities
    TcpOrTlsConnector(URI server, @Nullable SSLContext tls) {
        this.secure = server.getScheme().equals("https");
        this.host = server.getHost();
        this.port = server.getPort() >= 0 ? server.getPort() : secure ? 443 : 80;
        this.tls = tls;
    }

    String hostAndPort() {
        return host + ":" + port;
    }

    Socket connect(ResponseDeadline deadline) throws IOException {
        var plain = connectTcp(deadline);
        try {
            if (!secure) {
                return plain;
            }
            return needsDefaultHandshake ? defaultHandshake(plain) : x25519Handshake(plain);
        } catch (IOException e) {
            plain.close();
            if (needsDefaultHandshake || e instanceof SocketTimeoutException) {
                throw e;
            }
            needsDefaultHandshake = true;
            return connect(deadline);
        }
    }

    private Socket connectTcp(ResponseDeadline deadline) throws IOException {
        var socket = deadline.newSocket();
        socket.connect(new InetSocketAddress(host, port), Math.min(CONNECT_MILLIS, deadline.remainingMillis()));
        socket.setTcpNoDelay(true);
        return socket;
    }

    private Socket defaultHandshake(Socket plain) throws IOException {
        return handshake(plain, parameters -> parameters.setEndpointIdentificationAlgorithm("HTTPS"));
    }

    /// Offers X25519 alone, where the default also computes a P-256 key. Java verifies the chain as always. Its check
    /// of the host name reads all public authorities, so with a private one the certificate must name the host
    /// exactly.
    private Socket x25519Handshake(Socket plain) throws IOException {
        P256VerificationProvider.installInCommand();
        boolean publicAuthorities = tls == null;
        var socket = handshake(plain, parameters -> {
            if (prefersTls13WithX25519(parameters)) {
                parameters.setProtocols(new String[] {"TLSv1.3"});
                parameters.setNamedGroups(new String[] {"x25519"});
            }
            parameters.setEndpointIdentificationAlgorithm(publicAuthorities ? "HTTPS" : null);
        });
        if (!publicAuthorities
                && !namesHostExactly((X509Certificate) socket.getSession().getPeerCertificates()[0])) {
            socket.getSession().invalidate();
            throw new SSLPeerUnverifiedException(host);
        }
        return socket;
    }

    /// False where the JDK's settings, or a later JDK, prefer something else.
    private static boolean prefersTls13WithX25519(SSLParameters defaults) {
        var groups = defaults.getNamedGroups();
        return groups != null
                && List.of(groups).indexOf("x25519") == 0
                && List.of(defaults.getProtocols()).contains("TLSv1.3");
    }

    private boolean namesHostExactly(X509Certificate certificate) {
        int type = host.matches("[\\d.]+|\\[.*") ? IP_ADDRESS : DNS_NAME;
        try {
            var names = certificate.getSubjectAlternativeNames();
            return names != null && names.contains(List.of(type, host));
        } catch (CertificateParsingException _) {
            return false;
        }
    }

    private SSLSocket handshake(Socket plain, Consumer<SSLParameters> settings) throws IOException {
        var factory = tls == null ? (SSLSocketFactory) SSLSocketFactory.getDefault() : tls.getSocketFactory();
        var socket = (SSLSocket) factory.createSocket(plain, host, port, true);
        var parameters = socket.getSSLParameters();
        settings.accept(parameters);
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }
}
