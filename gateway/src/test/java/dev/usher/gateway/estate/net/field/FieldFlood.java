package dev.usher.gateway.estate.net.field;

import static dev.usher.gateway.estate.net.field.FieldEvent.Kind.TENANT_FLOOD;

import dev.usher.gateway.estate.net.field.FieldMessage.Attempt;
import java.util.List;
import java.util.Random;

/// The event in which one tenant of the second cluster sends four times what its Director accepts. It also checks that
/// fair shares protect the other tenant, use the capacity, and name the tenant that floods.
final class FieldFlood {
    /// The time between two requests that the Director accepts.
    static final int INTERVAL_MILLIS = 40;

    static final String NAMED = "the status names the tenant";

    /// Without fair shares, three quarters are refused. A flood is too short to show the 2 % of a long one.
    private static final int REFUSED_PERCENT_MAX = 10;

    private static final int USED_PERCENT_MIN = 90;

    private FieldFlood() {}

    static void perform(
            FieldInstallation installation, FieldTraffic traffic, FieldHistory history, long millis, Random random) {
        var director = installation.neighbourDirector();
        long from = FieldClock.now();
        director.begin(TENANT_FLOOD, INTERVAL_MILLIS);
        traffic.flood(millis, random);
        var status = namesTenant(installation) ? NAMED : "the status does not name the tenant";
        director.end(TENANT_FLOOD);
        history.add(TENANT_FLOOD, director.name, status, from);
    }

    private static boolean namesTenant(FieldInstallation installation) {
        return installation.gateways.stream()
                .flatMap(FieldObserver::findings)
                .anyMatch(finding -> "over_fair_share".equals(finding.getString("code"))
                        && finding.getString("effect")
                                .startsWith("the tenant " + FieldNeighbour.FLOODING_TENANT + " "));
    }

    /// Judges only the floods that no fault of a gateway or of their own cluster has disturbed.
    static void check(FieldHistory history, FieldVerdict verdict) {
        var east = history.of(FieldCluster.EAST);
        east.all(TENANT_FLOOD)
                .filter(event -> FieldOverload.isUndisturbed(event, east))
                .forEach(event -> check(event, east.sent(), verdict));
    }

    private static void check(FieldEvent event, List<FieldMessage> messages, FieldVerdict verdict) {
        var requests =
                messages.stream().filter(message -> message.way().isRequest()).toList();
        var quiet = requests.stream()
                .filter(message -> !message.sender().floods())
                .flatMap(message -> message.attempts().stream())
                .filter(attempt -> event.overlaps(attempt.from(), attempt.to()))
                .toList();
        long refused =
                quiet.stream().filter(attempt -> attempt.status() != Attempt.OK).count();
        if (100 * refused > (long) REFUSED_PERCENT_MAX * quiet.size()) {
            verdict.violate("%s has cost the quiet tenant %d of %d requests (expected: at most %d %%)"
                    .formatted(event, refused, quiet.size(), REFUSED_PERCENT_MAX));
        }
        long capacity = (event.to() - event.from()) / INTERVAL_MILLIS;
        long stored = requests.stream()
                .flatMap(message -> message.copies().stream())
                .filter(copy -> event.overlaps(copy.at(), copy.at()))
                .count();
        if (100 * stored < USED_PERCENT_MIN * capacity) {
            verdict.violate("%s has stored %d requests (expected: %d %% of %d)"
                    .formatted(event, stored, USED_PERCENT_MIN, capacity));
        }
        if (!event.detail().equals(NAMED)) {
            verdict.violate(event + " (expected: a finding that the flooding tenant is held back)");
        }
    }
}
