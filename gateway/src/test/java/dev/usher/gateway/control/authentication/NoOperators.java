package dev.usher.gateway.control.authentication;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.core.config.process.LoginSessionSettings;
import java.time.Duration;
import java.util.List;

/// Creates a [LoginAuthenticator] without accounts.
public final class NoOperators {

    private NoOperators() {}

    public static LoginAuthenticator loginAuthenticator(Ticker ticker) {
        var timeouts = new LoginSessionSettings(Duration.ofMinutes(30), Duration.ofHours(12));
        return new LoginAuthenticator(new OperatorAccounts(List.of()), new InMemoryLoginSessions(timeouts, ticker));
    }
}
