package dev.usher.gateway.data.policy;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.policy.FairShare.Admission;
import dev.usher.gateway.data.policy.FairShare.Answer;
import dev.usher.gateway.data.policy.FairShare.Sender;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Agents, gateways with a [FairShare], and Directors on a simulated clock. Times are in seconds.
final class SimulatedFlood {
    /// The mean size of a body, and the number of such bodies that all Directors together take in a second.
    static final int BODY_BYTES = 10_000;

    static final int CAPACITY = 100;

    /// The clock overflows during a run.
    private static final long START_NANOS = Long.MAX_VALUE - 20_000_000_000L;

    enum Limit {
        /// A Director refuses what exceeds its rate, with four seconds' worth ahead.
        STEADY,
        /// The same with half a second's worth ahead.
        TIGHT,
        /// A Director looks at its queue once a second, and refuses everything while the queue is too long.
        WHOLE_SECONDS,
        /// The same, but all Directors refuse in the same seconds.
        WHOLE_SECONDS_TOGETHER,
        /// A Director refuses while the requests of about the last second exceed its rate, refused ones
        /// included.
        COUNTS_REFUSALS
    }

    final List<Agent> agents = new ArrayList<>();
    final List<Director> directors;
    final Limit limit;
    boolean enabled = true;
    double lastHeld = -1;
    double lastRefusedByDirector = -1;

    private final Random random;
    private final @Nullable FairShare[] gateways;
    private final PriorityQueue<Event> events = new PriorityQueue<>(Comparator.comparingDouble(Event::time));
    private double now;
    private double countedSince;

    private record Event(double time, Runnable action) {}

    private record Request(Agent agent, int bytes, int repeatsLeft, int gateway) {}

    /// One sender, whose requests arrive at random times. They are the same with and without fair shares.
    final class Agent {
        final Random arrivals = new Random(random.nextLong());
        Sender sender = sender("t" + agents.size(), 0, 1);
        int bodyBytes = BODY_BYTES;
        boolean unequal;
        double perSecond;
        boolean repeats;

        /// The requests that the Directors take from this Agent in a second; they answer the others with 503.
        double quota = Double.MAX_VALUE;

        long sent;
        long held;
        long refused;
        long refusedOffers;
        long takenBytes;
        private double quotaUsedUntil;

        private void sendAtRandom() {
            after(arrivals.nextExponential() / perSecond, () -> {
                send();
                sendAtRandom();
            });
        }

        void send() {
            arrive(this, (int) (bodyBytes * (unequal ? arrivals.nextDouble(0.1, 1.9) : 1)), repeats ? 3 : 0);
        }

        private boolean takeFromQuota() {
            if (quota == 0 || quotaUsedUntil > now + 1) {
                return false;
            }
            quotaUsedUntil = Math.max(now, quotaUsedUntil) + 1 / quota;
            return true;
        }

        long failed() {
            return held + refused;
        }
    }

    final class Director {
        /// The part of all requests that the Director refuses whatever its load is.
        double flakiness;

        private double queuedSeconds;
        private double drained;
        private boolean refusing;
        private double lastRefused = -100;

        private void drain() {
            queuedSeconds = limit == Limit.COUNTS_REFUSALS
                    ? queuedSeconds * Math.exp(drained - now)
                    : Math.max(0, queuedSeconds - (now - drained));
            drained = now;
        }

        private boolean take(Request request) {
            drain();
            boolean hasRoom = switch (limit) {
                case STEADY -> queuedSeconds < 4;
                case TIGHT -> queuedSeconds < 0.5;
                case COUNTS_REFUSALS -> queuedSeconds < 1;
                case WHOLE_SECONDS, WHOLE_SECONDS_TOGETHER -> !refusing;
            };
            boolean taken = hasRoom && random.nextDouble() >= flakiness && request.agent.takeFromQuota();
            if (taken || limit == Limit.COUNTS_REFUSALS) {
                queuedSeconds += (double) request.bytes * directors.size() / (BODY_BYTES * CAPACITY);
            }
            lastRefused = taken ? lastRefused : now;
            return taken;
        }
    }

