package dev.usher.gateway.data.delivery.simulation;

import dev.usher.gateway.core.config.listener.UdpListenerSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.count.Count;
import dev.usher.gateway.data.count.DatagramCounters;
import dev.usher.gateway.data.count.DeviceAccount;
import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.delivery.otlp.SyslogExportHistory;
import dev.usher.gateway.data.delivery.queue.UpstreamCallbacks;
import dev.usher.gateway.data.delivery.replay.Replay;
import dev.usher.gateway.data.delivery.replay.SpoolReader;
import dev.usher.gateway.data.delivery.spool.Spool;
import dev.usher.gateway.data.delivery.udp.DatagramBacklogs;
import dev.usher.gateway.data.delivery.udp.DatagramPolicy;
import dev.usher.gateway.data.delivery.udp.DeliveryLoop;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.data.relay.datagram.DatagramCallbacks;
import dev.usher.gateway.data.relay.datagram.DatagramCopy;
import dev.usher.gateway.data.relay.datagram.DatagramDrop;
import dev.usher.gateway.data.relay.datagram.DatagramRelay;
import dev.usher.gateway.data.relay.datagram.DatagramRelayContext;
import dev.usher.gateway.data.relay.datagram.ReplayFiles;
import dev.usher.gateway.data.relay.datagram.SimulatedUdpSocket;
import dev.usher.gateway.data.relay.datagram.UdpSocketGroup;
import io.netty.channel.EventLoop;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The real [DatagramRelay] on simulated sockets.
final class SimulatedUdpListener extends SimulatedListener implements DatagramCallbacks, SimulatedUdpSocket.Network {
    /// Only names the buffers of a thread, and never runs.
    private static final ThreadLocal<EventLoop> LOOP = ThreadLocal.withInitial(() -> new EmbeddedChannel().eventLoop());

    private static final int DATAGRAM_BYTES = 20;

    /// A small queue has room for the copies of so many datagrams in doubt.
    private static final int COPIES_MIN = 100;

    private final SimulatedUdpSocket socket = new SimulatedUdpSocket(this, 0);
    private final SimulatedRoutes.Selectors selectors;
    private final DatagramBacklogs backlogs;
    private final DatagramRelay relay;
    private final SimulatedLoop loop = process.anyLoop();
    private DirectorSelector authorised;
    private boolean receiving;

    /// A round that has a socket to send by is not limited, and stays in memory if that socket then fails.
    private boolean usedSocket;

