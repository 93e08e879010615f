package dev.usher.gateway.data.relay.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.relay.device.ProxyHeaderWriter;
import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.RawHttp2Connection;
import dev.usher.gateway.testkit.Sockets;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestCertificates;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// An HTTP listener behind a load balancer at 127.0.0.1, which is not on the allow-list.
@Timeout(60)
class HttpProxyProtocolIT {
    private static final String FROM_OFFICE = "PROXY TCP4 192.0.2.1 198.51.100.1 4000 80\r\n";
    private static final String FROM_BRANCH =
            ProxyHeaderWriter.SIGNATURE + "\41\21\0\14\300\0\2\2\306\63\144\1\17\240\0\120";
    private static final String LOCAL = ProxyHeaderWriter.SIGNATURE + "\40\0\0\0";
    private static final String REQUEST = "GET / HTTP/1.1\r\nHost: a\r\nX-Forwarded-For: 192.0.2.99\r\n\r\n";

    private final StubDirector director = StubDirector.answering("one");

    @ParameterizedTest
    @CsvSource({"127.0.0.1, 192.0.2.1", "192.0.2.1, 192.0.2.99"})
    void theForwardedAddressTakesThePlaceOfThePeer(String trustedProxy, String source) throws IOException {
        try (var gateway = start(", trusted_proxies: [" + trustedProxy + "]");
                var client = RawClient.connect(gateway.port())) {
            assertThat(client.send(FROM_OFFICE + REQUEST).reply().status()).isEqualTo(200);

            assertThat(director.received().getFirst().field("x-forwarded-for"))
                    .startsWith(source)
                    .endsWith("192.0.2.1");
            assertThat(gateway.logEntry(0).source()).hasToString(source);
            assertThat(gateway.logEntry(0).peer()).hasToString("127.0.0.1");
        }
    }

    @Test
    void theHeaderPrecedesTlsAndHttp2(@TempDir Path folder) throws IOException {
        var authority = new TestCertificates();
        var issued = authority.issue(folder, "server", "localhost");
        try (var gateway = start(", tls: {certificates: [{cert_file: %s, key_file: %s}]}"
                        .formatted(issued.certificate(), issued.key()));
                var check = RawClient.connect(gateway.port());
                var plain = RawClient.connect(gateway.port()).send(FROM_BRANCH);
                var client = RawHttp2Connection.connect(
                        Sockets.withTls(plain.socket(), authority.clientContext(), "localhost"))) {
            assertThat(check.send(LOCAL).halfClose().readToEnd()).isEmpty();

            assertThat(client.request(1, "GET", "/", true).response(1).status()).isEqualTo("200");
            assertThat(gateway.logEntry(0).source()).hasToString("192.0.2.2");
        }
    }

    @Test
    void accessAndLimitsHoldForTheForwardedAddress() throws IOException {
        try (var gateway = start(", limits: {connections_per_source: 1}");
                var office = RawClient.connect(gateway.port());
                var branch = RawClient.connect(gateway.port())) {
            assertThat(office.send(FROM_OFFICE).get("/").status()).isEqualTo(200);
            assertThat(branch.send(FROM_BRANCH).get("/").status()).isEqualTo(200);
            gateway.logEntry(1);

            assertThat(outcome(gateway, "127.0.0.1", FROM_OFFICE)).isEqualTo(RejectionCause.SOURCE_LIMIT);
            assertThat(outcome(gateway, "127.0.0.1", FROM_OFFICE.replace("192.0.2", "203.0.113")))
                    .isEqualTo(RejectionCause.ACL_DENIED);
            assertThat(outcome(gateway, "127.0.0.1", LOCAL)).isEqualTo(RejectionCause.ACL_DENIED);
        }
    }

    @Test
    void theProxyMustSendAHeaderAndNobodyElseMay() throws IOException {
        try (var gateway = start("")) {
            assertThat(outcome(gateway, "127.0.0.1", "")).isEqualTo(RejectionCause.BAD_REQUEST);
            assertThat(outcome(gateway, "127.0.0.2", FROM_OFFICE)).isEqualTo(RejectionCause.ACL_DENIED);
            assertThat(outcome(gateway, "127.0.0.2", "")).isNull();
            assertThat(director.received()).hasSize(1);
        }
    }

    @Test
    void aProxyThatIsNoLongerListedLosesItsRequests() throws IOException {
        try (var gateway = start("");
                var idle = RawClient.connect(gateway.port()).send(FROM_OFFICE);
                var uploading = RawClient.connect(gateway.port()).send(FROM_BRANCH)) {
            idle.get("/");
            uploading.send("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\nx");
            ConnectionFaults.await(
                    "the upload has begun", () -> director.received().size() == 2);

            gateway.updateListener(TestGatewayOptions.with());

            assertThat(idle.get("/").code()).isEqualTo("listener_changed");
            assertThat(uploading.reply().code()).isEqualTo("listener_changed");
        }
    }

    private static @Nullable RejectionCause outcome(TestGateway gateway, String peer, String header)
            throws IOException {
        int index = gateway.logEntries().size();
        try (var _ = RawClient.connectFrom(peer, gateway.port()).send(header + REQUEST)) {
            return gateway.logEntry(index).cause();
        }
    }

    private TestGateway start(String settings) {
        return TestGatewayOptions.with(director)
                .listener("proxy_protocol: {accept_from: [127.0.0.1]}" + settings)
                .connectionAllowList("192.0.2.0/24", "127.0.0.2")
                .clusterAllowList("192.0.2.0/24", "127.0.0.2")
                .start();
    }
}
