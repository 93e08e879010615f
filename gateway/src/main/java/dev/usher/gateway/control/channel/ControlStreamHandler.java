package dev.usher.gateway.control.channel;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.log.LogThrottle;
import dev.usher.gateway.control.certificate.CertificateAuthority;
import dev.usher.gateway.control.certificate.SidecarAccessDecision;
import dev.usher.gateway.control.cluster.ClusterStateTracker;
import dev.usher.gateway.control.cluster.DrainResult;
import dev.usher.gateway.control.cluster.HoldReason;
import dev.usher.gateway.control.cluster.SidecarStatusReport;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.status.DirectorRosterEntry;
import dev.usher.membership.protocol.UpdateStepRules;
import dev.usher.membership.protocol.proto.Ack;
import dev.usher.membership.protocol.proto.Configure;
import dev.usher.membership.protocol.proto.Directive;
import dev.usher.membership.protocol.proto.Drain;
import dev.usher.membership.protocol.proto.FromGateway;
import dev.usher.membership.protocol.proto.FromSidecar;
import dev.usher.membership.protocol.proto.Hello;
import dev.usher.membership.protocol.proto.MemberKeys;
import dev.usher.membership.protocol.proto.Release;
import dev.usher.membership.protocol.proto.ShutdownNotice;
import dev.usher.membership.protocol.proto.Status;
import dev.usher.membership.protocol.proto.Undrain;
import dev.usher.membership.protocol.proto.Welcome;
import io.vertx.core.Vertx;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.server.GrpcServerRequest;
import java.lang.System.Logger.Level;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/// Handles the control streams of all sidecars: authorises them, passes their status on, and sends them
/// configurations, directives and heartbeats.
///
/// *Confined to the channel's event loop.* Calls of the certificate authority block, so workers make them.
final class ControlStreamHandler {

    /// How often streams are checked.
    static final Duration CHECK_INTERVAL = Duration.ofMillis(200);

    /// How long a drain or undrain directive stays valid. It is short, as one that is sent again on a later stream
    /// may undo a newer one from another gateway.
    static final Duration DRAIN_VALIDITY = Duration.ofSeconds(3);

    private static final System.Logger LOG = System.getLogger(ControlStreamHandler.class.getName());
    /// The limit for the revisions that sidecars report. Higher ones are ignored, so that no sidecar can use up the
    /// range.
    private static final long REVISION_MAX = Long.MAX_VALUE / 2;

    private static final Duration CONFIGURE_VALIDITY = Duration.ofSeconds(60);
    private static final Duration SHUTDOWN_DRAIN_MAX = Duration.ofSeconds(60);

    private static final String NO_SUCH_DIRECTOR =
            "no such Director (expected: one that this gateway has; if it was deleted, stop this sidecar)";

    private final Vertx vertx;
    private final ControlChannelDependencies dependencies;
    private final CertificateAuthority authority;
    private final ClusterStateTracker clusterStates;
    private volatile SidecarConfigurations configurations;
    private final PendingDirectives pendingDirectives;
    private final EnrolledKeyCheck keyCheck;
    private final SightingExchange sightings;
    private final SupersededStreams superseded = new SupersededStreams();
    private final ControlConcurrencyLimit streamLimit;

    /// Throttles the log lines about callers without a certificate, as anybody can be one.
    private final LogThrottle rejectionLog;

    private final Set<SidecarControlStream> streams = new HashSet<>();
    private final Map<DirectorName, SidecarControlStream> authorisedStreams = new HashMap<>();

    /// For each Director whose sidecar asked for a drain before its shutdown, the monotonic time at which that
    /// drain ends if the sidecar stays away.
    private final Map<DirectorName, Long> shutdownDrainEnds = new HashMap<>();

    private long epoch;
    private long lastStreamNumber;

