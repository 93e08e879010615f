package dev.usher.interop;

import com.google.protobuf.ByteString;
import dev.usher.foundation.time.Eventually;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.grpc.testing.integration.Messages.Payload;
import io.grpc.testing.integration.Messages.ResponseParameters;
import io.grpc.testing.integration.Messages.SimpleRequest;
import io.grpc.testing.integration.Messages.StreamingOutputCallRequest;
import io.grpc.testing.integration.Messages.StreamingOutputCallResponse;
import io.grpc.testing.integration.TestServiceGrpc;
import io.grpc.testing.integration.TestServiceGrpc.TestServiceBlockingStub;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Makes gRPC calls until it is closed: callers, each with its own connection and at most one unary call in flight, and
/// a bidirectional stream that is opened again whenever it ends. *Thread-safe.*
final class GrpcLoad implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int PAUSE_MILLIS = 2;
    private static final SimpleRequest REQUEST = SimpleRequest.newBuilder()
            .setResponseSize(1_000)
            .setPayload(Payload.newBuilder().setBody(ByteString.copyFrom(new byte[1_000])))
            .build();
    private static final StreamingOutputCallRequest PING = StreamingOutputCallRequest.newBuilder()
            .addResponseParameters(ResponseParameters.newBuilder().setSize(100).setIntervalUs(PAUSE_MILLIS * 1_000))
            .build();

    /// An unsuccessful unary call. A phase is even while all is well, and odd from just before a kill until its effects
    /// are over.
    record FailedCall(int caller, int phaseAtStart, int phaseAtEnd, Status status) {

        boolean duringKill() {
            return phaseAtStart < phaseAtEnd || phaseAtEnd % 2 == 1;
        }

        /// The number of the kill, from 1.
        int kill() {
            return (phaseAtEnd + 1) / 2;
        }
    }

    private final List<ManagedChannel> channels = new ArrayList<>();
    private final List<AtomicLong> successfulCalls = new ArrayList<>();
    private final Queue<FailedCall> failedCalls = new ConcurrentLinkedQueue<>();
    private final Queue<Status> endedStreams = new ConcurrentLinkedQueue<>();
    private final AtomicLong pings = new AtomicLong();
    private final ScheduledExecutorService executor;
    private final AtomicInteger phase = new AtomicInteger();
    private volatile boolean closing;

    GrpcLoad(int port, int callers) {
        executor = Executors.newScheduledThreadPool(callers);
        for (int i = 0; i < callers; i++) {
            int caller = i;
            successfulCalls.add(new AtomicLong());
            var stub = TestServiceGrpc.newBlockingStub(connect(port));
            executor.scheduleWithFixedDelay(() -> call(caller, stub), 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        }
        openStream(TestServiceGrpc.newStub(connect(port)));
    }

    private ManagedChannel connect(int port) {
        var channel = NettyChannelBuilder.forAddress("127.0.0.1", port)
                .usePlaintext()
                .disableRetry()
                .build();
        channels.add(channel);
        return channel;
    }

    private void call(int caller, TestServiceBlockingStub stub) {
        int phaseAtStart = phase.get();
        try {
            stub.withDeadlineAfter(LIMIT).unaryCall(REQUEST);
            successfulCalls.get(caller).incrementAndGet();
        } catch (StatusRuntimeException e) {
            failedCalls.add(new FailedCall(caller, phaseAtStart, phase.get(), e.getStatus()));
        }
    }

    private void openStream(TestServiceGrpc.TestServiceStub stub) {
        stub.fullDuplexCall(new ClientResponseObserver<StreamingOutputCallRequest, StreamingOutputCallResponse>() {
                    private @Nullable ClientCallStreamObserver<StreamingOutputCallRequest> requests;

                    @Override
                    public void beforeStart(ClientCallStreamObserver<StreamingOutputCallRequest> observer) {
                        requests = observer;
                    }

                    @Override
                    public void onNext(StreamingOutputCallResponse pong) {
                        pings.incrementAndGet();
                        Objects.requireNonNull(requests).onNext(PING);
                    }

                    @Override
                    public void onError(Throwable error) {
                        onEnd(Status.fromThrowable(error));
                    }

                    @Override
                    public void onCompleted() {
                        onEnd(Status.OK);
                    }

                    private void onEnd(Status status) {
                        if (!closing) {
                            endedStreams.add(status);
                            executor.schedule(() -> openStream(stub), PAUSE_MILLIS, TimeUnit.MILLISECONDS);
                        }
                    }
                })
                .onNext(PING);
    }

    /// Runs `kill`, which kills a Director, and waits until its effects on calls are over.
    void whileKilling(Runnable kill) {
        phase.incrementAndGet();
        kill.run();
        awaitProgress();
        phase.incrementAndGet();
    }

    /// Waits until each caller has made two more successful calls, and the stream has answered twice.
    void awaitProgress() {
        var before = successfulCalls.stream().map(AtomicLong::get).toList();
        long pingsBefore = pings.get();
        Eventually.holds("all callers and the stream go on", LIMIT, () -> {
            for (int caller = 0; caller < before.size(); caller++) {
                if (successfulCalls.get(caller).get() < before.get(caller) + 2) {
                    return false;
                }
            }
            return pings.get() >= pingsBefore + 2;
        });
    }

    long successfulCalls() {
        return successfulCalls.stream().mapToLong(AtomicLong::get).sum();
    }

    List<FailedCall> failedCalls() {
        return List.copyOf(failedCalls);
    }

    /// How each stream ended, except the last one.
    List<Status> endedStreams() {
        return List.copyOf(endedStreams);
    }

    long pings() {
        return pings.get();
    }

    /// Waits for the unary calls in flight and ends the stream.
    @Override
    public void close() {
        closing = true;
        executor.close();
        channels.forEach(ManagedChannel::shutdownNow);
    }
}
