package dev.usher.gateway.data.policy;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.verdict.Finding;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Makes the notes that name the tenants which flood a full cluster. An address stands only in a note's
/// subject, because not every user may see addresses. *Stateless.*
public final class FairShareFindings {
    private static final int NAMES_MAX = 5;

    private FairShareFindings() {}

    /// Returns the note that names the tenants which a full cluster holds back, or null if there are none.
    public static @Nullable Finding of(ClusterName cluster, List<Tenant> held) {
        if (held.isEmpty()) {
            return null;
        }
        var names = held.stream()
                .limit(NAMES_MAX)
                .map(FairShareFindings::nameOf)
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
        return Finding.note(
                Finding.State.SLOWED,
                subject(cluster, held),
                new Finding.Words(
                        cluster + " is full, so its heaviest senders are held back",
                        names + (held.size() > NAMES_MAX ? " and others" : "") + " must wait, and may drop data",
                        "Let them send less, or add Directors."));
    }

    private static String nameOf(Tenant tenant) {
        return tenant.name() == null ? "a sender without a token" : "the tenant " + tenant.name();
    }

    private static Finding.Subject subject(ClusterName cluster, List<Tenant> tenants) {
        var address = tenants.stream()
                .map(Tenant::address)
                .filter(Objects::nonNull)
                .map(String::valueOf)
                .findFirst();
        var code = RejectionCause.OVER_FAIR_SHARE.code();
        return new Finding.Subject(null, List.of(cluster), code, address.orElse(null), null);
    }
}
