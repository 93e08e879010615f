package dev.usher.gateway.data.relay.datagram;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.ExternalProgram;
import dev.usher.gateway.testkit.LocalPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// A real flow collector with its default settings, except that it prints what it decodes and that nfacctd
/// applies sampling rates.
final class FlowCollector implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(45);

    private static final Pattern SEQUENCE_ERRORS = Pattern.compile("Sequence Errors: (\\d+)");

    final int port = new LocalPorts().findFree();

    private final Program kind;
    private final ExternalProgram program;

    enum Program {
        NFCAPD("Startup", "(?s)in bytes += +(?<bytes>\\d+).*?ip exporter += +(?<exporter>\\S+)\\n"),
        NFACCTD("(?s)waiting for NetFlow.*Purging cache - END", "(?m)^(?<exporter>127[.\\d]+),\\d+,(?<bytes>\\d+)\\n");

        private final Pattern ready;
        private final Pattern flow;

        Program(String ready, String flow) {
            this.ready = Pattern.compile(ready);
            this.flow = Pattern.compile(flow);
        }
    }

    FlowCollector(Program kind, Path parent) throws IOException {
        this.kind = kind;
        var folder = Files.createTempDirectory(parent, "collector");
        var command = switch (kind) {
            case NFCAPD -> "nfcapd -E -w . -b 127.0.0.1 -p " + port;
            case NFACCTD -> "nfacctd -R -P print -O csv -r 1 -c peer_src_ip -L 127.0.0.1 -l " + port;
        };
        this.program = ExternalProgram.start(folder, List.of(("stdbuf -oL " + command).split(" ")));
    }

    /// nfcapd 1.7.1 ignores the options that have them.
    boolean appliesSamplingRates() {
        return kind == Program.NFACCTD;
    }

    void awaitReady() {
        Eventually.holds(kind + " listens", PATIENCE, () -> {
            program.assertRunning();
            return kind.ready.matcher(program.output()).find();
        });
    }

    /// The bytes of all flows so far, by the address of their exporter.
    static Map<String, Long> bytesByExporter(FlowCollector... collectors) {
        var sums = new TreeMap<String, Long>();
        for (var each : collectors) {
            each.kind
                    .flow
                    .matcher(each.program.output())
                    .results()
                    .forEach(flow -> sums.merge(flow.group("exporter"), Long.valueOf(flow.group("bytes")), Long::sum));
        }
        return sums;
    }

    /// Stops nfcapd, which then prints their number.
    long sequenceErrors() {
        program.signal("TERM");
        var _ = program.exitCode();
        return SEQUENCE_ERRORS
                .matcher(program.output())
                .results()
                .map(line -> Long.valueOf(line.group(1)))
                .reduce(Long::sum)
                .orElseThrow();
    }

    /// The process of nfacctd's plugin notices that within a second, and ends too.
    @Override
    public void close() {
        program.close();
    }
}
