package dev.usher.gateway.app.lockout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.app.cli.base.CommandEnvironment;
import dev.usher.gateway.app.cli.base.Terminal;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Random;

/// What an `usher` command has printed. It runs in this process.
record CommandResult(int code, String out, String err) {
    static CommandResult of(Map<String, String> environment, String... arguments) {
        return answering("", environment, arguments);
    }

    static CommandResult answering(String input, Map<String, String> environment, String... arguments) {
        var out = new StringWriter();
        var err = new StringWriter();
        var terminal = Terminal.piped(input, new PrintWriter(out), new PrintWriter(err));
        var time = new FakeTicker();
        int code = Usher.execute(
                new CommandEnvironment(terminal, environment, time, time::advance, ZoneOffset.UTC, new Random(7)),
                arguments);
        return new CommandResult(code, out.toString(), err.toString());
    }

    String outWithCode(int expected) {
        assertThat(code).as(out + err).isEqualTo(expected);
        return out;
    }
}
