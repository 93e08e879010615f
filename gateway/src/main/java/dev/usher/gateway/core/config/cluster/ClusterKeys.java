package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Keys;
import dev.usher.gateway.core.model.ServiceName;
import java.util.Map;

/// Makes the kinds of keys that several sections of a cluster have.
final class ClusterKeys {

    private ClusterKeys() {}

    /// Without TLS a sidecar takes the next port too, so the last one is not allowed.
    static Key<Integer> coordinationPort() {
        return Keys.integer("port", 1, 65_534).in("coordinationPort");
    }

    static <V> Key<Map<ServiceName, V>> services(Key<V> entry) {
        return Keys.map(
                "services", ServiceName::new, "not a service name (expected: " + NameSyntax.EXPECTED + ")", entry);
    }

    /// A text that its record holds as empty if there is none.
    static Key<String> orEmpty(Key<String> key) {
        return key.orElse("").map(text -> text, text -> text.isEmpty() ? null : text);
    }
}
