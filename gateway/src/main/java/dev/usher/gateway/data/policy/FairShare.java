package dev.usher.gateway.data.policy;

import dev.usher.gateway.core.net.IpAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Applies the two rules of fair shares to one cluster, from a refusal by its Directors until [#isOver] is true.
///
/// 1. While the Directors refuse both a heavy tenant and a light one, the heavy one may send [#OVERLOAD] times
///    what they accept from it.
/// 2. A light tenant's refused request is offered again.
///
/// Each signal of a tenant counts by itself, and the light addresses of a heavy tenant count as light. The
/// requests themselves end the steps in which that is decided, so there is no timer. Decision 0092 has the
/// reasons. *Thread-safe:* synchronised.
public final class FairShare {
    static final int FLOWS_MAX = 1000;
    private static final int ADDRESSES_MAX = 2000;

    /// With this factor, Directors that refuse up to half of all requests at random hold nobody back.
    private static final double OVERLOAD = 2;

    /// The least part of its requests that a tenant may send, so that the Directors can show that they have room.
    private static final double PASSED_PART_MIN = 0.02;

    /// The factors by which a light flow, and a light address of a heavy flow, offer less than the heaviest. Equal
    /// addresses of a large fleet send so little each that chance alone makes some look half as heavy.
    private static final int LIGHTER_FLOW = 2;

    private static final int LIGHTER_ADDRESS = 8;

    /// The part of all accepted bytes into which the light tenants must fit. The heavy ones keep the rest.
    private static final double LIGHT_PART = 0.75;

    /// The part of all offered bytes that may be light in the first [#DOWN_NANOS], when the Directors may not
    /// have accepted anything yet.
    private static final double EARLY_LIGHT_PART = 0.125;

    /// The bytes that are added to each body for its head, so that a flood of empty requests has a weight.
    private static final int HEAD_BYTES = 200;

    /// The number of a heavy tenant's refusals below which they are stray ones, and start neither rule.
    private static final int REFUSALS_MIN = 10;

    /// After its last refusal, a tenant is held back for this part of the time for which it was refused, and at
    /// most for [#HOLD_NANOS_MAX]. That bounds what the rule adds to a blip or an outage.
    private static final double HOLD_PART = 0.1;

    private static final long HOLD_NANOS_MAX = Duration.ofSeconds(6).toNanos();
    private static final long STEP_NANOS = Duration.ofMillis(250).toNanos();

    /// The time in which the sums of bytes shrink to a third. It spans several cycles of a memory limiter.
    private static final double DECAY_NANOS = Duration.ofSeconds(16).toNanos();

    /// The time in which what a tenant may send falls to a third at the fastest. Directors that refuse requests
    /// whatever their load is accept less of a tenant that is held back, which must not soon hold it back further.
    private static final double FALL_NANOS = Duration.ofMinutes(1).toNanos();

    /// The time without an accepted request after which the cluster counts as down, and neither rule applies.
    private static final long DOWN_NANOS = Duration.ofSeconds(10).toNanos();

    /// The time for which a refusal or a silent sender is remembered.
    private static final long MEMORY_NANOS = Duration.ofSeconds(20).toNanos();

    /// The time for which a tenant is reported after it was held back.
    private static final long REPORT_NANOS = Duration.ofSeconds(4).toNanos();

    /// The pauses before the further offers of one request.
    private static final List<Duration> PAUSES = Stream.of(50, 100, 200, 350, 500, 600, 700, 700, 800)
            .map(Duration::ofMillis)
            .toList();

    private static final Comparator<Sums> LIGHTEST_FIRST = Comparator.comparingDouble(each -> each.offered);

    public enum Admission {
        HELD_BACK,
        PASSED,
        /// The request passes, and may be offered again if a Director refuses it.
        LIGHT
    }

    public enum Answer {
        TAKEN,
        /// A Director had no room.
        REFUSED,
        /// The request has turned out to be a stream, and so its signal is never held back.
        STREAM
    }

    /// The origin of a request.
    ///
    /// @param signal a hash of the request's service and path
    public record Sender(Tenant tenant, long signal, IpAddress address) {}

    private record Key(Tenant tenant, long signal) {}

    /// The decaying sums of the bytes that were offered and accepted. A newcomer is light until the next step.
    private static class Sums {
        double offered;
        double accepted;
        boolean light = true;
        long seenNanos;

        /// The number of refusals since `firstRefusedNanos`. A pause of [#MEMORY_NANOS] resets it.
        long refusals;

        long firstRefusedNanos;
        long lastRefusedNanos;

        void add(long bytes, boolean taken, long nowNanos) {
            offered += bytes;
            accepted += taken ? bytes : 0;
            seenNanos = nowNanos;
        }

        void onRefused(long nowNanos) {
            firstRefusedNanos = refusals++ == 0 ? nowNanos : firstRefusedNanos;
            lastRefusedNanos = nowNanos;
        }

        /// Lets the sums decay, and returns whether the sender has been silent for long enough to be forgotten.
        boolean age(double factor, long nowNanos) {
            offered *= factor;
            accepted *= factor;
            refusals = nowNanos - lastRefusedNanos < MEMORY_NANOS ? refusals : 0;
            return nowNanos - seenNanos >= MEMORY_NANOS;
        }
    }

    /// One signal of one tenant.
    private static final class Flow extends Sums {
        final Map<IpAddress, Sums> addresses = new HashMap<>();
        boolean streams;

        /// The size of the last request, which stands in for that of a request whose body is never read.
        long requestBytes;

        /// The part of its requests that the flow may send. Each request adds it to `credit`, and passes for 1.
        double passedPart = 1;

        double credit;

        /// The highest recent mean of the bytes that were accepted from the flow's heavy addresses in a second.
        double provenRate;

        @Nullable
        Long heldNanos;

        boolean wasLatelyHeld(long nowNanos) {
            return heldNanos != null && nowNanos - heldNanos < REPORT_NANOS;
        }

        boolean isStillRefused(long nowNanos) {
            double holdNanos =
                    Math.min((double) HOLD_NANOS_MAX, HOLD_PART * (double) (lastRefusedNanos - firstRefusedNanos));
            return refusals >= REFUSALS_MIN && nowNanos - lastRefusedNanos < holdNanos;
        }
    }

    private final Map<Key, Flow> flows = new HashMap<>();
    private final long startNanos;
    private long stepNanos;
    private long takenNanos;
    private long refusedNanos;
    private int addressCount;
    private boolean refusesHeavy;

    public FairShare(long nowNanos) {
        startNanos = nowNanos;
        stepNanos = nowNanos;
        takenNanos = nowNanos;
        refusedNanos = nowNanos;
    }

    /// Returns the pause before a light tenant's request is offered again, or null if it has had all its offers.
    ///
    /// @param furtherOffers how often the request was offered again so far
    public static @Nullable Duration pauseAfter(int furtherOffers) {
        return furtherOffers < PAUSES.size() ? PAUSES.get(furtherOffers) : null;
    }

    /// Decides whether a new request may go to a Director.
    public synchronized Admission admit(Sender sender, long nowNanos) {
        endStepIfDue(nowNanos);
        var flow = flows.get(new Key(sender.tenant, sender.signal));
        var address = flow == null ? null : flow.addresses.get(sender.address);
        boolean isNewAddress = address == null && sender.tenant.name() != null && addressCount < ADDRESSES_MAX;
        if (flow == null || flow.light || isNewAddress || (address != null && address.light)) {
            return refusesHeavy ? Admission.LIGHT : Admission.PASSED;
        }
        flow.credit += flow.isStillRefused(nowNanos) ? flow.passedPart : 1;
        if (flow.credit >= 1) {
            flow.credit--;
            return Admission.PASSED;
        }
        flow.heldNanos = nowNanos;
        flow.add(flow.requestBytes, false, nowNanos);
        if (address != null) {
            address.add(flow.requestBytes, false, nowNanos);
        }
        return Admission.HELD_BACK;
    }

    /// Records a Director's answer.
    ///
    /// @param bodyBytes the size of the request's body; negative if the request is offered again, as only its last
    ///     offer counts in the sums
    public synchronized void onAnswer(Sender sender, Answer answer, long bodyBytes, long nowNanos) {
        endStepIfDue(nowNanos);
        var flow = flowOf(sender);
        var address = flow.addresses.get(sender.address);
        if (address == null && sender.tenant.name() != null && addressCount < ADDRESSES_MAX) {
            address = new Sums();
            address.light = !flow.addresses.isEmpty();
            flow.addresses.put(sender.address, address);
            addressCount++;
        }
        long bytes = bodyBytes < 0 ? 0 : HEAD_BYTES + bodyBytes;
        if (answer == Answer.TAKEN) {
            flow.requestBytes = bytes;
            takenNanos = nowNanos;
        } else if (answer == Answer.REFUSED) {
            // A Director may refuse a request before its body has arrived.
            bytes = bodyBytes == 0 ? Math.max(bytes, flow.requestBytes) : bytes;
            refusedNanos = nowNanos;
        }
        flow.streams |= answer == Answer.STREAM;
        for (var sums : address == null ? List.of(flow) : List.of(flow, address)) {
            sums.add(answer == Answer.STREAM ? 0 : bytes, answer == Answer.TAKEN, nowNanos);
            if (answer == Answer.REFUSED) {
                sums.onRefused(nowNanos);
            }
        }
    }

    /// Returns the sender's flow. A full table forgets its lighter half, so a flood is found among any number of
    /// tenants.
    private Flow flowOf(Sender sender) {
        var key = new Key(sender.tenant, sender.signal);
        if (flows.size() == FLOWS_MAX && !flows.containsKey(key)) {
            flows.entrySet().stream()
                    .sorted(Map.Entry.comparingByValue(LIGHTEST_FIRST))
                    .limit(FLOWS_MAX / 2)
                    .map(Map.Entry::getKey)
                    .toList()
                    .forEach(flows::remove);
        }
        return flows.computeIfAbsent(key, _ -> new Flow());
    }

    private void endStepIfDue(long nowNanos) {
        if (nowNanos - stepNanos < STEP_NANOS) {
            return;
        }
        double factor = Math.exp((stepNanos - nowNanos) / DECAY_NANOS);
        double provenFactor = Math.exp((stepNanos - nowNanos) / FALL_NANOS);
        stepNanos = nowNanos;
        flows.values().removeIf(flow -> flow.age(factor, nowNanos));
        markLight(flows.values(), LIGHTER_FLOW, nowNanos);
        var refusedLight = flows.entrySet().stream()
                .filter(each -> each.getValue().light && each.getValue().refusals > 0)
                .map(each -> each.getKey().tenant)
                .distinct()
                .limit(2)
                .toList();
        boolean down = nowNanos - takenNanos >= DOWN_NANOS;
        addressCount = 0;
        refusesHeavy = false;
        flows.forEach((key, flow) -> {
            flow.addresses.values().removeIf(address -> address.age(factor, nowNanos));
            addressCount += flow.addresses.size();
            flow.passedPart = 1;
            flow.provenRate *= provenFactor;
            if (!flow.light && !down) {
                refusesHeavy |= flow.refusals >= REFUSALS_MIN;
                limit(flow, refusedLight.stream().anyMatch(other -> !other.equals(key.tenant)), nowNanos);
            }
        });
    }

    /// Marks as light those that offer less than the heaviest by `factor`, and that fit into what the Directors
    /// accept together with all lighter ones.
    private void markLight(Collection<? extends Sums> all, int factor, long nowNanos) {
        double room =
                LIGHT_PART * all.stream().mapToDouble(each -> each.accepted).sum();
        if (nowNanos - startNanos < DOWN_NANOS) {
            room = Math.max(
                    room,
                    EARLY_LIGHT_PART
                            * all.stream().mapToDouble(each -> each.offered).sum());
        }
        var sorted = all.stream().sorted(LIGHTEST_FIRST).toList();
        for (Sums each : sorted) {
            room -= each.offered;
            each.light = room >= 0 && factor * each.offered <= sorted.getLast().offered;
        }
    }

    /// Sets the part of its requests that a heavy flow may send from its heavy addresses.
    ///
    /// @param crowdsOthers whether the Directors have refused a light flow of another tenant
    private void limit(Flow flow, boolean crowdsOthers, long nowNanos) {
        markLight(flow.addresses.values(), LIGHTER_ADDRESS, nowNanos);
        boolean crowds = crowdsOthers;
        double offered = flow.offered;
        double accepted = flow.accepted;
        for (var address : flow.addresses.values()) {
            if (address.light) {
                crowds |= address.refusals > 0;
                offered -= address.offered;
                accepted -= address.accepted;
            }
        }
        // The sums stand for this many seconds. A mean of less than one second says too little to be kept.
        double seconds = -Math.expm1((startNanos - nowNanos) / DECAY_NANOS) * DECAY_NANOS / 1e9;
        flow.provenRate = seconds < 1 ? 0 : Math.max(flow.provenRate, accepted / seconds);
        accepted = Math.max(accepted, flow.provenRate * seconds);
        // A flow that was never accepted takes no room, and may be a gRPC stream.
        if (crowds && flow.requestBytes > 0 && !flow.streams && offered > 0) {
            flow.passedPart = Math.clamp(OVERLOAD * accepted / offered, PASSED_PART_MIN, 1);
        }
    }

    /// Returns the tenants that were held back in the last seconds, the heaviest first.
    public synchronized List<Tenant> held(long nowNanos) {
        return flows.entrySet().stream()
                .filter(each -> each.getValue().wasLatelyHeld(nowNanos))
                .sorted(Map.Entry.comparingByValue(LIGHTEST_FIRST.reversed()))
                .map(each -> each.getKey().tenant)
                .distinct()
                .toList();
    }

    /// Whether the Directors have refused nothing for so long that this object can be dropped.
    public synchronized boolean isOver(long nowNanos) {
        return nowNanos - refusedNanos >= MEMORY_NANOS;
    }
}
