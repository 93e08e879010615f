package dev.usher.gateway.data.policy;

import dev.usher.gateway.data.policy.FairShare.Answer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/// Agents, gateways with a [FairShare], and two Directors on a simulated clock. Times are in seconds.
final class SimulatedFlood {
    /// The mean size of a body, and the number of such bodies that both Directors together take in a second.
    static final int BODY_BYTES = 10_000;

    static final int CAPACITY = 100;

    private static final double BYTES_PER_DIRECTOR = BODY_BYTES * CAPACITY / 2.0;

    /// The clock overflows during a run.
    private static final long START_NANOS = Long.MAX_VALUE - 20_000_000_000L;

    enum Limit {
        /// A Director refuses what exceeds its rate, with four seconds' worth ahead.
        STEADY,
        /// The same with one second's worth ahead.
        ONE_SECOND,
        /// The same with half a second's worth ahead.
        TIGHT,
        /// A Director looks at its queue once a second, and refuses everything while the queue is too long.
        WHOLE_SECONDS,
        /// The same, but both Directors refuse in the same seconds.
        WHOLE_SECONDS_TOGETHER
    }

    final Random random;
    final List<Agent> agents = new ArrayList<>();
    boolean enforced = true;
    boolean down;

    /// The part of all requests that the Directors refuse whatever their load is.
    double flakiness;

    double lastHeld = -1;

    private final Limit limit;
    private final @Nullable FairShare[] gateways;
    private final Director[] directors;
    private final PriorityQueue<Event> events = new PriorityQueue<>(Comparator.comparingDouble(Event::time));
    private double now;
    private double countedSince;

    private record Event(double time, Runnable action) {}

    /// One tenant, whose requests arrive at random times.
    final class Agent {
        final Tenant tenant = new Tenant("t" + agents.size(), null);
        IntSupplier bodyBytes = () -> BODY_BYTES;
        double perSecond;
        boolean repeats;

        /// Whether the Directors answer all its requests with 429.
        boolean overQuota;

        long sent;
        long held;
        long refused;
        long takenBytes;

        private void sendAtRandom() {
            after(random.nextExponential() / perSecond, () -> {
                send();
                sendAtRandom();
            });
        }

        void send() {
            attempt(this, bodyBytes.getAsInt(), repeats ? 3 : 0);
        }
    }

    private final class Director {
        double queuedBytes;
        double drained;
        boolean refusing;
        double lastTaken = -100;
        double lastRefused = -100;
        boolean tookAfterRefusal;

        void drain() {
            queuedBytes = Math.max(0, queuedBytes - (now - drained) * BYTES_PER_DIRECTOR);
            drained = now;
        }

        boolean take(int bytes) {
            drain();
            boolean hasRoom = switch (limit) {
                case STEADY -> queuedBytes < 4 * BYTES_PER_DIRECTOR;
                case ONE_SECOND -> queuedBytes < BYTES_PER_DIRECTOR;
                case TIGHT -> queuedBytes < BYTES_PER_DIRECTOR / 2;
                case WHOLE_SECONDS, WHOLE_SECONDS_TOGETHER -> !refusing;
            };
            if (!hasRoom || down || random.nextDouble() < flakiness) {
                tookAfterRefusal &= refuses();
                lastRefused = now;
                return false;
            }
            queuedBytes += bytes;
            lastTaken = now;
            tookAfterRefusal = true;
            return true;
        }

        boolean hasNoRoom() {
            return now - lastRefused < 1;
        }

        boolean refuses() {
            return now - lastRefused < 10;
        }

        boolean isFull() {
            return refuses() && tookAfterRefusal && now - lastTaken < 10;
        }
    }

    SimulatedFlood(Random random, Limit limit, int gatewayCount) {
        this.random = random;
        this.limit = limit;
        this.gateways = new FairShare[gatewayCount];
        this.directors = new Director[] {new Director(), new Director()};
        if (limit == Limit.WHOLE_SECONDS_TOGETHER) {
            every(1, () -> checkQueues(directors));
        } else {
            List.of(directors).forEach(each -> every(1, () -> checkQueues(each)));
        }
        every(1, () -> {
            for (int i = 0; i < gateways.length; i++) {
                var share = gateways[i];
                gateways[i] = share == null || share.isOver(nanos()) ? null : share;
            }
        });
    }

