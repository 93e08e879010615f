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

    /// Returns all stored Directors, sorted by name.
    List<DirectorRow> directors();

    Optional<DirectorRow> director(DirectorName name);

    /// Returns all stored clusters with their Directors, sorted by name.
    List<ClusterRow> clusters();

    Optional<ClusterRow> cluster(ClusterName name);

    /// Returns what operators changed of the clusters that the configuration file declares, sorted by the cluster's
    /// name.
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

    /// Returns all tokens, including revoked ones, and reuses the objects in `known` whose rows are unchanged. The
    /// reused tokens come first, in their order. They are not decoded again, and so add nothing to [#rowProblems].
    List<TokenRow> tokensReusing(List<TokenRow> known);

    /// How many tokens of a cluster are not revoked.
    int unrevokedTokenCount(ClusterName cluster);

    boolean hasUnrevokedToken(ClusterName cluster, TokenName name);

    Optional<TokenRow> token(String id);

    Optional<TokenRow> tokenWithDigest(TokenDigest digest);

    /// Whether the digest is that of a revoked or rotated token whose row was deleted.
    boolean isRetiredToken(TokenDigest digest);

    /// Returns when each of these tokens was last used, in milliseconds since the epoch, by token id. Tokens that
    /// were never used are left out. Pass a few thousand ids at most.
    Map<String, Long> tokenLastUses(List<String> ids);

    /// Returns the traffic of each of these tokens, summed over all gateways. Tokens without traffic are left out.
    /// Pass a few thousand digests at most.
    Map<TokenDigest, TokenTraffic> tokenTraffic(List<TokenDigest> digests);

    /// Returns the tokens with these ids, unsorted. Pass a few thousand ids at most.
    List<TokenRow> tokensWithIds(List<String> ids);

    /// Returns, for each stored cluster, how many of its tokens were last used before `silentBefore`, and which
    /// tokens have been unused for the longest time. Only tokens that are valid at `now` count. Times are
    /// milliseconds since the epoch.
    ///
    /// @param listedMax how many tokens of each cluster are named at most
    Map<ClusterName, TokenSilence> tokenSilence(long now, long silentBefore, int listedMax);

    /// Returns all Devices, sorted by name.
    List<DeviceRow> devices();

    Optional<DeviceRow> device(String name);

    /// Returns all stored drains, sorted by the Director's name.
    List<DrainRow> drains();

    Optional<DrainRow> drain(DirectorName director);

    /// When each Director's last drain or undrain was given; see [ChangeTransaction#recordDrainCommand].
    Map<DirectorName, Long> drainCommandTimes();

    /// Whether a gateway process other than `process` has stored a drain or undrain of the Director that was given
    /// after `epochMillis`.
    boolean hasDrainCommandAfter(DirectorName director, long epochMillis, String process);

    /// The time by the database's clock, which is the same for all gateways.
    long databaseEpochMillis();

    RolloutRowReader rollouts();

    /// Returns one page of the activity log, without the changed fields and with long descriptions cut. It examines
    /// a limited number of entries, so that the cost does not depend on the length of the log.
    ActivityLogEntry.Page activity(ActivityLogEntry.Query query);

    /// Returns one page of the activity log with the changed fields and the whole descriptions, which [#activity]
    /// leaves out. A page has fewer entries if they are long.
    ActivityLogEntry.Page wholeActivity(ActivityLogEntry.Query query);

    Optional<ActivityLogEntry.SavedEntry> wholeActivityEntry(long id);

    Optional<LoginSessionRow> session(String digest);

    /// Returns all login sessions, unsorted. Expired sessions are included until the next login removes them.
    List<LoginSessionRow> sessions();

    /// Returns the password hash of the user that was generated at the first start. The result is empty if no such
    /// user was created, or if the gateway keeps the hash in a file.
    Optional<String> firstUserPasswordHash();

    /// Returns the estate's name and epoch; empty until the first gateway has created the estate.
    Optional<EstateRow> estate();

    Optional<CertificateAuthorityRow> certificateAuthority(String name);

    Optional<EnrolmentRow> enrolment(DirectorName director);

    /// Returns the Directors whose sidecar has enrolled, each with the time at which its newest enrolment key was
    /// used, in milliseconds since the epoch. The time is 0 if that key is unused.
    Map<DirectorName, Long> enrolledDirectors();

    /// The [EnrolmentRow#publicKeyDigest] of each Director for which it is known, by name.
    Map<String, String> enrolledKeys();

    /// The enrolment of the Director whose newest enrolment key has this digest.
    Optional<EnrolmentRow> enrolmentByKeyDigest(String digest);

    /// Returns which managed cluster each Director's sidecar is assigned to, sorted by Director. Directors that
    /// never were in a managed cluster are left out.
    List<SidecarAssignmentRow> assignments();

    /// Returns the last revision that was given to any sidecar assignment.
    long assignmentRevision();

    /// Returns the gateway processes with a heartbeat in the last five seconds, as [GatewayInstance#toString]
    /// writes them, sorted.
    List<String> activeGateways();

    GatewayReportRows gatewayReports();

    /// Gateways with a heartbeat in the last 30 s, sorted by name, without processes that another one has replaced.
    /// Those older than the previous release are left out, as they had stopped when this gateway joined the store.
    List<RunningGateway> runningGateways();

    /// Returns the gateway processes with a heartbeat in the last hour, as [GatewayInstance#toString] writes
    /// them, sorted.
    List<String> knownGateways();

    /// Where sidecars reach the gateways with a heartbeat in the last hour, sorted by the gateways' names.
    List<String> gatewayAddresses();

    /// Open connections by token, summed over all active gateways except `gateway`; without tokens that
    /// have none.
    Map<TokenDigest, Integer> tokenConnectionsAtOtherGateways(String gateway);

    /// How many connections each gateway closed for a revoked token, sorted by the gateway's name.
    List<GatewayClosedConnections> closedConnections(String token);

    /// How many connections one gateway process closed because a token was revoked.
    ///
    /// @param gateway the gateway process, as [GatewayInstance#toString] writes it
    record GatewayClosedConnections(String gateway, int connections) {}
}
