package dev.usher.gateway.control.store;

import dev.usher.foundation.configreader.ConfigReader;
import dev.usher.gateway.core.config.cluster.TenantSelection;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The items of a token's column `sources`: its sources, and then one item with `tenant_from` and `tenants`.
///
/// Release 0.7.0 would ignore a column for those keys, and give all of a relay's data to the token's own tenant. It
/// refuses and reports a token with a source that it does not understand, and keeps that source when it changes or
/// rotates the token. *Immutable.*
public record TokenSourcesColumn(List<String> sources, TenantSelection tenantSelection) {

    private static final Pattern SELECTION = Pattern.compile("tenant_from=(\\S+) tenants=(\\S+)");

    public static List<String> itemsOf(TokenRow token) {
        var selection = token.tenantSelection();
        if (!selection.isEnabled()) {
            return token.sources();
        }
        var item = "tenant_from=" + selection.tenantFrom() + " tenants=" + String.join(",", selection.tenants());
        return Stream.concat(token.sources().stream(), Stream.of(item)).toList();
    }

    /// Reads the column. An item that is no valid selection stays among the sources, so that the token is refused.
    static TokenSourcesColumn of(List<String> items) {
        var last = SELECTION.matcher(items.isEmpty() ? "" : items.getLast());
        if (last.matches()) {
            var keys = JsonObject.of(
                    "tenant_from",
                    last.group(1),
                    "tenants",
                    List.of(last.group(2).split(",", -1)));
            var parsed = ConfigReader.parseStoredJson(keys.encode(), section -> TenantSelection.KEYS.read(section));
            var selection = parsed.value();
            if (selection != null && parsed.mistakes().isEmpty()) {
                return new TokenSourcesColumn(items.subList(0, items.size() - 1), selection);
            }
        }
        return new TokenSourcesColumn(items, TenantSelection.NONE);
    }
}
