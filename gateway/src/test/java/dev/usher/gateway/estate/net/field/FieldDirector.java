package dev.usher.gateway.estate.net.field;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.estate.net.NamespaceNetwork;
import dev.usher.gateway.estate.net.field.FieldCollector.Defect;
import dev.usher.gateway.estate.net.field.FieldEvent.Kind;
import dev.usher.gateway.testkit.ExternalProgram;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.SyslogDaemon;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// A Director: a [FieldCollector] and a real syslog daemon on one machine. A thread there does the work of a service
/// manager, and installs the version that the sidecar's update command asks for by a file. The file `restart` makes it
/// kill both processes and start them again. *Thread-safe.*
final class FieldDirector implements AutoCloseable {
    private static final String INSTALL = """
            #!/bin/sh
            cd "$(dirname "$0")"
            printf %s "$1" > next && mv next wanted
            until [ "$(cat version)" = "$1" ]; do sleep 0.2; done
            """;

    /// Without a queue, so that the file has what the daemon has confirmed.
    private static final String RSYSLOG = """
            module(load="imtcp")
            template(name="line" type="string" string="stored %%rawmsg%%\\n")
            input(type="imtcp" address="0.0.0.0" port="%d" ruleset="usher")
            main_queue(queue.type="Direct")
            ruleset(name="usher") { action(type="omfile" file="%s" template="line") }
            """;

    private static final String SYSLOG_NG = """
            @version: 3.38
            options { use-dns(no); dns-cache(no); };
            log {
              source { network(port(%d) max-connections(200) log-iw-size(20000) flags(no-parse)); };
              destination { file("%s" template("stored $MSG\\n")); };
              flags(flow-control);
            };
            """;

    final String name;
    final Path folder;

    private final FieldHistory history;
    private final SyslogDaemon daemon;
    private final Map<Kind, Integer> faults = new ConcurrentHashMap<>();
    private final Thread thread;
    private volatile String version = versionWith(0, Defect.NONE);
    private volatile boolean listening;
    private volatile boolean stopping;
    private volatile long lastRequestAt;
    private volatile boolean closed;

    // Confined to the thread.
    private final Map<String, Long> bytesRead = new HashMap<>();
    private @Nullable Processes processes;
    private long installedAt;
    private long restartedAt;

    private final class Processes {
        final ExternalProgram syslog = daemon.start(
                folder,
                (daemon == SyslogDaemon.RSYSLOG ? RSYSLOG : SYSLOG_NG)
                        .formatted(defect() == Defect.NO_SYSLOG_PORT ? 5599 : 5514, folder.resolve("syslog.log")));
        final JavaProcess collector = JavaProcess.startWithPrefix(
                FieldInstallation.BELOW_GATEWAYS,
                folder.resolve("collector.log"),
                List.of("-Xmx128m", "-Dio.netty.leakDetection.level=disabled"),
                FieldCollector.class,
                folder.toString(),
                defect().name(),
                name.equals("host3") ? "503" : "429");
        boolean syslogStopped;
        boolean collectorStopped;

        void setStopped(boolean stopCollector, boolean stopSyslog) {
            if (collectorStopped != stopCollector) {
                collector.signal(stopCollector ? "STOP" : "CONT");
            }
            if (syslogStopped != stopSyslog) {
                syslog.signal(stopSyslog ? "STOP" : "CONT");
            }
            collectorStopped = stopCollector;
            syslogStopped = stopSyslog;
        }
    }

    FieldDirector(NamespaceNetwork network, String name, Path parent, SyslogDaemon daemon, FieldHistory history)
            throws IOException {
        this.name = name;
        this.daemon = daemon;
        this.history = history;
        this.folder = Files.createDirectories(parent.resolve(name));
        Files.setPosixFilePermissions(
                Files.writeString(folder.resolve("install"), INSTALL), PosixFilePermissions.fromString("rwx------"));
        write("wanted", version);
        write("version", version);
        write("faults", "{}");
        write("stop", "");
        write("syslog.log", "");
        this.thread = network.startThread(name, name, this::run);
    }

    /// The last digit tells the defect.
    static String versionWith(int serial, Defect defect) {
        return "2.4." + (serial * 10 + List.of(Defect.values()).indexOf(defect));
    }

    Defect defect() {
        var current = version;
        return List.of(Defect.values()).get(current.charAt(current.length() - 1) - '0');
    }

    boolean isListening() {
        return listening;
    }

