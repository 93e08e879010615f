package dev.usher.gateway.control.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScriptBundlerTest {

    @Test
    void eachImportedModuleComesOnceAndBeforeItsUsers() {
        var texts = Map.of(
                "/main.js", "import {\n run,\n one as first,\n} from './views/a.js';\nrun(first);",
                "/views/a.js", "export { one } from '../minified.js';\nexport async function run() {}",
                "/minified.js", "const $=1;class b{}export{$ as one,b};\n//# sourceMappingURL=minified.js.map",
                "/unused.js", "export default 1;");

        assertThat(ScriptBundler.bundle("/main.js", texts)).isEqualToIgnoringWhitespace("""
                const $modules = {};
                $modules['/minified.js'] = (function () {
                  const $=1;class b{}
                  return { one: $, b };
                })();
                $modules['/views/a.js'] = (function () {
                  async function run() {}
                  return { one: $modules['/minified.js'].one, run };
                })();
                $modules['/main.js'] = (function () {
                  const { run, one: first } = $modules['/views/a.js'];
                  run(first);
                  return { };
                })();""");
    }

    @Test
    void commentsAreLeftOutAndLicencesStay() {
        var text =
                "/**\n * @license BSD\n */\n/** @type {import('./a.js').A} */\n  // Why.\nlet a = 'http://a';\n/** Other. */";

        assertThat(ScriptBundler.bundle("/main.js", Map.of("/main.js", text)))
                .contains("@license BSD", "let a = 'http://a';")
                .doesNotContain("@type", "Why");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            export const other = 1;        | /main.js: a (expected: a name that /a.js exports)
            import { b } from "./b.js";    | /main.js > /a.js > /b.js: missing
            import { b } from "./main.js"; | /main.js > /a.js > /main.js: imports itself
            export let a = 1;              | /main.js > /a.js: export let a
            export default 1;              | /main.js > /a.js: export default
            f(); export default 1;         | /main.js > /a.js: export default
            import * as b from "./b.js";   | /main.js > /a.js: import * as b
            await import("./b.js");        | /main.js > /a.js: import(
            """)
    void refusesWhatItCannotJoin(String module, String message) {
        var texts = Map.of("/main.js", "import { a } from './a.js';", "/a.js", module);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> ScriptBundler.bundle("/main.js", texts))
                .withMessageStartingWith(message);
    }
}