    ControlStreamHandler(
            Vertx vertx,
            Executor eventLoop,
            ControlChannelDependencies dependencies,
            SidecarConfigurations configurations,
            int streamsMax) {
        this.vertx = vertx;
        this.dependencies = dependencies;
        this.authority = dependencies.authority();
        this.clusterStates = dependencies.clusterStates();
        this.configurations = configurations;
        this.pendingDirectives = new PendingDirectives(dependencies.ticker());
        this.keyCheck = new EnrolledKeyCheck(vertx, authority, dependencies.storeCopy());
        var self = GatewayInstance.of(dependencies.gatewayName(), new SecureRandom());
        this.sightings = new SightingExchange(self, dependencies.sharedStore(), eventLoop, dependencies.ticker());
        this.streamLimit = new ControlConcurrencyLimit("streams", streamsMax);
        this.rejectionLog = new LogThrottle(dependencies.ticker());
        this.epoch = authority.epoch();
    }

    /// Applies changed configurations. Ends the streams of Directors that no longer exist.
    void updateConfigurations(SidecarConfigurations next) {
        configurations = next;
        for (var stream : List.copyOf(authorisedStreams.values())) {
            if (!next.hasDirector(stream.director())) {
                stream.endWithStatus(GrpcStatus.PERMISSION_DENIED, NO_SUCH_DIRECTOR);
            } else {
                configureIfOutdated(stream);
            }
        }
    }

    /// Returns the current configurations. Worker threads may call this method too.
    SidecarConfigurations configurations() {
        return configurations;
    }

    long now() {
        return dependencies.ticker().nanos();
    }

    /// Handles a sidecar opening its control stream.
    void handle(GrpcServerRequest<FromSidecar, FromGateway> call) {
        var stream = new SidecarControlStream(call, this, ++lastStreamNumber);
        if (stream.peer().publicKey() == null) {
            // Not counted, so that callers without a certificate cannot use up the streams of sidecars.
            rejectionLog.log(end -> LOG.log(Level.WARNING, "{0} rejected: no certificate{1}", stream, end));
            stream.endWithStatus(GrpcStatus.UNAUTHENTICATED, "no certificate (expected: an enrolled sidecar)");
        } else if (streamLimit.tryAcquire(stream)) {
            streams.add(stream);
            stream.open();
        } else {
            stream.endWithStatus(GrpcStatus.RESOURCE_EXHAUSTED, streamLimit.limitMessage());
        }
    }

    void onHello(SidecarControlStream stream, Hello hello) {
        var problem = stream.peer().identityProblem(authority.estateName(), hello.getDirector());
        if (problem == null && !configurations.hasDirector(new DirectorName(hello.getDirector()))) {
            problem = NO_SUCH_DIRECTOR;
        }
        if (problem != null) {
            reject(stream, hello, problem);
            return;
        }
        var director = new DirectorName(hello.getDirector());
        // An epoch of another estate does not count here.
        boolean sameEstate = hello.getEstate().isEmpty() || hello.getEstate().equals(authority.estateName());
        long highestEpoch = sameEstate ? hello.getHighestEpoch() : 0;
        keyCheck.authorise(director, stream.publicKey(), highestEpoch)
                .onSuccess(decision -> {
                    switch (decision) {
                        case SidecarAccessDecision.Allowed<Long>(var allowedEpoch) ->
                            accept(stream, director, hello, allowedEpoch);
                        case SidecarAccessDecision.Denied<Long>(var reason) -> reject(stream, hello, reason);
                    }
                })
                .onFailure(failure -> {
                    LOG.log(Level.ERROR, "cannot authorise the stream of " + stream, failure);
                    stream.endWithStatus(GrpcStatus.UNAVAILABLE, "internal error, see the gateway's log");
                });
    }

    private static void reject(SidecarControlStream stream, Hello hello, String reason) {
        var claimed = NameSyntax.isValid(hello.getDirector()) ? hello.getDirector() : "(no name)";
        LOG.log(Level.WARNING, "{0} rejected as the sidecar of {1}: {2}", stream, claimed, reason);
        stream.endWithStatus(GrpcStatus.PERMISSION_DENIED, reason);
    }

