package dev.usher.membership.channel;

import dev.usher.foundation.log.ProblemMemory;
import dev.usher.foundation.pem.Pem;
import dev.usher.foundation.time.Backoff;
import dev.usher.foundation.time.Timers.ScheduledTask;
import dev.usher.membership.channel.SidecarIdentityFile.StoredIdentity;
import dev.usher.membership.protocol.EnrolledKeys;
import dev.usher.membership.protocol.proto.Ack;
import dev.usher.membership.protocol.proto.FromGateway;
import dev.usher.membership.protocol.proto.FromSidecar;
import dev.usher.membership.protocol.proto.ShutdownNotice;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.grpc.client.GrpcClient;
import io.vertx.grpc.client.GrpcClientOptions;
import io.vertx.grpc.client.GrpcClientRequest;
import io.vertx.grpc.client.GrpcClientResponse;
import io.vertx.grpc.common.GrpcStatus;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.PKIXReason;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Control stream to one gateway: connects, keeps it alive and reconnects. Each attempt uses a new gRPC
/// client, so that changed certificates are read. *Confined to the event loop of
/// [GrpcControlChannelClient].*
final class ControlStreamClient {

    /// The size of the largest message that is accepted from a gateway.
    static final int MESSAGE_BYTES_MAX = 1024 * 1024;

    private static final Logger LOG = System.getLogger(ControlStreamClient.class.getName());
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(6);
    private static final long SILENCE_LIMIT_NANOS = Duration.ofSeconds(3).toNanos();

    /// How long an attempt may wait for the gateway's Welcome. It is reached only when very many sidecars reconnect
    /// at once.
    private static final long WELCOME_LIMIT_NANOS = Duration.ofSeconds(15).toNanos();

    private static final long STATUS_INTERVAL_NANOS = Duration.ofMillis(900).toNanos();
    private static final Duration REJECTED_RETRY_DELAY = Duration.ofSeconds(30);

    /// How many messages may be queued for a gateway that does not read; one more closes the stream.
    private static final int QUEUED_MESSAGES_MAX = 64;

    /// No status is sent while this many messages are queued, as a newer one will replace it.
    private static final int QUEUED_BEFORE_STATUS_MAX = 4;

