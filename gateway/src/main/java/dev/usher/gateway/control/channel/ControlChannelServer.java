package dev.usher.gateway.control.channel;

import com.google.protobuf.Message;
import dev.usher.foundation.address.BindFailure;
import dev.usher.foundation.crypto.CertifiedKey;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.config.process.ControlChannelSettings;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.membership.protocol.proto.Directive;
import dev.usher.membership.protocol.proto.EnrolReply;
import dev.usher.membership.protocol.proto.EnrolRequest;
import dev.usher.membership.protocol.proto.FromGateway;
import dev.usher.membership.protocol.proto.FromSidecar;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.ContextInternal;
import io.vertx.grpc.common.GrpcMessageDecoder;
import io.vertx.grpc.common.GrpcMessageEncoder;
import io.vertx.grpc.common.ServiceMethod;
import io.vertx.grpc.common.ServiceName;
import io.vertx.grpc.server.GrpcProtocol;
import io.vertx.grpc.server.GrpcServer;
import io.vertx.grpc.server.GrpcServerOptions;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Server that sidecars connect to: gRPC over HTTP/2 and TLS, with client certificates of the estate's own
/// authority.
///
/// It has its own event loop and two workers, so that many sidecars reconnecting at once do not slow the
/// data plane down. *Thread-safe:* all state belongs to that event loop.
public final class ControlChannelServer {

    /// Size limit of one message.
    public static final int MESSAGE_BYTES_MAX = 1024 * 1024;

    /// Short, as the coordinator repeats an order for as long as it is still right.
    private static final Duration UPDATE_VALIDITY = Duration.ofSeconds(3);

    private static final long STOP_MAX_SECONDS = 5;
    private static final int WORKERS = 2;

    private static final int CONNECTIONS_WITH_CERTIFICATE_MAX = 2_048;
    private static final int CONNECTIONS_WITHOUT_CERTIFICATE_MAX = 512;

    private static final ServiceName CONTROL = ServiceName.create("usher", "Control");
    private static final ServiceMethod<EnrolRequest, EnrolReply> ENROL =
            method("Enrol", EnrolRequest.getDefaultInstance());
    private static final ServiceMethod<FromSidecar, FromGateway> CONNECT =
            method("Connect", FromSidecar.getDefaultInstance());
    private static final ServiceMethod<FromSidecar, FromGateway> ATTEND =
            method("Attend", FromSidecar.getDefaultInstance());

    private final ControlChannelDependencies dependencies;
    private final DeclaredClusterAssigner declaredClusters;
    private final Vertx vertx;
    private final Executor eventLoop;
    final ControlStreamHandler streamHandler;
    private final ControlHttpServer httpServer;
    private final Timers.ScheduledTask tick;

    /// Binds the listener and returns once it accepts connections. Blocks.
    ///
    /// @throws IOException naming the address or file that cannot be used
    public ControlChannelServer(ControlChannelSettings settings, ControlChannelDependencies dependencies)
            throws IOException, GeneralSecurityException {
        this(settings, dependencies, ControlConcurrencyLimit.STREAMS_MAX);
    }

    /// @param streamsMax how many streams may be open at once
    ControlChannelServer(ControlChannelSettings settings, ControlChannelDependencies dependencies, int streamsMax)
            throws IOException, GeneralSecurityException {
        this.dependencies = dependencies;
        var authority = dependencies.authority();
        this.declaredClusters = new DeclaredClusterAssigner(authority);
        var configurations =
                SidecarConfigurations.assignAndBuild(authority, declaredClusters, dependencies.servedClusters());
        this.vertx = dependencies
                .vertxFactory()
                .apply(new VertxOptions()
                        .setPreferNativeTransport(true)
                        .setEventLoopPoolSize(1)
                        .setWorkerPoolSize(WORKERS)
                        .setInternalBlockingPoolSize(1));
        var context = vertx.getOrCreateContext();
        this.eventLoop = task -> context.runOnContext(_ -> task.run());
        this.streamHandler = new ControlStreamHandler(vertx, eventLoop, dependencies, configurations, streamsMax);
        var enrolmentHandler =
                new EnrolmentHandler(vertx, authority, streamHandler::configurations, dependencies.ticker());
        var options = new GrpcServerOptions()
                .setMaxMessageSize(MESSAGE_BYTES_MAX)
                .removeEnabledProtocol(GrpcProtocol.WEB)
                .removeEnabledProtocol(GrpcProtocol.WEB_TEXT);
        var grpc = GrpcServer.server(vertx, options)
                .callHandler(ENROL, enrolmentHandler::handle)
                .callHandler(CONNECT, call -> streamHandler.handle(call, /* firstRelease= */ false))
                .callHandler(ATTEND, call -> streamHandler.handle(call, /* firstRelease= */ true));
        try {
            this.httpServer = ControlHttpServer.open(
                    vertx,
                    settings,
                    new ControlHttpServer.Credentials(
                            dependencies.certificate(), Buffer.buffer(authority.authorityPem())),
                    CONNECTIONS_WITH_CERTIFICATE_MAX,
                    CONNECTIONS_WITHOUT_CERTIFICATE_MAX,
                    grpc);
            dependencies.clusterStates().channelOpened();
            configurations.targetRevisions().forEach(dependencies.clusterStates()::setTargetRevision);
            this.tick = Timers.on(((ContextInternal) context).nettyEventLoop())
                    .every(ControlStreamHandler.CHECK_INTERVAL, streamHandler::tick);
        } catch (Exception problem) { // Vert.x throws a failed bind without declaring it.
            vertx.close().await();
            throw new IOException(
                    "control: " + BindFailure.describe(settings.address().toString(), "control.address", problem),
                    problem);
        }
    }

