package dev.usher.gateway.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.testkit.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks the links of all Markdown files, and the first configuration that a new user copies.
class ManualTest {

    private final Path project = SourceFileRules.projectDirectory();

    @Test
    void everyRelativeLinkAndAnchorResolves() throws IOException {
        assertThat(new MarkdownPages(project).brokenLinks()).isEmpty();
    }

    @Test
    void theReadmeLeadsToAnIndexOfEveryPage() throws IOException {
        assertThat(project.resolve("README.md")).content().contains("](docs/README.md)");
        assertThat(new MarkdownPages(project).unindexedPages()).isEmpty();
    }

    @Test
    void theReadmeShowsAValidConfiguration(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("gateway.crt"), "certificate");
        Files.writeString(folder.resolve("gateway.key"), "key");
        Files.writeString(folder.resolve("token.digest"), "sha256:" + "ab".repeat(32));
        var yaml = Files.readString(project.resolve("README.md")).replaceFirst("(?s).*?```yaml\n(.*?)```.*", "$1");

        var loaded = GatewayConfiguration.parse("usher.yaml", yaml, folder, _ -> "");

        assertThat(loaded.value().clusters().getFirst().directors()).hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "install/kubernetes",
                "install/systemd",
                "operate/monitoring",
                "operate/runbooks",
                "reference/ingest",
                "traffic/balancing",
                "traffic/discovery",
                "traffic/identity"
            })
    void aPageThatReleasedAlertsMessagesOrSchemasNameStays(String page) {
        assertThat(project.resolve("docs/" + page + ".md")).isRegularFile();
    }

    @ParameterizedTest
    @EnumSource(Release.class)
    void theChangelogHasEachRelease(Release release) {
        assertThat(project.resolve("CHANGELOG.md")).content().contains("Commit `" + release.commit() + "`");
    }

    @Test
    void missingFilesAndHeadingsAreFound(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("README.md"), """
                # Top
                [a](#top) [b](page.md#1-a-nodes-data_dir) [c](page.md#twice-1) [d](https://example.com/#x) `[e](code.md)`
                [f](gone.md) [g](#gone) [h](page.md#comment) ![i](gone.png) [j](..)
                """);
        Files.writeString(folder.resolve("page.md"), """
                ## 1. A node's `data_dir`
                ## Twice
                ## Twice
                ```sh
                # comment
                [k](block.md)
                ```
                """);

        assertThat(new MarkdownPages(folder).brokenLinks())
                .containsExactly(
                        "README.md: gone.md",
                        "README.md: #gone",
                        "README.md: page.md#comment",
                        "README.md: gone.png",
                        "README.md: ..");
    }

    @Test
    void aPageThatNoIndexListsIsFound(@TempDir Path folder) throws IOException {
        var docs = Files.createDirectory(folder.resolve("docs"));
        var decisions = Files.createDirectory(docs.resolve("decisions"));
        Files.writeString(docs.resolve("README.md"), "[a](listed.md) [b](decisions/README.md)");
        Files.writeString(docs.resolve("listed.md"), "[c](aside.md)");
        Files.writeString(decisions.resolve("README.md"), "[d](first.md)");
        Files.writeString(decisions.resolve("first.md"), "");
        Files.writeString(docs.resolve("aside.md"), "");

        assertThat(new MarkdownPages(folder).unindexedPages()).containsExactly("docs/aside.md");
    }
}
