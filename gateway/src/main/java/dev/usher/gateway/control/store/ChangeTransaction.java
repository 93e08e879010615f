package dev.usher.gateway.control.store;

import dev.usher.gateway.control.store.CertificateAuthorityAndEnrolmentRows.EnrolmentRow;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A transaction that changes the estate for an operator. `put` inserts a row or replaces it.
public interface ChangeTransaction extends ReadTransaction {

    default void logActivity(ActivityLogEntry entry) {
        logActivity(entry, "");
    }

    /// @param changes the changed fields as JSON; empty for none
    void logActivity(ActivityLogEntry entry, String changes);

    /// Has all gateways notice a request about a cluster that consists of its activity log entry alone.
    void markClustersChanged();

    void put(DirectorRow director);

    /// Removes its enrolment key, drain and sidecar assignment too. An enrolment without a public key stays, or its
    /// certificates would be accepted again once a file declares that name. Only a pool's member whose name was
    /// never enrolled leaves no row.
    void removeDirector(DirectorName name);

    void put(ClusterRow cluster);

    void put(ClusterOverrideRow override);

    /// Assigns the sidecars of these Directors to a managed cluster of the store, with the next revision.
    ///
    /// @param cluster null for none
    void assignSidecars(List<DirectorName> directors, @Nullable ClusterName cluster);

    /// Removes its tokens, its rollouts and its Directors' drains too.
    void removeCluster(ClusterName name);

    void put(TokenRow token);

    /// Removes the counts of connections closed for it too.
    void removeToken(String id);

    void put(DeviceRow device);

    void removeDevice(String name);

    void put(DrainRow drain);

    void removeDrain(DirectorName director);

    /// Records when the Director's last drain or undrain was given, and has all gateways notice it. To be called after
    /// the command's other writes. It needs no entry in the activity log, as the command may have changed nothing.
    ///
    /// @param epochMillis by the database's clock
    /// @param process identifies the gateway process that took the command
    void recordDrainCommand(DirectorName director, long epochMillis, String process);

    void put(EnrolmentRow enrolment);

    void removeSession(String digest);
}
