package dev.usher.gateway.control.api.resource.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ActivityExportFormatTest {

    @ParameterizedTest
    @ValueSource(strings = {"=1+1", "+1", "-1", "@SUM(A1)", "\tx", "\rx", "  =1", "＝1"})
    void aCellThatBeginsLikeAFormulaStaysText(String text) {
        var entry = JsonObject.of("description", text);

        assertThat(ActivityExportFormat.CSV.line(entry)).endsWith(",\"'" + text + "\"");
        assertThat(new JsonObject(ActivityExportFormat.JSONL.line(entry))).isEqualTo(entry);
    }
}
