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
import io.vertx.core.VerticleBase;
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
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The verticle that sidecars connect to: gRPC over HTTP/2 and TLS, with client certificates of the estate's own
/// authority.
///
/// *Thread-safe* once it is deployed: all state belongs to its event loop.
public final class ControlChannelServer extends VerticleBase {

    /// Size limit of one message.
    public static final int MESSAGE_BYTES_MAX = 1024 * 1024;

    /// How long an order of a rollout stays valid. It is short, as the coordinator repeats an order for as long as
    /// it is still right.
    private static final Duration UPDATE_VALIDITY = Duration.ofSeconds(3);

    private static final int CONNECTIONS_WITH_CERTIFICATE_MAX = 2_048;
    private static final int CONNECTIONS_WITHOUT_CERTIFICATE_MAX = 512;

    private static final ServiceName CONTROL = ServiceName.create("usher", "Control");
    private static final ServiceMethod<EnrolRequest, EnrolReply> ENROL =
            method("Enrol", EnrolRequest.getDefaultInstance());
    private static final ServiceMethod<FromSidecar, FromGateway> CONNECT =
            method("Connect", FromSidecar.getDefaultInstance());

    private final ControlChannelDependencies dependencies;
    private final DeclaredClusterAssigner declaredClusters;
    private final ControlChannelSettings settings;
    private final int streamsMax;
    private final Executor eventLoop = task -> context.runOnContext(_ -> task.run());
    private volatile @Nullable Running running;

    /// What [#start] has created.
    private record Running(
            ControlStreamHandler streamHandler, ControlHttpServer httpServer, Timers.ScheduledTask tick) {}

    public ControlChannelServer(ControlChannelSettings settings, ControlChannelDependencies dependencies) {
        this(settings, dependencies, ControlConcurrencyLimit.STREAMS_MAX);
    }

    /// Creates a server that allows at most `streamsMax` open control streams.
    ControlChannelServer(ControlChannelSettings settings, ControlChannelDependencies dependencies, int streamsMax) {
        this.settings = settings;
        this.dependencies = dependencies;
        this.streamsMax = streamsMax;
        this.declaredClusters = new DeclaredClusterAssigner(dependencies.authority());
    }

    /// Has the store assign the sidecars to their clusters, and then listens. Fails with an IOException that names what
    /// cannot be used.
    @Override
    public Future<?> start() {
        return vertx.executeBlocking(this::newStreamHandler)
                .map(Objects::requireNonNull)
                .compose(this::serve)
                .onSuccess(started -> running = started);
    }

    /// Ends all streams with a Goodbye and closes the server.
    @Override
    public Future<?> stop() {
        running().tick.cancel();
        streamHandler().close();
        return running().httpServer.shutdown();
    }

    private ControlStreamHandler newStreamHandler() throws IOException, GeneralSecurityException {
        var configurations = SidecarConfigurations.assignAndBuild(
                dependencies.authority(),
                declaredClusters,
                dependencies.servedClusters().get());
        return new ControlStreamHandler(vertx, eventLoop, dependencies, configurations, streamsMax);
    }

    private Future<Running> serve(ControlStreamHandler streams) {
        return vertx.executeBlocking(() -> grpcServer(streams))
                .map(Objects::requireNonNull)
                .compose(this::listen)
                .map(httpServer -> onListening(streams, httpServer));
    }

    private GrpcServer grpcServer(ControlStreamHandler streamHandler) {
        var authority = dependencies.authority();
        var enrolmentHandler =
                new EnrolmentHandler(vertx, authority, streamHandler::configurations, dependencies.ticker());
        var options = new GrpcServerOptions()
                .setMaxMessageSize(MESSAGE_BYTES_MAX)
                .removeEnabledProtocol(GrpcProtocol.WEB)
                .removeEnabledProtocol(GrpcProtocol.WEB_TEXT);
        return GrpcServer.server(vertx, options)
                .callHandler(ENROL, enrolmentHandler::handle)
                .callHandler(CONNECT, streamHandler::handle);
    }

    private Future<ControlHttpServer> listen(GrpcServer grpc) {
        var credentials = new ControlHttpServer.Credentials(
                dependencies.certificate(),
                Buffer.buffer(dependencies.authority().authorityPem()));
        var address = settings.address().toString();
        return ControlHttpServer.open(
                        vertx,
                        settings,
                        credentials,
                        CONNECTIONS_WITH_CERTIFICATE_MAX,
                        CONNECTIONS_WITHOUT_CERTIFICATE_MAX,
                        grpc)
                .recover(problem -> Future.failedFuture(new IOException(
                        "control: " + BindFailure.describe(address, "control.address", problem), problem)));
    }

    private Running onListening(ControlStreamHandler streams, ControlHttpServer httpServer) {
        dependencies.clusterStates().channelOpened();
        streams.configurations().targetRevisions().forEach(dependencies.clusterStates()::setTargetRevision);
        var timers = Timers.on(((ContextInternal) context).nettyEventLoop());
        return new Running(streams, httpServer, timers.every(ControlStreamHandler.CHECK_INTERVAL, streams::tick));
    }

    private Running running() {
        return Objects.requireNonNull(running, "not deployed");
    }

    ControlStreamHandler streamHandler() {
        return running().streamHandler;
    }

    private static <Q extends Message, R extends Message> ServiceMethod<Q, R> method(String name, Q request) {
        return ServiceMethod.server(CONTROL, name, GrpcMessageEncoder.encoder(), GrpcMessageDecoder.decoder(request));
    }

    /// Returns the server's key and certificate chain, which sidecars verify.
    public CertifiedKey certificate() {
        return dependencies.certificate().get();
    }

    public int port() {
        return running().httpServer.port();
    }

    /// Uses the current certificate for new connections; open streams stay. Blocks.
    ///
    /// @throws IOException when the new certificate is not in use
    public void reloadCertificate() throws IOException {
        running().httpServer.reloadCertificate();
    }

    /// Replaces the clusters whose sidecars may connect, and sends changed configurations to the managed
    /// ones. Blocks. Must not be called concurrently.
    public void updateServedClusters(ServedClusters served) throws IOException, GeneralSecurityException {
        var next = SidecarConfigurations.assignAndBuild(dependencies.authority(), declaredClusters, served);
        next.targetRevisions().forEach(dependencies.clusterStates()::setTargetRevision);
        eventLoop.execute(() -> streamHandler().updateConfigurations(next));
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
        return onEventLoop(() -> streamHandler().sendDirective(director, action, validity));
    }

    /// Sends an order of a rollout to the sidecar of `director`, if it is connected. The directive keeps its id,
    /// and the estate, epoch and term of the coordinator's lease, whatever sidecars report.
    public CompletionStage<DirectiveResult> sendUpdate(DirectorName director, Directive directive) {
        return onEventLoop(() -> streamHandler().sendUnchanged(director, directive, UPDATE_VALIDITY));
    }

    private CompletionStage<DirectiveResult> onEventLoop(Supplier<CompletionStage<DirectiveResult>> send) {
        var result = new CompletableFuture<DirectiveResult>();
        eventLoop.execute(() -> send.get().thenAccept(result::complete));
        return result;
    }
}
