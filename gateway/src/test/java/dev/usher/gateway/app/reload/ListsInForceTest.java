package dev.usher.gateway.app.reload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.app.takeover.ReloadResult.Outcome;
import dev.usher.gateway.core.config.GatewayConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListsInForceTest {
    private static final String TOKEN = "{name: a, expires: unlimited, digest: 'sha256:" + "ab".repeat(32) + "'}";

    private final Path folder;

    ListsInForceTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        Files.writeString(folder.resolve("allowed"), "10.1.0.0/16\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            restriction: {sources: [10.1.0.0/16]}                                          | true  | false
            restriction: {sources_file: allowed}                                           | true  | false
            tokens: {list: [TOKEN]}                                                        | false | true
            tokens: {issuers: [{name: a, issuer: "https://a.test", audience: b, subjects: [c]}]} | false | true
            restriction: {enabled: false, sources_file: allowed}                           | false | false
            tokens: {enabled: false, list: [TOKEN]}                                        | false | false
            restriction: {sources: []}, tokens: {list: [], issuers: []}                    | false | false
            restriction: {enabled: true}, tokens: {enabled: true}                          | true  | true
            """)
    void whatIsWrittenIsInForce(String keys, boolean restricted, boolean needsTokens) throws IOException {
        var access = GatewayConfiguration.load(write(keys))
                .value()
                .clusters()
                .getFirst()
                .access();

        assertThat(access.restriction().enabled()).isEqualTo(restricted);
        assertThat(access.tokens().enabled()).isEqualTo(needsTokens);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tokens      | {list: [TOKEN]}          | {list: []}
            tokens      | {list: [TOKEN]}          | null
            restriction | {sources: [10.1.0.0/16]} | {sources: null}
            """)
    void aReloadThatEmptiesAListOpensNoCluster(String key, String filled, String emptied) throws IOException {
        var file = write(key + ": " + filled);
        var first = GatewayConfiguration.load(file).value();
        var applied = new ArrayList<GatewayConfiguration>();
        try (var reloader =
                new ConfigurationReloader(new ConfigurationFileWatcher(file), first, applied::add, new FakeTicker())) {
            write(key + ": " + emptied);
            var result = reloader.reloadSoon(() -> {}).join();

            assertThat(result.outcome()).isEqualTo(Outcome.REFUSED);
            assertThat(result.lines()).singleElement().asString().contains("clusters[main].access." + key + ".enabled");
            assertThat(applied).isEmpty();

            write(key + ": {enabled: false}");
            assertThat(reloader.reloadSoon(() -> {}).join().outcome()).isEqualTo(Outcome.APPLIED);
        }
    }

    @Test
    void aStartWithAnEmptyListSaysThatItIsNotInForce() throws IOException {
        assertThat(GatewayConfiguration.load(write("tokens: {list: []}")).warnings())
                .singleElement()
                .asString()
                .contains("access.tokens.enabled: missing, and the list is empty");
    }

    private Path write(String access) throws IOException {
        return Files.writeString(folder.resolve("gateway.yaml"), """
                version: 1
                listeners: [{name: in, address: "127.0.0.1:4318", target: {cluster: main}}]
                clusters: [{name: main, directors: ["127.0.0.1:81"], access: {%s}}]
                """.formatted(access.replace("TOKEN", TOKEN)));
    }
}