    private void accept(SidecarControlStream stream, DirectorName director, Hello hello, long allowedEpoch) {
        if (stream.isEnded()) {
            return;
        }
        epoch = Math.max(epoch, allowedEpoch);
        var previous = authorisedStreams.get(director);
        if (previous != null && previous.isNewerThan(stream)) {
            // The decisions on two Hellos may end in any order.
            stream.endWithGoodbye(SupersededStreams.REPLACED);
            return;
        }
        authorisedStreams.put(director, stream);
        if (previous != null) {
            var peer = stream.peer();
            superseded.supersede(
                    previous,
                    new SidecarSighting(
                            director, stream.keyDigest(), hello.getProcess(), peer.address(), peer.localAddress()));
        }
        stream.onAuthorised(director, hello, drainReconciler(director));
        authority.recordSidecarCertificate(
                director, Objects.requireNonNull(stream.peer().certificate()));
        if (previous == null) {
            LOG.log(Level.INFO, "sidecar of {0} connected", stream);
        }
        if (shutdownDrainEnds.remove(director) != null) {
            clusterStates.release(director, HoldReason.SHUTDOWN);
        }
        stream.send(FromGateway.newBuilder()
                .setWelcome(Welcome.newBuilder()
                        .setGateway(dependencies.gatewayName())
                        .setEstate(authority.estateName()))
                .build());
        stream.sendHeartbeatIfDue(
                dependencies.directorTraffic().get().getOrDefault(director, DirectorTrafficForSidecar.NONE));
        pendingDirectives.directivesToResend(director).forEach(stream::sendDirective);
        onStatus(stream);
    }

    private SidecarDrainReconciler drainReconciler(DirectorName director) {
        var context = vertx.getOrCreateContext();
        return new SidecarDrainReconciler(
                director,
                dependencies.drainTargets(),
                task -> context.runOnContext(_ -> task.run()),
                drained -> sendDirective(director, drainDirective(drained), DRAIN_VALIDITY));
    }

    static Directive.Builder drainDirective(boolean drained) {
        return drained
                ? Directive.newBuilder().setDrain(Drain.getDefaultInstance())
                : Directive.newBuilder().setUndrain(Undrain.getDefaultInstance());
    }

    /// Whether `stream` is its Director's newest authorised stream, whose status counts and which gets the
    /// directives.
    boolean isNewest(SidecarControlStream stream) {
        return stream.equals(authorisedStreams.get(stream.director()));
    }

    /// Returns the addresses of the sidecars that share the key of `stream`, or an empty string if only one has it.
    /// A second stream at this gateway counts even before [DuplicateSidecars] has confirmed it.
    String duplicates(SidecarControlStream stream) {
        return clusterStates.duplicateSidecars().getOrDefault(stream.director(), superseded.addressesWith(stream));
    }

    void onStatus(SidecarControlStream stream) {
        if (stream.isEnded() || !isNewest(stream)) {
            // A write can end a stream while it is being accepted. Nothing would remove its report again.
            return;
        }
        var status = stream.status();
        clusterStates.putSidecarReport(
                stream.director(),
                new SidecarStatusReport(
                        state(status),
                        SidecarUpdateStatusFilter.name(status.getVersion()),
                        status.getConfigRevision(),
                        status.getPresent(),
                        status.getConfigured(),
                        SidecarUpdateStatusFilter.limited(status).toBuilder()
                                .setDuplicates(duplicates(stream))
                                .build(),
                        now()));
        raiseEpochIfBelow(stream, status.getHighestEpoch());
        configureIfOutdated(stream);
    }

    void onAck(SidecarControlStream stream, Ack ack) {
        raiseEpochIfBelow(stream, ack.getHighestEpoch());
        pendingDirectives.onAck(stream.director(), ack);
    }

    /// Raises this gateway's epoch if the sidecar has seen a higher one, `highest`. That happens when another
    /// gateway of the estate has raised the epoch, or the store was restored.
    private void raiseEpochIfBelow(SidecarControlStream stream, long highest) {
        if (highest <= epoch) {
            return;
        }
        keyCheck.authorise(stream.director(), stream.publicKey(), highest)
                .onSuccess(decision -> {
                    if (decision instanceof SidecarAccessDecision.Allowed<Long>(var allowedEpoch)) {
                        epoch = Math.max(epoch, allowedEpoch);
                    }
                })
                .onFailure(failure -> LOG.log(Level.ERROR, "cannot raise the epoch above " + highest, failure));
    }

