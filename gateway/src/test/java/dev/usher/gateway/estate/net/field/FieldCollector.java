package dev.usher.gateway.estate.net.field;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.usher.gateway.estate.net.field.FieldEvent.Kind;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The process of a Director that takes Agents' traffic and OTLP. It prints each message before it answers.
/// Its arguments are its machine's folder, its [Defect], and the status for OTLP beyond the [FieldRequestLimit].
/// The file `faults` in that folder tells it how to behave.
/// Once the file `stop` names a graceful stop, it finishes its work, and then prints "finished".
final class FieldCollector {
    static final int AGENTS_PORT = 8080;
    static final int OTLP_PORT = 4318;

    private static final int TICK_MILLIS = 200;

    /// Nothing is on its way after so long without work, so a request that fails is never the collector's fault.
    private static final int IDLE_MILLIS = 3000;

    /// A gateway that is cut off cannot close its WebSockets.
    private static final int STOP_MILLIS_MAX = 30_000;

    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final Defect defect;
    private final int limitStatus;
    private final Map<String, FieldRequestLimit> limitsByClient = new HashMap<>();
    private final Set<HttpConnection> http2Connections = new HashSet<>();
    private final FieldIdleConnections idleConnections = new FieldIdleConnections();
    private final FieldOverload.Limit agentsLimit = new FieldOverload.Limit();
    private JsonObject faults = new JsonObject();
    private String stop = "";
    private int inFlight;
    private int idleMillis;
    private int stopMillis;

    enum Defect {
        NONE,
        FAILS_CHECK,
        ANSWERS_500,
        NEVER_ANSWERS,
        NO_SYSLOG_PORT
    }

    private FieldCollector(Defect defect, int limitStatus) {
        this.defect = defect;
        this.limitStatus = limitStatus;
    }

    public static void main(String[] arguments) {
        new FieldCollector(Defect.valueOf(arguments[1]), Integer.parseInt(arguments[2])).start(arguments[0]);
    }

    private void start(String folder) {
        vertx.runOnContext(_ -> tick(folder));
        vertx.createHttpServer()
                .requestHandler(this::onRequest)
                .listen(OTLP_PORT)
                .await();

        vertx.createHttpServer()
                .requestHandler(this::onRequest)
                .webSocketHandler(this::onWebSocket)
                .listen(AGENTS_PORT)
                .await();
        System.out.println("listening");
    }

    /// Time is counted in ticks, so that it stands still while the process is paused.
    private void tick(String folder) {
        vertx.setTimer(TICK_MILLIS, _ -> tick(folder));
        faults = vertx.fileSystem().readFileBlocking(folder + "/faults").toJsonObject();
        stop = vertx.fileSystem().readFileBlocking(folder + "/stop").toString();
        idleConnections.tick(TICK_MILLIS, stop.isEmpty() && faults.containsKey(Kind.SHORT_IDLE_TIME.name()));
        if (stop.isEmpty()) {
            return;
        }
        if (stopsBy(Kind.STOP_CLOSING_PORTS)) {
            List.copyOf(http2Connections).forEach(connection -> connection.shutdown());
            http2Connections.clear();
        }
        stopMillis += TICK_MILLIS;
        idleMillis = inFlight > 0 ? 0 : idleMillis + TICK_MILLIS;
        if (idleMillis == IDLE_MILLIS || stopMillis == STOP_MILLIS_MAX) {
            System.out.println("finished");
        }
    }

    private boolean stopsBy(Kind kind) {
        return stop.equals(kind.name());
    }

    private void onWebSocket(ServerWebSocket socket) {
        inFlight++;
        idleConnections.onUse(socket.remoteAddress());
        socket.textMessageHandler(text -> print("stored", List.of(text))).closeHandler(_ -> inFlight--);
    }

