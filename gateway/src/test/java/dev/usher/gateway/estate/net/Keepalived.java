package dev.usher.gateway.estate.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.ExternalProgram;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Runs keepalived with the files of `docker/keepalived` unchanged, until its network is closed. *Thread-safe.*
public final class Keepalived {
    /// As in keepalived.conf.
    public static final String ADDRESS = "192.0.2.10";

    private static final Path SHIPPED = Path.of("..", "docker", "keepalived").toAbsolutePath();
    private static final Pattern STATE = Pattern.compile("Entering (\\w+) STATE");

    private final ExternalProgram program;

    /// `ip netns exec` gives the command mounts of its own, so the machine's folders stay as they are.
    public Keepalived(NamespaceNetwork network, String machine, Path folder) {
        var command = new ArrayList<>(network.commandPrefix(machine));
        command.addAll(List.of("sh", "-ec", """
                mount -t tmpfs -o mode=755 none /etc/keepalived
                mount -t tmpfs -o mode=755 none /run
                install -m 644 "$0/keepalived.conf" /etc/keepalived
                install "$0/usher-ready" "$0/usher-reset-connections" /etc/keepalived
                sysctl -p "$0/60-usher-keepalived.conf"
                exec keepalived --dont-fork --log-console --no-syslog --vrrp
                """, SHIPPED.toString()));
        program = ExternalProgram.start(folder, command);
    }

    /// All states that it has entered.
    public List<String> states() {
        return STATE.matcher(program.output())
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    public String state() {
        var states = states();
        return states.isEmpty() ? "" : states.getLast();
    }

    /// keepalived logs mistakes in its file with their line, and runs all the same.
    void assertRunsWithoutMistakes() {
        program.assertRunning();
        assertThat(program.output()).doesNotContain("Line ", "SECURITY");
    }
}
