package dev.usher.gateway.data.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.testkit.JwtSigner;
import dev.usher.gateway.testkit.RawClient;
import dev.usher.gateway.testkit.ReceivedResponse;
import dev.usher.gateway.testkit.StubDirector;
import dev.usher.gateway.testkit.TestGateway;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// With `cluster_of: token`, the answers to forged JWTs do not tell which subjects have a cluster. The tenants `red`
/// and `tan` have one, `both` has two, and `none` has none. Each subject is tried at a new gateway where an attempt
/// changes later answers.
class ForgedJwtIT {
    private static final JwtSigner SIGNER = JwtSigner.of("k", "EdDSA");
    private static final JwtSigner WITH_UNKNOWN_KEY = JwtSigner.of("unknown", "EdDSA");
    private static final String BY_TOKEN = "target: {cluster_of: token}";

    private final StubDirector director = StubDirector.answering("d");
    private final Path folder;
    private final String keys;

    ForgedJwtIT(@TempDir Path folder) throws IOException {
        this.folder = folder;
        keys = keysFile(SIGNER);
    }

    @AfterEach
    void closeDirector() {
        director.close();
    }

    @Test
    void anUnknownKeyIsRefusedOnceAndThenAskedToComeAgain() throws IOException {
        for (var subject : List.of("tan", "none")) {
            assertThat(answers(keys, WITH_UNKNOWN_KEY, subject, 2))
                    .as(subject)
                    .containsExactly("401 jwt_key_unknown", "503 jwt_unchecked");
        }
    }

    @Test
    void aSubjectThatTwoClustersAcceptGetsTheSameAnswers() throws IOException {
        assertThat(answers(keys, WITH_UNKNOWN_KEY, "both", 2))
                .containsExactly("401 jwt_key_unknown", "503 jwt_unchecked");
    }

    @Test
    void theWholeResponseIsTheSameForAllSubjects() throws IOException {
        try (var gateway = start(BY_TOKEN, keys);
                var client = RawClient.connect(gateway.port())) {
            var responses = new HashSet<List<?>>();
            for (var subject : List.of("red", "both", "none")) {
                var reply = send(client, JwtSigner.of("k", "EdDSA"), subject, 0);
                responses.add(Arrays.asList(
                        reply.status(),
                        reply.body(),
                        reply.field("www-authenticate"),
                        reply.field("proxy-status"),
                        reply.field("retry-after")));
            }

            assertThat(responses).hasSize(1);
        }
    }

    @Test
    void genuineJwtsAreNotLimitedForAnotherSourcesKeyWithTheSameId() throws IOException {
        var ofTan = JwtSigner.of("k", "EdDSA");
        var file = Files.writeString(folder.resolve("tan.json"), ofTan.keySet());
        try (var gateway = start(BY_TOKEN, "keys_file: '" + file + "'");
                var client = RawClient.connect(gateway.port())) {
            for (int i = 0; i < 150; i++) {
                assertThat(answer(client, ofTan, "tan", i)).isEqualTo("200");
            }
        }
    }

    @Test
    void anOutageOfOneSourceOfKeysGivesAllSubjectsA503() throws IOException {
        try (var broken = StubDirector.answering("no key set")) {
            for (var subject : List.of("red", "tan", "none")) {
                var source = "keys_url: 'http://127.0.0.1:" + broken.port() + "/'";

                assertThat(answers(source, WITH_UNKNOWN_KEY, subject, 1))
                        .as(subject)
                        .containsExactly("503 jwt_keys_unavailable");
            }
        }
    }

    @Test
    void theKeyOfAnotherTenantsSourceTellsNothing() throws IOException {
        var ofTan = keysFile(JwtSigner.of("other", "EdDSA"));

        for (var subject : List.of("red", "tan", "none")) {
            assertThat(answers(ofTan, JwtSigner.of("k", "EdDSA"), subject, 1))
                    .as(subject)
                    .containsExactly("401 jwt_key_unknown");
        }
    }

    @Test
    void manyWrongSignaturesAreLimitedForAnUnknownSubjectToo() throws IOException {
        assertThat(answers(keys, JwtSigner.of("k", "EdDSA"), "none", 300))
                .startsWith("401 token_unknown")
                .contains("503 jwt_unchecked");
    }

    @Test
    void genuineJwtsWithoutAClusterAllReachTheLaterRoute() throws IOException {
        var ofTan = keysFile(JwtSigner.of("other", "EdDSA"));
        try (var gateway = start("routes: [{" + BY_TOKEN + "}, {target: {cluster: red}}]", ofTan);
                var client = RawClient.connect(gateway.port())) {
            for (int i = 0; i < 300; i++) {
                assertThat(answer(client, SIGNER, "none", i)).isEqualTo("200");
            }
        }
    }

    private List<String> answers(String keysOfTan, JwtSigner forger, String subject, int count) throws IOException {
        try (var gateway = start(BY_TOKEN, keysOfTan);
                var client = RawClient.connect(gateway.port())) {
            assertThat(answer(client, SIGNER, "red", 0)).isEqualTo("200");
            var answers = new ArrayList<String>();
            while (answers.size() < count) {
                answers.add(answer(client, forger, subject, answers.size()));
            }
            return answers;
        }
    }

    private static String answer(RawClient client, JwtSigner signer, String subject, int number) throws IOException {
        var reply = send(client, signer, subject, number);
        assertThat(reply.body()).doesNotContain("kid", "subject");
        return (reply.status() + " " + reply.code()).strip();
    }

    private static ReceivedResponse send(RawClient client, JwtSigner signer, String subject, int number)
            throws IOException {
        var claims = JwtSigner.claims("k8s", subject, Ticker.system().epochMillis() + 3_600_000);
        var jwt = signer.sign(claims.put("jti", number));
        return client.send("GET / HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer " + jwt + "\r\n\r\n")
                .reply();
    }

    private String keysFile(JwtSigner signer) throws IOException {
        return "keys_file: '" + Files.writeString(folder.resolve(signer.id() + ".json"), signer.keySet()) + "'";
    }

    private TestGateway start(String listener, String keysOfTan) {
        return TestGatewayOptions.with()
                .listener(listener)
                .clusters(
                        List.of(cluster("red", keys), cluster("tan", keysOfTan)).toString())
                .start();
    }

    private String cluster(String name, String source) {
        return """
            {name: %1$s, directors: ['127.0.0.1:%2$d'], access: {tokens: {enabled: false,
              issuers: [{name: prod, issuer: k8s, audience: usher, subjects: ['sa:%1$s:*', 'sa:both:*'], %3$s}]}}}""".formatted(name, director.port(), source);
    }
}