    SimulatedFlood(long seed, Limit limit, int gatewayCount, int directorCount) {
        this.random = new Random(seed);
        this.limit = limit;
        this.gateways = new FairShare[gatewayCount];
        this.directors =
                IntStream.range(0, directorCount).mapToObj(_ -> new Director()).toList();
        if (limit == Limit.WHOLE_SECONDS_TOGETHER) {
            every(1, () -> checkQueues(directors));
        } else {
            directors.forEach(each -> every(1, () -> checkQueues(List.of(each))));
        }
        every(1, () -> {
            for (int i = 0; i < gateways.length; i++) {
                var share = gateways[i];
                gateways[i] = share == null || share.isOver(nanos()) ? null : share;
            }
        });
    }

    static Sender sender(String tenant, long signal, int host) {
        var address = IpAddress.of(InetAddress.ofLiteral("10.0." + host / 256 + "." + host % 256));
        return new Sender(new Tenant(tenant, null), signal, address);
    }

    private static void checkQueues(List<Director> together) {
        together.forEach(Director::drain);
        double seconds =
                together.stream().mapToDouble(each -> each.queuedSeconds).sum();
        together.forEach(each -> each.refusing = seconds > 2 * together.size());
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

    /// Lets some Directors refuse a `part` of all requests for some seconds from now on.
    void disturb(List<Director> some, double part, double seconds) {
        some.forEach(each -> each.flakiness = part);
        after(seconds, () -> some.forEach(each -> each.flakiness = 0));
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

    private void arrive(Agent agent, int bytes, int repeatsLeft) {
        var request = new Request(agent, bytes, repeatsLeft, random.nextInt(gateways.length));
        var share = gateways[request.gateway];
        var admission = share == null ? Admission.PASSED : share.admit(agent.sender, nanos());
        agent.sent++;
        if (admission == Admission.HELD_BACK) {
            agent.held++;
            lastHeld = now;
            repeatLater(request);
        } else {
            offer(request, admission == Admission.LIGHT, 0);
        }
    }

    private void offer(Request request, boolean light, int furtherOffers) {
        var withRoom = light
                ? directors.stream().filter(each -> now - each.lastRefused >= 1).toList()
                : directors;
        var candidates = withRoom.isEmpty() ? directors : withRoom;
        boolean taken = candidates.get(random.nextInt(candidates.size())).take(request);
        var pause = light && !taken ? FairShare.pauseAfter(furtherOffers) : null;
        var agent = request.agent;
        after(0.005 + random.nextDouble() * 0.02, () -> {
            record(request, taken ? Answer.TAKEN : Answer.REFUSED, pause == null ? request.bytes : -1);
            if (taken) {
                agent.takenBytes += request.bytes;
                return;
            }
            lastRefusedByDirector = now;
            agent.refusedOffers++;
            if (pause == null) {
                agent.refused++;
                repeatLater(request);
            } else {
                after(pause.toMillis() / 1e3, () -> offer(request, true, furtherOffers + 1));
            }
        });
    }

    private void record(Request request, Answer answer, int bytes) {
        var share = gateways[request.gateway];
        if (share == null && enabled && answer == Answer.REFUSED) {
            share = new FairShare(nanos());
            gateways[request.gateway] = share;
        }
        if (share != null) {
            share.onAnswer(request.agent.sender, answer, bytes, nanos());
        }
    }

    private void repeatLater(Request request) {
        if (request.repeatsLeft > 0) {
            after(1 + random.nextInt(3), () -> arrive(request.agent, request.bytes, request.repeatsLeft - 1));
        }
    }

    /// Lets time pass, and counts only what happens in it.
    void run(double seconds) {
        for (var agent : agents) {
            agent.sent = 0;
            agent.held = 0;
            agent.refused = 0;
            agent.refusedOffers = 0;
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

    private long nanos() {
        return START_NANOS + (long) (now * 1e9);
    }

    /// Whether the first gateway keeps any state for the cluster.
    boolean measures() {
        return gateways[0] != null;
    }

    /// The percentage of the Directors' capacity that the last run has used.
    double usedPercent() {
        long bytes = agents.stream().mapToLong(each -> each.takenBytes).sum();
        return 100 * bytes / ((double) BODY_BYTES * CAPACITY * (now - countedSince));
    }

    /// The percentage of these Agents' requests that have ended in a refusal in the last run.
    static double refusedPercent(List<Agent> some) {
        return 100.0
                * some.stream().mapToLong(Agent::failed).sum()
                / some.stream().mapToLong(each -> each.sent).sum();
    }
}
