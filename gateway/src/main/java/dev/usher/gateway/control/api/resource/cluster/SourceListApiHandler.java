package dev.usher.gateway.control.api.resource.cluster;

import dev.usher.gateway.control.api.operation.ApiOperation;
import dev.usher.gateway.control.api.operation.ApiResponse;
import dev.usher.gateway.control.api.operation.ApiResponse.JsonResponse;
import dev.usher.gateway.control.api.operation.ChangeResponseMapper;
import dev.usher.gateway.control.api.operation.OperationAccessRule;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.change.RuleViolation;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.core.config.shared.IpRangeListReader;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.net.IpRange;
import dev.usher.gateway.core.net.SourceListReader;
import io.vertx.core.Vertx;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.util.List;

/// Reads what is pasted into the console, which so needs no reader of its own. *Thread-safe.*
public record SourceListApiHandler(Vertx vertx) {

    private record Sources(List<String> sources) {}

    public ApiOperation operation() {
        var access = OperationAccessRule.of(Permission.CLUSTER_CREATE, Permission.CLUSTER_UPDATE);
        return ApiOperation.post(
                "/read-sources", access, request -> ApiOperation.onWorker(vertx, () -> read(request.bodyText())));
    }

    /// The reader of settings would strip the text, and so shift its lines.
    private static ApiResponse read(String body) {
        var violations = new RuleViolationCollector();
        try {
            if (Json.decodeValue(body) instanceof JsonObject json
                    && json.size() == 1
                    && json.getValue("text") instanceof String text) {
                var sources = IpRange.distinct(SourceListReader.read(text, IpRangeListReader.COUNT_MAX));
                return JsonResponse.ok(
                        new Sources(sources.stream().map(IpRange::text).toList()));
            }
            violations.addAt("text", RuleViolation.Code.MISSING, "missing (expected: a text, and no other key)");
        } catch (DecodeException _) {
            violations.add("", RuleViolation.Code.NOT_JSON, "no JSON (expected: an object with text)");
        } catch (IllegalArgumentException mistake) {
            violations.addAt("text", RuleViolation.Code.INVALID_VALUE, String.valueOf(mistake.getMessage()));
        }
        return ChangeResponseMapper.toProblem(new ChangeResult.Rejected<>(violations.errors()));
    }
}
