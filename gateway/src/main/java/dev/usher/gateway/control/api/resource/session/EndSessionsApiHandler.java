package dev.usher.gateway.control.api.resource.session;

import dev.usher.foundation.configreader.TypedText;
import dev.usher.gateway.control.api.AdminApiDependencies;
import dev.usher.gateway.control.api.operation.ApiOperation;
import dev.usher.gateway.control.api.operation.ApiRequest;
import dev.usher.gateway.control.api.operation.ApiResponse;
import dev.usher.gateway.control.api.operation.ApiResponse.JsonResponse;
import dev.usher.gateway.control.api.operation.OperationAccessRule;
import dev.usher.gateway.control.authentication.EndedSessions;
import dev.usher.gateway.control.change.RuleViolation;
import dev.usher.gateway.control.token.TokensOfAuthor;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.model.TokenName;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Ends one user's login sessions: at all gateways of the store, or without one at this gateway. *Thread-safe.*
public record EndSessionsApiHandler(Vertx vertx, AdminApiDependencies dependencies) {

    private record Token(ClusterName cluster, TokenName name, String id, long createdEpochMillis) {}

    private record Ended(
            String email,
            int sessions,
            String gateways,
            List<String> otherUsers,
            List<Token> tokens,
            boolean tokensComplete) {}

    public ApiOperation operation() {
        return ApiOperation.post("/sessions/end", OperationAccessRule.of(Permission.CLUSTER_UPDATE), this::end)
                .withBodyMax(LoginRequestBody.BODY_BYTES_MAX);
    }

    private Future<ApiResponse> end(ApiRequest request) {
        var email = parseEmail(request);
        var response = dependencies
                .authentication()
                .logins()
                .endSessions(email, request.author())
                .thenCompose(ended -> readTokens(request, email).thenApply(tokens -> toResponse(email, ended, tokens)));
        return Future.fromCompletionStage(response, vertx.getOrCreateContext());
    }

    private static String parseEmail(ApiRequest request) {
        var fields = LoginRequestBody.fields(request);
        var errors = new ArrayList<RuleViolation>();
        var typed = fields.remove("email") instanceof String text ? TypedText.strip(text) : "";
        var email = LoginRequestBody.text(
                "email", typed.matches("\\P{C}+") ? typed : null, LoginRequestBody.EMAIL_MAX, errors);
        LoginRequestBody.requireValid(fields, "email", errors);
        return email;
    }

    private CompletableFuture<TokensOfAuthor> readTokens(ApiRequest request, String email) {
        var stored = dependencies.storeDependencies();
        if (stored == null || !request.user().hasPermission(Permission.CLUSTER_READ)) {
            return CompletableFuture.completedFuture(new TokensOfAuthor(List.of(), stored == null));
        }
        long now = dependencies.ticker().epochMillis();
        return stored.store().read(rows -> TokensOfAuthor.read(rows, email, now));
    }

    private ApiResponse toResponse(String email, EndedSessions ended, TokensOfAuthor created) {
        var tokens = created.tokens().stream()
                .map(token -> new Token(token.cluster(), token.name(), token.id(), token.createdEpochMillis()))
                .toList();
        var gateways = dependencies.storeDependencies() == null ? "this" : "all";
        return JsonResponse.ok(
                new Ended(email, ended.count(), gateways, ended.otherUsers(), tokens, created.complete()));
    }
}
