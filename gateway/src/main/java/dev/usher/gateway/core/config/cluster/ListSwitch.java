package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Values;
import java.util.List;

/// Reads the key `enabled` of an allow-list or of a cluster's tokens.
final class ListSwitch {

    private ListSwitch() {}

    /// Returns the written value of `enabled`. Without one, a list comes into force with its first entries, and
    /// otherwise keeps its value. So removing the last entry of a stored list admits nobody.
    static boolean read(Values values, Key<Boolean> enabled, boolean getsFirstEntries) {
        return Boolean.TRUE.equals(values.find(enabled)) || (getsFirstEntries && !values.has(enabled.name()));
    }

    static boolean hasItems(Values values, Key<? extends List<?>> key) {
        var items = values.find(key);
        return items != null && !items.isEmpty();
    }
}
