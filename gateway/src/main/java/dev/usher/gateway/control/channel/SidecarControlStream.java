package dev.usher.gateway.control.channel;

import dev.usher.gateway.core.model.DirectorName;
import dev.usher.membership.protocol.EnrolledKeys;
import dev.usher.membership.protocol.proto.Directive;
import dev.usher.membership.protocol.proto.FromGateway;
import dev.usher.membership.protocol.proto.FromSidecar;
import dev.usher.membership.protocol.proto.Goodbye;
import dev.usher.membership.protocol.proto.Heartbeat;
import dev.usher.membership.protocol.proto.Hello;
import dev.usher.membership.protocol.proto.Status;
import dev.usher.membership.protocol.proto.Update;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.server.GrpcServerRequest;
import java.lang.System.Logger.Level;
import java.security.PublicKey;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// One sidecar's control stream, from the gRPC call to its end. *Confined to the channel's event loop.*
final class SidecarControlStream {

    private static final System.Logger LOG = System.getLogger(SidecarControlStream.class.getName());

    /// How many messages may be queued for a sidecar that does not read; one more closes its connection.
    static final int QUEUE_MAX = 32;

    /// No heartbeats are sent while at least so many messages are queued.
    private static final int QUEUE_BEFORE_HEARTBEATS = 4;

    /// How long queued messages may hold back heartbeats, counted from the last heartbeat, before the sidecar
    /// counts as not reading and its connection is closed.
    private static final long HEARTBEAT_DELAY_MAX_NANOS = Duration.ofSeconds(3).toNanos();

    /// The least time between two regular heartbeats. It is half a check interval less than a second, as heartbeats
    /// are sent at checks.
    private static final long HEARTBEAT_NANOS = Duration.ofMillis(900).toNanos();

    /// How long a sidecar may send nothing before its connection is closed. It is one check interval less than the
    /// three seconds within which a lost sidecar must be noticed.
    private static final long SILENCE_MAX_NANOS = Duration.ofMillis(2_800).toNanos();

    /// How long the decision on a Hello may take; the stream is not read meanwhile.
    private static final long AUTHORISATION_MAX_NANOS = Duration.ofSeconds(10).toNanos();

    /// The time after which all event loops use a new snapshot, since they look for one every 100 ms.
    private static final long SNAPSHOT_IN_USE_NANOS = Duration.ofMillis(250).toNanos();

    private static final long CONFIGURE_RETRY_NANOS = Duration.ofSeconds(10).toNanos();

    private final GrpcServerRequest<FromSidecar, FromGateway> call;
    private final ControlChannelPeer peer;
    private final ControlStreamHandler handler;
    private final String keyDigest;
    private final long number;
    private int queued;
    private boolean helloReceived;
    private boolean isEnded;

    /// The Director for which the sidecar speaks, or null until the stream is authorised.
    private @Nullable DirectorName director;

    private @Nullable SidecarDrainReconciler drainReconciler;
    private Status status = Status.getDefaultInstance();
    private boolean isManaged;
    private long process;
    private long lastMessageNanos;
    private long lastHeartbeatNanos;

    /// Whether the Director is being drained because the sidecar's ShutdownNotice asked for it.
    private boolean isShutdownDraining;

    private long outOfRotationSinceNanos;
    private boolean outOfRotation;
    private long lastSentRevision;
    private long lastSentRevisionNanos;

    /// Wraps a new gRPC call.
    ///
    /// @param number orders the streams of this gateway; a newer one has a higher number
    SidecarControlStream(GrpcServerRequest<FromSidecar, FromGateway> call, ControlStreamHandler handler, long number) {
        this.call = call;
        this.peer = ControlChannelPeer.of(call.connection());
        var key = peer.publicKey();
        this.keyDigest = key == null ? "" : EnrolledKeys.digest(key);
        this.handler = handler;
        this.number = number;
        this.lastMessageNanos = handler.now();
        this.lastHeartbeatNanos = lastMessageNanos - HEARTBEAT_NANOS;
    }

    boolean isNewerThan(SidecarControlStream other) {
        return number > other.number;
    }

    /// Starts to read the sidecar's messages.
    void open() {
        call.exceptionHandler(failure -> {
            LOG.log(Level.DEBUG, "stream of " + this + " failed", failure);
            end();
        });
        call.endHandler(_ -> end());
        call.invalidMessageHandler(_ -> endWithStatus(
                GrpcStatus.RESOURCE_EXHAUSTED,
                "message: too long (expected: at most " + ControlChannelServer.MESSAGE_BYTES_MAX + " bytes)"));
        call.handler(this::onMessage);
    }

    private void onMessage(FromSidecar message) {
        if (isEnded) {
            return;
        }
        lastMessageNanos = handler.now();
        var type = message.getMessageCase();
        if (message.hasHello() ? helloReceived : director == null && type != FromSidecar.MessageCase.MESSAGE_NOT_SET) {
            endWithStatus(
                    GrpcStatus.INVALID_ARGUMENT,
                    message.hasHello() ? "a second Hello (expected: one)" : type + " (expected: Hello first)");
            return;
        }
        switch (type) {
            case HELLO -> {
                helloReceived = true;
                // Later messages wait until the stream is authorised.
                call.pause();
                handler.onHello(this, message.getHello());
            }
            case STATUS -> {
                status = message.getStatus();
                handler.onStatus(this);
            }
            case ACK -> handler.onAck(this, message.getAck());
            case SHUTDOWN_NOTICE -> handler.onShutdownNotice(this, message.getShutdownNotice());
            // Perhaps a message type of a later release.
            case MESSAGE_NOT_SET -> LOG.log(Level.DEBUG, "unknown message from {0}", this);
        }
    }

