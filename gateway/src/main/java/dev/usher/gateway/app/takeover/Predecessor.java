package dev.usher.gateway.app.takeover;

import dev.usher.foundation.address.HostLookup;
import dev.usher.foundation.systemd.SystemdNotifier;
import dev.usher.gateway.control.report.ReplacedProcess;
import dev.usher.gateway.core.model.DirectorName;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.unix.Socket;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The new process's side of a takeover: its connection to the gateway process that it replaces. [SocketHandover] is
/// the old process's side. *Thread-safe.*
public final class Predecessor implements ReplacedProcess {

    private static final Logger LOG = System.getLogger(Predecessor.class.getName());

    private final Path socket;
    private final CommandConnection connection;
    private final long pid;
    private final Map<String, String> discoveryAnswers;
    private final Map<DirectorName, Long> drains;
    private final List<Integer> descriptors;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /// Whether the old process can be asked for a report now: it has been replaced, and has answered every earlier
    /// request.
    private final AtomicBoolean awaitsQuestion = new AtomicBoolean();

    private volatile @Nullable String report;
    private volatile TlsHandover tls;

    private Predecessor(Path socket, CommandConnection connection, JsonObject offer, List<Integer> descriptors) {
        this.socket = socket;
        this.connection = connection;
        this.tls = TlsHandover.of(offer.getJsonObject("tls"));
        this.pid = offer.getLong("pid");
        this.discoveryAnswers = offer.getJsonObject("discovered").stream()
                .collect(Collectors.toUnmodifiableMap(
                        Map.Entry::getKey, answer -> answer.getValue().toString()));
        this.drains = drainsIn(offer);
        this.descriptors = List.copyOf(descriptors);
    }

    /// Gets the listening sockets of the gateway at the command socket `socket`, which goes on serving them.
    ///
    /// @return null if no gateway runs there
    public static @Nullable Predecessor askForSockets(Path socket, SystemdNotifier systemd) throws IOException {
        var connection = CommandConnection.open(socket);
        if (connection == null) {
            return null;
        }
        SocketActivation.requireNativeTransport("--takeover");
        // The JDK's sockets cannot pass descriptors, and Netty's cannot block: so they go by a second socket.
        var path = socket.resolveSibling(
                "." + Long.toString(ProcessHandle.current().pid(), Character.MAX_RADIX));
        var receiver = Socket.newSocketDomainDgram();
        try {
            Files.deleteIfExists(path);
            receiver.bind(new DomainSocketAddress(path.toString()));
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
            var request = JsonObject.of("command", "takeover", "receiver", path.toString())
                    .put("pid", ProcessHandle.current().pid())
                    .put("systemd", systemd.isEnabled());
            var offer = connection.call(request, CommandSocketClient.ANSWER_TIMEOUT);
            requireComplete(offer);
            var descriptors = receive(connection, receiver, offer.getInteger("sockets"));
            // The old process's resolved host addresses are taken over, as DNS may be unavailable just now.
            offer.getJsonObject("addresses")
                    .forEach(host ->
                            HostLookup.of(host.getKey()).inherit(host.getValue().toString()));
            return new Predecessor(socket, connection, offer, descriptors);
        } catch (IOException problem) {
            connection.close();
            throw new IOException("cannot take over: " + problem.getMessage(), problem);
        } finally {
            receiver.close();
            Files.deleteIfExists(path);
        }
    }

    /// Refuses an offer without the state that a takeover must carry over. The old process then goes on serving.
    private static void requireComplete(JsonObject offer) throws IOException {
        if (!offer.fieldNames().containsAll(List.of("reports", "drains", "tls", "addresses", "discovered"))) {
            throw new IOException("process " + offer.getLong("pid")
                    + " is of a release that is too old to hand over its drains and TLS sessions"
                    + " (expected: the previous release; stop that process, and then start this one)");
        }
    }

