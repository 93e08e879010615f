package dev.usher.interop;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.usher.foundation.time.Ticker;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.stub.StreamObserver;
import io.opentelemetry.proto.collector.trace.v1.ExportTracePartialSuccess;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceResponse;
import io.opentelemetry.proto.collector.trace.v1.TraceServiceGrpc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.GZIPInputStream;

/// A Director that receives spans by OTLP/gRPC and OTLP/HTTP, in the test's JVM or as a process. It writes the entries
/// of [SpanLedger] to a file before it answers, so they outlast SIGKILL. *Thread-safe.*
final class TraceReceiver extends TraceServiceGrpc.TraceServiceImplBase implements AutoCloseable {
    private final FileChannel file;
    private final HttpServer http;
    private final Server grpc;
    private volatile boolean answering = true;
    private volatile ExportTraceServiceResponse answer = ExportTraceServiceResponse.getDefaultInstance();
    private volatile long lastSpansNanos;

    /// @param port for gRPC; the next one is for HTTP
    TraceReceiver(int port, Path path) throws IOException {
        file = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.APPEND);
        http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port + 1), 0);
        http.createContext("/v1/traces", this::answerHttp);
        http.start();
        grpc = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .addService(new HealthStatusManager().getHealthService())
                .addService(this)
                .build()
                .start();
    }

    /// After a line on its standard input, the process takes exports without answering them.
    ///
    /// @param arguments the port for gRPC, and a file that does not exist yet
    public static void main(String[] arguments) throws IOException {
        try (var receiver = new TraceReceiver(Integer.parseInt(arguments[0]), Path.of(arguments[1]))) {
            while (System.in.read() >= 0) {
                receiver.answering = false;
            }
        }
    }

    /// From now on, each answer says that one span was rejected.
    void rejectSpans() {
        answer = ExportTraceServiceResponse.newBuilder()
                .setPartialSuccess(ExportTracePartialSuccess.newBuilder()
                        .setRejectedSpans(1)
                        .setErrorMessage("too old"))
                .build();
    }

    long lastSpansNanos() {
        return lastSpansNanos;
    }

    @Override
    public void export(ExportTraceServiceRequest request, StreamObserver<ExportTraceServiceResponse> response) {
        if (save(request)) {
            response.onNext(answer);
            response.onCompleted();
        }
    }

    private void answerHttp(HttpExchange exchange) throws IOException {
        boolean gzip = "gzip".equals(exchange.getRequestHeaders().getFirst("Content-Encoding"));
        var request = gzip ? new GZIPInputStream(exchange.getRequestBody()) : exchange.getRequestBody();
        if (save(ExportTraceServiceRequest.parseFrom(request))) {
            try (exchange) {
                var body = answer.toByteArray();
                exchange.getResponseHeaders().set("Content-Type", "application/x-protobuf");
                exchange.sendResponseHeaders(200, body.length == 0 ? -1 : body.length);
                if (body.length > 0) {
                    exchange.getResponseBody().write(body);
                }
            }
        }
    }

    /// Returns whether the export is to be answered.
    private synchronized boolean save(ExportTraceServiceRequest request) {
        boolean acknowledged = answering;
        var entries = SpanLedger.entries(request, acknowledged);
        try {
            while (entries.hasRemaining()) {
                file.write(entries);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        lastSpansNanos = Ticker.system().nanos();
        return acknowledged;
    }

    @Override
    public void close() throws IOException {
        grpc.shutdownNow();
        http.stop(0);
        file.close();
    }
}
