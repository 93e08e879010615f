package dev.usher.gateway.control.authentication;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import dev.usher.foundation.crypto.JdkTls;
import dev.usher.foundation.pem.Pem;
import dev.usher.gateway.core.config.process.ForwardProxy;
import dev.usher.gateway.core.config.process.OidcSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// Sends requests to the OpenID provider. Unlike the library's own client, it limits the size and the whole time of a
/// response, and follows no redirect. *Confined to one thread,* which it blocks.
final class OidcHttpClient implements AutoCloseable {

    private static final int TIMEOUT_SECONDS = 10;
    private static final int BODY_BYTES_MAX = 1024 * 1024;

    private final HttpClient client;
    private final @Nullable ForwardProxy proxy;

    /// Without a proxy in the settings, Java's `https.proxyHost` applies. `HTTPS_PROXY` does not, as it may be set for
    /// other programs on a machine that reaches its provider directly.
    OidcHttpClient(OidcSettings settings) {
        var authorities = settings.authorities();
        proxy = settings.proxy() == null ? null : ForwardProxy.parse(settings.proxy());
        var builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        if (authorities != null) {
            builder.sslContext(JdkTls.context(null, JdkTls.trusting(Pem.parse(authorities.reveal()))));
        }
        if (proxy != null) {
            builder.proxy(new TlsOnlyProxySelector(InetSocketAddress.createUnresolved(proxy.host(), proxy.port())));
        }
        client = builder.build();
    }

    static URI requireSecure(String name, @Nullable URI url) {
        if (url == null || !OidcSettings.isSecure(url)) {
            throw OidcException.unavailable(
                    name + ": " + Objects.toString(url, "missing") + " (expected: an https:// URL)");
        }
        return url;
    }

    String get(URI url) {
        var response = send(new HTTPRequest(HTTPRequest.Method.GET, url));
        if (response.getStatusCode() != 200) {
            throw unexpectedStatus(url, response.getStatusCode());
        }
        return Objects.toString(response.getBody(), "");
    }

    HTTPResponse send(HTTPRequest request) {
        var body = HttpRequest.BodyPublishers.ofString(Objects.toString(request.getBody(), ""));
        var builder = HttpRequest.newBuilder(request.getURI())
                .method(request.getMethod().name(), body);
        request.getHeaderMap().forEach((name, values) -> values.forEach(value -> builder.header(name, value)));
        if (proxy != null && proxy.authorization() != null && usesTls(request.getURI())) {
            builder.header("Proxy-Authorization", proxy.authorization().reveal());
        }
        var answer = exchange(builder.build());
        if (answer.statusCode() == 407) {
            throw OidcException.unavailable(
                    "The proxy answered 407 (expected: its user and password in admin.oidc.proxy).");
        }
        if (answer.statusCode() >= 500) {
            throw unexpectedStatus(request.getURI(), answer.statusCode());
        }
        var response = new HTTPResponse(answer.statusCode());
        answer.headers().map().forEach((name, values) -> response.setHeader(name, values.toArray(String[]::new)));
        response.setBody(answer.body());
        return response;
    }

    @Override
    public void close() {
        client.shutdownNow();
    }

    private HttpResponse<String> exchange(HttpRequest request) {
        try {
            return client.sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofString(), BODY_BYTES_MAX))
                    .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            var cause = Objects.requireNonNull(e.getCause());
            var advice = isAboutCertificate(cause) ? "Check admin.oidc.ca." : proxyAdvice();
            throw OidcException.unavailable(
                    request.uri() + ": " + Objects.toString(cause.getMessage(), "no connection") + ". " + advice);
        } catch (TimeoutException _) {
            throw OidcException.unavailable(
                    request.uri() + ": no response within " + TIMEOUT_SECONDS + "s. " + proxyAdvice());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw OidcException.unavailable("The gateway is stopping.");
        }
    }

    private static boolean isAboutCertificate(@Nullable Throwable failure) {
        return failure != null && (failure instanceof CertificateException || isAboutCertificate(failure.getCause()));
    }

    private String proxyAdvice() {
        return proxy == null
                ? "Behind a proxy, set admin.oidc.proxy; the gateway does not read HTTPS_PROXY or NO_PROXY."
                : "Check admin.oidc.proxy.";
    }

    private static boolean usesTls(URI url) {
        return "https".equalsIgnoreCase(url.getScheme());
    }

    private static OidcException unexpectedStatus(URI url, int status) {
        return OidcException.unavailable(url + ": status " + status + " (expected: 200)");
    }

    /// A URL without TLS is on loopback, and the proxy would read its secrets.
    private static final class TlsOnlyProxySelector extends ProxySelector {

        private final Proxy proxy;

        TlsOnlyProxySelector(InetSocketAddress address) {
            proxy = new Proxy(Proxy.Type.HTTP, address);
        }

        @Override
        public List<Proxy> select(URI url) {
            return List.of(usesTls(url) ? proxy : Proxy.NO_PROXY);
        }

        @Override
        public void connectFailed(URI url, SocketAddress address, IOException failure) {}
    }
}
