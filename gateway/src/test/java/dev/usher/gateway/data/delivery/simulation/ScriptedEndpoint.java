package dev.usher.gateway.data.delivery.simulation;

import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.config.listener.SyslogSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.delivery.tcp.EmptyConnections;
import dev.usher.gateway.data.delivery.tcp.StreamSocket;
import dev.usher.gateway.data.director.CloseJudge;
import dev.usher.gateway.data.director.CloseJudge.Ruling;
import dev.usher.gateway.data.director.EndpointHealth;
import dev.usher.gateway.testkit.TestGatewayOptions;
import io.netty.buffer.ByteBuf;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// A real judge, before an endpoint that treats empty connections as a test says. Times are in milliseconds.
final class ScriptedEndpoint implements EmptyConnections.Environment {

    static final int NEVER = 1_000_000;

    final List<String> ejections = new ArrayList<>();

    /// For the connections to come: how long after the gateway's end, and at what age, the endpoint closes them.
    int answersAfter = 1;

    int endsAtAge = NEVER;
    boolean resets;
    boolean oneAtATime;
    boolean hasSpool;
    String keys = "";
    int connections;

    private final SimulatedWorld world = new SimulatedWorld(
            1, _ -> SimulatedSetup.usual(SimulatedSetup.Transport.TCP, 0, SimulatedSetup.Traits.USUAL), null);
    private final SimulatedRoutes routes = new SimulatedRoutes(world);
    private final EndpointHealth endpoint = routes.all.getFirst().endpoint;
    private final Timers timers = world.time.new OfProcess();
    private final List<Socket> open = new ArrayList<>();
    private final List<Carrier> carriers = new ArrayList<>();
    private @Nullable SyslogSettings settings;

    /// A connection with a few messages, whose fate the test decides.
    final class Carrier {
        private final long openedNanos = nowNanos();
        private @Nullable Long askedNanos;
        boolean risky;
        boolean full;

        private CloseJudge.Connection facts() {
            return new CloseJudge.Connection(
                    openedNanos, openedNanos, openedNanos, 100, full, risky ? openedNanos : null, askedNanos, true);
        }

        /// Ends its output as soon as the judge agrees, and returns whether that was within `millis`.
        boolean askWithin(int millis) {
            for (int waited = 0; waited < millis; waited += 10) {
                if (endpoint.judge().mayAsk(facts(), () -> {})) {
                    askedNanos = nowNanos();
                    return true;
                }
                pass(10);
            }
            return false;
        }

        /// Lets the endpoint close it now, runs `then`, and returns the final ruling.
        Ruling close(boolean reset, Runnable then) {
            carriers.remove(this);
            var close = new CloseJudge.Close(nowNanos(), askedNanos == null ? 0 : nowNanos() - askedNanos, reset);
            then.run();
            for (int i = 0; i < 600 && endpoint.judge().judge(facts(), close) == Ruling.PENDING; i++) {
                pass(100);
            }
            return endpoint.judge().judge(facts(), close);
        }

        Ruling close() {
            return close(false, () -> {});
        }
    }

    Carrier connect() {
        EmptyConnections.keep(endpoint, () -> this);
        carriers.add(new Carrier());
        return carriers.getLast();
    }

    CloseJudge.Status status() {
        return endpoint.judge().status();
    }

    void pass(int millis) {
        for (int left = millis; left > 0; left -= 100) {
            EmptyConnections.keep(endpoint, () -> this);
            world.time.pass(Math.min(left, 100));
            carriers.forEach(each -> endpoint.judge().onOpen(each.facts()));
        }
    }

    void endAllConnections() {
        List.copyOf(open).forEach(Socket::end);
    }

    @Override
    public long nowNanos() {
        return world.time.nanos();
    }

    @Override
    public Executor eventLoop() {
        return task -> world.time.after(0, task);
    }

    @Override
    public Timers timers() {
        return timers;
    }

    @Override
    public SyslogSettings settings() {
        if (settings == null) {
            settings = TestGatewayOptions.with()
                    .listener("protocol: tcp, framing: lf" + keys)
                    .listenerSettings(new ListenerName("agents"))
                    .tcp()
                    .syslog();
        }
        return Objects.requireNonNull(settings);
    }

    @Override
    public DirectorSelector directors() {
        return routes.new Selector();
    }

    @Override
    public boolean hasSpool() {
        return hasSpool;
    }

    @Override
    public StreamSocket newSocket(StreamSocket.Listener listener) {
        return new Socket(listener);
    }

    @Override
    public void eject(String reason) {
        ejections.add(reason);
    }

    @Override
    public boolean isObsolete() {
        return false;
    }

    private final class Socket implements StreamSocket {
        private final StreamSocket.Listener listener;
        private boolean outputEnded;

        Socket(StreamSocket.Listener listener) {
            this.listener = listener;
        }

        @Override
        public void open() {
            connections++;
            open.add(this);
            world.time.after(endsAtAge, this::end);
            listener.onConnected();
        }

        @Override
        public void endOutput(Runnable then) {
            outputEnded = true;
            answer();
        }

        private void answer() {
            if (outputEnded && (!oneAtATime || open.indexOf(this) == 0)) {
                world.time.after(answersAfter, this::end);
            }
        }

        private void end() {
            if (open.contains(this) && resets) {
                listener.onBroken(RejectionCause.DIRECTOR_RESET, "reset");
            } else if (open.contains(this)) {
                listener.onInputEnd();
            }
        }

        @Override
        public void close() {
            if (open.remove(this) && oneAtATime) {
                open.forEach(Socket::answer);
            }
        }

        @Override
        public void reset() {
            close();
        }

        @Override
        public void write(ByteBuf data) {
            throw new AssertionError("an empty connection carries data");
        }

        @Override
        public void flush() {}

        @Override
        public void urge() {}

        @Override
        public long unsentNanos(long nowNanos) {
            return 0;
        }

        @Override
        public boolean hasOutdatedAddress() {
            return false;
        }

        @Override
        public boolean isWritable() {
            return true;
        }

        @Override
        public StreamSocket.Delivery delivery() {
            return StreamSocket.Delivery.ACKNOWLEDGED;
        }
    }
}
