package dev.usher.gateway.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks the links of all Markdown files, and the order of the README. `GuideIT` runs the examples.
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
    void theReadmeOpensWithWhatUsherDoesAndThenShowsTheShortestWaysToStart() {
        assertThat(project.resolve("README.md"))
                .content()
                .containsSubsequence(
                        "TLS",
                        "allow-lists of CIDRs and ranges",
                        "bearer tokens",
                        "Hazelcast",
                        "rolling updates",
                        "\ngateway/bin/usher quickstart",
                        "\nmvn verify",
                        "(docs/pictures/overview.png)",
                        "\nusher gateway --listen",
                        "\nusher init");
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

    @Test
    void theChangelogHasTheLastRelease() {
        assertThat(project.resolve("CHANGELOG.md")).content().contains("Commit `" + Release.LAST.commit() + "`");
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
