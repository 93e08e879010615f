package dev.usher.gateway.control.api;

import static dev.usher.gateway.control.api.ApiOperation.get;
import static dev.usher.gateway.core.model.Permission.CLUSTER_READ;
import static dev.usher.gateway.core.model.Permission.DEVICE_READ;
import static dev.usher.gateway.core.model.Permission.DIRECTOR_READ;

import dev.usher.gateway.control.api.ApiResponse.Problem;
import dev.usher.gateway.control.authentication.ApiUser;
import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.core.model.Permission;
import io.vertx.core.json.JsonObject;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// API handler that lists and filters the activity log, newest entry first. Users see only the changes of
/// object types that they may read. *Thread-safe.*
final class ActivityLogApiHandlers {

    private static final String ACTION = "action";
    private static final String OBJECT_TYPE = "object_type";
    private static final String OBJECT = "object";
    private static final String TEXT = "text";
    private static final String USER = "user";
    private static final String FROM = "from";
    private static final String UNTIL = "until";

    private static final int LIMIT_MAX = 500;
    private static final int CHARACTERS_MAX = 200;

    /// Object types, and the permission to read entries about each.
    private static final Map<String, Permission> READ_PERMISSIONS =
            new TreeMap<>(Map.of("Cluster", CLUSTER_READ, "Director", DIRECTOR_READ, "Device", DEVICE_READ));

    private final StoreApiHandlerFactory storeHandlers;

    ActivityLogApiHandlers(StoreApiHandlerFactory storeHandlers) {
        this.storeHandlers = storeHandlers;
    }

    List<ApiOperation> operations() {
        return List.of(get(
                        "/activity",
                        OperationAccessRule.of(CLUSTER_READ, DIRECTOR_READ, DEVICE_READ),
                        storeHandlers.queryHandler(ActivityLogApiHandlers::list))
                .withQuery(
                        ACTION,
                        OBJECT_TYPE,
                        OBJECT,
                        TEXT,
                        USER,
                        FROM,
                        UNTIL,
                        CursorPagination.CURSOR,
                        CursorPagination.LIMIT));
    }

    private static CompletionStage<ApiResponse> list(StoreApiDependencies storeDependencies, ApiRequest request) {
        var objectType = request.query(OBJECT_TYPE);
        var readPermission = objectType == null ? null : readPermission(objectType);
        if (readPermission != null && !request.user().hasPermission(readPermission)) {
            return CompletableFuture.completedFuture(permissionMissing(request.user(), readPermission));
        }
        var pagination = CursorPagination.of(request, LIMIT_MAX);
        var query = new ActivityLogEntry.Query(
                objectType == null ? readableObjectTypes(request.user()) : Set.of(objectType),
                searchText(request, OBJECT),
                searchText(request, ACTION),
                searchText(request, TEXT),
                searchText(request, USER),
                epochMillis(request, FROM, 0),
                epochMillis(request, UNTIL, Long.MAX_VALUE),
                beforeId(pagination.afterKey()),
                pagination.limit());
        return storeDependencies.store().read(transaction -> page(transaction.activity(query)));
    }

    private static ApiResponse page(ActivityLogEntry.Page page) {
        var next = page.nextBeforeId();
        return CursorPagination.page(
                page.entries().stream().map(ActivityLogApiHandlers::json).toList(),
                next == null ? null : next.toString());
    }

    private static Permission readPermission(String type) {
        var readPermission = READ_PERMISSIONS.get(type);
        if (readPermission == null) {
            throw new CursorPagination.InvalidQueryParameter(
                    OBJECT_TYPE + ": " + type + " (expected: " + String.join(", ", READ_PERMISSIONS.keySet()) + ")");
        }
        return readPermission;
    }

    private static Problem permissionMissing(ApiUser user, Permission readPermission) {
        return ApiCallerAuthenticator.missingPermission(user, OperationAccessRule.of(readPermission));
    }

    private static Set<String> readableObjectTypes(ApiUser user) {
        return READ_PERMISSIONS.entrySet().stream()
                .filter(type -> user.hasPermission(type.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String searchText(ApiRequest request, String parameter) {
        var text = Objects.requireNonNullElse(request.query(parameter), "");
        if (text.length() > CHARACTERS_MAX) {
            throw new CursorPagination.InvalidQueryParameter(
                    parameter + ": " + text.length() + " characters (expected: at most " + CHARACTERS_MAX + ")");
        }
        return text;
    }

    private static long epochMillis(ApiRequest request, String parameter, long defaultValue) {
        var text = request.query(parameter);
        if (text == null) {
            return defaultValue;
        }
        try {
            return OffsetDateTime.parse(text).toInstant().toEpochMilli();
        } catch (DateTimeException | ArithmeticException _) {
            throw new CursorPagination.InvalidQueryParameter(
                    parameter + ": " + text + " (expected: a time, as in 2026-03-29T14:00:00Z; '+' is %2B here)");
        }
    }

    private static long beforeId(String cursor) {
        if (cursor.isEmpty()) {
            return Long.MAX_VALUE;
        }
        try {
            return Long.parseLong(cursor);
        } catch (NumberFormatException _) {
            throw CursorPagination.invalidCursor();
        }
    }

    private static JsonObject json(ActivityLogEntry.SavedEntry saved) {
        var entry = saved.entry();
        return new JsonObject()
                .put("id", saved.id())
                .put("user", entry.user())
                .put("user_ip", emptyToNull(entry.userIp()))
                .put("object_type", entry.objectType())
                .put("object", entry.object())
                .put("action", entry.action())
                .put("description", entry.description())
                .put("created_at", ClusterStatusJsonWriter.isoTime(saved.createdEpochMillis()));
    }

    private static @Nullable String emptyToNull(String text) {
        return text.isEmpty() ? null : text;
    }
}
