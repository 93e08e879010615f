package dev.usher.gateway.app.lockout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Gives `usher validate` files that turn every sender away, each beside a similar file that does not.
@Tag("full")
class ClosedFilesTest {
    private static final String EMPTY_DIGEST = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";

    private final Path folder;

    ClosedFilesTest(@TempDir Path folder) {
        this.folder = folder;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', textBlock = """
            address: ':1'            # deny: [0.0.0.0/0, '::/0']                            # denies every
            address: ':1'            # deny: [0.0.0.0/1, 128.0.0.0/1]                       # every IPv4
            address: ':1'            # deny: [0.0.0.0/1]                                    #
            address: '[::1]:1'       # deny: [0.0.0.0/0]                                    #
            address: ':1'            # ALLOW [10.1.0.0/24]}, deny: [10.0.0.0/8]             # denies every
            address: ':1'            # ALLOW [10.1.0.0/24]}, deny_file: halves.txt          # denies every
            address: ':1'            # ALLOW [10.1.0.0/23]}, deny_file: halves.txt          #
            address: ':1'            # ALLOW [10.1.0.0/24]}, deny: [10.1.0.0-10.1.0.254]    #
            address: ':1'            # ALLOW [], sources_file: halves.txt}, deny: [10.1.0.0/24] # denies every
            address: ':1'            # ALLOW [0.0.0.0]}                                     # can reach
            address: ':1'            # ALLOW [239.1.1.1]}                                   # can reach
            address: ':1'            # ALLOW ['2001:db8::/32']}                             #
            address: '10.0.0.1:1'    # ALLOW ['2001:db8::/32']}                             # can reach
            address: '[2001:db8::1]:1' # ALLOW [10.0.0.0/8]}                                # can reach
            address: '0.0.0.0:1', protocol: udp # ALLOW ['2001:db8::/32']}                  # can reach
            address: '[::]:1', protocol: udp    # ALLOW [10.0.0.0/8]}                       #
            address: '127.0.0.1:1'   # ALLOW [10.0.0.0/8]}                                  # can reach
            address: 'localhost:1'   # ALLOW [10.0.0.0/8]}                                  # can reach
            address: '10.0.0.1:1'    # ALLOW [127.0.0.1]}                                   # can reach
            address: '127.0.0.1:1', trusted_proxies: [127.0.0.1] # ALLOW [10.0.0.0/8]}      #
            address: '127.0.0.1:1', proxy_protocol: {accept_from: [127.0.0.1]} # ALLOW [10.0.0.0/8]} #
            """)
    void addressesThatExcludeEachOther(String listener, String access, @Nullable String words) throws IOException {
        Files.writeString(folder.resolve("halves.txt"), "10.1.0.0/25\n10.1.0.128/25\n");
        var keys = access.replace("ALLOW", "restriction: {enabled: true, sources:");

        assertWarns(listener + ", target: {cluster: main}", "access: {" + keys + "}", words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', textBlock = """
            {source: 10.2.0.0/16}                # access: {restriction: {enabled: true, sources: [10.1.0.0/16]}} # match.source
            {source: 10.2.0.0/16}                # access: {deny: [10.0.0.0/8]}       # match.source
            {source: 10.2.0.0/16}                # access: {deny: [10.2.0.0/17]}      #
            {ingest: otlp_http, method: PUT}     # enabled: true                      # none of its methods
            {ingest: otlp_http, method: POST}    # enabled: true                      #
            {}                                   # enabled: false                     # is disabled
            {}                                   # services: {default: {path_prefix: '/{tenant}'}} # asks for no token
            {} # services: {default: {headers: {set: {X-Org: {token_attribute: tenant}}}}} # asks for no token
            """)
    void aRouteThatServesNobody(String match, String cluster, @Nullable String words) throws IOException {
        assertWarns("address: ':1', routes: [{match: " + match + ", target: {cluster: main}}]", cluster, words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', textBlock = """
            expires: 2020-01-01T00:00:00Z                   #                                # has expired
            expires: 2999-01-01T00:00:00Z                   #                                #
            expires: unlimited, listeners: [other]          #                                # other listeners
            expires: unlimited, listeners: [in]             #                                #
            expires: unlimited, sources: [10.0.0.0/8]       #                                # other addresses
            expires: unlimited, sources: [127.0.0.7]        #                                #
            expires: unlimited                              # path_prefix: '/{tenant}'       # lacks an attribute
            expires: unlimited, attributes: {tenant: a/b}   # path_prefix: '/{tenant}'       # lacks an attribute
            expires: unlimited, attributes: {tenant: a}     # path_prefix: '/{tenant}'       #
            expires: unlimited # headers: {set: {X-Org: {token_attribute: tenant}}}          # lacks an attribute
            """)
    void tokensOfWhichNoneCanBeUsed(String token, @Nullable String service, @Nullable String words) throws IOException {
        var unusable = "{name: empty, expires: unlimited, digest: 'sha256:" + EMPTY_DIGEST + "'}";
        var cluster = "access: {tokens: {enabled: true, list: [%s, {name: a, digest: 'sha256:%s', %s}]}}%s"
                .formatted(
                        unusable,
                        "a".repeat(64),
                        token,
                        service == null ? "" : ", services: {default: {" + service + "}}");
        var listener = "address: '127.0.0.1:1', routes: [{match: {ingest: otlp_http}, target: {%s}}]";

        assertWarns(listener.formatted("cluster: main"), cluster, words);
        assertWarns(listener.formatted("cluster_of: token, service: default"), cluster, words);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '`', textBlock = """
            target: {cluster_of: token, service: default}      # enabled: true         # no cluster has a token
            target: {cluster: main}, limits: {body_size: 0B}   # enabled: true         # limits.body_size
            target: {cluster: main}, limits: {body_size: 1KiB} # enabled: true         #
            """)
    void aListenerThatServesNobody(String listener, String cluster, @Nullable String words) throws IOException {
        assertWarns("address: '127.0.0.1:1', " + listener, cluster, words);
    }

    @Test
    void aRevokedAuthorityAdmitsNoClient() throws IOException {
        var root = new TestCertificates();
        var server = root.issue(folder, "server", "localhost");
        var itself = new TestCertificates.IssuedCertificate(server.certificate(), server.key(), root.certificate());
        Files.writeString(folder.resolve("ca.crt"), root.caPem());
        var listener = "address: ':1', target: {cluster: main}, tls: {client_ca_file: ca.crt, crl_file: ca.crl,"
                + " certificates: [{cert_file: server.crt, key_file: server.key}]}";

        Files.writeString(folder.resolve("ca.crl"), root.revocationList(itself));
        assertWarns(listener, "enabled: true", "revokes every authority");
        Files.writeString(folder.resolve("ca.crl"), root.revocationList(server));
        assertWarns(listener, "enabled: true", null);
    }

    @Test
    void aDisabledClusterRefusesNoDevice() throws IOException {
        assertWarns("protocol: udp, address: '127.0.0.1:1', target: {cluster: main}", "enabled: false", null);
    }

    /// @param words null if the file must get no warning
    private void assertWarns(String listener, String cluster, @Nullable String words) throws IOException {
        var file = Files.writeString(folder.resolve("gateway.yaml"), """
                version: 1
                listeners:
                  - {name: in, %s}
                  - {name: other, address: '127.0.0.1:2', target: {cluster: spare}}
                clusters:
                  - {name: main, directors: ['127.0.0.1:3'], %s}
                  - {name: spare, directors: ['127.0.0.1:4']}
                """.formatted(listener, cluster));

        var result = CommandResult.of(Map.of(), "validate", file.toString());

        assertThat(result.outWithCode(0)).contains("valid");
        var err = result.err().replaceFirst("note: listener in passes only ingest protocols.*\n", "");
        if (words == null) {
            assertThat(err).isEmpty();
        } else {
            assertThat(err).startsWith("warning: ").contains(words);
        }
    }
}
