package dev.usher.gateway.estate.net.field;

import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.ADDRESS_MOVE;
import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.BAD_ROLLOUT;
import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.BAD_VERSION;
import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.CONNECTIONS_FORGOTTEN;
import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.DIRECTOR_DIES;
import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.DIRECTOR_FULL;
import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.DIRECTOR_HANGS;
import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.DIRECTOR_KILLED;
import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.DIRECTOR_PAUSED;
import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.DIRECTOR_SLOW;
import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.DRAIN;
import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.GATEWAY_CUT_OFF;
import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.GATEWAY_KILLED;
import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.GOOD_ROLLOUT;
import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.LINES_REFUSED;
import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.NEIGHBOUR_DISABLED;
import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.RESTART;
import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.REVOCATION;
import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.ROLLOUT_RUN;
import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.SPOOL_FULL;
import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.STOP_CLOSING_PORTS;
import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.STOP_FAILING_CHECK;
import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.TAKEOVER;
import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.TENANT_FLOOD;

import dev.usher.gateway.estate.net.field.FieldEvent.Kind;
import dev.usher.gateway.estate.net.field.FieldMessage.Arrival;
import dev.usher.gateway.estate.net.field.FieldMessage.Attempt;
import dev.usher.gateway.estate.net.field.FieldSender.Way;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What `docs/guarantees.md` allows. Each method returns the event that excuses what has happened to one message.
/// It knows the messages and the events of one cluster, so nothing that happens to the other cluster is an excuse.
final class FieldExcuses {
    /// For the distance, and for the polling by which faults begin and arrivals are seen.
    static final long SLACK = 1000;

    /// For health checks to pass again, and for connections to be opened.
    static final long RECOVERY = 10_000;

    /// "That takes … up to 30 s", of a confirmation by TCP.
    private static final long CONFIRMATION = 30_000;

    /// "Whatever was read half a second before (rarely a second) is delivered or on disk."
    private static final long IN_MEMORY = 1000;

    /// "What a hung Director has not confirmed is on disk within 15 s."
    private static final long AT_HUNG_DIRECTOR = 15_000;

    /// A replay can still run so long after its cause, as pauses grow to 30 s.
    private static final long REPLAY = 60_000;

    /// What counts as a Director's failure for syslog.
    private static final Kind[] FAILURES = {
        DIRECTOR_KILLED,
        DIRECTOR_HANGS,
        DIRECTOR_FULL,
        BAD_VERSION,
        CONNECTIONS_FORGOTTEN,
        GATEWAY_CUT_OFF,
        NEIGHBOUR_DISABLED,
        STOP_CLOSING_PORTS,
        STOP_FAILING_CHECK
    };

    private final FieldCluster cluster;
    private final FieldHistory history;
    private final Map<FieldSender, List<FieldMessage>> bySender;

    FieldExcuses(FieldHistory all, FieldCluster cluster) {
        this.cluster = cluster;
        this.history = all.of(cluster);
        this.bySender = history.sent().stream().collect(Collectors.groupingBy(FieldMessage::sender));
    }

    Optional<FieldEvent> ofFailure(FieldMessage message, Attempt attempt) {
        long from = attempt.from() - SLACK;
        long to = attempt.to() + SLACK;
        var ofAnySender = revocation(message, from, to)
                .or(() -> message.way().isSyslog() ? Optional.empty() : disabling(from, to))
                .or(() -> floodOfOwnTenant(message, attempt))
                .or(() -> attempt.status() == Attempt.BROKEN ? brokenConnection(attempt) : Optional.empty());
        if (ofAnySender.isPresent() || message.way().isSyslog()) {
            return ofAnySender;
        }
        var passedOn = message.arrivals().stream()
                .filter(arrival -> from <= arrival.at() && arrival.at() <= to)
                .flatMap(this::refusal)
                .filter(event -> event.kind() != LINES_REFUSED)
                .findFirst();
        if (passedOn.isPresent() || attempt.isFinal()) {
            return passedOn;
        }
        if (attempt.status() == Attempt.BROKEN
                && attempt.to() - attempt.from() < FieldConnection.ANSWER_SECONDS * 1000L
                && message.way().isRequest()) {
            // The gateway answers for a Director that fails.
            return Optional.empty();
        }
        return endOfDirector(from, to)
                .or(() -> FieldConnectionFaults.firstIdleClose(history, from, to))
                .or(() -> outage(from - RECOVERY, to).filter(_ -> !wasAtRestartingDirector(message, attempt)));
    }

