package dev.usher.gateway.estate.net.field;

import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.ADDRESS_MOVE;
import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.GATEWAY_KILLED;
import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.TAKEOVER;
import static dev.usher.gateway.estate.net.field.FieldLedgerChecks.NOTICE;

import dev.usher.gateway.estate.net.field.FieldHistory.Mark;
import dev.usher.gateway.estate.net.field.FieldHistory.Sample;
import dev.usher.gateway.estate.net.field.FieldMessage.Arrival;
import dev.usher.gateway.estate.net.field.FieldMessage.Attempt;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Holds what the gateways say of one cluster against what that cluster's own senders have seen. A cluster must not be
/// blamed for its neighbour's trouble, nor look healthy in its own. *Confined to one thread.*
final class FieldConditionChecks {
    /// The states of conditions and findings that speak of traffic, and not of Directors or settings.
    private static final Set<String> OF_TRAFFIC =
            Set.of("losing", "refusing", "holding", "spooling", "on_fallback", "requests_failing", "service_missing");

    /// "Findings cover the last minute."
    private static final long MEMORY = 60_000;

    /// A gateway counts a message as held up after a second, of which the Directors' logs can hide a part.
    private static final long HELD = 800;

    /// The milliseconds after which a gateway writes waiting syslog to the spool, and then reports spooling.
    private static final long SPOOLED = 300;

    /// So long a delay always shows, if it hits at least half of at least [#MESSAGES_MIN] messages.
    private static final long LONG_DELAY = 10_000;

    private static final int MESSAGES_MIN = 10;

    private final FieldCluster cluster;
    private final FieldHistory history;
    private final FieldVerdict verdict;
    private final List<FieldMessage> sent;
    private final List<FieldMessage> troubled;

    /// The messages that were troubled, or that may have waited long enough to enter the spool.
    private final List<FieldMessage> troubledOrSpooled;

    FieldConditionChecks(FieldHistory history, FieldCluster cluster, FieldVerdict verdict) {
        this.cluster = cluster;
        this.history = history.of(cluster);
        this.verdict = verdict;
        this.sent = this.history.sent();
        this.troubled =
                sent.stream().filter(message -> hasTrouble(message, HELD)).toList();
        this.troubledOrSpooled = sent.stream()
                .filter(message -> hasTrouble(message, message.way().isSyslog() ? SPOOLED : HELD))
                .toList();
    }

    private static boolean hasTrouble(FieldMessage message, long delay) {
        return hasFailed(message, delay)
                || message.copies().size() > 1
                || message.arrivals().stream().anyMatch(Arrival::refused);
    }

    private static boolean hasFailed(FieldMessage message, long delay) {
        var copies = message.copies();
        return copies.isEmpty()
                || message.attempts().stream().anyMatch(attempt -> attempt.status() != Attempt.OK)
                || Math.max(copies.getFirst().at(), message.sentAt()) - startOf(message) > delay;
    }

    private static long startOf(FieldMessage message) {
        return message.attempts().getFirst().from();
    }

    void check() {
        for (var sample : history.samples()) {
            sample.marks().stream()
                    .filter(mark -> mark.cluster().equals(cluster.label()) && OF_TRAFFIC.contains(mark.state()))
                    .filter(mark -> !hasGrounds(mark, sample))
                    .forEach(mark -> verdict.violate("%s at %s in %s, although its own senders had no such trouble"
                            .formatted(mark, sample.gateway(), FieldClock.minute(sample.at()))));
        }
        sent.stream()
                .filter(message -> message.sender().right() == FieldSender.Right.ALLOWED)
                .filter(message -> !message.sender().floods())
                .collect(Collectors.groupingBy(message -> startOf(message) / NOTICE * NOTICE))
                .forEach(this::checkThatTroubleShows);
    }

    /// Senders without a right are always refused, so they explain only a refusal that may be for the lack of a right.
    private boolean hasGrounds(Mark mark, Sample sample) {
        boolean ofRights = mark.state().equals("refusing")
                && (mark.code() == null || mark.code().matches("acl_denied|token_.*"));
        var grounds = mark.state().equals("spooling") ? troubledOrSpooled : troubled;
        return grounds.stream()
                .filter(message -> message.sender().hasRight() || ofRights)
                .anyMatch(message -> startOf(message) <= sample.at() + NOTICE
                        && sample.at() <= message.lastSeenAt() + MEMORY + NOTICE);
    }

    /// A gateway that is killed or loses the address cannot see what its senders suffer.
    private void checkThatTroubleShows(long from, List<FieldMessage> messages) {
        long to = from + 2 * NOTICE;
        long failed =
                messages.stream().filter(each -> hasFailed(each, LONG_DELAY)).count();
        if (messages.size() >= MESSAGES_MIN
                && 2 * failed >= messages.size()
                && !history.any(from, to, GATEWAY_KILLED, TAKEOVER, ADDRESS_MOVE)
                && history.samples().stream()
                        .filter(sample -> from <= sample.at() && sample.at() <= to)
                        .flatMap(sample -> sample.marks().stream())
                        .noneMatch(mark -> mark.cluster().equals(cluster.label()) && mark.isCondition())) {
            verdict.violate("%s is healthy although %d of its %d messages from %s on have failed or were late"
                    .formatted(cluster.label(), failed, messages.size(), FieldClock.format(from)));
        }
    }
}