    private void onRequest(HttpServerRequest request) {
        closeConnectionWithPort(request);
        idleConnections.onRequest(request);
        if ("/health".equals(request.path())) {
            request.response()
                    .setStatusCode(defect == Defect.FAILS_CHECK || stopsBy(Kind.STOP_FAILING_CHECK) ? 503 : 200)
                    .end();
        } else if (exceedsLimit(request)) {
            // Its messages are not printed, so that this refusal excuses nothing.
            System.out.println("limited");
            request.response().setStatusCode(limitStatus).end();
        } else {
            request.body().onSuccess(body -> onBody(request, body.toString(ISO_8859_1)));
        }
    }

    private boolean exceedsLimit(HttpServerRequest request) {
        return request.localAddress().port() == OTLP_PORT
                && !limitsByClient
                        .computeIfAbsent(request.remoteAddress().hostAddress(), _ -> new FieldRequestLimit())
                        .admits(FieldClock.now());
    }

    private void closeConnectionWithPort(HttpServerRequest request) {
        var connection = request.connection();
        if (request.version() != HttpVersion.HTTP_2) {
            request.response().headersEndHandler(_ -> {
                if (stopsBy(Kind.STOP_CLOSING_PORTS)) {
                    request.response().putHeader("connection", "close");
                }
            });
        } else if (http2Connections.add(connection)) {
            connection.closeHandler(_ -> http2Connections.remove(connection));
        }
    }

    private void onBody(HttpServerRequest request, String body) {
        var messages = FieldMessage.TEXT
                .matcher(body)
                .results()
                .map(MatchResult::group)
                .toList();
        boolean hasRoom =
                request.localAddress().port() != AGENTS_PORT || agentsLimit.admits(intervalMillis(), FieldClock.now());
        int status = hasRoom ? status(body) : 503;
        // As a collector with two exporters does, of which one is full.
        boolean storesAnyway = status == 503 && faults.containsKey(Kind.DIRECTOR_FULL.name());
        print(status == 200 ? "stored" : storesAnyway ? "stored refused" : "refused", messages);
        if (defect != Defect.NEVER_ANSWERS) {
            inFlight++;
            idleMillis = 0;
            vertx.setTimer(delayMillis(request), _ -> {
                inFlight--;
                answer(request, status);
            });
        }
    }

    /// The time between two requests of Agents that it accepts, or 0 while it is not full.
    private int intervalMillis() {
        return faults.getInteger(Kind.ALL_DIRECTORS_FULL.name(), faults.getInteger(Kind.TENANT_FLOOD.name(), 0));
    }

    private int delayMillis(HttpServerRequest request) {
        var causes = request.localAddress().port() == AGENTS_PORT
                ? Stream.of(Kind.DIRECTOR_SLOW, Kind.STOP_CLOSING_PORTS, Kind.STOP_FAILING_CHECK, Kind.ROLLOUT_RUN)
                : Stream.of(Kind.DIRECTOR_SLOW);
        return causes.mapToInt(kind -> faults.getInteger(kind.name(), 1)).max().orElseThrow();
    }

    private int status(String body) {
        if (defect == Defect.ANSWERS_500 || defect == Defect.NEVER_ANSWERS) {
            return 500;
        }
        int otherwise =
                body.contains(FieldMessage.SUSPECT_TEXT) ? faults.getInteger(Kind.LINES_REFUSED.name(), 200) : 200;
        return faults.getInteger(Kind.DIRECTOR_FULL.name(), otherwise);
    }

    private static void answer(HttpServerRequest request, int status) {
        if (status == 503 && request.uri().startsWith("/opentelemetry")) {
            request.response()
                    .putHeader("content-type", "application/grpc")
                    .putHeader("grpc-status", "14")
                    .end();
        } else if ("application/grpc".equals(request.getHeader("content-type"))) {
            request.response()
                    .putHeader("content-type", "application/grpc")
                    .putTrailer("grpc-status", status == 200 ? "0" : status == 500 ? "13" : "14")
                    .end(Buffer.buffer(new byte[5]));
        } else {
            request.response().setStatusCode(status).end();
        }
    }

    private static void print(String fate, List<String> messages) {
        System.out.print(messages.stream()
                .map(text -> fate + " " + text.substring(0, text.indexOf('=')) + "=;\n")
                .collect(Collectors.joining()));
    }
}
