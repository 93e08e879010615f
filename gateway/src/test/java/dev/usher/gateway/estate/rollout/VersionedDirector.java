package dev.usher.gateway.estate.rollout;

import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.parsetools.RecordParser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/// A Director for HTTP/1.1, gRPC and WebSocket on one port, and for syslog on another:
/// `VersionedDirector FOLDER PORT VERSION SYSLOG_PORT`.
///
/// It appends each event's number to `events` before it acknowledges it. On SIGTERM it ends at once, so whatever
/// was not drained fails. The Directors of a cluster append to one file `lifecycle`, which so has the order of
/// their stops and of their first healthy answers.
public final class VersionedDirector {
    private static final int GRPC_PREFIX_BYTES = 5;

    private final Path folder;
    private final String name;
    private final String version;
    private final List<HttpServerRequest> held = new ArrayList<>();
    private boolean wasHealthy;

    private VersionedDirector(Path folder, String version) {
        this.folder = folder;
        this.name = folder.getFileName().toString();
        this.version = version;
    }

    public static void main(String[] arguments) throws IOException {
        var director = new VersionedDirector(Path.of(arguments[0]), arguments[2]);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            director.recordLifecycle("down");
            Runtime.getRuntime().halt(0);
        }));
        SyslogSequenceRecorder.start(director.folder, Integer.parseInt(arguments[3]));
        var options = new VertxOptions().setEventLoopPoolSize(1);
        options.getFileSystemOptions().setClassPathResolvingEnabled(false);
        Vertx.vertx(options)
                .createHttpServer()
                .requestHandler(director::serve)
                .listen(Integer.parseInt(arguments[1]), "127.0.0.1")
                .await();
    }

    private void serve(HttpServerRequest request) {
        switch (String.valueOf(request.path())) {
            case "/health" -> answerHealthCheck(request);
            case "/hold" -> hold(request);
            case "/events" ->
                request.body().onSuccess(body -> {
                    if (Files.exists(folder.resolve("refusing-" + version + "-404"))) {
                        request.response().setStatusCode(404);
                    } else if (Files.exists(folder.resolve("refusing-" + version + "-503"))) {
                        // With Retry-After, so that no ejection notices it.
                        request.response().setStatusCode(503).putHeader("Retry-After", "0");
                    } else {
                        recordEvent(body.toString());
                    }
                    request.response().end();
                });
            case "/socket" ->
                request.toWebSocket().onSuccess(socket -> {
                    socket.textMessageHandler(event -> {
                        recordEvent(event);
                        socket.writeTextMessage(event);
                    });
                });
            default -> serveGrpc(request);
        }
    }

    private void answerHealthCheck(HttpServerRequest request) {
        if (!Files.exists(folder.resolve("hold-requests"))) {
            held.forEach(waiting -> waiting.response().end());
            held.clear();
        }
        boolean healthy = !Files.exists(folder.resolve("unhealthy-" + version));
        if (healthy && !wasHealthy) {
            wasHealthy = true;
            recordLifecycle("up");
        }
        request.response().setStatusCode(healthy ? 200 : 503).end();
    }

    /// Begins a response that does not end while the file `hold-requests` exists, if the query names this Director.
    private void hold(HttpServerRequest request) {
        if (name.equals(request.query())) {
            held.add(request);
            request.response().setChunked(true).write("held");
        } else {
            request.response().setStatusCode(204).end();
        }
    }

    private void serveGrpc(HttpServerRequest request) {
        var response = request.response().putHeader("content-type", "application/grpc");
        request.handler(RecordParser.newFixed(GRPC_PREFIX_BYTES + Long.BYTES, message -> {
            recordEvent(Long.toString(message.getLong(GRPC_PREFIX_BYTES)));
            response.write(message);
        }));
        request.endHandler(_ -> response.putTrailer("grpc-status", "0").end());
    }

    private void recordEvent(String event) {
        append(folder.resolve("events"), event);
    }

    private void recordLifecycle(String change) {
        append(folder.resolveSibling("lifecycle"), String.join(" ", name, change, version));
    }

    private static void append(Path file, String line) {
        try {
            Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
