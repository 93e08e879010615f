package dev.usher.gateway.data.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsPartialSuccess;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceResponse;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;

/// A store for logs by OTLP/HTTP, built on the official classes. *Thread-safe.*
public final class OtlpLogReceiver implements AutoCloseable {
    final List<Stored> stored = Collections.synchronizedList(new ArrayList<>());

    final Set<InetSocketAddress> connections = ConcurrentHashMap.newKeySet();

    /// The path and the headers of the last request.
    volatile String lastHead = "";

    /// Gets the texts of an export, and gives the status.
    public volatile ToIntFunction<List<String>> status = _ -> 200;

    volatile int rejectedRecords;
    volatile boolean asksToLogIn;

    private final HttpServer server;

    /// @param tenant the header `X-Scope-OrgID` of the record's request, or else its query, or `none`
    record Stored(Map<String, String> resource, String text, long nanos, String tenant) {}

    public OtlpLogReceiver() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 50);
        server.createContext("/", exchange -> {
            lastHead = exchange.getRequestURI() + " " + exchange.getRequestHeaders();
            connections.add(exchange.getRemoteAddress());
            var body = exchange.getRequestBody();
            var query = Objects.toString(exchange.getRequestURI().getRawQuery(), "none");
            var records = read(
                    exchange.getRequestHeaders().containsKey("content-encoding") ? new GZIPInputStream(body) : body,
                    Objects.toString(exchange.getRequestHeaders().getFirst("X-Scope-OrgID"), query));
            int code = status.applyAsInt(records.stream().map(Stored::text).toList());
            if (asksToLogIn) {
                exchange.getResponseHeaders().add("content-type", "text/html; charset=utf-8");
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write("<p>Log in".getBytes(UTF_8));
                exchange.close();
                return;
            }
            stored.addAll(code == 200 ? records : List.of());
            var success = ExportLogsServiceResponse.newBuilder()
                    .setPartialSuccess(ExportLogsPartialSuccess.newBuilder()
                            .setRejectedLogRecords(rejectedRecords)
                            .setErrorMessage("too old"));
            var answer = code == 200 ? success.build().toByteArray() : "not now".getBytes(UTF_8);
            exchange.sendResponseHeaders(code, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        server.start();
    }

    private static List<Stored> read(InputStream body, String tenant) throws IOException {
        var records = new ArrayList<Stored>();
        for (var device : ExportLogsServiceRequest.parseFrom(body).getResourceLogsList()) {
            var resource = device.getResource().getAttributesList().stream()
                    .collect(Collectors.toMap(
                            KeyValue::getKey, each -> each.getValue().getStringValue()));
            device.getScopeLogs(0)
                    .getLogRecordsList()
                    .forEach(each -> records.add(
                            new Stored(resource, each.getBody().getStringValue(), each.getTimeUnixNano(), tenant)));
        }
        return records;
    }

    public int port() {
        return server.getAddress().getPort();
    }

    public List<String> texts() {
        return List.copyOf(stored).stream().map(Stored::text).toList();
    }

    /// Returns the tenant and the text of each record, with a space between them.
    public List<String> tenantsAndTexts() {
        return List.copyOf(stored).stream()
                .map(each -> each.tenant + " " + each.text)
                .toList();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
