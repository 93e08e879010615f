package dev.usher.interop;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.stub.StreamObserver;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceResponse;
import io.opentelemetry.proto.collector.logs.v1.LogsServiceGrpc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// Main class of a Director that receives log records by OTLP/gRPC and OTLP/HTTP until it is killed.
///
/// It writes the attribute `id` of each record to a file, as 4 bytes, before it answers. So what it acknowledged is
/// known
/// even after SIGKILL.
final class OtlpCollector extends LogsServiceGrpc.LogsServiceImplBase {

    /// A request of this scope is also kept whole, in a file of this name that all collectors share.
    static final String KEPT = "kept";

    /// A request of this scope is refused as invalid, with this message.
    static final String REFUSED = "refused";

    private final Path keptFile;
    private final FileChannel file;

    private OtlpCollector(Path file) throws IOException {
        this.keptFile = file.resolveSibling(KEPT);
        this.file = FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.APPEND);
    }

    /// @param arguments the port for gRPC, the port for HTTP, and a file that does not exist yet
    public static void main(String[] arguments) throws IOException, InterruptedException {
        var collector = new OtlpCollector(Path.of(arguments[2]));
        var http = HttpServer.create(address(arguments[1]), 0);
        http.createContext("/v1/logs", collector::answerHttp);
        http.start();
        NettyServerBuilder.forAddress(address(arguments[0]))
                // So a response is written at once: an exporter does not repeat a request whose response breaks off.
                .directExecutor()
                .addService(new HealthStatusManager().getHealthService())
                .addService(collector)
                .build()
                .start()
                .awaitTermination();
    }

    private static InetSocketAddress address(String port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(port));
    }

    @Override
    public void export(ExportLogsServiceRequest request, StreamObserver<ExportLogsServiceResponse> response) {
        if (hasScope(request, REFUSED)) {
            response.onError(Status.INVALID_ARGUMENT.withDescription(REFUSED).asException());
            return;
        }
        save(request);
        response.onNext(ExportLogsServiceResponse.getDefaultInstance());
        response.onCompleted();
    }

    private void answerHttp(HttpExchange exchange) throws IOException {
        try (exchange) {
            var request = ExportLogsServiceRequest.parseFrom(exchange.getRequestBody());
            exchange.getResponseHeaders().set("Content-Type", "application/x-protobuf");
            if (hasScope(request, REFUSED)) {
                var status =
                        com.google.rpc.Status.newBuilder().setMessage(REFUSED).build();
                exchange.sendResponseHeaders(400, status.getSerializedSize());
                status.writeTo(exchange.getResponseBody());
                return;
            }
            save(request);
            // Without a body, which is an empty ExportLogsServiceResponse.
            exchange.sendResponseHeaders(200, -1);
        }
    }

    private static boolean hasScope(ExportLogsServiceRequest request, String name) {
        return request.getResourceLogsCount() > 0
                && request.getResourceLogs(0)
                        .getScopeLogs(0)
                        .getScope()
                        .getName()
                        .equals(name);
    }

    private synchronized void save(ExportLogsServiceRequest request) {
        var ids = request.getResourceLogsList().stream()
                .flatMap(resource -> resource.getScopeLogsList().stream())
                .flatMap(scope -> scope.getLogRecordsList().stream())
                .mapToInt(log -> (int) log.getAttributes(0).getValue().getIntValue())
                .toArray();
        var bytes = ByteBuffer.allocate(Integer.BYTES * ids.length);
        bytes.asIntBuffer().put(ids);
        try {
            if (hasScope(request, KEPT)) {
                Files.write(keptFile, request.toByteArray(), StandardOpenOption.APPEND);
            }
            while (bytes.hasRemaining()) {
                file.write(bytes);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