    /// Accepts the stream as that of `name`, and continues to read it.
    void onAuthorised(DirectorName name, Hello hello, SidecarDrainReconciler reconciler) {
        director = name;
        drainReconciler = reconciler;
        status = hello.getStatus();
        isManaged = hello.getManaged();
        process = hello.getProcess();
        lastMessageNanos = handler.now();
        call.resume();
    }

    /// Ends the stream with a gRPC status, whether it was authorised or not.
    void endWithStatus(GrpcStatus code, String message) {
        if (!isEnded) {
            call.response().status(code).statusMessage(message).end();
            end();
        }
    }

    void sendDirective(Directive directive) {
        if (directive.getUpdate().getOrder() == Update.Order.INSTALL
                && !handler.duplicates(this).isEmpty()) {
            // Install nothing while two sidecars share the key. The order may be older than the second
            // sidecar.
            return;
        }
        if (directive.hasDrain() || directive.hasUndrain()) {
            Objects.requireNonNull(drainReconciler).onSent(directive.hasDrain());
        }
        send(FromGateway.newBuilder().setDirective(directive).build());
    }

    /// Runs the periodic check. It closes the connection if the sidecar is silent, and otherwise sends a heartbeat
    /// if one is due, and a drain or undrain that the sidecar lacks.
    void check(Map<DirectorName, DirectorTrafficForSidecar> traffic) {
        long limit = helloReceived && director == null ? AUTHORISATION_MAX_NANOS : SILENCE_MAX_NANOS;
        if (handler.now() - lastMessageNanos >= limit) {
            LOG.log(Level.WARNING, "{0}: no message for {1} ms, closing the connection", this, limit / 1_000_000);
            closeConnection();
        } else if (director != null) {
            if (handler.isNewest(this)) {
                Objects.requireNonNull(drainReconciler).check(status, handler.now());
            }
            sendHeartbeatIfDue(traffic.getOrDefault(director, DirectorTrafficForSidecar.NONE));
        }
    }

    /// Sends a heartbeat every second, and at every call while the Director is out of rotation. Ends the
    /// stream when a Director that shuts down is drained.
    void sendHeartbeatIfDue(DirectorTrafficForSidecar traffic) {
        long now = handler.now();
        if (traffic.outOfRotation() && !outOfRotation) {
            outOfRotationSinceNanos = now;
        }
        outOfRotation = traffic.outOfRotation();
        boolean outOfRotationEverywhere = outOfRotation && now - outOfRotationSinceNanos >= SNAPSHOT_IN_USE_NANOS;
        boolean due = outOfRotation || now - lastHeartbeatNanos >= HEARTBEAT_NANOS;
        if (due && queued < QUEUE_BEFORE_HEARTBEATS) {
            lastHeartbeatNanos = now;
            send(FromGateway.newBuilder()
                    .setHeartbeat(Heartbeat.newBuilder()
                            .setInFlight(traffic.inFlight())
                            .setMemberKeys(handler.memberKeys(director()))
                            .setHeldForStep(handler.heldForStep(director()))
                            .setOutOfRotation(outOfRotationEverywhere))
                    .build());
        } else if (now - lastHeartbeatNanos >= HEARTBEAT_DELAY_MAX_NANOS) {
            LOG.log(Level.WARNING, "{0} does not read: {1} messages queued, closing the connection", this, queued);
            closeConnection();
        }
        if (isShutdownDraining && outOfRotationEverywhere && traffic.inFlight() == 0) {
            endWithGoodbye("drained");
        }
    }

    /// Sends a Goodbye and ends the stream.
    void endWithGoodbye(String reason) {
        send(FromGateway.newBuilder()
                .setGoodbye(Goodbye.newBuilder().setReason(reason))
                .build());
        if (!isEnded) {
            call.response().end();
            end();
        }
    }

    /// Ends the stream at once by closing its connection.
    void closeConnection() {
        end();
        call.connection().close();
    }

    void send(FromGateway message) {
        if (isEnded) {
            return;
        }
        if (queued >= QUEUE_MAX) {
            LOG.log(
                    Level.WARNING,
                    "{0} does not read: {1} messages queued (expected: fewer), closing the connection",
                    this,
                    queued);
            closeConnection();
            return;
        }
        queued++;
        call.response().write(message).onComplete(_ -> queued--);
    }

    private void end() {
        if (!isEnded) {
            isEnded = true;
            handler.onStreamEnded(this);
        }
    }

    boolean isEnded() {
        return isEnded;
    }

    boolean isAuthorised() {
        return director != null;
    }

    DirectorName director() {
        return Objects.requireNonNull(director);
    }

    ControlChannelPeer peer() {
        return peer;
    }

    PublicKey publicKey() {
        return Objects.requireNonNull(peer.publicKey());
    }

    SidecarSighting sighting() {
        return new SidecarSighting(director(), keyDigest, process, peer.address(), peer.localAddress());
    }

    String keyDigest() {
        return keyDigest;
    }

    Status status() {
        return status;
    }

    /// Whether gateways configure this sidecar.
    boolean isManaged() {
        return isManaged;
    }

    void startShutdownDrain() {
        isShutdownDraining = true;
    }

    /// Whether to send `revision` now, which is then noted as sent. A new revision is sent at once, and the same
    /// one again after ten seconds.
    boolean shouldSendRevision(long revision) {
        if (lastSentRevision == revision && handler.now() - lastSentRevisionNanos < CONFIGURE_RETRY_NANOS) {
            return false;
        }
        lastSentRevision = revision;
        lastSentRevisionNanos = handler.now();
        return true;
    }

    @Override
    public String toString() {
        return (director == null ? "unidentified sidecar" : director.value()) + " at " + peer.address();
    }
}
