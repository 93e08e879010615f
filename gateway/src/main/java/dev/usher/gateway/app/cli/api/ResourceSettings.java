package dev.usher.gateway.app.cli.api;

import dev.usher.foundation.configreader.YamlDocument;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.app.client.AdminApiClient;
import dev.usher.gateway.control.store.DeviceRow;
import dev.usher.gateway.control.token.AccessTokenRequestBody;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.ClusterTls;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// Separates the settings that an operator can set from the state that the gateway reports, and merges
/// concurrent changes of those settings.
public final class ResourceSettings {

    /// The keys of a standalone Director that a new cluster takes from it.
    public static final Section<DirectorSettings> INHERITED =
            DirectorSettings.STANDALONE_KEYS.without("name", "enabled");

    private ResourceSettings() {}

    /// Returns only the keys that an operator can set, picked from an object that the API returned.
    public static JsonObject of(ResourceKind kind, JsonObject object) {
        return switch (kind) {
            case DIRECTOR -> {
                var director = pick(object, "name", "type").mergeIn(pick(object, INHERITED));
                director.getMap()
                        .values()
                        .removeIf(value -> value == null || JsonObject.of().equals(value));
                // A cluster enables and disables its Directors.
                yield object.getValue("cluster") == null ? director.mergeIn(pick(object, "enabled")) : director;
            }
            case CLUSTER -> ofCluster(object);
            case DEVICE -> pick(object, DeviceRow.KEYS);
            case TOKEN ->
                pick(object, "name", "cluster")
                        .mergeIn(pick(object, AccessTokenRequestBody.KEYS))
                        .put("expires", validity(object));
            case ACTIVITY, STATUS, GATEWAY, LISTENER, INCIDENT ->
                throw new IllegalArgumentException("kind: " + kind + " (expected: an object)");
        };
    }

    private static JsonObject ofCluster(JsonObject cluster) {
        var format = ClusterFormat.of(cluster);
        var directors = AdminApiClient.objects(cluster, "directors").stream().map(format::memberSettings);
        var settings = pick(cluster, "name", "type", "enabled")
                .mergeIn(pick(cluster, ClusterSettings.API_KEYS))
                .put("tls", pick(cluster.getJsonObject("tls"), ClusterTls.API_KEYS))
                .put("directors", new JsonArray(directors.toList()));
        settings.remove(cluster.getValue("discover") == null ? "discover" : "directors");
        format.unusedKeys().forEach(settings::remove);
        return settings;
    }

    /// Returns the object's settings without the ports that Directors inherit from their cluster, so that those
    /// Directors follow a change of the cluster's port.
    public static JsonObject editable(ResourceKind kind, JsonObject object) {
        var settings = of(kind, object);
        if (kind == ResourceKind.DIRECTOR && object.getValue("cluster") != null) {
            settings.remove("port");
        }
        AdminApiClient.objects(settings, "directors")
                .forEach(director -> director.getMap().remove("port", settings.getValue("port")));
        return settings;
    }

    /// Returns the manifest entry for an object. References are escaped, so that no text from the gateway
    /// becomes a reference to a local file or variable.
    public static JsonObject exported(ResourceKind kind, JsonObject object) {
        return new JsonObject(
                YamlDocument.escapeReferences(editable(kind, object).encode()));
    }

    /// Returns the manifest entry that `usher export` prints, with which `usher apply` restores the object.
    /// Empty keys are written too, where leaving them out would keep a later value.
    public static JsonObject restoring(ResourceKind kind, JsonObject object) {
        var entry = exported(kind, object);
        if (kind == ResourceKind.DIRECTOR && object.getValue("cluster") == null) {
            entry.getMap().putIfAbsent("services", Map.of());
            entry.getMap().putIfAbsent("description", "");
        }
        if (kind == ResourceKind.TOKEN) {
            entry.getMap().putIfAbsent("bytes_per_second", null);
            if (entry.containsKey("tenants")) {
                entry.getMap().putIfAbsent("tenant_from", null);
            }
        }
        if (kind != ResourceKind.CLUSTER) {
            return entry;
        }
        for (var director : AdminApiClient.objects(entry, "directors")) {
            director.getMap().putIfAbsent("description", "");
            if (entry.containsKey("port")) {
                director.put("port", director.getValue("port"));
            }
        }
        if (ClusterFormat.of(object) == ClusterFormat.POOL) {
            entry.put("discover", entry.getValue("discover"));
        }
        return entry;
    }

