package dev.usher.gateway.control.store;

/// How often rows of each kind were changed. Gateways compare it to detect that their copy is outdated.
///
/// @param directors Directors, their enrolments and drains
/// @param clusters clusters, their Directors, overrides of declared clusters, and sidecar assignments
/// @param tokens access tokens
/// @param devices Devices
/// @param closedConnections counts of connections closed for revoked tokens
/// @param rollouts rollouts and what starts them
/// @param storeId identifies the store: random, drawn when its tables were created; 0 while unknown
public record StoreChangeCounters(
        long directors, long clusters, long tokens, long devices, long closedConnections, long rollouts, long storeId) {

    public static final StoreChangeCounters NONE = new StoreChangeCounters(0, 0, 0, 0, 0, 0, 0);

    /// Whether both are from the same store, and these counters are older than `other`.
    public boolean isEarlierThan(StoreChangeCounters other) {
        return storeId == other.storeId
                && (directors < other.directors
                        || clusters < other.clusters
                        || tokens < other.tokens
                        || rollouts < other.rollouts
                        || devices < other.devices);
    }
}