    private static <Q extends Message, R extends Message> ServiceMethod<Q, R> method(String name, Q request) {
        return ServiceMethod.server(CONTROL, name, GrpcMessageEncoder.encoder(), GrpcMessageDecoder.decoder(request));
    }

    /// What sidecars verify.
    public CertifiedKey certificate() {
        return dependencies.certificate().get();
    }

    public int port() {
        return httpServer.port();
    }

    /// Uses the current certificate for new connections; open streams stay. Blocks.
    ///
    /// @throws IOException when the new certificate is not in use
    public void reloadCertificate() throws IOException {
        httpServer.reloadCertificate();
    }

    /// Replaces the clusters whose sidecars may connect, and sends changed configurations to the managed
    /// ones. Blocks. Must not be called concurrently.
    public void updateServedClusters(ServedClusters served) throws IOException, GeneralSecurityException {
        var next = SidecarConfigurations.assignAndBuild(dependencies.authority(), declaredClusters, served);
        next.targetRevisions().forEach(dependencies.clusterStates()::setTargetRevision);
        eventLoop.execute(() -> streamHandler.updateConfigurations(next));
    }

    /// Sends the sidecar of `director`, if it is connected, the directive to drain.
    public CompletionStage<DirectiveResult> sendDrain(DirectorName director) {
        return sendDirective(director, ControlStreamHandler.drainDirective(true), ControlStreamHandler.DRAIN_VALIDITY);
    }

    /// Sends the sidecar of `director`, if it is connected, the directive to end its drain.
    public CompletionStage<DirectiveResult> sendUndrain(DirectorName director) {
        return sendDirective(director, ControlStreamHandler.drainDirective(false), ControlStreamHandler.DRAIN_VALIDITY);
    }

    /// Sends a directive to the sidecar of `director`, if it is connected, and again on each new stream
    /// until it is answered or has expired.
    public CompletionStage<DirectiveResult> sendDirective(
            DirectorName director, Directive.Builder action, Duration validity) {
        return onEventLoop(() -> streamHandler.sendDirective(director, action, validity));
    }

    /// Sends an order of a rollout. Its id, estate, epoch and term are those of the lease, whatever sidecars report.
    public CompletionStage<DirectiveResult> sendUpdate(DirectorName director, Directive directive) {
        return onEventLoop(() -> streamHandler.sendUnchanged(director, directive, UPDATE_VALIDITY));
    }

    private CompletionStage<DirectiveResult> onEventLoop(Supplier<CompletionStage<DirectiveResult>> send) {
        var result = new CompletableFuture<DirectiveResult>();
        eventLoop.execute(() -> send.get().thenAccept(result::complete));
        return result;
    }

    /// Ends all streams with a Goodbye and closes the server. Blocks.
    public void stop() {
        tick.cancel();
        CompletableFuture.runAsync(streamHandler::close, eventLoop).join();
        await(httpServer.shutdown());
        await(vertx.close());
    }

    /// Waits for a limited time, so that closing cannot hold up the gateway's shutdown.
    private static void await(Future<Void> closed) {
        closed.toCompletionStage()
                .toCompletableFuture()
                .completeOnTimeout(null, STOP_MAX_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
