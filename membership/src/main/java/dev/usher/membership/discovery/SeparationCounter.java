package dev.usher.membership.discovery;

/// Tells when a Hazelcast member or client has stayed apart from other running sidecars for so long that it should be
/// replaced by a new one.
///
/// Hazelcast has several states that it never leaves, and none of them shows in its API. The number of searches doubles
/// after each replacement, so that a machine that is merely slow gets enough time in the end. *Confined to one thread.*
public final class SeparationCounter {

    private static final int FACTOR_MAX = 32;

    private final int searchesAtFirst;
    private int factor = 1;
    private int searches;

    public SeparationCounter(int searchesAtFirst) {
        this.searchesAtFirst = searchesAtFirst;
    }

    /// Counts a search that found such sidecars. True if it is time for the replacement.
    public boolean count() {
        if (++searches < searchesAtFirst * factor) {
            return false;
        }
        searches = 0;
        factor = Math.min(2 * factor, FACTOR_MAX);
        return true;
    }

    /// The separation has ended.
    public void reset() {
        searches = 0;
        factor = 1;
    }
}
