package dev.usher.gateway.app.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.app.takeover.LostMessages.Counter;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.data.count.Count;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LostMessagesTest {
    @Test
    void theCountOfQuietDevicesReachesTheSuccessorInAFieldOfItsOwn() {
        var listener = new ListenerName("syslog");
        var lost = new LostMessages(Map.of(
                new Counter(listener, Count.POSSIBLY_LOST), 2L, new Counter(listener, Count.NEXT_POSSIBLY_LOST), 3L));

        var sent = new JsonObject(lost.toJson().encode());

        assertThat(LostMessages.of(sent)).isEqualTo(lost);
        assertThat(sent.getJsonArray("lost").encode()).doesNotContain("NEXT");
    }
}
