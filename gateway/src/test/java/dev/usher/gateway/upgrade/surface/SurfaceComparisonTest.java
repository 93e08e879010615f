package dev.usher.gateway.upgrade.surface;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.Release;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SurfaceComparisonTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "api",
                "api-errors",
                "gateway-config",
                "sidecar-config",
                "commands",
                "command-results",
                "metrics",
                "causes",
                "access-log",
                "proto"
            })
    void eachRemovalAndEachOtherTypeInAReleasedListIsFound(String name) {
        var text = ProjectFiles.read(Release.LAST.fixtures().resolve("surface/" + name + ".txt"));
        var typeAspect = "\t(type|status|http)=";
        var typed = text.lines().filter(line -> line.matches(".*" + typeAspect + ".*"));

        assertThat(changes(text, text)).isEmpty();
        assertThat(changes(text, "")).hasSameSizeAs(SurfaceList.parse(text).subjects());
        assertThat(changes(text, text.replaceAll(typeAspect, "$0other ")))
                .isNotEmpty()
                .hasSameSizeAs(typed.toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a;type=text           | a;type=text/b;type=list
            a;type=text           | a;type=text;labels=x
            a;type=null, string   | a;type=string
            a;values=x, y         | a;values=x, y, z
            a;requires=x, y       | a;requires=x
            a;range=1..10         | a;range=0..11
            a;range=1s..60s       | a;range=1000ms..1m
            a;range=1KiB..1MiB    | a;range=1B..1GiB
            a;length=..64         | a
            """)
    void additionsAndWiderLimitsPass(String released, String current) {
        assertThat(changes(lines(released), lines(current))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a;type=text           | b;type=text           | a: gone
            a;type=string         | a;type=null, string   | a: type is [null, string] (expected: [string], as released)
            a;default=5s          | a;default=6s          | a: default is [6s]
            a;values=x, y         | a;values=x, z         | a: values is [x, z]
            a;labels=x            | a                     | a: labels is []
            a;always=x            | a;always=y            | a: always is [y]
            a                     | a;requires=x          | a: requires is [x]
            a;range=1..10         | a;range=2..10         | a: range is [2..10]
            a;range=1s..2m        | a;range=1s..60s       | a: range is [1s..60s]
            a;length=1..          | a;length=1..64        | a: length is [1..64]
            """)
    void whatBreaksAProgramIsNamed(String released, String current, String message) {
        assertThat(changes(lines(released), lines(current)))
                .singleElement()
                .asString()
                .startsWith(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a.b;default=5s                        | a.b;default=6s   | a.b
            a.b;default=5s                        | a.b;default=6s   | b
            usher x/usher x --y/usher z           | usher z          | usher x
            GET $;always=a, b/GET $.a/GET $.b[].c | GET $;always=a/GET $.a | b
            a;values=x, y                         | a;values=x       | a y
            """)
    void aBreakWithAnUpgradeStepPasses(String released, String current, String name) {
        assertThat(mismatches(released, current, row(name))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            usher x;exit=0/usher x --y | usher x;exit=1 | usher x | usher x --y: gone
            a.b/a.b_c                  | a              | b       | a.b_c: gone
            a                          | a              | a       | a: is among the changelog's breaking changes
            """)
    void anAnnouncementExcusesOnlyWhatItNames(String released, String current, String name, String message) {
        assertThat(mismatches(released, current, row(name)))
                .singleElement()
                .asString()
                .startsWith(message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "| `a` | It is gone. | |",
                "| a field | It is gone. | Stop reading `a`. |",
                "### Mended\n| `a` | It is gone. | Stop reading it. |",
                "## 0.7.0\nCommit `1234`.\n### Breaking changes\n| `a` | It is gone. | Stop reading it. |"
            })
    void aBreakNeedsItsNameAndAStepInTheTableOfThisVersion(String text) {
        assertThat(mismatches("a", "", text)).containsExactly("a: gone");
    }

    private static String row(String name) {
        return "| `" + name + "` | It has changed. | Adapt your scripts. |";
    }

    private static List<String> mismatches(String released, String current, String rows) {
        var today = SurfaceList.parse(lines(current));
        return AnnouncedBreaks.since("1234", "## 0.8.0\n### Breaking changes\n" + rows + "\n## 0.7.0\nCommit `1234`.")
                .mismatches(
                        new SurfaceComparison(SurfaceList.parse(lines(released)), today).breakingChanges(),
                        today.subjects());
    }

    private static String lines(String shortForm) {
        return shortForm.replace(';', '\t').replace('/', '\n');
    }

    private static List<String> changes(String released, String current) {
        return new SurfaceComparison(SurfaceList.parse(released), SurfaceList.parse(current))
                .breakingChanges().stream().map(BreakingChange::description).toList();
    }
}
