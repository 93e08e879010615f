package dev.usher.gateway.estate.rollout;

import dev.usher.gateway.testkit.ExternalProgram;
import dev.usher.gateway.testkit.LocalPorts;
import dev.usher.gateway.testkit.SyslogDaemon;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// A `loggen` with one connection to a listener of its own, directly or through rsyslog. `loggen` never sends a
/// message again, and ends when its connection breaks. *Confined to the test's thread.*
final class SyslogDevice implements AutoCloseable {
    private static final Pattern COUNT = Pattern.compile("count=(\\d+),");
    /// Ends a `loggen` that a killed test has left.
    private static final String SECONDS_MAX = "900";

    enum Kind {
        LF(12_000, "framing: lf"),
        OCTET_COUNTED(12_000, "framing: octet_counted", "--syslog-proto"),
        TLS(
                12_000,
                "framing: auto, tls: {certificates: [{cert_file: ../control.crt, key_file: ../control.key}]}",
                "--syslog-proto",
                "--use-ssl"),
        SPREAD(10_000, "framing: auto, spread: true"),
        RSYSLOG(4_000, "framing: auto");

        private final int messagesPerSecond;
        private final String settings;

        @SuppressWarnings("ImmutableEnumChecker")
        private final List<String> options;

        Kind(int messagesPerSecond, String settings, String... options) {
            this.messagesPerSecond = messagesPerSecond;
            this.settings = settings;
            this.options = List.of(options);
        }
    }

    private final Kind kind;
    private final Path folder;
    private final int port = new LocalPorts().findFree();
    /// The last one is `loggen`.
    private final List<ExternalProgram> programs = new ArrayList<>();

    SyslogDevice(Kind kind, Path folder) {
        this.kind = kind;
        this.folder = folder;
    }

    /// Also the name of its listener.
    String name() {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Differs from that of all other Devices.
    int messageBytes() {
        return 200 + List.of(Kind.values()).indexOf(kind);
    }

    String listener(String cluster) {
        var target = "{cluster: " + cluster + ", service: syslog}";
        return "{name: %s, protocol: tcp, address: '127.0.0.1:%d', token: as_cluster, %s, target: %s}"
                .formatted(name(), port, kind.settings, target);
    }

    void start() {
        int target = kind == Kind.RSYSLOG ? startRsyslog() : port;
        var command = new ArrayList<>(List.of("loggen", "--interval", SECONDS_MAX));
        command.addAll(kind == Kind.TLS ? List.of() : List.of("--inet", "--stream"));
        command.addAll(kind.options);
        command.addAll(List.of("--rate=" + kind.messagesPerSecond, "--size=" + messageBytes()));
        command.addAll(List.of("127.0.0.1", Integer.toString(target)));
        programs.add(ExternalProgram.start(folder, command));
    }

    /// Without a queue rsyslog slows `loggen` down instead of discarding messages.
    private int startRsyslog() {
        int input = new LocalPorts().findFree();
        programs.add(SyslogDaemon.RSYSLOG.start(folder, """
                module(load="imtcp")
                template(name="unchanged" type="string" string="%%rawmsg%%\\n")
                ruleset(name="forward" queue.type="Direct") {
                  action(type="omfwd" target="127.0.0.1" port="%d" protocol="tcp" tcp_framing="octet-counted" template="unchanged")
                }
                input(type="imtcp" address="127.0.0.1" port="%d" ruleset="forward")
                """.formatted(port, input)));
        programs.getLast().awaitListening(input);
        return input;
    }

    /// The addresses and ports of the open connections to its listener, as the kernel lists them.
    List<String> connections() {
        return ExternalProgram.run(folder, "ss", "-Htn", "state", "established", "dport = :" + port)
                .lines()
                .map(line -> line.replaceFirst("\\d+\\s+\\d+\\s+", "").replaceAll("\\s+", " "))
                .toList();
    }

    void assertRunning() {
        programs.forEach(ExternalProgram::assertRunning);
    }

    /// How many messages `loggen` had sent by its last report, which it makes twice a second.
    int reportedCount() {
        return COUNT.matcher(programs.getLast().output())
                .results()
                .mapToInt(count -> Integer.parseInt(count.group(1)))
                .max()
                .orElse(0);
    }

    /// Stops sending; the connection stays open.
    void pause() {
        programs.getLast().signal("STOP");
    }

    @Override
    public void close() {
        programs.forEach(ExternalProgram::close);
    }
}