    /// Gives the port of a cluster to those of its Directors that have `port: null`.
    public static void resolvePorts(JsonObject cluster) {
        AdminApiClient.objects(cluster, "directors").stream()
                .filter(director -> director.containsKey("port") && director.getValue("port") == null)
                .forEach(director -> director.put("port", cluster.getValue("port")));
    }

    /// Returns JSON pointers to the values of `before` that `after` leaves out, and that the API would
    /// therefore keep.
    public static List<String> omitted(String pointer, JsonObject before, JsonObject after) {
        var pointers = new ArrayList<String>();
        for (var key : before.fieldNames()) {
            var inner = pointer + "/" + key;
            if (before.getValue(key) != null && !after.containsKey(key)) {
                pointers.add(inner);
            } else if (before.getValue(key) instanceof JsonObject old && inner.matches("/tls|/access.*")) {
                pointers.addAll(
                        omitted(inner, old, after.getValue(key) instanceof JsonObject next ? next : JsonObject.of()));
            }
        }
        var members = AdminApiClient.objects(after, "directors");
        for (int i = 0; i < members.size(); i++) {
            var old = directors(before)
                    .getJsonObject(String.valueOf(members.get(i).getValue("name")), JsonObject.of());
            pointers.addAll(omitted("/directors/" + i, old, members.get(i)));
        }
        return pointers;
    }

    public static boolean hasExpired(JsonObject token, Ticker ticker) {
        return token.getValue("expires_at") instanceof String end
                && Instant.parse(end).toEpochMilli() <= ticker.epochMillis();
    }

    /// Whether the token can have been created with `validity`, and been extended since.
    public static boolean mayBeExtended(JsonObject token, String validity) {
        var start = token.getInstant("created_at");
        var end = token.getInstant("expires_at");
        try {
            return start != null
                    && AccessTokenRequestBody.Validity.parse(validity)
                            .mayBeExtendedTo(start.toEpochMilli(), end == null ? null : end.toEpochMilli());
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /// Merges two edits of `base`: returns a copy of `theirs` with the changes that lead from `base` to `mine`.
    /// Where both changed a value, `mine` wins.
    public static JsonObject merge(JsonObject base, JsonObject mine, JsonObject theirs) {
        var merged = theirs.copy();
        base.fieldNames().stream().filter(key -> !mine.containsKey(key)).forEach(merged::remove);
        for (var key : mine.fieldNames()) {
            var value = mine.getValue(key);
            if (Objects.equals(value, base.getValue(key))) {
                continue;
            }
            if (value instanceof JsonObject my
                    && base.getValue(key) instanceof JsonObject old
                    && theirs.getValue(key) instanceof JsonObject their) {
                value = merge(old, my, their);
            } else if ((key.equals("sources") || key.equals("deny"))
                    && Objects.requireNonNullElse(value, JsonArray.of()) instanceof JsonArray my
                    && base.getValue(key) instanceof JsonArray old
                    && theirs.getValue(key) instanceof JsonArray their) {
                value = new JsonArray(Stream.concat(their.stream(), my.stream())
                        .filter(source -> !old.contains(source) || (my.contains(source) && their.contains(source)))
                        .distinct()
                        .toList());
            } else if (key.equals("directors")
                    && value instanceof JsonArray list
                    && list.size() == directors(mine).size()) {
                value = new JsonArray(List.copyOf(merge(directors(base), directors(mine), directors(theirs))
                        .getMap()
                        .values()));
            }
            merged.put(key, value);
        }
        return merged;
    }

    /// The Directors of a cluster by their names.
    public static JsonObject directors(JsonObject cluster) {
        var byName = new JsonObject();
        AdminApiClient.objects(cluster, "directors")
                .forEach(director -> byName.put(String.valueOf(director.getValue("name")), director));
        return byName;
    }

    public static JsonObject pick(JsonObject object, Section<?> keys) {
        return pick(object, keys.keys().stream().map(Key::name).toArray(String[]::new));
    }

    public static JsonObject pick(JsonObject object, String... keys) {
        var picked = new JsonObject();
        Stream.of(keys).filter(object::containsKey).forEach(key -> picked.put(key, object.getValue(key)));
        return picked.copy();
    }

    private static String validity(JsonObject token) {
        if (!(token.getValue("expires_at") instanceof String end
                && token.getValue("created_at") instanceof String start)) {
            return "unlimited";
        }
        return AccessTokenRequestBody.Validity.between(
                        Instant.parse(start).toEpochMilli(), Instant.parse(end).toEpochMilli())
                .toString();
    }
}
