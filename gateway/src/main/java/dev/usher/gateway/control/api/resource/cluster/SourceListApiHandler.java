package dev.usher.gateway.control.api.resource.cluster;

import dev.usher.gateway.control.api.operation.ApiOperation;
import dev.usher.gateway.control.api.operation.OperationAccessRule;
import dev.usher.gateway.control.api.operation.TextReading;
import dev.usher.gateway.core.config.shared.IpRangeListReader;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.net.IpRange;
import dev.usher.gateway.core.net.SourceListReader;
import io.vertx.core.Vertx;
import java.util.List;

/// API handler that parses a list of source addresses which was pasted into the console, so that the console
/// needs no parser of its own. *Thread-safe.*
public record SourceListApiHandler(Vertx vertx) {

    private static final String LIST = "list";

    private record Sources(List<String> sources, List<String> notes, List<String> warnings) {}

    public ApiOperation operation() {
        var access = OperationAccessRule.of(Permission.CLUSTER_CREATE, Permission.CLUSTER_UPDATE);
        return ApiOperation.post("/read-sources", access, request -> {
                    boolean allowList = request.isChosen(LIST, "allow", "deny");
                    return TextReading.handler(vertx, text -> read(text, allowList))
                            .handle(request);
                })
                .withQuery(LIST);
    }

    private static Sources read(String text, boolean allowList) {
        var reading = SourceListReader.read(text, IpRangeListReader.COUNT_MAX, allowList);
        return new Sources(
                IpRange.distinct(reading.sources()).stream().map(IpRange::text).toList(),
                reading.notes().notes(),
                reading.notes().warnings());
    }
}
