package dev.usher.foundation.configreader;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class YamlInsertionTest {

    @Test
    void anEntryIsAddedInTheStyleOfItsMappingAndOnceToAnAnchor() {
        var text = """
                # 😀 is one code point.
                shared: &shared {%slist: [a]}
                items:
                  - access: *shared
                  - access:
                      <<: *shared
                  - access:
                      other: [1]
                      %slist:
                        - b
                  - access: {list: [c]}
                """;
        var pointers = List.of("/items/0/access", "/items/1/access", "/items/2/access", "/items/9/access");

        assertThat(YamlInsertion.insert(text.formatted("", ""), pointers, List.of("list"), "on: true"))
                .isEqualTo(text.formatted("on: true, ", "on: true\n      "));
    }
}
