package dev.usher.gateway.control.lockout;

import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.core.lockout.Lockouts;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// What the gateways have answered to one question so far. *Confined to one thread at a time.*
///
/// @param unanswered by the name of each gateway without an answer, why it has given none
/// @param stopped the names of gateways that ran in the last day, and have taken their memory with them
record GatewayAnswers(
        SortedMap<GatewayInstance, Lockouts> answered,
        SortedMap<String, String> unanswered,
        SortedSet<String> stopped,
        boolean storeUnavailable) {
    GatewayAnswers(boolean storeUnavailable) {
        this(
                new TreeMap<>(Comparator.comparing(GatewayInstance::toString)),
                new TreeMap<>(),
                new TreeSet<>(),
                storeUnavailable);
    }
}