    /// Such a Director answers what it has, even while no Director is healthy.
    private boolean wasAtRestartingDirector(FieldMessage message, Attempt attempt) {
        return message.arrivals().stream()
                .filter(arrival -> attempt.from() <= arrival.at() && arrival.at() <= attempt.to())
                .anyMatch(arrival -> history.during(
                                arrival.at(), attempt.to(), RESTART, STOP_CLOSING_PORTS, STOP_FAILING_CHECK)
                        .anyMatch(event -> event.target().equals(arrival.host())));
    }

    private Optional<FieldEvent> brokenConnection(Attempt attempt) {
        return history.during(attempt.connectedAt() - SLACK, attempt.to() + SLACK, ADDRESS_MOVE)
                .findFirst()
                .or(() -> killsOfHolder()
                        .filter(kill -> attempt.to() >= kill.from() && attempt.from() <= moved(kill))
                        .findFirst());
    }

    /// "A Director dies with the request, or hangs."
    private Optional<FieldEvent> endOfDirector(long from, long to) {
        return history.during(from, to, DIRECTOR_DIES, DIRECTOR_HANGS, GATEWAY_CUT_OFF)
                .filter(this::hasTraffic)
                .findFirst()
                .or(() -> FieldConnectionFaults.forgotten(history, from, to));
    }

    /// "No Director is healthy." A rollout accounts for one Director.
    Optional<FieldEvent> outage(long from, long to) {
        var out = history.during(
                        from,
                        to,
                        DIRECTOR_KILLED,
                        DIRECTOR_HANGS,
                        DIRECTOR_FULL,
                        DRAIN,
                        NEIGHBOUR_DISABLED,
                        GOOD_ROLLOUT,
                        BAD_ROLLOUT,
                        ROLLOUT_RUN,
                        STOP_CLOSING_PORTS,
                        STOP_FAILING_CHECK)
                .toList();
        return out.stream().map(FieldEvent::target).distinct().count()
                        >= cluster.hosts().size()
                ? Optional.of(out.getFirst())
                : history.during(from, to, GATEWAY_CUT_OFF)
                        .filter(this::hasTraffic)
                        .findFirst();
    }

    private boolean hasTraffic(FieldEvent event) {
        return !event.detail().equals("BACKUP");
    }

    private Stream<FieldEvent> refusal(Arrival arrival) {
        return arrival.refused()
                ? atHost(
                        arrival,
                        SLACK,
                        DIRECTOR_FULL,
                        Kind.ALL_DIRECTORS_FULL,
                        TENANT_FLOOD,
                        BAD_VERSION,
                        LINES_REFUSED)
                : Stream.empty();
    }

    /// The events that concern a Director while it has a message, which it confirms within `millis`.
    private Stream<FieldEvent> atHost(Arrival arrival, long millis, Kind... kinds) {
        return history.during(arrival.at() - RECOVERY, arrival.at() + millis, kinds)
                .filter(event -> event.target().equals(arrival.host()) || event.kind() == GATEWAY_CUT_OFF);
    }

    /// The revocation takes effect before its call returns, which waits for the other gateway.
    private Optional<FieldEvent> revocation(FieldMessage message, long from, long to) {
        return history.during(from, to + 5000, REVOCATION)
                .filter(_ -> message.sender().right() == FieldSender.Right.REVOCABLE)
                .findFirst();
    }

    /// "While you have disabled a cluster, its Agents get 503".
    private Optional<FieldEvent> disabling(long from, long to) {
        return history.during(from, to, NEIGHBOUR_DISABLED).findFirst();
    }

    /// Only the tenant that floods may be held back.
    private Optional<FieldEvent> floodOfOwnTenant(FieldMessage message, Attempt attempt) {
        return history.during(attempt.from(), attempt.to(), TENANT_FLOOD)
                .filter(_ -> message.sender().floods() && attempt.isHeldBack())
                .findFirst();
    }

    /// The losses of "WebSocket and other TCP", also when their cluster is disabled,
    /// and of "Killed gateway" under "Losses that no counter shows".
    Optional<FieldEvent> ofUncountedLoss(FieldMessage message) {
        long sent = message.sentAt();
        if (message.way().isRequest()) {
            return Optional.empty();
        }
        var byGateway = Stream.concat(
                        killsOfHolder().filter(kill -> sent <= moved(kill) + SLACK && wasNotSafe(message, kill)),
                        history.all(ADDRESS_MOVE).filter(move -> wasOnItsWay(message, move)))
                .findFirst()
                .or(() -> message.way() == Way.WEBSOCKET ? disabling(sent - SLACK, sent + SLACK) : Optional.empty());
        if (byGateway.isPresent() || message.way() != Way.WEBSOCKET) {
            return byGateway;
        }
        long read = history.during(sent, sent + SLACK, DIRECTOR_PAUSED)
                .mapToLong(FieldEvent::to)
                .max()
                .orElse(sent);
        return endOfDirector(sent - SLACK, read + SLACK).or(() -> revocation(message, sent - SLACK, sent));
    }

