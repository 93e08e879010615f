package dev.usher.gateway.data.relay.socket;

import io.netty.channel.Channel;
import io.netty.channel.ChannelException;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.epoll.EpollTcpInfo;
import io.netty.util.AttributeKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Gives up the connections to Directors whose packets stay unacknowledged, as when a firewall has forgotten them.
/// Health checks do not notice that, because they use other connections.
///
/// It asks the kernel about each socket from time to time, so it costs an exchange nothing and works for every
/// protocol. `TCP_USER_TIMEOUT` would also end the connections of a Director that is slow to read. Only the epoll
/// transport can ask the kernel. Pools and listeners limit the number of connections. *Confined to one event loop.*
public final class ConnectionWatchdog {

    private static final System.Logger LOG = System.getLogger(ConnectionWatchdog.class.getName());
    private static final AttributeKey<Watch> WATCH = AttributeKey.valueOf(ConnectionWatchdog.class, "watch");
    private static final AttributeKey<Boolean> EXEMPT = AttributeKey.valueOf(ConnectionWatchdog.class, "exempt");

    /// The shortest time between two readings of a socket that is not multiplexed and awaits no acknowledgement. A
    /// reading is a system call, so the time grows while a connection sends nothing.
    private static final long PERIOD_MILLIS_MIN = 2_000;

    private static final long PERIOD_MILLIS_MAX = 10_000;

    /// The idle time after which TCP keepalive begins. Its probes give a connection that only waits for its
    /// Director something to be acknowledged.
    private static final int KEEPALIVE_IDLE_SECONDS = 30;

    private static final int KEEPALIVE_INTERVAL_SECONDS = 3;

    /// The interval for exempt connections. Their probes last as long as Linux repeats data, about 15 minutes.
    private static final int EXEMPT_KEEPALIVE_INTERVAL_SECONDS = 7;

    /// The number of keepalive probes. It is the most that Linux allows, so that the kernel does not give up within
    /// the longest silence timeout.
    private static final int KEEPALIVE_PROBES = 127;

    /// The shortest time between two runs. A peer needs time to answer between two readings, also when runs that
    /// were late follow each other at once.
    private static final long RUN_GAP_NANOS_MIN = Duration.ofMillis(400).toNanos();

    /// How long the kernel repeats the bytes of a connection that a handler has kept. Linux allows an open socket
    /// about that long, but by default sends the last retransmission of a closed socket after about 50 s.
    private static final Duration KEPT_BYTES_TIMEOUT = Duration.ofMinutes(15);

    private static final long WARNING_GAP_NANOS = Duration.ofMinutes(1).toNanos();

    private final List<Watch> watches = new ArrayList<>();
    private final EpollTcpInfo info = new EpollTcpInfo();
    private long lastRunNanos;

    /// One port of a Director, whose connections are watched.
    public final class Target {
        private final String name;
        private long silenceTimeoutNanos;
        private boolean hasWarned;
        private long warnedNanos;

        private Target(String name) {
            this.name = name;
        }

        /// Sets how long the Director's machine may be silent without losing its connections.
        public void setSilenceTimeout(Duration timeout) {
            silenceTimeoutNanos = timeout.toNanos();
        }

        /// Watches `channel` until it is closed, if it uses epoll.
        ///
        /// @param multiplexed whether many exchanges share the connection, whose state is then read in
        ///     every run
        void watch(Channel channel, boolean multiplexed) {
            if (channel instanceof EpollSocketChannel socket) {
                var watch = new Watch(socket, this, multiplexed, lastRunNanos);
                watches.add(watch);
                if (multiplexed) {
                    socket.attr(WATCH).set(watch);
                }
            }
        }

        private void warn(long nowNanos) {
            if (!hasWarned || nowNanos - warnedNanos >= WARNING_GAP_NANOS) {
                hasWarned = true;
                warnedNanos = nowNanos;
                LOG.log(
                        System.Logger.Level.WARNING,
                        "director {0}: gave up a connection whose packets are no longer acknowledged; if the Director"
                                + " is healthy, look for a firewall or NAT that forgets connections",
                        name);
            }
        }
    }

    private static final class Watch {
        final EpollSocketChannel socket;
        final Target target;
        final boolean multiplexed;
        final AcknowledgementWait wait = new AcknowledgementWait();
        long dueNanos;
        boolean hasKeepalive;
        boolean ended;

        Watch(EpollSocketChannel socket, Target target, boolean multiplexed, long dueNanos) {
            this.socket = socket;
            this.target = target;
            this.multiplexed = multiplexed;
            this.dueNanos = dueNanos;
        }
    }

