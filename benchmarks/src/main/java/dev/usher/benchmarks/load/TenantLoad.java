package dev.usher.benchmarks.load;

import dev.usher.foundation.time.Ticker;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.PoolOptions;
import java.util.List;
import java.util.Random;

/// Sends the OTLP exports of one tenant at random times, each to a port that is drawn from a given list.
/// *Thread-safe:* synchronised.
public final class TenantLoad {
    /// The protobuf tags of the nested fields that lead from an export of logs to the text of its only record.
    private static final int[] TAGS_TO_TEXT = {0x0a, 0x12, 0x12, 0x2a, 0x0a};

    /// The most requests that may wait for a free connection. A further request is counted as unsent, which
    /// happens only on a slow machine.
    private static final int WAITING_MAX = 500;

    private static final int CONNECTIONS_MAX = 128;

    private static final int REPEATS_MAX = 3;
    private static final String GRPC_PATH = "/opentelemetry.proto.collector.logs.v1.LogsService/Export";

    /// How the tenant's Agents behave.
    ///
    /// @param bodyBytes the mean size of a body
    /// @param unequal whether the size of each body is random, from a tenth to 1.9 times the mean
    /// @param repeats whether a refused request is sent again after 1 to 3 seconds, up to three times
    public record Habits(boolean grpc, int bodyBytes, boolean unequal, boolean repeats) {}

    /// The counts of a tenant's requests so far. Each repetition of a request counts again.
    ///
    /// @param answered the number of requests that have ended, with a response or with a failure
    /// @param refused how many of the answered requests were not accepted
    /// @param unsent the number of requests that got no connection, which are not among the answered ones
    public record Counts(long answered, long refused, long unsent) {}

    private enum Answer {
        TAKEN,
        HELD_BACK,
        REFUSED
    }

    private final Vertx vertx;
    private final HttpClient client;
    private final String name;
    private final String token;
    private final List<Integer> ports;
    private final Habits habits;
    private final Random random;
    private double perSecond;
    private long dueNanos;
    private long heldNanos = Ticker.system().nanos();
    private long refusedNanos = heldNanos;
    private String path;
    private Counts counts = new Counts(0, 0, 0);

    /// Creates a load with the rate 0. While its rate is 0, the load neither sends nor repeats requests.
    public TenantLoad(Vertx vertx, String name, String token, List<Integer> ports, Habits habits) {
        this.vertx = vertx;
        this.name = name;
        this.token = token;
        this.ports = ports;
        this.habits = habits;
        this.path = habits.grpc ? GRPC_PATH : "/v1/logs";
        this.random = new Random(token.hashCode());
        var options = new HttpClientOptions()
                .setProtocolVersion(habits.grpc ? HttpVersion.HTTP_2 : HttpVersion.HTTP_1_1)
                .setHttp2ClearTextUpgrade(false)
                .setHttp2MultiplexingLimit(1);
        this.client = vertx.createHttpClient(
                options,
                new PoolOptions()
                        .setHttp1MaxSize(CONNECTIONS_MAX)
                        .setHttp2MaxSize(CONNECTIONS_MAX)
                        .setMaxWaitQueueSize(WAITING_MAX));
        vertx.setPeriodic(5, _ -> sendDue());
    }

    public String name() {
        return name;
    }

    public synchronized void setRate(double requestsPerSecond) {
        perSecond = requestsPerSecond;
        dueNanos = Ticker.system().nanos();
    }

    /// Lets a load by HTTP send its exports to the path of traces.
    public synchronized void sendTraces() {
        path = "/v1/traces";
    }

    /// Returns the ticker's time at which a refusal other than one for the tenant's share last arrived. If none
    /// has, returns the time at which this load was created.
    public synchronized long lastRefusedNanos() {
        return refusedNanos;
    }

    public synchronized Counts counts() {
        return counts;
    }

    /// Returns the ticker's time at which a request was last held back for its tenant's share. If none
    /// was, returns the time at which this load was created.
    public synchronized long lastHeldNanos() {
        return heldNanos;
    }

    private synchronized void sendDue() {
        long nowNanos = Ticker.system().nanos();
        while (perSecond > 0 && nowNanos - dueNanos >= 0) {
            dueNanos += (long) (1e9 * random.nextExponential() / perSecond);
            int mean = habits.bodyBytes;
            int bytes = habits.unequal ? random.nextInt(mean / 10, 19 * mean / 10) : mean;
            send(bytes, habits.repeats ? REPEATS_MAX : 0);
        }
    }

    private synchronized void send(int bytes, int repeatsLeft) {
        if (perSecond == 0) {
            return;
        }
        int port = ports.get(random.nextInt(ports.size()));
        client.request(HttpMethod.POST, port, "127.0.0.1", path)
                .compose(request -> request.putHeader("authorization", "Bearer " + token)
                        .putHeader("content-type", habits.grpc ? "application/grpc" : "application/x-protobuf")
                        .send(export(bytes))
                        .compose(this::read)
                        .otherwise(Answer.REFUSED))
                .onSuccess(answer -> onAnswer(answer, bytes, repeatsLeft))
                .onFailure(_ -> onUnsent());
    }

    private synchronized void onUnsent() {
        counts = new Counts(counts.answered, counts.refused, counts.unsent + 1);
    }

    /// Returns an export of `bytes` bytes with one log record that names the tenant. Each protobuf length is
    /// written in three bytes, whatever its value.
    private Buffer export(int bytes) {
        var body = Buffer.buffer(bytes);
        if (habits.grpc) {
            body.appendByte((byte) 0).appendInt(bytes - 5);
        }
        for (int tag : TAGS_TO_TEXT) {
            int length = bytes - body.length() - 4;
            body.appendBytes(
                    new byte[] {(byte) tag, (byte) (length | 0x80), (byte) (length >> 7 | 0x80), (byte) (length >> 14)
                    });
        }
        body.appendString("tenant=" + name + ";");
        return body.appendBytes(new byte[bytes - body.length()]);
    }

    private Future<Answer> read(HttpClientResponse response) {
        return response.body().map(_ -> {
            var grpcStatus = response.headers().contains("grpc-status")
                    ? response.getHeader("grpc-status")
                    : response.getTrailer("grpc-status");
            return switch (habits.grpc ? String.valueOf(grpcStatus) : Integer.toString(response.statusCode())) {
                case "0", "200" -> Answer.TAKEN;
                default -> response.headers().contains("proxy-status") ? Answer.HELD_BACK : Answer.REFUSED;
            };
        });
    }

    private synchronized void onAnswer(Answer answer, int bytes, int repeatsLeft) {
        boolean taken = answer == Answer.TAKEN;
        counts = new Counts(counts.answered + 1, counts.refused + (taken ? 0 : 1), counts.unsent);
        heldNanos = answer == Answer.HELD_BACK ? Ticker.system().nanos() : heldNanos;
        refusedNanos = answer == Answer.REFUSED ? Ticker.system().nanos() : refusedNanos;
        if (!taken && repeatsLeft > 0) {
            vertx.setTimer(1000L * random.nextInt(1, 4), _ -> send(bytes, repeatsLeft - 1));
        }
    }
}
