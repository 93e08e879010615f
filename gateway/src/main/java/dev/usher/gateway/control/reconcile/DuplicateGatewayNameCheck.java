package dev.usher.gateway.control.reconcile;

import dev.usher.gateway.control.store.GatewayInstance;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;

/// Warns when another gateway on the same store has this gateway's name. After a restart a gateway sees its
/// own previous instance for a few seconds, which does not count. *Thread-safe.*
final class DuplicateGatewayNameCheck {

    private static final Logger LOG = System.getLogger(DuplicateGatewayNameCheck.class.getName());

    /// Checks in a row that must find another one; there is one check every two seconds.
    static final int CHECKS_BEFORE_WARNING = 5;

    private final GatewayInstance self;
    private int checksWithDuplicate;

    DuplicateGatewayNameCheck(GatewayInstance self) {
        this.self = self;
    }

    /// @param active all gateways that are running now
    synchronized void check(List<String> active) {
        boolean duplicate = active.stream()
                .map(GatewayInstance::parse)
                .anyMatch(other -> other.name().equals(self.name()) && !other.equals(self));
        checksWithDuplicate = duplicate ? checksWithDuplicate + 1 : 0;
        if (checksWithDuplicate == CHECKS_BEFORE_WARNING) {
            LOG.log(
                    Level.WARNING,
                    "gateway.name: {0} (expected: a unique name; another gateway on the same store has it too, and logs"
                            + " and API responses do not tell them apart)",
                    self.name());
        }
    }
}
