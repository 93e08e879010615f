package dev.usher.foundation.configreader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class YamlNodeParserTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "x-a: &a [b]\nsources: *a",
                "{x-a: &a [b], sources: *a}",
                "x-a: &a [b]\naccess: {sources: *a}",
                "x-a: &a {b: &b 1}\nx-b: *b\naccess: {<<: *a}"
            })
    void aTopLevelKeyThatOnlyUsesAnAliasIsUnknown(String text) {
        assertThatThrownBy(() -> command(text)).hasMessageContaining("unknown key");
    }

    @Test
    void onlyAnArgumentThatBeginsWithAReferenceIsExpanded() {
        assertThat(command("command: ['${env:HOME}/pwsh', 'install ${env:X} $${file:-a}']"))
                .containsExactly("/home/ada/pwsh", "install ${env:X} $${file:-a}");
    }

    @Test
    void namesTheSpaceThatIsMissingAfterAColon() {
        assertThatThrownBy(() -> values("a: {password:hunter2}"))
                .hasMessageContaining("a.yaml:1:5")
                .hasMessageContaining("no space after the colon")
                .hasMessageNotContaining("hunter2");
        assertThat(values("{a: [host:80], b:c: 1}")).containsOnlyKeys("a", "b:c");
    }

    @Test
    void refusesALongKey() {
        assertThat(values("? " + "k".repeat(1024) + "\n: 1")).hasSize(1);
        assertThatThrownBy(() -> values("a: &a " + "k".repeat(1025) + "\n*a : 1"))
                .hasMessageContaining("at most 1024");
    }

    @Test
    void aReferenceInATemplateIsJudgedWhereItIsUsed() {
        var template = "x-tls: &t {ca: '${env:CA}'}\n";
        var environment = Map.of("CA", "-----BEGIN\na\n");

        assertThat(new YamlDocument("a.yaml", template + "clusters: [{tls: *t}]", Path.of(""), environment).values())
                .containsEntry("clusters", List.of(Map.of("tls", Map.of("ca", "-----BEGIN\na\n"))));
        assertThatThrownBy(() -> values(template + "devices: [*t]")).hasMessageContaining("devices[0].ca: a reference");
    }

    @Test
    void referencesHaveATotalLimitForWhichASharedCertificateCountsOnce(@TempDir Path folder) throws IOException {
        var file = Files.writeString(folder.resolve("ca"), "-----BEGIN" + "a".repeat(60_000));
        var reference = "'${file:" + file + "}',";
        var manifest = "clusters: [" + ("{tls: {ca: " + reference + "}},").repeat(300) + "]";

        assertThat(values(manifest)).hasSize(1);
        assertThatThrownBy(() -> command("command: [" + reference.repeat(300) + "]"))
                .hasMessageContaining("16MiB in all");
        Files.writeString(file, "-----BEGIN" + "a".repeat(70_000));
        assertThatThrownBy(() -> values(manifest)).hasMessageContaining("16MiB in all");
    }

    @Test
    void ownKeysWinOverMergedOnesAndEarlierSourcesOverLaterOnes() {
        assertThat(values("a: &a {x: 1, y: 1}\nb: &b {<<: *a, y: 2, z: 2}\nc: {x: 3, <<: [*a, *b]}"))
                .containsEntry("c", Map.of("x", 3, "y", 1, "z", 2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a: {<<: 1}", "a: {<<: {}, <<: {}}", "a: &a {<<: *a}", "a: {<<: {x: 1, x: 2}}"})
    void refusesAMergeThatHasNoSingleMeaning(String text) {
        assertThatThrownBy(() -> values(text)).isInstanceOf(ConfigException.class);
    }

    @Test
    void aTopLevelKeyMayHoldWhatAliasesUse() {
        assertThat(command("x-unused: 1\ndefaults: &d {command: [a]}\n<<: *d\n---\n"))
                .containsExactly("a");
        assertThatThrownBy(() -> command("defaults: &d {command: [a]}")).hasMessageContaining("unknown key");
        assertThatThrownBy(() -> command("comand: &d [a]\nx-b: *d")).hasMessageContaining("did you mean command");
    }

    @Test
    void argumentsKeepWhatIsMeantForAShell() {
        assertThat(command("command: [~/run, ' ${1} $${2} ', '${env:HOME}', '$${env:HOME}', ~/a]"))
                .containsExactly("/home/ada/run", " ${1} $${2} ", "/home/ada", "${env:HOME}", "~/a");
    }

    @Test
    void aliasesAreLimitedByWhatTheyExpandToAndNotByTheirNumber() {
        assertThat(values("a: &a {x: 1}\nb: [" + "{<<: *a},".repeat(500) + "]")).hasSize(2);
        assertThatThrownBy(() -> values(chain("{<<: [*a, *a]}"))).hasMessageContaining("nested too deeply");
        assertThatThrownBy(() -> values(chain("{<<: [" + "*a,".repeat(20) + "]}")))
                .hasMessageContaining("too many values");
    }

    @Test
    void aSmallHeapAllowsFewerValues() {
        assertThatThrownBy(() ->
                        YamlNodeParser.parse("a.yaml", new StringReader("a: [" + "1,".repeat(3000) + "]"), 1 << 20))
                .hasMessageContaining("at most 2048 with the heap");
    }

    @Test
    void readsAFileOfSixteenMebibytes() {
        var end = "\nb: |\n  # kept\n";

        assertThat(values("#".repeat((16 << 20) - end.length()) + end)).containsEntry("b", "# kept\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a: x", "a: |\n  #"})
    void refusesAHugeValue(String start) {
        assertThatThrownBy(() -> values(start + "x".repeat(3 << 20))).hasMessageContaining("at most 1MiB each");
    }

    @Test
    void aCharacterMaySpanTwoReads() {
        var text = "😀x".repeat(20_000);

        assertThat(values("a: " + text)).containsEntry("a", text);
    }

    @Test
    void stopsReadingAfterTenThousandMistakes() {
        assertThatThrownBy(() -> command("command: [" + "[],".repeat(10_001) + "]"))
                .hasMessageEndingWith("and 9900 more");
    }

    /// Forty mappings, in each of which `*a` stands for the one before.
    private static String chain(String mapping) {
        var text = new StringBuilder("a0: &a0 {x: 1}\n");
        for (int i = 1; i < 40; i++) {
            text.append("a%d: &a%d %s\n".formatted(i, i, mapping.replace("*a", "*a" + (i - 1))));
        }
        return text.toString();
    }

    private static Map<String, @Nullable Object> values(String text) {
        return new YamlDocument("a.yaml", text, Path.of(""), Map.of()).values();
    }

    private static List<String> command(String text) {
        return ConfigReader.parseYaml("a.yaml", text, Path.of(""), _ -> "/home/ada", section -> {
                    var command = section.command("command");
                    section.rejectUnknownKeys();
                    return command;
                })
                .value();
    }
}
