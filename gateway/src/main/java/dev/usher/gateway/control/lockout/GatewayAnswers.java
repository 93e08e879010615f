package dev.usher.gateway.control.lockout;

import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.core.lockout.Lockouts;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.TreeMap;

/// What the gateways have answered to one question so far. *Confined to one thread at a time.*
///
/// @param unanswered by the name of each gateway without an answer, why it has given none
record GatewayAnswers(
        SortedMap<GatewayInstance, Lockouts> answered, SortedMap<String, String> unanswered, boolean storeUnavailable) {
    GatewayAnswers(boolean storeUnavailable) {
        this(new TreeMap<>(Comparator.comparing(GatewayInstance::toString)), new TreeMap<>(), storeUnavailable);
    }
}
