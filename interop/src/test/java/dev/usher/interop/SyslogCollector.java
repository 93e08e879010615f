package dev.usher.interop;

import dev.usher.gateway.testkit.ExternalProgram;
import dev.usher.gateway.testkit.SyslogDaemon;
import java.io.IOException;
import java.nio.file.Path;

/// The collectors of [SyslogComparisonIT], at their defaults. Those that Debian does not package are stand-ins.
enum SyslogCollector {
    RSYSLOG,
    SYSLOG_NG,
    /// Fluentd 1.15 resets every connection: after its input ends, even if it was empty, and at SIGTERM and SIGKILL.
    FLUENTD_STAND_IN,
    /// Fluent Bit 5.1 and VictoriaLogs 1.26 close alike: with a FIN in all those cases.
    FLUENT_BIT_AND_VICTORIALOGS_STAND_IN;

    /// A started collector. [#close] kills it.
    interface Running extends AutoCloseable {
        /// Ends it as SIGTERM does, and waits until it has stored what it has read.
        void stop();

        @Override
        void close();
    }

    /// Starts a collector that appends the messages of two ports to the file `output`.
    Running start(Path output, int firstPort, int secondPort) throws IOException {
        return switch (this) {
            case RSYSLOG -> startDaemon(SyslogDaemon.RSYSLOG, output, firstPort, secondPort, """
                    module(load="imtcp")
                    input(type="imtcp" address="127.0.0.1" port="%d")
                    input(type="imtcp" address="127.0.0.1" port="%d")
                    action(type="omfile" file="%s")
                    """);
            case SYSLOG_NG -> startDaemon(SyslogDaemon.SYSLOG_NG, output, firstPort, secondPort, """
                    @version: current
                    log {
                      source { network(ip(127.0.0.1) port(%d)); network(ip(127.0.0.1) port(%d)); };
                      destination { file("%s"); };
                    };
                    """);
            case FLUENTD_STAND_IN -> new SyslogStandIn(SyslogStandIn.Ending.RESET, output, firstPort, secondPort);
            case FLUENT_BIT_AND_VICTORIALOGS_STAND_IN ->
                new SyslogStandIn(SyslogStandIn.Ending.FIN, output, firstPort, secondPort);
        };
    }

    private static Running startDaemon(
            SyslogDaemon daemon, Path output, int firstPort, int secondPort, String template) {
        var program = daemon.start(output.resolveSibling(""), template.formatted(firstPort, secondPort, output));
        program.awaitListening(firstPort);
        program.awaitListening(secondPort);
        return new RunningDaemon(program);
    }

    private record RunningDaemon(ExternalProgram program) implements Running {
        @Override
        public void stop() {
            program.signal("TERM");
            program.exitCode();
        }

        @Override
        public void close() {
            program.close();
        }
    }
}
