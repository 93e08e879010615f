package dev.usher.gateway.data.delivery.simulation;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.delivery.tcp.StreamSocket;
import dev.usher.gateway.data.director.CloseJudge;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;

/// A TCP connection as Linux treats it.
final class SimulatedStream implements StreamSocket {
    private static final int UNREAD_MAX = 25;

    /// By then the gateway has judged the close of a healthy Director.
    private static final int VERDICT_MILLIS = 4000;

    private final SimulatedWorld world;
    private final SimulatedHealth health;
    private final SimulatedCollector director;
    private final SimulatedTime.OfProcess process;
    private final StreamSocket.Listener listener;
    private final List<MessageAudit.Message> written = new ArrayList<>(0);

    /// How many of the written messages have reached the Director's kernel, and how many have left it.
    private int arrived;

    private int consumed;
    private long firstWriteMillis;
    private int windowBytes;

    // The gateway's end.
    private boolean closed;
    private boolean outputEnded;
    private boolean endAcknowledged;
    private boolean inputEnded;
    private boolean wasReset;

    // The Director's end.
    private boolean hasCollector;
    private boolean endArrived;
    private boolean halfClosedAtDirector;
    private boolean closedAtDirector;
    private boolean parserFailed;
    private boolean closesLate;
    private long lastReadMillis;

    SimulatedStream(
            SimulatedWorld world,
            SimulatedHealth health,
            SimulatedTime.OfProcess process,
            StreamSocket.Listener listener) {
        this.world = world;
        this.health = health;
        this.director = health.director;
        this.process = process;
        this.listener = listener;
    }

    @Override
    public void open() {
        toGateway(world.handshakeMillis, () -> {
            if (!director.accepts()) {
                health.eject("refused");
                listener.onConnectFailed(RejectionCause.DIRECTOR_CONNECT_FAILED, "refused");
                return;
            }
            director.streams.add(this);
            hasCollector = director.condition != SimulatedCollector.Condition.PROXY_WITHOUT_COLLECTOR;
            if (!hasCollector) {
                world.time.after(director.retryMillis, () -> {
                    // The collector may be back by now.
                    world.excuses.onFaultOf(director);
                    closeAtDirector();
                });
            }

            watchIdleness();
            if (director.streams.size() > world.connectionsMax) {
                sendReset();
                closeAtDirector();
            }
            listener.onConnected();
        });
    }

    @Override
    public void write(ByteBuf data) {
        world.note("writes to", director);
        checkWindow(data.readableBytes());
        var bytes = data.nioBuffer().slice();
        for (int start = 0, end = 0; end < bytes.limit(); end++) {
            if (bytes.get(end) == '\n') {
                written.add(world.audit.parse(bytes, start, end - start));
                world.audit.onSent(written.getLast());
                world.excuses.onSent(written.getLast(), director, false, !world.setup.resend());
                written.getLast().lastWay = this;
                if (mayFail()) {
                    world.excuses.onFailed(written.getLast());
                }
                start = end + 1;
            }
        }

        checkSharing();
        data.release();
        int count = written.size();
        world.time.after(world.latencyMillis, () -> {
            arrived = count;
            if (closedAtDirector) {
                consume(false);
                sendReset();
            } else {
                serve();
            }
        });
    }

    private boolean mayFail() {
        // A Director that lets a queue of datagrams fill while others answer is taken to hang.
        boolean holdsUp = world.setup.traits().closing() == SimulatedSetup.Closing.A_SECOND_LATE
                && world.setup.queueBytes() < SimulatedSetup.AMPLE_BYTES
                && world.setup.transport() != SimulatedSetup.Transport.TCP
                && world.setup.resend()
                && world.setup.directors() > 1;
        return holdsUp
                || closedAtDirector
                || halfClosedAtDirector
                || !hasCollector
                || parserFailed
                || written.getFirst().failed;
    }

    private void checkSharing() {
        var odd = written.stream().filter(each -> !each.hasPriority).findAny().orElse(null);
        MessageAudit.require(
                odd == null || written.stream().noneMatch(each -> each.hasPriority && each.device != odd.device),
                "shares a connection with another Device's line without a priority",
                written);
    }

    /// What one connection carries is what one failure repeats. A batch counts with its objects.
    private void checkWindow(int bytes) {
        firstWriteMillis = written.isEmpty() ? world.time.millis() : firstWriteMillis;
        boolean within = windowBytes < SimulatedSetup.WINDOW_BYTES
                && world.time.millis() - firstWriteMillis
                        <= world.setup.confirmIntervalMillis() + SimulatedHealth.TICK_MILLIS * 3 / 2;
        MessageAudit.require(within || !world.setup.resend(), "too many duplicates are possible", written);
        windowBytes += bytes + 192;
    }

    @Override
    public void endOutput(Runnable then) {
        outputEnded = true;

        closesLate = health.endpoint.judge().status().manner() == CloseJudge.Manner.LATE;
        world.time.after(world.latencyMillis, () -> {
            endArrived = true;
            toGateway(() -> endAcknowledged = true);
            serve();
        });
        then.run();
    }

    @Override
    public void flush() {}

    @Override
    public long unsentNanos(long nowNanos) {
        return 0;
    }

