package dev.usher.gateway.data.delivery.simulation;

import java.util.ArrayList;
import java.util.List;

/// A collector with a TCP and a UDP port, and their buffers in its kernel.
final class SimulatedCollector {
    private static final int BUFFERED_DATAGRAMS_MAX = 10;

    final int index;
    final List<SimulatedStream> streams = new ArrayList<>();
    Condition condition = Condition.RUNNING;
    boolean drained;
    long lastFaultMillis = Long.MIN_VALUE;

    /// When it last had a fault, or seemed to have one.
    long lastSignMillis = Long.MIN_VALUE;

    /// Its answer to every export; 413 only to those with more than three messages.
    int status = 200;

    /// How long it tries to reach its collector, as a proxy.
    int retryMillis;

    private final SimulatedWorld world;
    private final List<MessageAudit.Message> datagrams = new ArrayList<>();

    enum Condition {
        RUNNING,
        /// Its health checks are late, and it reads nothing.
        SLOW,
        PAUSED,
        DEAD,
        /// It passes its checks and serves its connections, but its ports are closed.
        REFUSING,
        /// It reads and discards, and closes each connection in order when its retries end.
        PROXY_WITHOUT_COLLECTOR
    }

    SimulatedCollector(int index, SimulatedWorld world) {
        this.index = index;
        this.world = world;
    }

    void become(Condition next) {
        if (next == condition) {
            return;
        }

        world.note(next.name(), this);
        condition = next;
        world.excuses.onFaultOf(this);
        if (next != Condition.SLOW && next != Condition.PAUSED) {
            datagrams.forEach(each -> world.audit.onArrived(each, next == Condition.RUNNING));
            datagrams.clear();
        }
        for (var stream : List.copyOf(streams)) {
            switch (next) {
                case DEAD -> stream.onDirectorDied();
                case PROXY_WITHOUT_COLLECTOR -> stream.closeAtDirector();
                case RUNNING, REFUSING, SLOW, PAUSED -> stream.serve();
            }
        }
    }

    boolean reads() {
        return condition == Condition.RUNNING || condition == Condition.REFUSING;
    }

    boolean accepts() {
        return condition != Condition.DEAD && condition != Condition.REFUSING;
    }

    /// No proxy stands in front of the UDP port.
    boolean hasUdpPort() {
        return accepts() && condition != Condition.PROXY_WITHOUT_COLLECTOR;
    }

    void onDatagram(MessageAudit.Message message) {
        if (hasUdpPort() && !reads() && datagrams.size() < BUFFERED_DATAGRAMS_MAX) {
            datagrams.add(message);
        } else {
            world.audit.onArrived(message, condition == Condition.RUNNING);
        }
    }

    @Override
    public String toString() {
        return "director " + index;
    }
}
