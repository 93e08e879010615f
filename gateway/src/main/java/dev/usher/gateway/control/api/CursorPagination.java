package dev.usher.gateway.control.api;

import dev.usher.gateway.control.api.ApiResponse.JsonResponse;
import dev.usher.gateway.control.api.ApiResponse.Problem;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Cuts a list into pages by the query parameters `cursor` and `limit`.
///
/// @param afterKey key of the last item of the previous page; empty for the first page
/// @param limit most items of a page, 1..[#LIMIT_MAX]
record CursorPagination(String afterKey, int limit) {

    static final String CURSOR = "cursor";
    static final String LIMIT = "limit";
    static final int LIMIT_MAX = 1000;

    private static final int LIMIT_DEFAULT = 100;
    private static final int CURSOR_MAX = 512;

    /// Throws [InvalidQueryParameter] for an invalid value.
    static CursorPagination of(ApiRequest request) {
        return of(request, LIMIT_MAX);
    }

    /// The same with another maximum for `limit`.
    static CursorPagination of(ApiRequest request, int limitMax) {
        return new CursorPagination(decodeCursor(request.query(CURSOR)), limit(request.query(LIMIT), limitMax));
    }

    /// A query parameter has an invalid value; answered with 400.
    static final class InvalidQueryParameter extends RuntimeException {
        private static final long serialVersionUID = 1L;

        InvalidQueryParameter(String detail) {
            super(detail, null, false, false);
        }

        Problem problem() {
            return new Problem(400, "bad_query", String.valueOf(getMessage()));
        }
    }

    /// Returns one page of `items`, which must be sorted by key.
    <T> JsonResponse page(List<T> items, Function<T, String> key, Function<T, JsonObject> toJson) {
        var page = new ArrayList<JsonObject>();
        String lastKey = null;
        boolean hasMore = false;
        for (var item : items) {
            var itemKey = key.apply(item);
            if (itemKey.compareTo(afterKey) <= 0) {
                continue;
            }
            if (page.size() == limit) {
                hasMore = true;
                break;
            }
            page.add(toJson.apply(item));
            lastKey = itemKey;
        }
        return page(page, hasMore ? lastKey : null);
    }

    /// Sorts `items` by key, and returns one page of them with their `total`.
    <T> JsonObject sortedPage(List<T> items, Function<T, String> key, Function<T, JsonObject> toJson) {
        var sorted = items.stream()
                .map(item -> Map.entry(key.apply(item), item))
                .sorted(Map.Entry.comparingByKey())
                .toList();
        var page = page(sorted, Map.Entry::getKey, entry -> toJson.apply(entry.getValue()));
        return Objects.requireNonNull(page.body()).put("total", items.size());
    }

    /// @param next key of the last item; null on the last page
    static JsonResponse page(List<JsonObject> items, @Nullable String next) {
        return JsonResponse.ok(new JsonObject()
                .put("items", new JsonArray(items))
                .put("next_cursor", next == null ? null : encodeCursor(next)));
    }

    private static String encodeCursor(String key) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(key.getBytes(StandardCharsets.UTF_8));
    }

    private static String decodeCursor(@Nullable String text) {
        if (text == null) {
            return "";
        }
        try {
            if (!text.isEmpty() && text.length() <= CURSOR_MAX) {
                return new String(Base64.getUrlDecoder().decode(text), StandardCharsets.UTF_8);
            }
        } catch (IllegalArgumentException _) {
            // Reported below.
        }
        throw invalidCursor();
    }

    static InvalidQueryParameter invalidCursor() {
        return new InvalidQueryParameter("cursor: unknown (expected: next_cursor of the previous page)");
    }

    private static int limit(@Nullable String text, int limitMax) {
        if (text == null) {
            return LIMIT_DEFAULT;
        }
        try {
            int limit = Integer.parseInt(text);
            if (limit >= 1 && limit <= limitMax) {
                return limit;
            }
        } catch (NumberFormatException _) {
            // Reported below.
        }
        throw new InvalidQueryParameter("limit: " + text + " (expected: 1.." + limitMax + ")");
    }
}