    @Override
    public void urge() {}

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        if (!outputEnded) {
            endOutput(() -> {});
        }
        for (var message : written) {
            if (!inputEnded && !wasReset) {
                health.doubt(message, false, false);
            } else if (equals(message.lastWay)) {
                message.neededUntilMillis = world.time.millis() + VERDICT_MILLIS;
            }
            if (health.endpoint.judge().status().manner() == CloseJudge.Manner.ONE_AT_A_TIME) {
                world.audit.allowLoss(message, GuaranteeException.SERIAL_DIRECTOR);
            }
        }
    }

    @Override
    public void reset() {
        if (!closed) {
            closed = true;
            world.note("reset with", written);
            // The reset is a task, and can come after the messages were sent again.
            written.stream().filter(each -> equals(each.lastWay)).forEach(world.audit::onFailureShown);
            if (closesLate) {
                world.audit.allowOvertaking(written::contains, GuaranteeException.SLOW_CLOSES);
            }
            world.audit.allowOvertaking(
                    each -> written.contains(each)
                            && (each.sends >= 3
                                    || !each.hasPriority && written.stream().anyMatch(other -> other.sends >= 2)),
                    GuaranteeException.SUSPECT_MESSAGES);
            world.time.after(world.latencyMillis, this::closeAtDirector);
        }
    }

    @Override
    public boolean hasOutdatedAddress() {
        return false;
    }

    @Override
    public boolean isWritable() {
        return !closed && written.size() - consumed < UNREAD_MAX;
    }

    @Override
    public StreamSocket.Delivery delivery() {
        if (closed || wasReset) {
            return StreamSocket.Delivery.REJECTED;
        }
        return inputEnded && endAcknowledged ? StreamSocket.Delivery.ACKNOWLEDGED : StreamSocket.Delivery.PENDING;
    }

    void onStopOf(SimulatedTime.OfProcess ending) {
        if (process.equals(ending) && outputEnded && !world.setup.resend()) {
            close();
        }
    }

    boolean hasMessages() {
        return !written.isEmpty();
    }

    /// Lets the Director read, if it does.
    void serve() {
        if (!hasCollector || director.reads()) {
            consume(hasCollector);
            if (hasCollector && endArrived && !parserFailed) {
                closeAsUsual();
            }
        }
    }

    private void closeAsUsual() {
        var closing = world.setup.traits().closing();
        if (closing == SimulatedSetup.Closing.BY_RESET) {
            sendReset();
        }
        if (closing == SimulatedSetup.Closing.A_SECOND_LATE) {
            world.time.after(1000, this::closeAtDirector);
        } else {
            closeAtDirector();
        }
    }

    private void watchIdleness() {
        var closing = world.setup.traits().closing();
        long since = world.time.millis();
        lastReadMillis = since;
        boolean knewTimeout = health.endpoint.judge().status().askByNanos() < 5e9;
        if (hasCollector
                && (closing == SimulatedSetup.Closing.WHEN_IDLE_FOR_5_S
                        || closing == SimulatedSetup.Closing.WHEN_IDLE_FOR_2_S)) {
            world.time.after(closing == SimulatedSetup.Closing.WHEN_IDLE_FOR_5_S ? 5000 : 2000, () -> {
                if (lastReadMillis == since && director.reads()) {
                    // The gateway has yet to learn the timeout, and asks later on a connection that is not shared.
                    // With `resend: off` it does not ask.
                    if (!closedAtDirector && hasMessages() && !(knewTimeout && world.setup.resend())) {
                        written.forEach(world.excuses::onFailed);
                    }
                    if (!closedAtDirector) {
                        world.excuses.onDoubtfulClose(director);
                    }
                    closeAtDirector();
                }
            });
        }
    }

    private boolean parses(MessageAudit.Message message) {
        if (!parserFailed
                && !message.hasPriority
                && world.setup.traits().closing() == SimulatedSetup.Closing.AT_A_LINE_WITHOUT_PRIORITY) {
            parserFailed = true;
            written.forEach(world.excuses::onFailed);
            world.time.after(300, this::closeAtDirector);
        }
        return !parserFailed;
    }

    private void consume(boolean read) {
        boolean wasFull = !isWritable();
        if (read && consumed < arrived) {
            watchIdleness();
        }
        while (consumed < arrived) {
            var message = written.get(consumed++);
            world.audit.onArrived(message, read && parses(message));
        }
        if (wasFull) {
            toGateway(listener::onWritable);
        }
    }

    /// The Director ends its output, and reads on.
    void halfCloseAtDirector() {
        if (hasCollector && !halfClosedAtDirector) {
            halfClosedAtDirector = true;
            world.excuses.onFaultOf(director);
            toGateway(() -> {
                if (outputEnded) {
                    written.forEach(each -> world.audit.allowLoss(each, GuaranteeException.CLOSE_BY_CHANCE));
                }
            });
            sendEnd();
        }
    }

    void onDirectorDied() {
        if (consumed < arrived && !(halfClosedAtDirector && endArrived)) {
            sendReset();
        }
        closeAtDirector();
    }

    /// In order, whatever was not read.
    void closeAtDirector() {
        if (!closedAtDirector) {
            closedAtDirector = true;
            director.streams.remove(this);
            sendEnd();
            consume(false);
        }
    }

    private void sendEnd() {
        toGateway(() -> {
            if (!inputEnded && !wasReset) {
                world.note("closed with", written);
                inputEnded = true;
                listener.onInputEnd();
            }
        });
    }

    /// After the end of the input, only [#delivery] shows it.
    private void sendReset() {
        toGateway(() -> {
            boolean reported = inputEnded || wasReset;
            wasReset = true;
            if (!reported) {
                listener.onBroken(RejectionCause.DIRECTOR_RESET, "reset");
            }
        });
    }

    private void toGateway(Runnable event) {
        toGateway(world.latencyMillis, event);
    }

    private void toGateway(int millis, Runnable event) {
        world.time.after(millis, () -> {
            if (!closed && process.running) {
                event.run();
            }
        });
    }
}
