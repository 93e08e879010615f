package dev.usher.gateway.app.cli.api;

import static dev.usher.gateway.app.client.ControlCharacterEscaper.escapeLine;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.gateway.app.client.AdminApiClient;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;

/// Reads objects of all kinds from the management API in the same way. Tokens get the key `cluster`, and are
/// found by name or id.
///
/// @param cluster the cluster whose tokens are meant; empty for those of all clusters
/// @param onlyPools whether clusters that are no pools are left out of lists, and refused by name
public record ResourceReader(AdminApiClient client, String cluster, boolean onlyPools) {

    public ResourceReader(AdminApiClient client, String cluster) {
        this(client, cluster, false);
    }

    public List<JsonObject> all(ResourceKind kind) throws IOException {
        return AdminApiClient.items(list(kind, "", Integer.MAX_VALUE));
    }

    /// Reads at most `limit` objects of this kind, and returns them as a page with `items`.
    ///
    /// @param query the query of the URL with its question mark, or an empty text
    public JsonObject list(ResourceKind kind, String query, int limit) throws IOException {
        if (kind != ResourceKind.TOKEN) {
            var type = onlyPools && kind == ResourceKind.CLUSTER ? (query.isEmpty() ? "?" : "&") + "type=pool" : "";
            var page = client.getList("/" + kind.plural() + query + type, limit);
            checkNames(kind, AdminApiClient.items(page));
            return page;
        }
        var tokens = new JsonArray();
        for (var name : cluster.isEmpty() ? names(all(ResourceKind.CLUSTER)) : List.of(cluster)) {
            if (tokens.size() < limit) {
                AdminApiClient.items(client.getList("/clusters/" + name + "/tokens" + query, limit - tokens.size()))
                        .stream()
                        .map(token -> token.put("cluster", token.getString("cluster", name)))
                        // Several clusters list a token with `also_in`.
                        .filter(token -> !cluster.isEmpty() || name.equals(token.getString("cluster")))
                        .forEach(tokens::add);
            }
        }
        var page = JsonObject.of("items", tokens);
        checkNames(kind, AdminApiClient.items(page));
        return page;
    }

    public List<JsonObject> named(ResourceKind kind, List<String> names) throws IOException {
        var objects = new ArrayList<JsonObject>();
        for (var name : new LinkedHashSet<>(names)) {
            objects.add(kind == ResourceKind.TOKEN ? token(name) : get(client, kind, name));
            if (onlyPools && kind == ResourceKind.CLUSTER) {
                requirePool(objects.getLast());
            }
        }
        return objects;
    }

    public static void requirePool(JsonObject cluster) throws IOException {
        if (ClusterFormat.of(cluster) != ClusterFormat.POOL) {
            throw new IOException(
                    ResourceKind.CLUSTER.label(cluster) + " is " + cluster.getString("type") + " (expected: a pool)");
        }
    }

    /// Reads a Director, cluster or Device again, and fails if its name now belongs to a new object. `If-Match`
    /// misses that, as the revisions of a new object start again.
    public static JsonObject requireNotRecreated(AdminApiClient client, ResourceKind kind, JsonObject object)
            throws IOException {
        var latest = get(client, kind, object.getString("name"));
        if (!Objects.equals(object.getValue("created_at"), latest.getValue("created_at"))) {
            throw new IOException(
                    kind.label(object) + " was deleted and created again meanwhile; the new one is left as it is.");
        }
        return latest;
    }

    public static List<String> names(List<JsonObject> objects) {
        return objects.stream().map(object -> object.getString("name")).toList();
    }

    private static JsonObject get(AdminApiClient client, ResourceKind kind, String name) throws IOException {
        var object = client.get("/" + kind.plural() + "/" + name);
        requireName(kind, name, object);
        return object;
    }

    /// Throws unless the `object` in a response is named `name`, since later requests would otherwise change
    /// another object.
    public static void requireName(ResourceKind kind, String name, JsonObject object) throws IOException {
        checkNames(kind, List.of(object));
        var actual = object.getString("name");
        if (!name.equals(actual)) {
            throw new IOException("name of a " + kind + " in the response: " + actual + " (expected: " + name + ")");
        }
    }

    /// Throws if one of the `objects` in a response has an invalid name, or a token an invalid id, since these
    /// become parts of URLs.
    private static void checkNames(ResourceKind kind, List<JsonObject> objects) throws IOException {
        var key = kind == ResourceKind.TOKEN ? "id" : "name";
        for (var object : ResourceKind.OBJECTS.contains(kind) ? objects : List.<JsonObject>of()) {
            var name = object.getString(key);
            if (name == null || !NameSyntax.isValid(name)) {
                throw new IOException(key + " of a " + kind + " in the response: "
                        + (name == null ? "missing" : escapeLine(name)) + " (expected: " + NameSyntax.EXPECTED + ")");
            }
        }
    }

    private JsonObject token(String name) throws IOException {
        // The gateway searches only names.
        var query = NameSyntax.isValid(name) && !name.matches("[0-9a-f]{32}") ? "?search=" + name : "";
        var found = AdminApiClient.items(list(ResourceKind.TOKEN, query, Integer.MAX_VALUE)).stream()
                .filter(token -> name.equals(token.getString("id"))
                        || (name.equals(token.getString("name")) && token.getValue("revoked_at") == null))
                .toList();
        if (found.size() != 1) {
            throw new IOException(name
                    + (found.isEmpty()
                            ? " (expected: the id of a token, or the name of one that is not revoked)"
                            : ": several clusters have such a token (expected: --cluster)"));
        }
        return found.getFirst();
    }
}