    private final GrpcControlChannelClient controlChannel;
    private final ControlChannelClientSettings.GatewayAddress gateway;
    private final ControlChannelClientListener listener;
    private final GatewayAddressChooser addresses;
    private final Random random = new Random();
    private final Backoff backoff = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(10), random::nextDouble);

    /// Number of the current attempt; callbacks of earlier ones are ignored.
    private int attempt;

    private @Nullable GrpcClient client;
    private @Nullable GrpcClientRequest<FromSidecar, FromGateway> stream;
    private @Nullable ScheduledTask reconnectTimer;
    private boolean connected;
    private boolean keyRejected;
    private final ProblemMemory problems = new ProblemMemory();

    /// Completes when the clients that were closed so far have closed their connections.
    private Future<?> clientsClosed = Future.succeededFuture();

    private int queuedMessages;
    private long lastReceivedNanos;
    private long lastSentNanos;
    private boolean connecting;

    ControlStreamClient(
            GrpcControlChannelClient controlChannel,
            ControlChannelClientSettings.GatewayAddress gateway,
            ControlChannelClientListener listener) {
        this.controlChannel = controlChannel;
        this.gateway = gateway;
        this.addresses = new GatewayAddressChooser(gateway);
        this.listener = listener;
    }

    String address() {
        return gateway.address();
    }

    /// Connects now, unless that is happening already: enrols first if there is a new enrolment key. Waits
    /// until there is a status to report, as gateways reject a stream without one.
    void connect() {
        cancelReconnect();
        if (controlChannel.isEnding() || connecting || stream != null) {
            return;
        }
        var identity = controlChannel.identity();
        if (controlChannel.hasUnusedEnrolmentKey() && !(keyRejected && identity != null)) {
            controlChannel.enrol(this);
        } else if (identity != null && controlChannel.hasStatus()) {
            openStream(identity);
        }
    }

    Future<StoredIdentity> sendEnrolment(EnrolmentCall enrolment) {
        if (connected) {
            return enrolment.send(Objects.requireNonNull(client), addresses.last());
        }
        closeConnection();
        // Enrolling needs no certificate, and an expired one would fail the handshake.
        var enrolmentClient = client(null);
        return addresses
                .next(controlChannel.vertx().getOrCreateContext())
                .compose(server -> enrolment.send(enrolmentClient, server))
                .eventually(() -> closeClient(enrolmentClient));
    }

    void onEnrolmentEnded(@Nullable Throwable failure) {
        if (failure == null) {
            keyRejected = false;
            backoff.reset();
            connect();
        } else if (failure instanceof EnrolmentCall.EnrolmentRejectedException) {
            keyRejected = true;
            logProblem("rejects the enrolment key: " + failure.getMessage());
            if (controlChannel.identity() != null) {
                connect();
            } else {
                reconnectAfter(rejectedRetryDelay());
            }
        } else {
            addresses.onFailure();
            logProblem(describe(failure));
            reconnectAfter(backoff.next());
        }
    }

    private void openStream(SidecarIdentity identity) {
        attempt++;
        lastReceivedNanos = controlChannel.now();
        connecting = true;
        var streamClient = client(identity);
        client = streamClient;
        addresses
                .next(controlChannel.vertx().getOrCreateContext())
                .compose(server -> streamClient.request(server, ControlClientMethods.CONNECT))
                .onSuccess(whileCurrent(this::sendHello))
                .onFailure(whileCurrent(this::onFailure));
    }

    private void sendHello(GrpcClientRequest<FromSidecar, FromGateway> request) {
        connecting = false;
        stream = request;
        queuedMessages = 0;
        lastReceivedNanos = controlChannel.now();
        request.exceptionHandler(whileCurrent(this::onFailure));
        request.response().onSuccess(whileCurrent(this::receive)).onFailure(whileCurrent(this::onFailure));
        send(FromSidecar.newBuilder().setHello(controlChannel.hello()).build());
    }

    private void receive(GrpcClientResponse<FromSidecar, FromGateway> response) {
        response.exceptionHandler(whileCurrent(this::onFailure));
        response.endHandler(
                whileCurrent(_ -> onStreamEnded(response.status(), ControlClientMethods.statusMessage(response))));
        response.handler(whileCurrent(this::onMessage));
    }

    /// Wraps `handler`, so that it does nothing once the present connection attempt has ended.
    private <T> Handler<T> whileCurrent(Handler<T> handler) {
        int ownAttempt = attempt;
        return event -> {
            if (ownAttempt == attempt) {
                handler.handle(event);
            }
        };
    }

    private void onFailure(Throwable failure) {
        disconnect(describe(failure), backoff.next());
    }

    private void onStreamEnded(@Nullable GrpcStatus status, String message) {
        var problem = message.isEmpty() ? "no reason given" : message;
        if (status == GrpcStatus.OK) {
            disconnect("ended the stream", backoff.next());
        } else if (status == GrpcStatus.UNAUTHENTICATED || status == GrpcStatus.PERMISSION_DENIED) {
            disconnect("rejects this sidecar: " + problem, rejectedRetryDelay());
            if (problem.startsWith(EnrolledKeys.REPLACED) || problem.startsWith(EnrolledKeys.NOT_ENROLLED)) {
                listener.onKeyRefused();
            }
        } else {
            disconnect((status == null ? "no gRPC status" : status.name()) + ": " + problem, backoff.next());
        }
    }

    private void onMessage(FromGateway message) {
        lastReceivedNanos = controlChannel.now();
        switch (message.getMessageCase()) {
            case WELCOME -> {
                connected = true;
                problems.forget();
                backoff.reset();
                LOG.log(
                        Level.INFO,
                        "connected to gateway {0} ({1})",
                        message.getWelcome().getGateway(),
                        address());
                listener.onConnected(address(), message.getWelcome());
            }
            case DIRECTIVE -> listener.onDirective(address(), message.getDirective());
            case HEARTBEAT -> listener.onHeartbeat(address(), message.getHeartbeat());
            case GOODBYE -> listener.onGoodbye(address(), message.getGoodbye());
            // An unknown message may come from a gateway of a later release.
            case MESSAGE_NOT_SET -> LOG.log(Level.DEBUG, "gateway {0}: unknown message", address());
        }
    }

    /// Sends the current status, if the stream is connected and fewer than four messages are queued.
    void sendStatus() {
        if (connected && queuedMessages < QUEUED_BEFORE_STATUS_MAX) {
            send(FromSidecar.newBuilder()
                    .setStatus(controlChannel.hello().getStatus())
                    .build());
        }
    }

    void sendAck(Ack ack) {
        if (connected) {
            send(FromSidecar.newBuilder().setAck(ack).build());
        }
    }

    void announceShutdown(boolean drain) {
        cancelReconnect();
        if (connected) {
            send(FromSidecar.newBuilder()
                    .setShutdownNotice(ShutdownNotice.newBuilder().setDrain(drain))
                    .build());
        } else {
            closeConnection();
        }
    }

    /// Called twice a second: sends a status each second, and reconnects if the gateway is silent for too
    /// long.
    void tick() {
        addresses.keepCurrent();
        if (!connecting && stream == null) {
            return;
        }
        long now = controlChannel.now();
        long limit = connected ? SILENCE_LIMIT_NANOS : WELCOME_LIMIT_NANOS;
        if (now - lastReceivedNanos >= limit) {
            disconnect("sent nothing for " + limit / 1_000_000_000 + " s", backoff.next());
        } else if (connected) {
            if (now - lastSentNanos >= STATUS_INTERVAL_NANOS) {
                sendStatus();
            }
            controlChannel.renewIfDue(this);
        }
    }

    /// Closes the stream and stops reconnecting. The result completes when all connections to the gateway are
    /// closed.
    Future<?> close() {
        cancelReconnect();
        closeConnection();
        return clientsClosed;
    }

    private void send(FromSidecar message) {
        var currentStream = stream;
        if (currentStream == null) {
            return;
        }
        if (queuedMessages >= QUEUED_MESSAGES_MAX) {
            disconnect("does not read: " + queuedMessages + " messages queued", backoff.next());
            return;
        }
        queuedMessages++;
        lastSentNanos = controlChannel.now();
        currentStream.write(message).onComplete(whileCurrent(_ -> queuedMessages--));
    }

    private void disconnect(String problem, Duration delay) {
        boolean wasConnected = connected;
        closeConnection();
        if (wasConnected) {
            LOG.log(Level.WARNING, "gateway {0}: {1}", address(), problem);
            listener.onDisconnected(address());
        } else {
            addresses.onFailure();
            logProblem(problem);
        }
        reconnectAfter(delay);
    }

    /// Closes the connection without notifying the gateway or the listener.
    private void closeConnection() {
        attempt++;
        connecting = false;
        connected = false;
        stream = null;
        var oldClient = client;
        client = null;
        if (oldClient != null) {
            closeClient(oldClient);
        }
    }

    private Future<Void> closeClient(GrpcClient oldClient) {
        var closed = oldClient
                .close()
                .onFailure(e -> LOG.log(Level.DEBUG, "gateway {0}: closing the connection: {1}", address(), e));
        clientsClosed = clientsClosed.isComplete() ? closed : Future.join(clientsClosed, closed);
        return closed;
    }

    private void reconnectAfter(Duration delay) {
        if (!controlChannel.isEnding()) {
            cancelReconnect();
            reconnectTimer = controlChannel.timers().after(delay, this::connect);
        }
    }

    private void cancelReconnect() {
        if (reconnectTimer != null) {
            reconnectTimer.cancel();
            reconnectTimer = null;
        }
    }

    private Duration rejectedRetryDelay() {
        return REJECTED_RETRY_DELAY.plusMillis(random.nextInt((int) REJECTED_RETRY_DELAY.toMillis() / 2));
    }

    /// Logs a repeated problem only once as a warning, until the gateway was connected again.
    private void logProblem(String problem) {
        var level = problems.isNew(problem) ? Level.WARNING : Level.DEBUG;
        LOG.log(level, "gateway {0}: {1}; trying again", address(), problem);
    }

    private String describe(Throwable failure) {
        for (var reason = failure; reason != null; reason = reason.getCause()) {
            if (reason instanceof CertPathBuilderException
                    || (reason instanceof CertPathValidatorException invalid
                            && (invalid.getReason() == PKIXReason.NO_TRUST_ANCHOR
                                    || invalid.getReason() == BasicReason.INVALID_SIGNATURE))) {
                return "its certificate is from no authority in ca_file " + gateway.caFile()
                        + " (expected: the root of the gateway's control.tls.cert_file, since a renewal can change the"
                        + " intermediate; adding it needs no restart)";
            }
        }
        var cause = failure.getCause();
        var text = failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
        return cause == null || cause.getMessage() == null ? text : text + " (" + cause.getMessage() + ")";
    }

    private GrpcClient client(@Nullable SidecarIdentity identity) {
        var options = new HttpClientOptions()
                .setProtocolVersion(HttpVersion.HTTP_2)
                .setAlpnVersions(List.of(HttpVersion.HTTP_2))
                .setUseAlpn(true)
                .setSsl(true)
                .setVerifyHost(true)
                .setTrustOptions(new AuthorityFileOptions(gateway.caFile()))
                .setConnectTimeout((int) CONNECT_TIMEOUT.toMillis())
                .setHttp2KeepAliveTimeout(0);
        options.setSslHandshakeTimeout(HANDSHAKE_TIMEOUT.toMillis()).setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS);
        if (identity != null) {
            options.setKeyCertOptions(new PemKeyCertOptions()
                    .addCertValue(Buffer.buffer(Pem.format(identity.chain())))
                    .addKeyValue(Buffer.buffer(Pem.format(identity.key()))));
        }
        return GrpcClient.builder(controlChannel.vertx())
                .with(new GrpcClientOptions().setMaxMessageSize(MESSAGE_BYTES_MAX))
                .with(options)
                .withAddressResolver(GatewayAddressChooser.RESOLVER)
                .build();
    }
}