    void onShutdownNotice(SidecarControlStream stream, ShutdownNotice notice) {
        if (!notice.getDrain() || !isNewest(stream)) {
            stream.endWithGoodbye("sidecar shut down");
            return;
        }
        var unhealthy = dependencies.directorTraffic().get().entrySet().stream()
                .filter(entry -> !entry.getValue().healthy())
                .map(Map.Entry::getKey)
                .collect(Collectors.toUnmodifiableSet());
        switch (clusterStates.hold(stream.director(), HoldReason.SHUTDOWN, SHUTDOWN_DRAIN_MAX, false, unhealthy)) {
            case DrainResult.Draining _ -> {
                LOG.log(Level.INFO, "sidecar of {0} shuts down: draining its Director", stream);
                shutdownDrainEnds.put(stream.director(), now() + SHUTDOWN_DRAIN_MAX.toNanos());
                stream.startShutdownDrain();
            }
            case DrainResult.TooFewRemaining tooFew -> {
                var reason = "not drained: " + tooFew.remaining() + " others available (expected: " + tooFew.required()
                        + ")";
                LOG.log(Level.WARNING, "sidecar of {0} shuts down, Director {1}", stream, reason);
                stream.endWithGoodbye(reason);
            }
            case DrainResult.NotDraining _, DrainResult.UnknownDirector _ -> stream.endWithGoodbye("sidecar shut down");
        }
    }

    /// Sends a directive to the sidecar of `director`, if it is connected, with this gateway's estate and epoch and a
    /// new id.
    CompletableFuture<DirectiveResult> sendDirective(
            DirectorName director, Directive.Builder action, Duration validity) {
        var directive = action.clone()
                .setId(UUID.randomUUID().toString())
                .setEstate(authority.estateName())
                .setEpoch(epoch)
                .build();
        return sendUnchanged(director, directive, validity);
    }

    /// Sends a directive that already has its id, estate and epoch to the sidecar of `director`, if it is
    /// connected.
    CompletableFuture<DirectiveResult> sendUnchanged(DirectorName director, Directive directive, Duration validity) {
        var stream = authorisedStreams.get(director);
        return stream == null
                ? CompletableFuture.completedFuture(new DirectiveResult.NotConnected())
                : pendingDirectives.send(director, directive, validity, stream::sendDirective);
    }

    MemberKeys memberKeys(DirectorName director) {
        return keyCheck.memberKeys(director, configurations);
    }

    /// The step of a rollout for which this gateway holds `director` out of rotation; empty for none.
    String heldForStep(DirectorName director) {
        return clusterStates
                .deadline(director, HoldReason.ROLLOUT)
                .flatMap(_ -> clusterStates.sidecarReport(director))
                .map(report -> report.updateStatus().getUpdateStep())
                .filter(step -> UpdateStepRules.holdsDirector(step.getPhase()))
                .map(step -> UpdateStepRules.stepId(step.getUpdate()))
                .orElse("");
    }

    /// Sends a managed sidecar its configuration or release, if that is newer than what it runs.
    private void configureIfOutdated(SidecarControlStream stream) {
        if (!stream.isManaged()) {
            return;
        }
        var current = configurations;
        var assignment = current.assignments().get(stream.director());
        if (assignment == null) {
            return;
        }
        long target = assignment.revision();
        long running = stream.status().getConfigRevision();
        long accepted = Math.max(running, stream.status().getHighestRevision());
        if (accepted > target) {
            // Another gateway may have sent something newer than what is known here, or the store was
            // restored.
            if (accepted < REVISION_MAX && stream.shouldSendRevision(accepted)) {
                raiseAssignmentRevisions(accepted);
            }
        } else if (assignment.cluster() == null) {
            if (running > 0 && stream.shouldSendRevision(target)) {
                sendAssignment(
                        stream,
                        Directive.newBuilder().setRelease(Release.newBuilder().setRevision(target)));
            }
        } else if (running < target && current.hasContentOf(assignment) && stream.shouldSendRevision(target)) {
            vertx.executeBlocking(() -> current.configuration(assignment, stream.publicKey()), false)
                    .onSuccess(configuration -> sendAssignment(
                            stream,
                            Directive.newBuilder()
                                    .setConfigure(Configure.newBuilder().setCluster(configuration))))
                    .onFailure(
                            failure -> LOG.log(Level.ERROR, "cannot create the configuration for " + stream, failure));
        }
    }

