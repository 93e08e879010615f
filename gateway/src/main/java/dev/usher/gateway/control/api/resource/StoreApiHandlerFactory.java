package dev.usher.gateway.control.api.resource;

import dev.usher.foundation.memory.HeapRoom;
import dev.usher.gateway.control.api.StoreApiDependencies;
import dev.usher.gateway.control.api.operation.ApiOperation;
import dev.usher.gateway.control.api.operation.ApiRequest;
import dev.usher.gateway.control.api.operation.ApiResponse;
import dev.usher.gateway.control.api.operation.ApiResponse.JsonResponse;
import dev.usher.gateway.control.api.operation.ChangeResponseMapper;
import dev.usher.gateway.control.api.operation.ProblemException;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.lockout.LockoutPreview;
import dev.usher.gateway.control.store.ProposedRows;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Builds the request handlers that change or query the store. *Thread-safe.*
///
/// @param storeDependencies null without a store; then every request is rejected
public record StoreApiHandlerFactory(Vertx vertx, @Nullable StoreApiDependencies storeDependencies) {

    /// The extra bytes of heap that each stored token or Device needs for a moment, when the store is read
    /// again or the gateway starts.
    private static final long READING_BYTES_PER_ROW = 570;

    @FunctionalInterface
    public interface Change<T> {
        CompletionStage<ChangeResult<T>> begin(StoreApiDependencies storeDependencies, ApiRequest request);
    }

    @FunctionalInterface
    public interface Query {
        CompletionStage<ApiResponse> begin(StoreApiDependencies storeDependencies, ApiRequest request);
    }

    /// Builds a handler that changes the store. A request with a body must have the content type JSON.
    ///
    /// @param notFound thrown when the changed object does not exist
    /// @param success builds the response to a successful change; may block
    public <T> ApiOperation.RequestHandler changeHandler(
            Change<T> change, Function<ApiRequest, ProblemException> notFound, Function<T, JsonResponse> success) {
        return request -> {
            if (request.body().length() > 0) {
                ApiRequest.requireJson(request.contentType());
            }
            return Future.fromCompletionStage(change.begin(store(), request), vertx.getOrCreateContext())
                    .compose(result -> ApiOperation.onWorker(
                                    vertx, () -> ChangeResponseMapper.toResponse(request, result, notFound, success))
                            .compose(response -> withLockout(request, result, response)));
        };
    }

    /// Wraps a handler that adds tokens or Devices, so that it runs only while the heap has room to read all those
    /// rows again. Otherwise many small requests could fill the store until its gateway cannot start any more.
    public ApiOperation.RequestHandler addingRows(ApiOperation.RequestHandler handler) {
        return request -> {
            var cached = storeDependencies == null
                    ? null
                    : storeDependencies.copyCache().current();
            long rows = cached == null
                    ? 0
                    : cached.copy().tokens().size() + cached.copy().devices().size();
            return vertx.executeBlocking(
                            () -> {
                                HeapRoom.require(rows * READING_BYTES_PER_ROW);
                                return null;
                            },
                            false)
                    .compose(_ -> handler.handle(request));
        };
    }

    /// Adds to the response of a successful dry run a preview of the senders that the change would lock out, if
    /// the change proposes rows and the `Prefer` header does not decline the preview. Returns other responses
    /// unchanged. No worker thread waits for the preview.
    private Future<ApiResponse> withLockout(ApiRequest request, ChangeResult<?> result, ApiResponse response) {
        record Previewed(LockoutPreview lockout) {}
        if (request.dryRun()
                && !request.headers().contains("Prefer", LockoutPreview.UNWANTED, true)
                && result instanceof ChangeResult.Done<?> done
                && !done.rows().equals(ProposedRows.NONE)
                && response instanceof JsonResponse json) {
            return Future.fromCompletionStage(store().lockouts().apply(done.rows()), vertx.getOrCreateContext())
                    .map(preview -> json.with(
                            new Previewed(preview.visibleWith(request.user().permissions()))));
        }
        return Future.succeededFuture(response);
    }

    /// Builds a handler that reads the store for each request, not its copy.
    public ApiOperation.RequestHandler queryHandler(Query query) {
        return request -> Future.fromCompletionStage(query.begin(store(), request), vertx.getOrCreateContext());
    }

    private StoreApiDependencies store() {
        if (storeDependencies == null) {
            throw new ProblemException(
                    409,
                    "no_store",
                    "This gateway has no store (expected: store in its configuration)."
                            + " Without one, make changes in its file, where enabled: false disables a cluster.");
        }
        return storeDependencies;
    }
}
