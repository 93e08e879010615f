package dev.usher.gateway.control.store;

import dev.usher.gateway.control.store.CertificateAuthorityAndEnrolmentRows.CertificateAuthorityRow;
import dev.usher.gateway.control.store.CertificateAuthorityAndEnrolmentRows.EnrolmentRow;
import dev.usher.gateway.control.store.CertificateAuthorityAndEnrolmentRows.EstateRow;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.model.TokenTraffic;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reads the store's rows within one transaction. Every call may block.
/// *Confined to the transaction's thread.*
public interface ReadTransaction {

    StoreChangeCounters changeCounters();

    /// What this version does not understand of the rows that this transaction has read so far.
    List<RowProblem> rowProblems();

    /// Sorted by name.
    List<DirectorRow> directors();

    Optional<DirectorRow> director(DirectorName name);

    /// Sorted by name.
    List<ClusterRow> clusters();

    Optional<ClusterRow> cluster(ClusterName name);

    /// Changes of clusters that the configuration file declares, sorted by name.
    List<ClusterOverrideRow> overrides();

    Optional<ClusterOverrideRow> override(ClusterName cluster);

    /// The cluster of the store that contains this Director.
    Optional<ClusterName> clusterOf(DirectorName director);

    /// All tokens that are not revoked, unsorted.
    List<TokenRow> tokens();

    /// The revoked tokens of stored clusters and of the configuration file, unsorted.
    List<TokenRow> revokedTokens();

    /// All tokens of one cluster, including revoked ones, newest first.
    List<TokenRow> tokens(ClusterName cluster);

    /// All tokens, including revoked ones. Those of `known` that are unchanged come first, in their order; they are not
    /// decoded again, and so add nothing to [#rowProblems].
    List<TokenRow> tokensReusing(List<TokenRow> known);

    /// How many tokens of a cluster are not revoked.
    int unrevokedTokenCount(ClusterName cluster);

    boolean hasUnrevokedToken(ClusterName cluster, TokenName name);

    Optional<TokenRow> token(String id);

    Optional<TokenRow> tokenWithDigest(TokenDigest digest);

    /// Whether the digest is that of a revoked or rotated token whose row was deleted.
    boolean isRetiredToken(TokenDigest digest);

    /// Milliseconds since the epoch, for those of a few thousand tokens at most that were used.
    Map<String, Long> tokenLastUses(List<String> ids);

    /// The sums over all gateways, for those of a few thousand tokens at most that had traffic.
    Map<TokenDigest, TokenTraffic> tokenTraffic(List<TokenDigest> digests);

    /// The tokens with these ids, of which there are a few thousand at most, in no order.
    List<TokenRow> tokensWithIds(List<String> ids);

    /// For each stored cluster, of its tokens that are valid at `now`. Times are milliseconds since the epoch.
    ///
    /// @param listedMax how many tokens of each cluster are named
    Map<ClusterName, TokenSilence> tokenSilence(long now, long silentBefore, int listedMax);

    /// Sorted by name.
    List<DeviceRow> devices();

    Optional<DeviceRow> device(String name);

    /// Sorted by Director.
    List<DrainRow> drains();

    Optional<DrainRow> drain(DirectorName director);

    /// When each Director's last drain or undrain was given; see [ChangeTransaction#recordDrainCommand].
    Map<DirectorName, Long> drainCommandTimes();

    /// Whether a gateway process other than `process` has stored a drain or undrain that was given after that time.
    boolean hasDrainCommandAfter(DirectorName director, long epochMillis, String process);

    /// The time by the database's clock, which is the same for all gateways.
    long databaseEpochMillis();

    RolloutRowReader rollouts();

    /// Examines a limited number of entries, so that the cost does not depend on the length of the log.
    ActivityLogEntry.Page activity(ActivityLogEntry.Query query);

    /// Unlike [#activity], it has the changed fields, and all of a long description. Long entries make a page short.
    ActivityLogEntry.Page wholeActivity(ActivityLogEntry.Query query);

    Optional<ActivityLogEntry.SavedEntry> wholeActivityEntry(long id);

    Optional<LoginSessionRow> session(String digest);

    /// All login sessions, unsorted. Those that have expired stay until the next login.
    List<LoginSessionRow> sessions();

    /// Empty if no first user was created, or if gateways store the hash elsewhere.
    Optional<String> firstUserPasswordHash();

    /// Empty until the first gateway has created the estate.
    Optional<EstateRow> estate();

    Optional<CertificateAuthorityRow> certificateAuthority(String name);

    Optional<EnrolmentRow> enrolment(DirectorName director);

    /// Directors whose sidecar has enrolled, with when their newest key was used; 0 if that one was not.
    Map<DirectorName, Long> enrolledDirectors();

    /// The [EnrolmentRow#publicKeyDigest] of each Director for which it is known, by name.
    Map<String, String> enrolledKeys();

    /// The enrolment of the Director whose newest enrolment key has this digest.
    Optional<EnrolmentRow> enrolmentByKeyDigest(String digest);

    /// Sorted by Director; without Directors that never were in a managed cluster.
    List<SidecarAssignmentRow> assignments();

    /// The last revision given to any assignment.
    long assignmentRevision();

    /// Gateways with a heartbeat in the last five seconds, sorted.
    List<String> activeGateways();

    GatewayReportRows gatewayReports();

    /// Gateways with a heartbeat in the last 30 s, sorted by name, without processes that another one has replaced.
    List<RunningGateway> runningGateways();

    /// Gateways with a heartbeat in the last hour, sorted.
    List<String> knownGateways();

    /// Where sidecars reach the gateways with a heartbeat in the last hour, sorted by the gateways' names.
    List<String> gatewayAddresses();

    /// Open connections by token, summed over all active gateways except `gateway`; without tokens that
    /// have none.
    Map<TokenDigest, Integer> tokenConnectionsAtOtherGateways(String gateway);

    /// How many connections each gateway closed for a revoked token, sorted by the gateway's name.
    List<GatewayClosedConnections> closedConnections(String token);

    /// @param gateway name of the gateway
    record GatewayClosedConnections(String gateway, int connections) {}
}
