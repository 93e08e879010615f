package dev.usher.gateway.control.store;

import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Keys;
import dev.usher.gateway.core.model.ManagementMode;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// How the tables `cluster` and `director` hold a type. A constraint, which released gateways share, keeps `POOL` out
/// of the column `type`. Such a row is self-managed there, and has a key in the JSON of its column `settings`.
///
/// @param column the column `type`
record StoredType(ManagementMode column, @Nullable String settings) {
    static final Key<Boolean> POOL = Keys.bool("pool", false);

    /// @param json all other keys of the column `settings`; null for none
    static StoredType of(ManagementMode type, @Nullable String json) {
        if (type != ManagementMode.POOL) {
            return new StoredType(type, json);
        }
        var settings = new JsonObject(json == null ? "{}" : json).put(POOL.name(), true);
        return new StoredType(ManagementMode.SELF_MANAGED, settings.encode());
    }

    /// The name of a row's type, given its columns `type` and `settings`.
    static String nameOf(String column, @Nullable String settings) {
        try {
            var flag = settings == null ? null : new JsonObject(settings).getValue(POOL.name());
            return Objects.equals(flag, true) ? ManagementMode.POOL.name() : column;
        } catch (DecodeException _) {
            // The reader of the other keys reports it.
            return column;
        }
    }
}
