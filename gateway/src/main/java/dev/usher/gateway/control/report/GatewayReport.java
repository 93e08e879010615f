package dev.usher.gateway.control.report;

import dev.usher.gateway.core.status.ListenerStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What a gateway says about itself. It is stored as the API shows it, and other gateways pass it on unread, so a new
/// component needs no migration. *Immutable.*
///
/// @param failedChecks the readiness checks that do not pass
/// @param reloadProblem why a changed file is not in use
public record GatewayReport(
        String version,
        long startedEpochMillis,
        List<String> failedChecks,
        @Nullable String reloadProblem,
        List<ListenerStatus> listeners) {}
