package dev.usher.gateway.control.authentication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.config.process.LoginSessionSettings;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LocalAccessTest {

    private final FakeTicker time = new FakeTicker();
    private final LocalAccess access =
            new LocalAccess(new LoginSessionSettings(Duration.ofMinutes(30), Duration.ofHours(12)), time);

    LocalAccessTest() {
        access.setEnabled(true);
    }

    @Test
    void aLinkLogsInOnceAndIsNoTokenItself() {
        var code = access.createLink();

        assertThat(access.findSession(code, true)).isEmpty();
        assertThat(access.findSession(access.logIn(code).orElseThrow(), true)).isPresent();
        assertThat(access.logIn(code)).isEmpty();
    }

    @Test
    void linksAndSessionsExpire() {
        var first = access.createLink();
        var second = access.createLink();

        time.advance(LocalAccess.LINK_LIFETIME.minusNanos(1));
        var token = access.logIn(first).orElseThrow();
        time.advance(Duration.ofNanos(1));
        assertThat(access.logIn(second)).isEmpty();

        time.advance(Duration.ofMinutes(30));
        assertThat(access.findSession(token, true)).isEmpty();
    }

    @Test
    void oneLinkTooManyEndsTheOldest() {
        var codes = Stream.generate(access::createLink)
                .limit(LocalAccess.LINKS_MAX + 1)
                .toList();

        assertThat(access.logIn(codes.get(0))).isEmpty();
        assertThat(access.logIn(codes.get(1))).isPresent();
    }

    @Test
    void disablingEndsLinksAndSessionsForGood() {
        var token = access.logIn(access.createLink()).orElseThrow();
        var code = access.createLink();

        access.setEnabled(false);
        assertThat(access.user()).isEmpty();
        access.setEnabled(true);

        assertThat(access.logIn(code)).isEmpty();
        assertThat(access.findSession(token, true)).isEmpty();
    }
}
