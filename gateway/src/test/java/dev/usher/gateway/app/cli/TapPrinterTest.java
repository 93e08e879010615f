package dev.usher.gateway.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;

class TapPrinterTest {
    @Test
    void aMessageCannotForgeALineOrMoveTheCursor() {
        var event = JsonObject.of("kind", "message", "cluster", "one", "bytes", 7, "text", "a\n\033[2Jb");

        assertThat(TapPrinter.format(event)).hasLineCount(2).endsWith("-> one\n  a\\u000a\\u001b[2Jb\n");
    }
}
