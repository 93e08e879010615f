package dev.usher.gateway.control.api.resource.device;

import dev.usher.foundation.text.TextDecoder;
import dev.usher.gateway.control.api.operation.ApiOperation;
import dev.usher.gateway.control.api.operation.OperationAccessRule;
import dev.usher.gateway.control.api.operation.TextReading;
import dev.usher.gateway.control.cluster.DeviceListReader;
import dev.usher.gateway.control.cluster.DeviceListReader.DeviceLine;
import dev.usher.gateway.core.model.Permission;
import io.vertx.core.Vertx;
import java.util.List;

/// API handler that parses a table of Devices for the console, so that the console needs no parser of its own.
/// *Thread-safe.*
public record DeviceTableApiHandler(Vertx vertx) {

    private static final int LINES_MAX = 50_000;
    private static final int MISTAKES_MAX = 100;

    private record LineMistake(int line, String detail) {}

    private record ReadTable(
            List<List<DeviceLine>> batches,
            List<String> ignoredColumns,
            List<LineMistake> mistakes,
            List<String> notes,
            List<String> warnings) {}

    public ApiOperation operation() {
        var access = OperationAccessRule.of(Permission.DEVICE_CREATE);
        return ApiOperation.post("/read-devices", access, TextReading.handler(vertx, DeviceTableApiHandler::read));
    }

    private static ReadTable read(String text) {
        TextDecoder.checkLines(text);
        long lines = text.lines().count();
        if (lines > LINES_MAX) {
            throw new IllegalArgumentException(lines + " lines (expected: at most " + LINES_MAX + ")");
        }
        var table = DeviceListReader.read(text);
        if (table.devices().isEmpty() && table.mistakes().isEmpty()) {
            throw new IllegalArgumentException(
                    table.notes().warnings().stream().findFirst().orElse("no rows (expected: at least one Device)"));
        }
        var mistakes = table.mistakes().entrySet().stream()
                .limit(MISTAKES_MAX)
                .map(each -> new LineMistake(each.getKey(), each.getValue()))
                .toList();
        return new ReadTable(
                table.batches(),
                List.copyOf(table.ignoredColumns()),
                mistakes,
                table.notes().notes(),
                table.notes().warnings());
    }
}