    private static List<Integer> receive(CommandConnection connection, Socket receiver, int count) throws IOException {
        var descriptors = new ArrayList<Integer>();
        while (descriptors.size() < count) {
            connection.call(JsonObject.of("command", "socket"), CommandSocketClient.ANSWER_TIMEOUT);
            int descriptor = receiver.recvFd();
            if (descriptor <= 0) {
                throw new IOException("socket " + (descriptors.size() + 1) + " of " + count + " has not arrived");
            }
            descriptors.add(descriptor);
        }
        return descriptors;
    }

    public Map<String, String> discoveryAnswers() {
        return discoveryAnswers;
    }

    /// Returns the deadlines of the drains that the old process had when the takeover began, in milliseconds since
    /// the epoch.
    public Map<DirectorName, Long> drains() {
        return drains;
    }

    /// Reads the deadlines of the drains from a message of the old process.
    private static Map<DirectorName, Long> drainsIn(JsonObject answer) {
        var json = answer.getJsonObject("drains");
        return json.fieldNames().stream().collect(Collectors.toUnmodifiableMap(DirectorName::new, json::getLong));
    }

    public TlsHandover tls() {
        return tls;
    }

    /// Drops the TLS ticket secrets that the old process has sent. Once they are passed on within this process, a
    /// copy here would outlast their rotation.
    public void forgetTicketSecrets() {
        tls = new TlsHandover(tls.certificates(), List.of());
    }

    public long pid() {
        return pid;
    }

    public List<Integer> descriptors() {
        return descriptors;
    }

    @Override
    public boolean isRunning() {
        return !ended.isDone();
    }

    @Override
    public void askForReport(JsonObject drains) {
        if (awaitsQuestion.getAndSet(false)) {
            Thread.startVirtualThread(() -> {
                try {
                    connection.send(drains);
                } catch (IOException _) {
                    // The old process has ended, which the reading thread notices.
                }
            });
        }
    }

    @Override
    public @Nullable String report() {
        return report;
    }

    /// Blocks until the old process has ended.
    public void awaitEnd() {
        if (isRunning()) {
            LOG.log(Level.INFO, "waiting for process {0}, which this one replaced, to end", Long.toString(pid));
        }
        ended.join();
    }

    /// Tells the old process that this process serves, so that the old one stops. It also succeeds if the old
    /// process has died meanwhile.
    ///
    /// @param onDrains gets the old process's drains again, as operators may have changed them during the start
    /// @param onLost gets the messages that the old process has lost from its last scrape until its end
    /// @throws IOException if the old process has given up waiting and goes on serving; this process must then stop
    public void replace(Consumer<Map<DirectorName, Long>> onDrains, Consumer<LostMessages> onLost) throws IOException {
        try {
            var answer = connection.call(JsonObject.of("command", "ready"), CommandSocketClient.ANSWER_TIMEOUT);
            onDrains.accept(drainsIn(answer));
        } catch (IOException problem) {
            ended.complete(null);
            if (new CommandSocketClient(socket).exists()) {
                throw new IOException(
                        "cannot take over: process " + pid + " goes on: " + problem.getMessage(), problem);
            }
            LOG.log(Level.WARNING, "process {0} has ended during the takeover", Long.toString(pid));
            return;
        }
        LOG.log(Level.INFO, "took over from process {0}, which finishes what it has", Long.toString(pid));
        awaitsQuestion.set(true);
        Thread.ofPlatform().daemon().name("predecessor").start(() -> readToEnd(onLost));
    }

    private void readToEnd(Consumer<LostMessages> onLost) {
        try (connection) {
            while (isRunning()) {
                var message = connection.receive();
                if (message.getValue("report") instanceof JsonObject answer) {
                    report = answer.encode();
                    awaitsQuestion.set(true);
                } else {
                    onLost.accept(LostMessages.of(message));
                }
            }
        } catch (IOException _) {
            // The connection closes when the process ends.
        } finally {
            ended.complete(null);
        }
    }
}
