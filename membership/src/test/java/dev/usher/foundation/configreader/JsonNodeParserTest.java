package dev.usher.foundation.configreader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonNodeParserTest {

    private record Room(String name, int seats, boolean open, Duration rest, List<String> guests) {
        static Room read(ConfigSection section) {
            return Section.of(
                            Room.class,
                            Keys.string("name").orElse("none"),
                            Keys.integer("seats", 1, 1, 9),
                            Keys.bool("open", false),
                            Keys.duration("rest", "0s", "0s", "1h"),
                            Keys.values("guests", "names", text -> text))
                    .read(section);
        }
    }

    @Test
    void jsonIsReadLikeYaml() {
        var body = read("""
                {"name":"a\\"\\u00e9\\ud83d\\ude00\\n\\/",\t"seats" : 3,
                 "open":true,"rest":"30s","guests":["x","y"]}
                """);

        assertThat(body.mistakes()).isEmpty();
        assertThat(body.value()).isEqualTo(new Room("a\"é😀\n/", 3, true, Duration.ofSeconds(30), List.of("x", "y")));
    }

    @Test
    void nullCountsAsAbsent() {
        assertThat(read("{\"seats\": null}").value()).isEqualTo(new Room("none", 1, false, Duration.ZERO, List.of()));
    }

    @Test
    void mistakesHaveTheirPositions() {
        assertThat(read("""
                        {"seats": 10, "open": "ajar",
                         "name": 5, "name": 6, "guests": ["x", {}], "gest": 1}
                        """).mistakes())
                .extracting(ConfigMistake::toString)
                .containsExactly(
                        "body:1:11: seats: 10 (expected: 1..9)",
                        "body:1:23: open: \"ajar\" (expected: true or false)",
                        "body:2:13: name: duplicate key (expected: once; already set in line 2)",
                        "body:2:40: guests[1]: keys and values (expected: names)",
                        "body:2:45: gest: unknown key (did you mean rest?)");
    }

    @Test
    void returnsAValueDespiteMistakes() {
        assertThat(read("{\"seats\": 10, \"name\": \"a\"}").value())
                .isEqualTo(new Room("a", 1, false, Duration.ZERO, List.of()));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "name: a",
                "[]",
                "{\"a\":1} x",
                "{\"a\":1,}",
                "{\"a\" 1}",
                "{'a':1}",
                "{\"a\":01}",
                "{\"a\":tru}",
                "{\"a\":\"\\x\"}",
                "{\"a\":\"\\u12g4\"}",
                "{\"a\":\"",
                "{\"a\":[1,]}",
                "{\"a\":&b 1}",
                "{\"a\":\"\n\"}",
                "{",
                "{\"a\":NaN}",
                "{\"a\":+1}",
                "{\"a\":1 2}",
                "{,}"
            })
    void invalidJsonGivesOneMistakeAndNoValue(String text) {
        var body = read(text);

        assertThat(body.isJson()).isFalse();
        assertThat(body.value()).isNull();
        assertThat(body.mistakes())
                .hasSize(1)
                .first()
                .extracting(ConfigMistake::problem)
                .asString()
                .startsWith("not JSON: ");
    }

    @Test
    void aSyntaxErrorSaysWhatWasExpected() {
        assertThat(read("{\"a\" 1}").mistakes())
                .extracting(ConfigMistake::problem)
                .containsExactly("not JSON: syntax error (expected: a colon to separate field name and value)");
    }

    @Test
    void depthAndSizeAreLimited() {
        assertThat(read("{\"a\":" + "[".repeat(100_000)).isJson()).isFalse();
        assertThat(read("{\"name\":\"" + "x".repeat(1 << 20) + "\"}").isJson()).isFalse();
    }

    private static ParsedJsonBody<Room> read(String text) {
        return ConfigReader.parseJson(text, Room::read);
    }
}
