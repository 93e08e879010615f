package dev.usher.gateway.data.delivery.simulation;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.count.TrafficCounter;
import dev.usher.gateway.data.delivery.Overflow;
import dev.usher.gateway.data.delivery.SpoolOverflow;
import dev.usher.gateway.data.delivery.SpoolTurn;
import dev.usher.gateway.data.delivery.queue.BacklogOwner;
import dev.usher.gateway.data.delivery.queue.BatchOrigins;
import dev.usher.gateway.data.delivery.queue.MessageShape;
import dev.usher.gateway.data.delivery.queue.SyslogBacklogs;
import dev.usher.gateway.data.delivery.spool.ConnectionOrder;
import dev.usher.gateway.data.delivery.spool.SpoolOrigin;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;

/// The connections of Devices to a syslog listener, which fill the real [SyslogBacklogs] as a `SyslogRelay` does.
final class SimulatedTcpListener extends SimulatedListener {
    private final List<Inbound> connections = new ArrayList<>();
    private boolean closing;

    SimulatedTcpListener(SimulatedProcess process) {
        super(process);
    }

    @Override
    void receive(int device, int messages) {
        var connection = connections.stream()
                .filter(each -> each.device == device && each.open)
                .findAny()
                .orElseGet(() -> new Inbound(device));
        if (!connection.isFull()) {
            connection.read(Math.min(messages, 25));
        }
        if (world.devicesDisconnect && world.random.nextInt(8) == 0) {
            connection.endInput();
        }
    }

    @Override
    void runPeriodicTasks() {
        List.copyOf(connections).forEach(Inbound::runPeriodicTasks);
    }

    @Override
    void reroute() {
        List.copyOf(connections).forEach(Inbound::reroute);
    }

    @Override
    void cut(DirectorRuntimeState director, RejectionCause cause) {
        List.copyOf(connections).forEach(each -> each.backlogs.cut(director, cause));
    }

    @Override
    void finish() {
        closing = true;
        List.copyOf(connections).forEach(Inbound::endInput);
    }

    @Override
    void cutAll() {
        List.copyOf(connections).forEach(Inbound::end);
    }

    @Override
    int inFlight() {
        return connections.size();
    }

    @Override
    boolean hasEnded() {
        return closing && connections.isEmpty();
    }

    @Override
    long messagesInDoubt() {
        return 0;
    }

    @Override
    long bufferedBytesMax() {
        return connections.size()
                * (world.setup.queueBytes()
                        + 6L * SimulatedSetup.WINDOW_BYTES * (world.setup.spread() ? world.directors.size() : 1));
    }

    private final class Inbound implements BacklogOwner {
        private final int device;
        private final IpAddress source;
        private final SimulatedRoutes.Selector directors = process.routes.new Selector();
        private final TrafficCounter accounting = new TrafficCounter(process.counters, directors);

        private final ConnectionOrder.Place place;
        private final SyslogBacklogs backlogs;
        private boolean open = true;

        Inbound(int device) {
            this.device = device;
            this.source = SimulatedWorld.addressOf(device);
            world.note("connects: device", device);
            if (connections.stream().anyMatch(each -> each.device == device)) {
                world.onNewPath(each -> each == device);
            }
            var spool = process.spool();
            this.place = (spool == null ? new ConnectionOrder() : spool.connections).add(source);
            var loop = process.anyLoop();
            this.backlogs = new SyslogBacklogs(
                    syslog(),
                    new SimulatedUpstream(process, syslog(), directors, loop),
                    accounting,
                    () -> spool == null
                            ? Overflow.WAIT
                            : new SpoolOverflow(
                                    spool, source, new SpoolTurn.OfConnection(source, place), syslog().queueTimeout()),
                    this);
            place.hold(() -> loop.execute(backlogs::advance));
            connections.add(this);
            reroute();
        }

        void read(int messages) {
            backlogs.chooseReceivers();
            for (int i = 0; i < messages; i++) {
                var message = world.audit.receive(device);
                var bytes = message.bytes();
                var shape = message.hasPriority ? MessageShape.USUAL : MessageShape.WITHOUT_PRIORITY;
                var queue = backlogs.nextQueue(shape);
                queue.append(1, bytes.length + 1, 24, false).writeBytes(bytes).writeByte('\n');
                queue.onAppended(shape);
            }
            accounting.onReceived(messages);
            backlogs.advance();
        }

        void runPeriodicTasks() {

            if (open) {
                if (!backlogs.isSpoolFull()) {
                    place.onStillOpen(!isFull(), true);
                }
                backlogs.update();
            }
            backlogs.runPeriodicTasks(world.time.nanos());
        }

        void reroute() {
            directors.reroute(process.routes.hasOwnRoute(source));
            if (open) {
                backlogs.update();
            }
            backlogs.advance();
        }

        void endInput() {
            open = false;
            backlogs.finish();
            backlogs.advance();
        }

        void end() {
            if (connections.remove(this)) {
                backlogs.abort();
                place.leave();
            }
        }

        @Override
        public void onQueueChanged() {
            if (!open && backlogs.isFinished()) {
                end();
            } else if (!open && backlogs.waitingBytes() == 0) {
                place.leave();
            }
        }

        @Override
        public IpAddress source() {
            return source;
        }

        @Override
        public BatchOrigins origins() {
            return BatchOrigins.ofConnection(new SpoolOrigin(source, 1, source, 1, "", ""));
        }

        @Override
        public boolean isPaused() {
            return isFull() || world.devicesAreThrottled;
        }

        boolean isFull() {
            return backlogs.waitingBytes()
                    >= (world.memory == SimulatedWorld.Memory.PLENTIFUL ? syslog().queueBytes() : 1);
        }

        @Override
        public boolean isClosing() {
            return closing;
        }
    }
}
