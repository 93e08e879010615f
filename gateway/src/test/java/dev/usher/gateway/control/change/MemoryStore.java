package dev.usher.gateway.control.change;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.control.store.CertificateAuthorityAndEnrolmentRows;
import dev.usher.gateway.control.store.ChangeTransaction;
import dev.usher.gateway.control.store.ClusterOverrideRow;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.control.store.DeviceRow;
import dev.usher.gateway.control.store.DirectorRow;
import dev.usher.gateway.control.store.DrainRow;
import dev.usher.gateway.control.store.GatewayReportRows;
import dev.usher.gateway.control.store.InternalStateTransaction;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.control.store.ReadTransaction.GatewayClosedConnections;
import dev.usher.gateway.control.store.RolloutRowReader;
import dev.usher.gateway.control.store.RowProblem;
import dev.usher.gateway.control.store.RunningGateway;
import dev.usher.gateway.control.store.SidecarAssignmentRow;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.StoreChangeCounters;
import dev.usher.gateway.control.store.StoreUnavailableException;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.control.store.TokenSilence;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.data.director.FallbackSwitch.Availability;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// In-memory store for tests, with the rows that operators change. Transactions are atomic.
/// *Thread-safe: one lock.*
public final class MemoryStore implements Store {

    private Rows rows = new Rows();
    private CompletableFuture<?> changesAllowed = CompletableFuture.completedFuture(true);
    private long reachableSinceNanos;
    private boolean writable = true;
    private boolean available = true;

    @Override
    public synchronized <T> CompletableFuture<T> read(Function<ReadTransaction, T> work) {
        return CompletableFuture.completedFuture(work.apply(new Rows(rows)));
    }

    @Override
    public synchronized <T> CompletableFuture<T> change(Function<ChangeTransaction, T> work) {
        if (!changesAllowed.isDone()) {
            return changesAllowed.thenCompose(_ -> change(work));
        }
        if (!available) {
            return CompletableFuture.failedFuture(
                    new StoreUnavailableException(StoreUnavailableException.Reason.STORE_UNREACHABLE, "for the test"));
        }
        var next = new Rows(rows);
        var result = work.apply(next);
        if (next.changed != next.activityLogged) {
            throw new IllegalStateException(
                    next.changed ? "change without an activity log entry" : "activity log entry without a change");
        }
        rows = next;
        return CompletableFuture.completedFuture(result);
    }

    /// Changes wait until `allowed` completes, and then run in any order.
    public synchronized void delayChangesUntil(CompletableFuture<?> allowed) {
        changesAllowed = allowed;
    }

    /// Sets the database's clock.
    public synchronized void setClock(Ticker clock) {
        rows.clock = clock;
    }

    public synchronized void setReachableSince(long nanos) {
        reachableSinceNanos = nanos;
    }

    public synchronized void reportReadOnly() {
        writable = false;
    }

    /// While it is not available, changes fail.
    public synchronized void setAvailable(boolean next) {
        available = next;
    }

    /// Adds an address at which sidecars reach a gateway.
    public synchronized void addGatewayAddress(String gatewayAddress) {
        rows.gatewayAddresses.add(gatewayAddress);
    }

    public synchronized void setRunningGateways(RunningGateway... gateways) {
        rows.runningGateways = List.of(gateways);
    }

    /// The whole activity log, oldest first.
    public synchronized List<ActivityLogEntry> activityLog() {
        return List.copyOf(rows.log);
    }

    @Override
    public <T> CompletableFuture<T> writeInternalState(Function<InternalStateTransaction, T> work) {
        throw new UnsupportedOperationException();
    }

    @Override
    public StoreChangeCounters changeCounters() {
        return StoreChangeCounters.NONE;
    }

    @Override
    public void addChangeListener(ChangeListener listener) {
        throw new UnsupportedOperationException();
    }

    @Override
    public synchronized Availability availability() {
        return new Availability(true, reachableSinceNanos, 0, "", writable, reachableSinceNanos, "");
    }

    @Override
    public void close() {}

    private static final class Rows implements NoLoginSessions, NoActivityQueries, DerivedTokenQueries {

