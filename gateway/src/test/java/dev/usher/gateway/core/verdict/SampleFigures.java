package dev.usher.gateway.core.verdict;

import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.status.DirectorRotationStatus;
import dev.usher.gateway.core.status.DirectorStatus;
import dev.usher.gateway.core.status.ExclusionReason;
import dev.usher.gateway.core.status.SpoolBacklog;
import dev.usher.gateway.core.verdict.ListenerFlow.Amount;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Builds the last minute of the listener `syslog`, whose cluster is `logs`.
public final class SampleFigures {
    public static final ListenerName LISTENER = new ListenerName("syslog");
    static final ClusterName CLUSTER = new ClusterName("logs");

    public static final ClusterFigures UP = cluster(null, director("a", null));
    public static final ClusterFigures DOWN = cluster(null, director("a", ExclusionReason.UNHEALTHY));

    private final List<ListenerLastMinute.Step> steps = new ArrayList<>();
    private @Nullable SpoolBacklog spool;
    private PairFigures.Affected affected = PairFigures.Affected.NOBODY;
    private int affectedStep;

    public static ListenerFlow flow(int in, int delivered, int refused) {
        var counts = List.of(in, delivered, 0, 0, refused, 0);
        return ListenerFlow.of(i -> new Amount(counts.get(i), 100.0 * counts.get(i)));
    }

    public SampleFigures delivers(int count, int times) {
        steps.addAll(Collections.nCopies(
                times,
                new ListenerLastMinute.Step(
                        2, flow(count, count, 0), Map.of(), Map.of(), 0, 0, 0, null, null, Set.of(), 0)));
        return this;
    }

    /// In each step 40 fail.
    public SampleFigures fails(Trouble trouble, boolean known, int delivered, int times) {
        return fails(trouble, new Trouble.Occurrences(40, known ? 40 : 0, IpAddress.v4(7)), delivered, times);
    }

    public SampleFigures fails(Trouble trouble, Trouble.Occurrences occurrences, int delivered, int times) {
        var troubles = Map.of(trouble, occurrences);
        steps.addAll(Collections.nCopies(
                times,
                new ListenerLastMinute.Step(
                        2,
                        flow(delivered + 40, delivered, trouble.lost() ? 0 : 40),
                        troubles,
                        Map.of(),
                        0,
                        0,
                        0,
                        null,
                        null,
                        Set.of(),
                        0)));
        return this;
    }

    /// A stranger is refused once without having sent data, beside traffic that is delivered.
    SampleFigures knocks(String code, int address) {
        var troubles = Map.of(
                new Trouble(false, code, TrafficUnit.CONNECTIONS, null),
                new Trouble.Occurrences(1, 0, IpAddress.v4(address)));
        steps.add(
                new ListenerLastMinute.Step(2, flow(40, 40, 0), troubles, Map.of(), 0, 0, 0, null, null, Set.of(), 0));
        return this;
    }

    public SampleFigures slows(IpAddress sender) {
        steps.add(new ListenerLastMinute.Step(
                2, flow(40, 40, 0), Map.of(), Map.of(), 0, 0, 0, null, null, Set.of(sender), 0));
        return this;
    }

    public SampleFigures holds(long messages, double fill) {
        steps.add(new ListenerLastMinute.Step(
                2, flow(40, 0, 0), Map.of(), Map.of(CLUSTER, fill), messages, 0, 0, null, null, Set.of(), 0));
        return this;
    }

    SampleFigures suspects(SuspectMessages suspect) {
        steps.add(
                new ListenerLastMinute.Step(2, flow(0, 0, 0), Map.of(), Map.of(), 0, 0, 0, null, suspect, Set.of(), 0));
        return this;
    }

