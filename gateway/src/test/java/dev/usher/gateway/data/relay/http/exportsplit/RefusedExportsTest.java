package dev.usher.gateway.data.relay.http.exportsplit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RefusedExportsTest {

    @Test
    void theOldestExportsAreForgottenWhenMemoryRunsOut() {
        var refused = new RefusedExports();
        var third = new RefusedExports.Accepted(Map.of("", new BitSet(RefusedExports.BYTES_MAX / 3 * 8)), 0, "");

        for (int key = 0; key < 3; key++) {
            refused.put(key, third, 0);
        }

        assertThat(refused.take(0, 0)).isNull();
        assertThat(refused.take(1, 0)).isSameAs(third);
        assertThat(refused.take(2, 0)).isSameAs(third);
        assertThat(refused.isEmpty()).isTrue();
    }
}
