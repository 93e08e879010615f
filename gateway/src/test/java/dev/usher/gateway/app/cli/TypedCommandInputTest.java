package dev.usher.gateway.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.configreader.YamlDocument;
import dev.usher.gateway.app.cli.base.Terminal;
import dev.usher.gateway.app.cli.manifest.ManifestEntry;
import dev.usher.gateway.app.client.AdminApiClient;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TypedCommandInputTest {

    @ParameterizedTest
    @ValueSource(strings = {"usher_a\n", " usher_a\r\n", "\uFEFFusher_a", "Bearer usher_a"})
    void aPastedTokenWorks(String token) {
        assertThat(AdminApiClient.bearer("USHER_API_TOKEN", token)).containsEntry("Authorization", "Bearer usher_a");
    }

    @Test
    void aPipedPasswordInUtf16WithoutAMarkIsRefusedWithTheCause() {
        var out = new PrintWriter(Writer.nullWriter());

        assertThatThrownBy(() -> Terminal.piped("p\0w\0\r\0\n\0", out, out).readSecret(""))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("standard input: a NUL character", "byte order mark");
    }

    @Test
    void aPipedPasswordLosesItsByteOrderMark() throws IOException {
        var out = new PrintWriter(Writer.nullWriter());

        assertThat(Terminal.piped("\uFEFFsecret\r\n", out, out).readSecret("")).isEqualTo("secret");
    }

    @Test
    void aManifestIsComparedInItsCleanForm() {
        var typed = """
                defaults: &defaults {type: Self-Managed, enabled: Yes}
                directors: [{<<: *defaults, name: a}]
                tokens: [{name: t, cluster: c, expires: 1 Year, sources: [10.0.0.0/255.0.0.0]}]
                """;

        assertThat(settings(typed)).isEqualTo(settings("""
                directors: [{name: a, type: self_managed, enabled: true}]
                tokens: [{name: t, cluster: c, expires: 1_year, sources: [10.0.0.0/8]}]
                """));
    }

    private static List<JsonObject> settings(String text) {
        return ManifestEntry.of(List.of(new YamlDocument("a.yaml", text, Path.of(""), Map.of()))).stream()
                .map(ManifestEntry::settings)
                .toList();
    }
}
