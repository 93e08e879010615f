package dev.usher.gateway.app.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.app.cli.CommandFixture;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("quick")
class StatusCommandIT extends CommandFixture {
    StatusCommandIT(@TempDir Path folder) {
        super(folder);
    }

    @Test
    void aGatewayThatIsGoneIsAFailureAndNoWrongUsage() {
        environment.remove("USHER_API_TOKEN");

        assertThat(run("status").failed(1)).contains("no gateway of yours");
    }

    @Test
    void watchingPrintsOneLineOfJsonEachTime() {
        var pauses = new AtomicInteger();
        sleeper = _ -> {
            if (pauses.incrementAndGet() == 3) {
                throw new InterruptedException();
            }
        };

        assertThat(run("status --watch -o json").out().lines())
                .map(line -> new JsonObject(line).getString("state"))
                .hasSize(3)
                .containsOnly("all_delivered");
    }

    @Test
    void topNamesAWrongLimit() {
        assertThat(run("top --limit 51").failed(2)).contains("--limit: 51 (expected: 1..50)");
    }
}
