package dev.usher.interop;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.FreePorts;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.testkit.ExternalProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.locks.LockSupport;

/// One row of [SyslogComparisonIT]. One collector gets the same traffic through Usher and through HAProxy, so a fault
/// hits both at the same moment. Each has its own port there, as syslog-ng limits the connections of a port.
/// *Confined to one thread at a time.*
final class SyslogComparison implements AutoCloseable {
    /// Twice this is longer than `messages.confirm_interval`.
    private static final Duration PHASE = Duration.ofSeconds(20);
    /// Longer than the 3 s for which HAProxy tries to connect.
    private static final Duration OUTAGE = Duration.ofSeconds(5);
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private final int usherPort = FreePorts.reserveConsecutive(1);
    private final int haproxyPort = FreePorts.reserveConsecutive(1);
    private final int portBehindUsher = FreePorts.reserveConsecutive(1);
    private final int portBehindHaproxy = FreePorts.reserveConsecutive(1);
    private final SyslogSenders toUsher = new SyslogSenders(usherPort);
    private final SyslogSenders toHaproxy = new SyslogSenders(haproxyPort);
    private final SyslogCollector kind;
    private final Situation situation;
    private final String name;
    private final Path output;
    private final ExternalProgram haproxy;
    private SyslogCollector.Running collector;

    enum Situation {
        IDLE(Duration.ofSeconds(10), 1),
        BUSY(Duration.ofMillis(100), 25),
        RESTARTED(Duration.ofMillis(100), 1),
        KILLED(Duration.ofMillis(100), 1);

        private final Duration gap;
        private final int batch;

        Situation(Duration gap, int batch) {
            this.gap = gap;
            this.batch = batch;
        }

        boolean hasFault() {
            return this == RESTARTED || this == KILLED;
        }
    }

    /// @param missingUnread `missing` without the messages from before a kill, which the collector may have read
    record Count(long missing, long missingUnread, int repeated) {}

    /// @param waiting the messages that Usher has in memory or in its spool at the end
    record Row(String name, Situation situation, int sent, Count usher, Count haproxy, long waiting, long dropped) {}

    SyslogComparison(Path parent, SyslogCollector kind, Situation situation) throws IOException {
        this.kind = kind;
        this.situation = situation;
        this.name = (kind + "-" + situation).toLowerCase(Locale.ROOT).replace('_', '-');
        var folder = Files.createDirectory(parent.resolve(name));
        this.output = Files.createFile(folder.resolve("stored"));
        // The timeouts are those of Debian's file.
        Files.writeString(folder.resolve("haproxy.cfg"), """
                listen syslog
                  mode tcp
                  timeout connect 5s
                  timeout client 50s
                  timeout server 50s
                  bind 127.0.0.1:%d
                  server collector 127.0.0.1:%d
                """.formatted(haproxyPort, portBehindHaproxy));
        this.collector = kind.start(output, portBehindUsher, portBehindHaproxy);
        this.haproxy = ExternalProgram.start(folder, List.of("haproxy", "-db", "-n", "100", "-f", "haproxy.cfg"));
    }

    String listener() {
        var target = "{cluster: " + name + ", service: syslog}";
        return "{name: %s, protocol: tcp, address: '127.0.0.1:%d', framing: auto, target: %s}"
                .formatted(name, usherPort, target);
    }

    String cluster() {
        var director = "{name: %s, address: 127.0.0.1, services: {syslog: %d}}".formatted(name, portBehindUsher);
        return "{name: %s, type: pool, health: {check: tcp, service: syslog}, directors: [%s]}"
                .formatted(name, director);
    }

    Row run(PackagedGateway gateway) throws IOException {
        haproxy.awaitListening(haproxyPort);
        gateway.awaitState(name, "healthy");
        sendFor(PHASE);
        int sentBeforeKill = situation == Situation.KILLED ? toUsher.sent() : 0;
        if (situation.hasFault()) {
            restartCollector();
        }
        sendFor(PHASE);
        awaitDelivery(gateway);
        long waiting = unconfirmed(gateway);
        long dropped = ledger(gateway, "dropped");
        toUsher.close();
        collector.stop();
        return new Row(
                name,
                situation,
                toUsher.sent(),
                count(toUsher, sentBeforeKill),
                count(toHaproxy, sentBeforeKill),
                waiting,
                dropped);
    }

    /// Ends with a write, so that a fault meets messages that are on their way.
    private void sendFor(Duration time) throws IOException {
        for (long round = time.dividedBy(situation.gap); round > 0; round--) {
            pause(situation.gap);
            toUsher.send(situation.batch);
            toHaproxy.send(situation.batch);
        }
    }

    private void restartCollector() throws IOException {
        if (situation == Situation.RESTARTED) {
            collector.stop();
        }
        collector.close();
        sendFor(OUTAGE);
        collector = kind.start(output, portBehindUsher, portBehindHaproxy);
    }

    /// A ledger that does not settle is no error here, so that the table still gets its row.
    private void awaitDelivery(PackagedGateway gateway) throws IOException {
        int firstOfLastRound = toHaproxy.sent();
        sendFor(situation.gap);
        Eventually.holds(
                name + " has HAProxy's last messages", LIMIT, () -> toHaproxy.missing(stored(), firstOfLastRound) == 0);
        var interval = Duration.ofSeconds(3);
        for (long polls = LIMIT.dividedBy(interval); polls > 0; polls--) {
            pause(interval);
            if (ledger(gateway, "received") == toUsher.sent() && unconfirmed(gateway) == 0) {
                return;
            }
        }
    }

    private static void pause(Duration time) {
        long end = Ticker.system().nanos() + time.toNanos();
        for (long left = time.toNanos(); left > 0; left = end - Ticker.system().nanos()) {
            LockSupport.parkNanos(left);
        }
    }

    private long unconfirmed(PackagedGateway gateway) {
        return ledger(gateway, "waiting") + ledger(gateway, "spooled");
    }

    private long ledger(PackagedGateway gateway, String term) {
        return gateway.metric("usher_ledger_messages{listener=\"" + name + "\"", "term=\"" + term + "\"");
    }

    private Count count(SyslogSenders senders, int sentBeforeKill) {
        var stored = stored();
        return new Count(senders.missing(stored, 0), senders.missing(stored, sentBeforeKill), senders.repeated(stored));
    }

    private String stored() {
        try {
            return Files.readString(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        try (haproxy;
                toUsher;
                toHaproxy) {
            collector.close();
        }
    }
}