    private static void checkQueues(Director... together) {
        double queuedBytes = 0;
        for (var director : together) {
            director.drain();
            queuedBytes += director.queuedBytes;
        }
        for (var director : together) {
            director.refusing = queuedBytes > 2 * BYTES_PER_DIRECTOR * together.length;
        }
    }

    /// Adds an Agent, which sends nothing by itself at a rate of 0.
    Agent add(double perSecond) {
        var agent = new Agent();
        agent.perSecond = perSecond;
        agents.add(agent);
        if (perSecond > 0) {
            agent.sendAtRandom();
        }
        return agent;
    }

    /// Repeats `action`, from a random moment of the first period on.
    void every(double seconds, Runnable action) {
        after(random.nextDouble() * seconds, () -> repeat(seconds, action));
    }

    private void repeat(double seconds, Runnable action) {
        action.run();
        after(seconds, () -> repeat(seconds, action));
    }

    private void after(double seconds, Runnable action) {
        events.add(new Event(now + seconds, action));
    }

    private void attempt(Agent agent, int bytes, int repeatsLeft) {
        int gateway = random.nextInt(gateways.length);
        var share = gateways[gateway];
        long charged = share == null ? 0 : share.admit(agent.tenant, nanos());
        agent.sent++;
        if (charged == FairShare.HELD_BACK) {
            agent.held++;
            lastHeld = now;
            repeatLater(agent, bytes, repeatsLeft);
            return;
        }
        boolean limited = share != null && share.allowance() > 0;
        int drawn = random.nextInt(2);
        boolean passesOver = limited && directors[drawn].hasNoRoom() && !directors[1 - drawn].hasNoRoom();
        int picked = passesOver ? 1 - drawn : drawn;
        var director = directors[picked];
        boolean expectsRoom = limited && !director.hasNoRoom();
        boolean taken = !agent.overQuota && director.take(bytes);
        after(0.005 + random.nextDouble() * 0.02, () -> {
            var answer = taken ? Answer.TAKEN : agent.overQuota || expectsRoom ? Answer.OTHER : refusal();
            onAnswer(gateway, new FairShare.Request(agent.tenant, picked, bytes, charged), answer);
            if (taken) {
                agent.takenBytes += bytes;
            } else {
                agent.refused++;
                repeatLater(agent, bytes, repeatsLeft);
            }
        });
    }

    private Answer refusal() {
        boolean full =
                directors[0].refuses() && directors[1].refuses() && (directors[0].isFull() || directors[1].isFull());
        return full ? Answer.REFUSED_BY_FULL_CLUSTER : Answer.REFUSED;
    }

    private void onAnswer(int gateway, FairShare.Request request, Answer answer) {
        var share = gateways[gateway];
        if (share == null && answer != Answer.TAKEN && answer != Answer.OTHER) {
            share = new FairShare(enforced, nanos());
            gateways[gateway] = share;
        }
        if (share != null) {
            share.onEnded(request, answer, nanos());
        }
    }

    private void repeatLater(Agent agent, int bytes, int repeatsLeft) {
        if (repeatsLeft > 0) {
            after(1 + random.nextInt(3), () -> attempt(agent, bytes, repeatsLeft - 1));
        }
    }

    /// Lets time pass, and counts only what happens in it.
    void run(double seconds) {
        for (var agent : agents) {
            agent.sent = 0;
            agent.held = 0;
            agent.refused = 0;
            agent.takenBytes = 0;
        }
        countedSince = now;
        double end = now + seconds;
        while (events.element().time() < end) {
            var event = events.remove();
            now = event.time();
            event.action().run();
        }
        now = end;
    }

    long nanos() {
        return START_NANOS + (long) (now * 1e9);
    }

    /// Returns the rule of the first gateway, or null while that gateway measures nothing.
    @Nullable
    FairShare share() {
        return gateways[0];
    }

    /// The percentage of the Directors' capacity that the last run has used.
    double usedPercent() {
        long bytes = agents.stream().mapToLong(each -> each.takenBytes).sum();
        return 100 * bytes / (2 * BYTES_PER_DIRECTOR * (now - countedSince));
    }

    /// The percentage of these Agents' requests that a gateway or a Director has refused in the last run.
    static double refusedPercent(List<Agent> some) {
        return 100.0
                * some.stream().mapToLong(each -> each.held + each.refused).sum()
                / some.stream().mapToLong(each -> each.sent).sum();
    }
}