    /// In the last step, Director `a` leaves an export of 0.0.0.7 unanswered.
    SampleFigures ignoresDevice() {
        var last = steps.removeLast();
        steps.add(new ListenerLastMinute.Step(
                last.seconds(),
                last.flow(),
                last.troubles(),
                last.held(),
                last.waiting(),
                last.spooled(),
                last.spoolBytes(),
                new ListenerLastMinute.Obstacle(new DirectorName("a"), false, IpAddress.v4(7)),
                null,
                Set.of(),
                0));
        return this;
    }

    public SampleFigures spools(SpoolBacklog.State state, long bytes, int delivered) {
        steps.add(new ListenerLastMinute.Step(
                2, flow(40, delivered, 0), Map.of(), Map.of(), 0, bytes / 100, bytes, null, null, Set.of(), 0));
        long growth = Math.max(0, bytes / 100 - (spool == null ? 0 : spool.backlog()));
        var spooled = new PairFigures.Amount(growth, Map.of(IpAddress.v4(7), growth));
        affects(new PairFigures.Affected(spooled, PairFigures.Amount.NONE, Map.of(), null));
        var fault = state == SpoolBacklog.State.FAULTY ? "read-only" : null;
        spool = new SpoolBacklog(
                LISTENER, "tcp", "/spool", state, bytes / 100, bytes, 1_000_000, null, null, fault, 0, 0);
        return this;
    }

    /// Director `a` refuses two messages of 0.0.0.7, beside others that it accepts.
    public SampleFigures setsAside() {
        return refusesDevice(new Trouble(false, Trouble.ASIDE + "status_403", TrafficUnit.MESSAGES, null), 40)
                .hasAside(2);
    }

    public SampleFigures refusesDevice(Trouble trouble, int delivered) {
        return refusesDevice(trouble, delivered, IpAddress.v4(7));
    }

    public SampleFigures refusesDevice(Trouble trouble, int delivered, IpAddress device) {
        return fails(
                trouble,
                new Trouble.Occurrences(2, 2, device, new DirectorName("a"), Map.of(device, 2L), "blocked"),
                delivered,
                1);
    }

    /// The spool holds nothing else.
    public SampleFigures hasAside(long messages) {
        long bytes = 100 * messages;
        spool = new SpoolBacklog(
                LISTENER,
                "tcp",
                "/spool",
                SpoolBacklog.State.HOLDING,
                messages,
                bytes,
                1_000_000,
                null,
                null,
                null,
                messages,
                bytes);
        return this;
    }

    /// Sets whose traffic did not go the usual way in the last step.
    public SampleFigures affects(PairFigures.Affected senders) {
        affected = senders;
        affectedStep = steps.size();
        return this;
    }

    public ListenerLastMinute build() {
        return build(LISTENER);
    }

    public ListenerLastMinute build(ListenerName listener) {
        var minute = steps.subList(Math.max(0, steps.size() - ListenerLastMinute.STEPS), steps.size());
        var pair = new PairFigures(
                new PairFigures.Pair(listener, TrafficUnit.MESSAGES, CLUSTER, false, null, false, null),
                ListenerLastMinute.flowOf(steps).delivered().count() > 0,
                minute,
                spool,
                affectedStep == steps.size() ? affected : PairFigures.Affected.NOBODY);
        return new ListenerLastMinute(listener, TrafficUnit.MESSAGES, List.of(CLUSTER), minute, spool, List.of(pair));
    }

    static ClusterFigures cluster(@Nullable String fallback, DirectorStatus... directors) {
        return new ClusterFigures(CLUSTER, List.of(directors), fallback, true, Map.of());
    }

    static DirectorStatus director(String name, @Nullable ExclusionReason reason) {
        return new DirectorStatus(
                CLUSTER,
                new DirectorName(name),
                reason == null || reason == ExclusionReason.DRAINING,
                reason == ExclusionReason.EJECTED ? "ejected" : "",
                "reason of " + name,
                0,
                0,
                0,
                0,
                0,
                new DirectorRotationStatus(reason == null ? 100 : 0, reason, "", null));
    }
}