        private final Map<DirectorName, DirectorRow> directors =
                new TreeMap<>(Comparator.comparing(DirectorName::value));
        private final Map<ClusterName, ClusterRow> clusters = new TreeMap<>(Comparator.comparing(ClusterName::value));
        private final Map<ClusterName, ClusterOverrideRow> overrides =
                new TreeMap<>(Comparator.comparing(ClusterName::value));
        private final Map<String, TokenRow> tokens = new TreeMap<>();
        private final Map<String, DeviceRow> devices = new TreeMap<>();
        private final Map<String, CertificateAuthorityAndEnrolmentRows.EnrolmentRow> enrolments = new TreeMap<>();
        private final Map<DirectorName, DrainRow> drains = new TreeMap<>();
        private final Map<DirectorName, SidecarAssignmentRow> assignments = new TreeMap<>();
        private final Map<DirectorName, Long> commandTimes = new TreeMap<>();
        private final Map<DirectorName, String> commandProcesses = new TreeMap<>();
        private Ticker clock = Ticker.system();
        private long assignmentRevision;
        private List<RunningGateway> runningGateways = List.of();
        private final List<String> gatewayAddresses = new ArrayList<>();
        private final List<ActivityLogEntry> log = new ArrayList<>();
        private boolean changed;
        private boolean activityLogged;

        Rows() {}

        Rows(Rows other) {
            directors.putAll(other.directors);
            clusters.putAll(other.clusters);
            overrides.putAll(other.overrides);
            tokens.putAll(other.tokens);
            devices.putAll(other.devices);
            enrolments.putAll(other.enrolments);
            drains.putAll(other.drains);
            commandTimes.putAll(other.commandTimes);
            commandProcesses.putAll(other.commandProcesses);
            clock = other.clock;
            assignments.putAll(other.assignments);
            runningGateways = other.runningGateways;
            assignmentRevision = other.assignmentRevision;
            gatewayAddresses.addAll(other.gatewayAddresses);
            log.addAll(other.log);
        }

        @Override
        public void logActivity(ActivityLogEntry entry, String changes) {
            activityLogged = true;
            log.add(entry);
        }

        @Override
        public void markClustersChanged() {
            changed = true;
        }

        @Override
        public void put(DirectorRow director) {
            changed = true;
            directors.put(director.name(), director);
        }

        @Override
        public void removeDirector(DirectorName name) {
            changed = true;
            directors.remove(name);
            enrolments.remove(name.value());
            assignments.remove(name);
            drains.remove(name);
        }

        @Override
        public void put(ClusterRow cluster) {
            changed = true;
            clusters.put(cluster.name(), cluster);
        }

        @Override
        public void removeCluster(ClusterName name) {
            changed = true;
            var cluster = clusters.remove(name);
            if (cluster != null) {
                cluster.directors().forEach(member -> drains.remove(member.name()));
            }
            tokens.values().removeIf(token -> token.cluster().equals(name));
        }

        @Override
        public void put(ClusterOverrideRow override) {
            changed = true;
            overrides.put(override.cluster(), override);
        }

        @Override
        public void put(TokenRow token) {
            changed = true;
            tokens.put(token.id(), token);
        }

        @Override
        public void removeToken(String id) {
            changed = true;
            tokens.remove(id);
        }

        @Override
        public void put(DeviceRow device) {
            changed = true;
            devices.put(device.name(), device);
        }

        @Override
        public void removeDevice(String name) {
            changed = true;
            devices.remove(name);
        }

        @Override
        public void put(DrainRow drain) {
            changed = true;
            drains.put(drain.director(), drain);
        }

        @Override
        public void removeDrain(DirectorName director) {
            changed = true;
            drains.remove(director);
        }

        @Override
        public void recordDrainCommand(DirectorName director, long epochMillis, String process) {
            commandTimes.put(director, epochMillis);
            commandProcesses.put(director, process);
        }

        @Override
        public Map<DirectorName, Long> drainCommandTimes() {
            return Map.copyOf(commandTimes);
        }

        @Override
        public boolean hasDrainCommandAfter(DirectorName director, long epochMillis, String process) {
            return commandTimes.getOrDefault(director, 0L) > epochMillis
                    && !process.equals(commandProcesses.get(director));
        }

        @Override
        public long databaseEpochMillis() {
            return clock.epochMillis();
        }

        @Override
        public Map<ClusterName, TokenSilence> tokenSilence(long now, long silentBefore, int listedMax) {
            throw new UnsupportedOperationException();
        }