    SimulatedUdpListener(SimulatedProcess process) {
        super(process);
        selectors = process.routes.new Selectors();
        authorised = selectors.of(false);
        var udp = (UdpListenerSettings) settings.protocol();
        world.excuses.hadUdpQueues |= udp.syslog() == null;
        var group = new UdpSocketGroup();
        var policy = world.setup.copy()
                ? DatagramPolicy.ofCopy(udp, group.pace)
                : DatagramPolicy.ofListener(udp, process.spool(), world.time, group.pace, group.inDoubt);
        backlogs = new DatagramBacklogs(
                policy,
                world.setup.queueBytes(),
                process.counters,
                new DeliveryLoop(world.time, process.timers, this::onInternalError));
        var binding = new DatagramRelayContext.Binding(settings, socket, LOOP.get(), group);
        relay = new DatagramRelay(new DatagramRelayContext(binding, udp, backlogs, this, new DatagramCounters()));
        try {
            relay.start();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    void receive(int device, int messages) {
        for (int i = 0; i < messages; i++) {
            int sender = world.sourcesMix && world.random.nextInt(4) == 0
                    ? world.random.nextInt(SimulatedWorld.DEVICES)
                    : device;
            socket.add(
                    SimulatedWorld.addressOf(sender),
                    world.audit.receive(sender).bytes());
        }
        var all = world.audit.messages();
        long dropped = process.counters.total(Count.DROPPED);
        long bytesMax =
                Math.max(backlogs.waitingBytes(), world.setup.queueBytes()) + SimulatedWorld.DEVICES * DATAGRAM_BYTES;
        usedSocket = false;
        receiving = true;
        socket.wake();
        receiving = false;
        if (process.counters.total(Count.DROPPED) > dropped) {
            world.excuses.onDroppedAtOnce(all.subList(all.size() - messages, all.size()));
        }
        if (world.setup.queueBytes() < SimulatedSetup.AMPLE_BYTES) {
            all.stream()
                    .limit(Math.max(0, all.size() - COPIES_MIN))
                    .filter(each -> each.sentByUdp)
                    .forEach(world.excuses::onCopyForgotten);
        }
        MessageAudit.require(
                usedSocket || backlogs.waitingBytes() <= bytesMax, "too much memory", backlogs.waitingBytes());
    }

    @Override
    void runPeriodicTasks() {
        relay.check();
    }

    @Override
    void reroute() {
        relay.reauthorise();
    }

    @Override
    void cut(DirectorRuntimeState director, RejectionCause cause) {
        relay.cut(director, cause);
    }

    @Override
    void finish() {

        relay.finish();
    }

    @Override
    void cutAll() {
        relay.cutAll(RejectionCause.SHUTTING_DOWN);
    }

    @Override
    int inFlight() {
        return relay.inFlight();
    }

    @Override
    boolean hasEnded() {
        return relay.hasEnded();
    }

    @Override
    long messagesInDoubt() {
        return backlogs.unread.messages();
    }

    /// For each of two routes twice the queue, and six windows for each Director.
    @Override
    long bufferedBytesMax() {
        return (settings.protocol().exportsOtlp() ? SyslogExportHistory.BYTES_MAX : 0)
                + 4L * world.setup.queueBytes()
                + 6L * SimulatedSetup.WINDOW_BYTES * world.directors.size();
    }

    @Override
    Replay newReplay(SpoolReader reader) {
        return settings.protocol().syslog() == null
                ? relay.newReplay(reader, new ReplayFiles(_ -> true, _ -> {}, _ -> {}))
                : super.newReplay(reader);
    }

    @Override
    public boolean blocks(SimulatedUdpSocket to) {
        boolean blocks = world.socketsBlock && world.random.nextInt(40) == 0;
        if (blocks) {
            usedSocket = true;
            process.timers.after(Duration.ofMillis(1L << world.random.nextInt(12)), to::wake);
        }
        return blocks;
    }

    @Override
    public void send(SimulatedUdpSocket to, int directorPort, ByteBuffer datagram) {
        var health = process.routes.all.get(directorPort - 1);
        var message = world.audit.parse(datagram, 0, datagram.limit());
        world.note("sends to", health.director);
        world.audit.onSent(message);
        // A replay that has begun again, or ends, keeps only its last datagrams.
        boolean lacksCopy = world.setup.spoolBytes() < SimulatedSetup.AMPLE_BYTES
                || message.rewound
                || world.setup.tcpCheck() && (message.sends > 1 || !receiving && world.excuses.hasRewoundDatagrams);
        world.excuses.onSent(message, health.director, true, lacksCopy);
        message.neededUntilMillis = world.time.millis() + health.datagramDoubtMillis() * 4L / 3;
        message.settled = !world.setup.hasSpool();
        health.doubt(message, true, receiving);
        health.director.onDatagram(message);
        if (!health.director.hasUdpPort()) {
            if (world.random.nextBoolean()) {
                to.refuse();
            }
            process.timers.after(Duration.ofMillis(1), () -> {
                to.refuse();
                to.wake();
            });
        }
    }

    @Override
    public void onRefusalRead(int directorPort) {
        var health = process.routes.all.get(directorPort - 1);
        world.note("ICMP from", health.director);
        health.onFailureShown(true);
        world.excuses.onFailureShown(health.director);
        usedSocket = true;
    }

    @Override
    public @Nullable RejectionCause authorise(IpAddress source) {
        authorised = selectors.of(process.routes.hasOwnRoute(source));
        return null;
    }

    @Override
    public DirectorSelector directors() {
        return authorised;
    }

    @Override
    public UpstreamCallbacks upstream(DirectorSelector directors) {
        return new SimulatedUpstream(process, syslog(), directors, loop);
    }

    @Override
    public @Nullable Spool spool() {
        return process.spool();
    }

    @Override
    public void onUnreachable(EndpointHealth endpoint, String reason) {
        endpoint.ejectUdpPort(reason, world.time.nanos());
    }

    @Override
    public void onDropped(DatagramDrop drop) {
        world.note("dropped for " + drop.cause(), drop.datagrams());
    }

    @Override
    public @Nullable DatagramCopy copy() {
        return null;
    }

    @Override
    public @Nullable Integer replayRate() {
        return null;
    }

    @Override
    public @Nullable RejectionCause tryAddSession(IpAddress source) {
        return null;
    }

    @Override
    public boolean isNearlyFull(IpAddress source) {
        return false;
    }

    @Override
    public void removeSession(IpAddress source) {}

    @Override
    public @Nullable String checkRate(IpAddress source, int bytes, long nowNanos) {
        return null;
    }

    @Override
    public DeviceAccount acquireAccount(IpAddress source) {
        return DeviceAccount.NOT_TRACKED;
    }

    @Override
    public void onReplayAbandoned(IpAddress source, DirectorName director) {}

    @Override
    public void onSessionEnded(DatagramCallbacks.SessionSummary summary) {}
}