    private Stream<FieldEvent> killsOfHolder() {
        return history.all(GATEWAY_KILLED).filter(this::hasTraffic);
    }

    private long moved(FieldEvent kill) {
        return history.during(kill.from(), kill.to(), ADDRESS_MOVE)
                .mapToLong(FieldEvent::to)
                .min()
                .orElse(kill.from());
    }

    private boolean wasNotSafe(FieldMessage message, FieldEvent kill) {
        long age = kill.from() - message.sentAt();
        boolean directorFailed = history.any(message.sentAt(), kill.from() + RECOVERY, FAILURES)
                || message.arrivals().stream().anyMatch(Arrival::refused);
        return age <= (directorFailed ? AT_HUNG_DIRECTOR : IN_MEMORY) + SLACK || waitedForRoom(message, kill);
    }

    private boolean waitedForRoom(FieldMessage message, FieldEvent end) {
        return history.during(end.from() - SLACK, end.from(), SPOOL_FULL)
                .anyMatch(full -> full.from() <= message.sentAt());
    }

    /// A connection loses what it writes until the other machine has reset it, however long it was silent before.
    private boolean wasOnItsWay(FieldMessage message, FieldEvent move) {
        long sent = message.sentAt();
        if (move.overlaps(sent - SLACK, sent + SLACK)) {
            return true;
        }
        if (message.way().isUdp() || message.attempts().getLast().connectedAt() > move.to()) {
            return false;
        }
        long firstWrite = bySender.getOrDefault(message.sender(), List.of()).stream()
                .mapToLong(FieldMessage::sentAt)
                .filter(at -> at >= move.to())
                .findFirst()
                .orElse(move.to());
        return sent <= firstWrite + SLACK && (sent >= move.from() || waitedForRoom(message, move));
    }

    /// A full spool loses datagrams, and what Directors keep refusing.
    Optional<FieldEvent> ofCountedLoss(FieldMessage message) {
        if (message.way().isOtlp() && message.suspect() && !message.arrivals().isEmpty()) {
            return history.during(message.sentAt(), Long.MAX_VALUE, SPOOL_FULL).findFirst();
        }
        return history.during(message.sentAt() - SLACK, message.sentAt(), SPOOL_FULL)
                .filter(_ -> message.way().isUdp())
                .findFirst();
    }

    /// Why this copy of a syslog message may have stayed unconfirmed.
    Optional<FieldEvent> ofCopy(FieldMessage message, Arrival copy) {
        long unconfirmed = SLACK + (message.way().isOtlp() ? 3000 : CONFIRMATION);
        boolean replay = history.any(copy.at() - REPLAY, copy.at(), FAILURES)
                || history.any(copy.at() - REPLAY, copy.at(), LINES_REFUSED, DIRECTOR_SLOW, DIRECTOR_PAUSED);
        return Stream.of(
                        refusal(copy),
                        atHost(copy, unconfirmed, FAILURES),
                        // "Repeated only if it holds up others", which needs a replay or a flood.
                        atHost(copy, unconfirmed, DIRECTOR_SLOW, DIRECTOR_PAUSED)
                                .filter(_ -> !message.way().isOtlp()
                                        && history.any(copy.at() - REPLAY, copy.at() + unconfirmed, FAILURES)),
                        // "Messages that were being replayed may arrive twice."
                        history.during(copy.at() - SLACK, copy.at() + CONFIRMATION, GATEWAY_KILLED, TAKEOVER)
                                .filter(_ -> replay))
                .flatMap(events -> events)
                .findFirst();
    }

    /// Why a message may need longer than a minute, which is the longest delay that refused messages may cause.
    /// An outage excuses only what was not already held up when it began.
    Optional<FieldEvent> ofDelay(FieldMessage message) {
        long sent = message.sentAt();
        long arrived = message.copies().getFirst().at();
        return message.arrivals().stream()
                .filter(_ -> message.suspect())
                .flatMap(this::refusal)
                .findFirst()
                .or(() -> FieldConnectionFaults.forgotten(history, sent - SLACK, sent + SLACK)
                        .filter(_ -> message.way() == Way.WEBSOCKET))
                .or(() -> obstacle(sent, sent + REPLAY / 2).flatMap(_ -> obstacle(arrived - REPLAY, arrived)));
    }

    private Optional<FieldEvent> obstacle(long from, long to) {
        return outage(from, to)
                .or(() -> history.during(from, to, GATEWAY_KILLED, DIRECTOR_HANGS, BAD_VERSION)
                        .findFirst());
    }
}
