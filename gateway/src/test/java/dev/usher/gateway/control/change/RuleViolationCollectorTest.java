package dev.usher.gateway.control.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.change.ChangeResult.Rejected;
import dev.usher.gateway.control.change.RuleViolation.Code;
import dev.usher.gateway.control.change.RuleViolation.Kind;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RuleViolationCollectorTest {

    @ParameterizedTest
    @CsvSource({
        "'', ''",
        "name, /name",
        "directors[2].port, /directors/2/port",
        "access.restriction.sources[0], /access/restriction/sources/0",
        "services.otlp.grpc, /services/otlp.grpc",
        "directors[0].services.a~b/c.d, /directors/0/services/a~0b~1c.d",
        "services.otlp.grpc.protocol, /services/otlp.grpc/protocol",
        "services.otlp.grpc.tls.server_name, /services/otlp.grpc/tls/server_name",
    })
    void keyPathsAreConvertedToJsonPointers(String path, String pointer) {
        assertThat(RuleViolationCollector.pointer(path)).isEqualTo(pointer);
    }

    @Test
    void aRejectionHasTheKindOfItsMostSevereViolation() {
        var taken = new RuleViolation("/name", Code.NAME_TAKEN, "");
        var invalid = new RuleViolation("/port", Code.INVALID_VALUE, "");

        assertThat(new Rejected<>(List.of(taken)).kind()).isEqualTo(Kind.CONFLICT);
        assertThat(new Rejected<>(List.of(taken, invalid)).kind()).isEqualTo(Kind.RULE);
    }

    @Test
    void aDescriptionListsOldAndNewValues() {
        var before = new RecordedState(
                JsonObject.of("sources", List.of("a", "b"), "order", List.of("a", "b"))
                        .getMap(),
                Map.of("key", "1", "other", "1"));
        var after = new RecordedState(
                JsonObject.of("sources", List.of("b", "c"), "order", List.of("b", "a"))
                        .getMap(),
                Map.of("key", "2", "other", "1"));

        var description = new ChangeDescription()
                .addChange("port", 8081, 8082)
                .addChange("same", 1, 1)
                .addChange("director", null, "d-1")
                .addFields(before.changesTo(after));

        assertThat(description)
                .hasToString("port: 8081 → 8082; director: none → d-1; sources: +c, -a; order: reordered;"
                        + " key: replaced (not shown)");
    }

    @Test
    void aDescriptionIsOneWholeLine() {
        var description = new ChangeDescription()
                .addChange("path", "a\nb", "x".repeat(300))
                .addText("y".repeat(5000));

        assertThat(description.toString()).isEqualTo("path: a b → " + "x".repeat(300) + "; " + "y".repeat(5000));
    }
}