    /// When the last request of an Agent arrived.
    long lastRequestAt() {
        return lastRequestAt;
    }

    /// Begins a graceful stop, after which the Director starts again.
    synchronized void beginStop(Kind kind) {
        stopping = true;
        write("stop", kind.name());
    }

    boolean isStopping() {
        return stopping;
    }

    private synchronized void endStop() {
        write("stop", "");
        stopping = false;
    }

    /// @param value a status, or a delay in milliseconds
    synchronized void begin(Kind fault, int value) {
        faults.put(fault, value);
        writeFaults();
    }

    synchronized void end(Kind fault) {
        faults.remove(fault);
        writeFaults();
    }

    private void writeFaults() {
        var json = new JsonObject();
        faults.forEach((kind, value) -> json.put(kind.name(), value));
        write("faults", json.encode());
    }

    private void run() {
        try {
            while (!closed) {
                supervise();
                readArrivals("collector.log");
                readArrivals("syslog.log");
                FieldClock.pass(100);
            }
            noteBadVersion();
        } catch (IOException | RuntimeException | AssertionError e) {
            history.addProblem(name + ": " + e);
        } finally {
            kill();
        }
    }

    private void supervise() throws IOException {
        if (faults.containsKey(Kind.DIRECTOR_KILLED)) {
            if (processes != null) {
                long from = FieldClock.now();
                kill();
                history.add(Kind.DIRECTOR_DIES, name, "", from);
            }
            return;
        }
        boolean frozen = faults.containsKey(Kind.DIRECTOR_PAUSED) || faults.containsKey(Kind.DIRECTOR_HANGS);
        var wanted = Files.readString(folder.resolve("wanted"));
        if (!frozen && !wanted.equals(version)) {
            kill();
            noteBadVersion();
            version = wanted;
            installedAt = FieldClock.now();
        }
        if (!frozen && Files.exists(folder.resolve("restart"))) {
            restartedAt = FieldClock.now();
            kill();
            Files.delete(folder.resolve("restart"));
        }
        if (processes == null) {
            endStop();
            processes = new Processes();
        }
        // A daemon with a full disk stops reading, and a slow one reads for a moment every two seconds.
        processes.setStopped(
                frozen,
                frozen
                        || faults.containsKey(Kind.DIRECTOR_FULL)
                        || (faults.containsKey(Kind.DIRECTOR_SLOW) && FieldClock.now() % 2000 > 400));
        if (listening && !Files.readString(folder.resolve("version")).equals(version)) {
            history.add(Kind.INSTALLATION, name, version, installedAt);
            write("version", version);
        }
        if (listening && restartedAt != 0) {
            history.add(Kind.RESTART, name, "", restartedAt);
            restartedAt = 0;
        }
    }

    private void noteBadVersion() {
        if (defect() != Defect.NONE) {
            history.add(Kind.BAD_VERSION, name, version + " " + FieldSender.word(defect()), installedAt);
        }
    }

    private void kill() {
        if (processes != null) {
            processes.syslog.close();
            processes.collector.close();
        }
        processes = null;
        listening = false;
    }

    private void readArrivals(String file) throws IOException {
        try (var in = Files.newInputStream(folder.resolve(file))) {
            in.skipNBytes(bytesRead.getOrDefault(file, 0L));
            var text = new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
            int whole = text.lastIndexOf('\n') + 1;
            bytesRead.merge(file, (long) whole, Long::sum);
            text.substring(0, whole).lines().forEach(this::onLine);
        }
    }

    private void onLine(String line) {
        if (line.endsWith("listening")) {
            listening = processes != null;
        } else if (line.equals("finished") && stopping) {
            kill();
        }
        var found = FieldMessage.TEXT.matcher(line);
        if (found.find()) {
            var message = Objects.requireNonNull(history.messages().get(found.group(1)), line);
            if (message.way().isRequest()) {
                lastRequestAt = FieldClock.now();
            }
            message.arrivals()
                    .add(new FieldMessage.Arrival(
                            name, FieldClock.now(), line.startsWith("stored"), line.contains("refused")));
        }
    }

    private void write(String file, String text) {
        try {
            Files.move(
                    Files.writeString(folder.resolve(file + ".new"), text),
                    folder.resolve(file),
                    StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        closed = true;
        Eventually.holds(name + " has stopped", FieldInstallation.LIMIT, () -> !thread.isAlive());
    }
}