        @Override
        public RolloutRowReader rollouts() {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<DrainRow> drains() {
            return List.copyOf(drains.values());
        }

        @Override
        public Optional<DrainRow> drain(DirectorName director) {
            return Optional.ofNullable(drains.get(director));
        }

        @Override
        public void put(CertificateAuthorityAndEnrolmentRows.EnrolmentRow enrolment) {
            changed = true;
            enrolments.put(enrolment.director(), enrolment);
        }

        @Override
        public StoreChangeCounters changeCounters() {
            return StoreChangeCounters.NONE;
        }

        @Override
        public List<DirectorRow> directors() {
            return List.copyOf(directors.values());
        }

        @Override
        public Optional<DirectorRow> director(DirectorName name) {
            return Optional.ofNullable(directors.get(name));
        }

        @Override
        public List<ClusterRow> clusters() {
            return List.copyOf(clusters.values());
        }

        @Override
        public Optional<ClusterRow> cluster(ClusterName name) {
            return Optional.ofNullable(clusters.get(name));
        }

        @Override
        public List<ClusterOverrideRow> overrides() {
            return List.copyOf(overrides.values());
        }

        @Override
        public Optional<ClusterOverrideRow> override(ClusterName cluster) {
            return Optional.ofNullable(overrides.get(cluster));
        }

        @Override
        public Optional<ClusterName> clusterOf(DirectorName director) {
            return clusters.values().stream()
                    .filter(cluster -> cluster.directors().stream()
                            .anyMatch(member -> member.name().equals(director)))
                    .map(ClusterRow::name)
                    .findFirst();
        }

        @Override
        public List<TokenRow> tokens() {
            return tokens.values().stream()
                    .filter(token -> Objects.isNull(token.revokedEpochMillis()))
                    .toList();
        }

        @Override
        public List<TokenRow> revokedTokens() {
            return tokens.values().stream()
                    .filter(token -> token.revokedEpochMillis() != null)
                    .toList();
        }

        @Override
        public List<TokenRow> tokens(ClusterName cluster) {
            return tokens.values().stream()
                    .filter(token -> token.cluster().equals(cluster))
                    .toList();
        }

        @Override
        public List<TokenRow> tokensReusing(List<TokenRow> known) {
            return List.copyOf(tokens.values());
        }

        @Override
        public Optional<TokenRow> token(String id) {
            return Optional.ofNullable(tokens.get(id));
        }

        @Override
        public List<DeviceRow> devices() {
            return List.copyOf(devices.values());
        }

        @Override
        public Optional<DeviceRow> device(String name) {
            return Optional.ofNullable(devices.get(name));
        }

        @Override
        public Optional<String> firstUserPasswordHash() {
            return Optional.empty();
        }

        @Override
        public Map<String, String> enrolledKeys() {
            return Map.of();
        }

        @Override
        public Map<DirectorName, Long> enrolledDirectors() {
            return Map.of();
        }

        @Override
        public Optional<CertificateAuthorityAndEnrolmentRows.EstateRow> estate() {
            return Optional.empty();
        }

        @Override
        public Optional<CertificateAuthorityAndEnrolmentRows.CertificateAuthorityRow> certificateAuthority(
                String name) {
            return Optional.empty();
        }

        @Override
        public Optional<CertificateAuthorityAndEnrolmentRows.EnrolmentRow> enrolment(DirectorName director) {
            return Optional.ofNullable(enrolments.get(director.value()));
        }

        @Override
        public Optional<CertificateAuthorityAndEnrolmentRows.EnrolmentRow> enrolmentByKeyDigest(String digest) {
            return enrolments.values().stream()
                    .filter(row -> digest.equals(row.keyDigest()))
                    .findFirst();
        }

        @Override
        public List<SidecarAssignmentRow> assignments() {
            return List.copyOf(assignments.values());
        }

        @Override
        public long assignmentRevision() {
            return assignmentRevision;
        }

        @Override
        public void assignSidecars(List<DirectorName> members, @Nullable ClusterName cluster) {
            changed = true;
            assignmentRevision++;
            members.forEach(
                    name -> assignments.put(name, new SidecarAssignmentRow(name, cluster, assignmentRevision, "")));
        }

        @Override
        public List<String> knownGateways() {
            return List.of();
        }

        @Override
        public List<RunningGateway> runningGateways() {
            return runningGateways;
        }

        @Override
        public List<RowProblem> rowProblems() {
            return List.of();
        }

        @Override
        public GatewayReportRows gatewayReports() {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<String> activeGateways() {
            return List.of();
        }

        @Override
        public List<String> gatewayAddresses() {
            return List.copyOf(gatewayAddresses);
        }

        @Override
        public Map<TokenDigest, Integer> tokenConnectionsAtOtherGateways(String gateway) {
            return Map.of();
        }

        @Override
        public List<GatewayClosedConnections> closedConnections(String token) {
            return List.of();
        }
    }
}
