package dev.usher.gateway.control.api.resource.search;

import dev.usher.gateway.control.api.resource.InventoryReader;
import dev.usher.gateway.control.authentication.ApiUser;
import dev.usher.gateway.control.report.GatewayDirectory;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.control.token.TokenListItem;
import dev.usher.gateway.core.model.Permission;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Finds the clusters, tokens, listeners, Directors and Devices whose names contain a text, ignoring case. It
/// leaves out what `user` may not see.
///
/// @param text the text to search for, in lower case
record NameSearch(InventoryReader.InventoryView view, ApiUser user, String text) {

    /// Returns the objects whose names contain the search text, as far as the user may see them.
    ///
    /// @param gateways gives the gateways whose listeners are searched; called only if the user may see
    ///     listeners
    Stream<SearchResult> results(Supplier<List<GatewayDirectory.Entry>> gateways) {
        var found = new ArrayList<Stream<SearchResult>>();
        if (user.hasPermission(Permission.CLUSTER_READ)) {
            found.addAll(List.of(clusters(), tokens(), listeners(gateways.get())));
        }
        if (user.hasPermission(Permission.DIRECTOR_READ)) {
            found.add(view.inventory().directors().stream()
                    .filter(each -> matches(each.name()))
                    .map(SearchResult::of));
        }
        if (user.hasPermission(Permission.DEVICE_READ)) {
            found.add(view.copy().devices().stream()
                    .filter(each -> matches(each.name()))
                    .map(SearchResult::of));
        }
        return found.stream().flatMap(each -> each);
    }

    private Stream<SearchResult> clusters() {
        return view.inventory().clusters().stream()
                .filter(each -> matches(each.row().name()))
                .map(each -> {
                    int count = each.view().directors().size();
                    var detail = count + (count == 1 ? " Director" : " Directors");
                    return new SearchResult(
                            SearchResult.Kind.CLUSTER, each.row().name().value(), detail, null);
                });
    }

    private Stream<SearchResult> tokens() {
        return tokensOf(view).filter(row -> matches(row.name())).map(row -> {
            var cluster = row.cluster().value();
            var detail = (row.revokedEpochMillis() == null ? "Of " : "Revoked, of ") + cluster;
            return new SearchResult(SearchResult.Kind.TOKEN, row.name().value(), detail, cluster);
        });
    }

    /// The tokens of all clusters, from the gateway's file or from the store.
    static Stream<TokenRow> tokensOf(InventoryReader.InventoryView view) {
        var stored = view.copy().indexedTokens();
        return view.inventory().clusters().stream()
                .flatMap(cluster -> cluster.declared()
                        ? TokenListItem.declared(cluster.row().settings(), stored.declaredRevocations()).stream()
                                .map(TokenListItem::row)
                        : stored.after(cluster.row().name(), "").stream()
                                .filter(row ->
                                        row.cluster().equals(cluster.row().name())));
    }

    private Stream<SearchResult> listeners(List<GatewayDirectory.Entry> gateways) {
        return gateways.stream()
                .flatMap(gateway -> Optional.ofNullable(gateway.report()).stream()
                        .flatMap(report -> report.getJsonArray("listeners", JsonArray.of()).stream())
                        .map(JsonObject.class::cast)
                        .filter(listener -> matches(listener.getString("name")))
                        .map(listener -> new SearchResult(
                                SearchResult.Kind.LISTENER,
                                listener.getString("name"),
                                listener.getString("address") + " at " + gateway.name(),
                                gateway.name())));
    }

    private boolean matches(Object name) {
        return name.toString().toLowerCase(Locale.ROOT).contains(text);
    }
}
