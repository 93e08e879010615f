package dev.usher.gateway.control.rollout.plan;

import dev.usher.gateway.core.model.DirectorName;
import dev.usher.membership.protocol.DirectorQuorum;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A cluster as a gateway sees it now. *Immutable.*
///
/// @param directors all that are configured
/// @param liveGateways names of those with a recent heartbeat in the store
public record ObservedCluster(boolean enabled, List<ObservedDirector> directors, Set<String> liveGateways) {
    public ObservedCluster {
        directors = List.copyOf(directors);
        liveGateways = Set.copyOf(liveGateways);
    }

    @Nullable
    ObservedDirector director(DirectorName name) {
        for (var director : directors) {
            if (director.name().equals(name)) {
                return director;
            }
        }
        return null;
    }

    /// As it would be if it were enabled, which is taken to enable all its Directors.
    ObservedCluster asEnabled() {
        return enabled
                ? this
                : new ObservedCluster(
                        true,
                        directors.stream().map(ObservedDirector::asEnabled).toList(),
                        liveGateways);
    }

    public int count(Predicate<ObservedDirector> condition) {
        int count = 0;
        for (var director : directors) {
            count += condition.test(director) ? 1 : 0;
        }
        return count;
    }

    boolean isMajority(Predicate<ObservedDirector> condition) {
        return count(condition) >= DirectorQuorum.majorityOf(directors.size());
    }

    String names(Predicate<ObservedDirector> condition) {
        return directors.stream()
                .filter(condition)
                .map(director -> director.name().value())
                .collect(Collectors.joining(", "));
    }
}