    /// Sends a configuration or release, unless `stream` has ended. A configuration has a certificate for that
    /// stream's key, and the Director's next stream may have another key.
    private void sendAssignment(SidecarControlStream stream, Directive.Builder action) {
        if (!stream.isEnded()) {
            sendDirective(stream.director(), action, CONFIGURE_VALIDITY);
        }
    }

    private void raiseAssignmentRevisions(long revision) {
        vertx.executeBlocking(
                        () -> {
                            authority.raiseAssignmentRevisions(revision);
                            return revision;
                        },
                        false)
                .onFailure(failure ->
                        LOG.log(Level.ERROR, "cannot renumber the assignments above revision " + revision, failure));
    }

    void onStreamEnded(SidecarControlStream stream) {
        if (streams.remove(stream)) {
            streamLimit.release();
        }
        if (stream.isAuthorised() && authorisedStreams.remove(stream.director(), stream)) {
            clusterStates.removeSidecarReport(stream.director());
            LOG.log(Level.INFO, "sidecar of {0} disconnected", stream);
            superseded.endAll(stream.director());
        } else if (stream.isAuthorised()) {
            superseded.remove(stream);
        }
    }

    /// Sends heartbeats, closes silent streams, and ends expired directives and shutdown drains.
    void tick() {
        var traffic = streams.isEmpty()
                ? Map.<DirectorName, DirectorTrafficForSidecar>of()
                : dependencies.directorTraffic().get();
        List.copyOf(streams).forEach(stream -> stream.check(traffic));
        List.copyOf(authorisedStreams.values()).forEach(keyCheck::endIfReplaced);
        clusterStates.setDuplicateSidecars(sightings.tick(() -> streams.stream()
                .filter(SidecarControlStream::isAuthorised)
                .map(SidecarControlStream::sighting)
                .collect(Collectors.toUnmodifiableSet())));
        pendingDirectives.expire();
        endExpiredShutdownDrains();
    }

    /// Ends the shutdown drains of Directors whose sidecars have stayed away for too long. Only health checks then
    /// decide about those Directors again.
    private void endExpiredShutdownDrains() {
        for (var drain : new ArrayList<>(shutdownDrainEnds.entrySet())) {
            if (now() - drain.getValue() >= 0 && !authorisedStreams.containsKey(drain.getKey())) {
                shutdownDrainEnds.remove(drain.getKey());
                clusterStates.release(drain.getKey(), HoldReason.SHUTDOWN);
            }
        }
    }

    void close() {
        List.copyOf(streams).forEach(stream -> stream.endWithGoodbye("gateway shuts down"));
    }

    private static DirectorRosterEntry.State state(Status status) {
        return switch (status.getState()) {
            case STARTING -> DirectorRosterEntry.State.STARTING;
            case HEALTHY -> DirectorRosterEntry.State.HEALTHY;
            case UNHEALTHY -> DirectorRosterEntry.State.UNHEALTHY;
            case DRAINING -> DirectorRosterEntry.State.DRAINING;
            case DISABLED -> DirectorRosterEntry.State.DISABLED;
            case UPDATING -> DirectorRosterEntry.State.UPDATING;
            case DIRECTOR_STATE_UNSPECIFIED, UNRECOGNIZED -> DirectorRosterEntry.State.UNKNOWN;
        };
    }
}
