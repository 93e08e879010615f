package dev.usher.gateway.control.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ConsoleFileLoaderTest {

    @Test
    void preloadsEachStaticallyImportedModuleOnce() {
        var texts = Map.of(
                "/assets/index.html", "<!-- modulepreload -->\n",
                "/assets/main.js", "import {\n a\n} from './views/a.js';\nimport('./lazy.js'); // from './gone.js'",
                "/assets/views/a.js", "import '../main.js'; export * from '/assets/lib/b.js';",
                "/assets/lib/b.js", "import{c as t}from\"../c.js\";import\"./d.js\";",
                "/assets/c.js", "",
                "/assets/lib/d.js", "",
                "/assets/lazy.js", "");

        assertThat(ConsoleFileLoader.indexWithPreloads(texts)).isEqualTo("""
                <link rel="modulepreload" href="/assets/main.js">
                <link rel="modulepreload" href="/assets/views/a.js">
                <link rel="modulepreload" href="/assets/lib/b.js">
                <link rel="modulepreload" href="/assets/c.js">
                <link rel="modulepreload" href="/assets/lib/d.js">
                """);
    }
}
