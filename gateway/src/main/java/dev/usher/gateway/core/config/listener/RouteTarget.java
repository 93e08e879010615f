package dev.usher.gateway.core.config.listener;

import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Values;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Where the traffic of a route goes.
///
/// @param first its cluster also decides who may send
/// @param fallback gets the traffic while `first` has no Director; null for none
public record RouteTarget(ServiceTarget first, @Nullable ServiceTarget fallback) {
    static final Section<RouteTarget> KEYS = Section.of(
                    RouteTarget.class,
                    Keys.flat("first", ServiceTarget.KEYS),
                    Keys.optionalSection("fallback", ServiceTarget.KEYS)
                            .doc(
                                    "Another cluster or pool, which gets the traffic while the first has no Director, and"
                                            + " until that has had one for 30 s. The allow-list and tokens of the first apply."))
            .check(RouteTarget::check);

    /// All services that may get the traffic.
    public Stream<ServiceTarget> services() {
        return Stream.concat(Stream.of(first), Stream.ofNullable(fallback));
    }

    private void check(Values values) {
        if (first.equals(fallback)) {
            values.mistake("fallback", fallback + " (expected: another cluster or service than that of the target)");
        }
    }
}