    public ConnectionWatchdog(long nowNanos) {
        lastRunNanos = nowNanos;
    }

    /// Creates the target under which the connections to one port of a Director are watched.
    ///
    /// @param name the name of the Director and its service, for the log
    public Target newTarget(String name) {
        return new Target(name);
    }

    /// Leaves it to the kernel when `channel` is given up. It is for a connection whose bytes nobody can send again.
    /// The connection still gets keepalive probes, so that firewalls remember it.
    public static void exempt(Channel channel) {
        channel.attr(EXEMPT).set(true);
    }

    /// For how long the Director has left repeated packets of a multiplexed connection unanswered; 0 if it has not.
    public static long silentNanos(Channel channel) {
        var watch = channel.attr(WATCH).get();
        return watch == null ? 0 : watch.wait.silentNanos();
    }

    /// Reads the TCP state of the sockets that are due, and gives up the connections that are lost. Call it twice a
    /// second.
    public void run(long nowNanos) {
        if (nowNanos - lastRunNanos < RUN_GAP_NANOS_MIN) {
            return;
        }
        lastRunNanos = nowNanos;
        watches.removeIf(watch -> watch.ended || !watch.socket.isOpen());
        // A reset runs the handlers of its connection, which may close others.
        for (int i = 0; i < watches.size(); i++) {
            var watch = watches.get(i);
            if (nowNanos - watch.dueNanos >= 0 && tryRead(watch, nowNanos) && watch.wait.isLost()) {
                giveUp(watch, nowNanos);
            }
        }
    }

    /// Reads the socket's `TCP_INFO` into the watch, and schedules the next reading. Returns false if the socket is
    /// closed, or the system does not tell.
    private boolean tryRead(Watch watch, long nowNanos) {
        if (!watch.socket.isOpen()) {
            return false;
        }
        try {
            watch.socket.tcpInfo(info);
            startKeepalive(watch);
        } catch (ChannelException unsupported) {
            return false;
        }
        var reading =
                new AcknowledgementWait.Reading(info.unacked(), info.probes(), info.totalRetrans(), info.lastAckRecv());
        watch.wait.update(reading, watch.target.silenceTimeoutNanos, nowNanos);
        long periodMillis = watch.multiplexed || watch.wait.isWaiting()
                ? 0
                : Math.clamp(info.lastDataSent(), PERIOD_MILLIS_MIN, PERIOD_MILLIS_MAX);
        watch.dueNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(periodMillis);
        return true;
    }

    /// Sets the socket's keepalive intervals, once, and then ends the watch of an exempt connection. Doing so at the
    /// first reading and not at the connect spares short connections these system calls.
    private static void startKeepalive(Watch watch) {
        // A connection with TLS is exempted only after its handshake, which may end after the first reading.
        watch.ended = watch.socket.hasAttr(EXEMPT);
        if (!watch.hasKeepalive || watch.ended) {
            watch.hasKeepalive = true;
            var config = watch.socket.config();
            config.setTcpKeepIntvl(watch.ended ? EXEMPT_KEEPALIVE_INTERVAL_SECONDS : KEEPALIVE_INTERVAL_SECONDS);
            config.setTcpKeepCnt(KEEPALIVE_PROBES);
            if (!NamedHostConnections.isOutdated(watch.socket)) {
                config.setTcpKeepIdle(KEEPALIVE_IDLE_SECONDS);
            }
        }
    }

    /// Warns of the lost connection, tells its handlers, and resets it unless a handler keeps it. After a regular
    /// close, the kernel would go on sending a request or syslog that the gateway has counted as failed.
    private static void giveUp(Watch watch, long nowNanos) {
        watch.target.warn(nowNanos);
        watch.ended = true;
        var config = watch.socket.config().setSoLinger(0);
        watch.socket.pipeline().fireExceptionCaught(new SilentConnectionException());
        if (watch.socket.isOpen() && config.getSoLinger() == 0) {
            new OutputShutdown(watch.socket).reset();
        }
    }

    /// Prevents the reset that a [SilentConnectionException] announces, so that the bytes which were written to
    /// `channel` still arrive if the network recovers. The caller must close the connection itself within a
    /// time limit.
    ///
    /// A handler calls this method only if the gateway does not send those bytes again, and if the Director cannot
    /// take a part of a message for a whole one.
    public static void keep(Channel channel) {
        ((EpollSocketChannel) channel).config().setSoLinger(-1).setTcpUserTimeout((int) KEPT_BYTES_TIMEOUT.toMillis());
    }
}
