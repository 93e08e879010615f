package dev.usher.gateway.control.api;

import dev.usher.gateway.core.model.ManagementMode;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Filter of API lists, from the query parameters `search`, `status` and `connection`.
///
/// @param search part of the name, in lower case; empty for all
/// @param enabled null for both
/// @param connected null for both
record ApiListFilter(
        String search, @Nullable Boolean enabled, @Nullable Boolean connected) {

    static final String SEARCH = "search";
    static final String STATUS = "status";
    static final String CONNECTION = "connection";
    static final String TYPE = "type";
    static final String SORT = "sort";
    static final String CLUSTER = "cluster";

    private static final int SEARCH_MAX = 64;

    /// Throws [CursorPagination.InvalidQueryParameter] for an invalid value.
    static ApiListFilter of(ApiRequest request) {
        var search = Objects.requireNonNullElse(request.query(SEARCH), "");
        if (search.length() > SEARCH_MAX) {
            throw new CursorPagination.InvalidQueryParameter(
                    "search: " + search.length() + " characters (expected: at most " + SEARCH_MAX + ")");
        }
        return new ApiListFilter(
                search.toLowerCase(Locale.ROOT),
                choice(request, STATUS, "enabled", "disabled"),
                choice(request, CONNECTION, "connected", "not_connected"));
    }

    boolean matches(String name, boolean isEnabled, boolean isConnected) {
        return name.toLowerCase(Locale.ROOT).contains(search)
                && (enabled == null || enabled == isEnabled)
                && (connected == null || connected == isConnected);
    }

    /// The parameter `type`; null for both.
    static @Nullable ManagementMode type(ApiRequest request) {
        var managed = choice(request, TYPE, "managed", "self_managed");
        return managed == null ? null : managed ? ManagementMode.MANAGED : ManagementMode.SELF_MANAGED;
    }

    /// Whether a parameter with two values has the one that is not its default.
    static boolean isChosen(ApiRequest request, String parameter, String value, String defaultValue) {
        return Objects.requireNonNullElse(choice(request, parameter, value, defaultValue), false);
    }

    /// Null when the parameter is missing.
    static @Nullable Boolean choice(ApiRequest request, String parameter, String yes, String no) {
        var value = request.query(parameter);
        if (value == null) {
            return null;
        }
        if (!value.equals(yes) && !value.equals(no)) {
            throw new CursorPagination.InvalidQueryParameter(
                    parameter + ": " + value + " (expected: " + yes + " or " + no + ")");
        }
        return value.equals(yes);
    }
}
