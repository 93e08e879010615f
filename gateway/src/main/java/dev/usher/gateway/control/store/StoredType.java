package dev.usher.gateway.control.store;

import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Keys;
import dev.usher.gateway.core.model.ManagementMode;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/// How the tables `cluster` and `director` hold a type. A constraint, which released gateways share, keeps `POOL` out
/// of the column `type`. Such a row is self-managed there, and has a key in the JSON of its column `settings`.
final class StoredType {
    static final Key<Boolean> POOL = Keys.bool("pool", false);

    private StoredType() {}

    static ManagementMode column(ManagementMode type) {
        return type == ManagementMode.POOL ? ManagementMode.SELF_MANAGED : type;
    }

    /// The column `settings`, given the JSON of all other keys or null.
    static @Nullable String settings(ManagementMode type, @Nullable String json) {
        return type == ManagementMode.POOL
                ? new JsonObject(json == null ? "{}" : json)
                        .put(POOL.name(), true)
                        .encode()
                : json;
    }

    static boolean isPool(@Nullable String settings) {
        try {
            return settings != null && new JsonObject(settings).getValue(POOL.name()) instanceof Boolean pool && pool;
        } catch (DecodeException _) {
            // The reader of the other keys reports it.
            return false;
        }
    }
}
