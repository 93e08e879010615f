package dev.usher.gateway.app.cli;

import dev.usher.foundation.time.Ticker;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Map;
import java.util.random.RandomGenerator;

/// What the commands use of their surroundings. Replaced in tests.
///
/// @param environment the environment variables
/// @param zone time zone of printed times
/// @param random for secrets
public record CommandEnvironment(
        Terminal terminal,
        Map<String, String> environment,
        Ticker ticker,
        Sleeper sleeper,
        ZoneId zone,
        RandomGenerator random) {

    public interface Sleeper {
        void sleep(Duration duration) throws InterruptedException;
    }
}
