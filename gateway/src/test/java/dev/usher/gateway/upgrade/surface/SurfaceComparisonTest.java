package dev.usher.gateway.upgrade.surface;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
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
        var text = ProjectFiles.read(Path.of("src/test/releases/c3bdc7bb/surface", name + ".txt"));
        var typeAspect = "\t(type|status|http)=";
        var typed = text.lines().filter(line -> line.matches(".*" + typeAspect + ".*"));

        assertThat(changes(text, text, "")).isEmpty();
        assertThat(changes(text, "", "")).hasSameSizeAs(SurfaceList.parse(text).subjects());
        assertThat(changes(text, text.replaceAll(typeAspect, "$0other "), ""))
                .isNotEmpty()
                .hasSameSizeAs(typed.toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a;type=text           | a;type=text/b;type=list
            a;type=text           | a;type=text;labels=x
            a;values=x, y         | a;values=x, y, z
            a;requires=x, y       | a;requires=x
            a;range=1..10         | a;range=0..11
            a;range=1s..60s       | a;range=1000ms..1m
            a;range=1KiB..1MiB    | a;range=1B..1GiB
            a;length=..64         | a
            """)
    void additionsAndWiderLimitsPass(String released, String current) {
        assertThat(changes(lines(released), lines(current), "")).isEmpty();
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
        assertThat(changes(lines(released), lines(current), ""))
                .singleElement()
                .asString()
                .startsWith(message);
    }

    @Test
    void anAnnouncedDefaultPasses() {
        assertThat(changes("a\tdefault=5s", "a\tdefault=6s", "a\tdefault=6s")).isEmpty();
    }

    @Test
    void aListThatIsNowSplitAtCommasMustBeAnnounced() {
        var split = "a\ttype=list of text split at ,";

        assertThat(changes("a\ttype=list of text", split, split)).isEmpty();
        assertThat(changes("a\ttype=list of text", split, "")).hasSize(1);
    }

    @Test
    void anAnnouncementCoversNoOtherValueAndNoType() {
        assertThat(changes("a\tdefault=5s", "a\tdefault=7s", "a\tdefault=6s")).hasSize(2);
        assertThat(changes("a\tdefault=5s", "a\tdefault=5s", "a\tdefault=5s")).hasSize(1);
        assertThat(changes("a\ttype=text", "a\ttype=list", "a\ttype=list")).hasSize(2);
    }

    private static String lines(String shortForm) {
        return shortForm.replace(';', '\t').replace('/', '\n');
    }

    private static List<String> changes(String released, String current, String announced) {
        return new SurfaceComparison(
                        SurfaceList.parse(released), SurfaceList.parse(current), SurfaceList.parse(announced))
                .breakingChanges();
    }
}
