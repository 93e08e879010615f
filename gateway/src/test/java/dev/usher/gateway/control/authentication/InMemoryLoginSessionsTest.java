package dev.usher.gateway.control.authentication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.control.store.LoginSessionRow;
import dev.usher.gateway.core.config.process.LoginSessionSettings;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class InMemoryLoginSessionsTest {

    private final FakeTicker time = new FakeTicker();
    private final InMemoryLoginSessions sessions =
            new InMemoryLoginSessions(new LoginSessionSettings(Duration.ofMinutes(30), Duration.ofHours(12)), time);

    @Test
    void endsTheLeastRecentlyUsedSessionWhenFull() {
        open("first");
        open("second");
        assertThat(sessions.find("first", true).join()).isPresent();

        for (int i = 0; i < InMemoryLoginSessions.SESSIONS_MAX - 1; i++) {
            open("later-" + i);
        }

        assertThat(sessions.find("second", true).join()).isEmpty();
        assertThat(sessions.find("first", true).join()).isPresent();
    }

    private void open(String digest) {
        long now = time.epochMillis();
        sessions.open(new LoginSessionRow(digest, "ada@example.com", "csrf", now, now))
                .join();
    }
}
