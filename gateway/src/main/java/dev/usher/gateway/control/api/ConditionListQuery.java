package dev.usher.gateway.control.api;

import dev.usher.gateway.control.api.ApiResponse.JsonResponse;
import dev.usher.gateway.control.condition.Condition;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Filters, sorts and counts clusters or Directors by their conditions. *Immutable.*
record ConditionListQuery<T>(
        Function<T, String> name, Function<T, Condition> condition, Function<T, JsonObject> toJson) {
    static final String STATE = "state";
    static final String ATTENTION = "attention";
    private static final List<String> STATES =
            Stream.of(Condition.State.values()).map(Condition.State::label).toList();

    /// @param filter the request's other filters
    JsonResponse page(ApiRequest request, List<T> all, Predicate<T> filter) {
        var wanted = conditionFilter(request);
        var items = all.stream()
                .filter(filter)
                .filter(item -> wanted.test(condition.apply(item)))
                .toList();
        boolean bySeverity = ApiListFilter.isChosen(request, ApiListFilter.SORT, ATTENTION, "name");
        Function<T, String> key = bySeverity ? item -> rank(condition.apply(item)) + " " + name.apply(item) : name;
        return JsonResponse.ok(CursorPagination.of(request)
                .sortedPage(items, key, toJson)
                .put(
                        ATTENTION,
                        items.stream()
                                .map(condition)
                                .filter(Condition::needsAttention)
                                .count())
                .put("total_unfiltered", all.size()));
    }

    private static int rank(Condition condition) {
        return switch (condition.severity()) {
            case ERROR -> 0;
            case WARNING -> 1;
            case ACTIVE -> 2;
            case OK -> 3;
            case INACTIVE -> 4;
        };
    }

    private static Predicate<Condition> conditionFilter(ApiRequest request) {
        var state = request.query(STATE);
        if (state != null && !STATES.contains(state)) {
            throw new CursorPagination.InvalidQueryParameter(
                    "state: " + state + " (expected: " + String.join(", ", STATES) + ")");
        }
        boolean onlyAttention = ApiListFilter.isChosen(request, ATTENTION, "true", "false");
        return each ->
                (state == null || each.state().label().equals(state)) && (!onlyAttention || each.needsAttention());
    }
}
