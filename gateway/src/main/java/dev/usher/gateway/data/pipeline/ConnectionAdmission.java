package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.acl.AclStage;
import dev.usher.gateway.data.ingress.AcceptedConnectionFilter;
import org.jspecify.annotations.Nullable;

/// Decides whether an HTTP or TCP listener accepts a connection. *Thread-safe.*
record ConnectionAdmission(ListenerContext listener) implements AcceptedConnectionFilter.ConnectionCheck {

    @Override
    public @Nullable RejectionCause rejectionCause(IpAddress peer) {
        listener.meters.connectionOpened();
        if (listener.dataPlane.memory().scarce()) {
            return RejectionCause.OVERLOADED;
        }
        var policy = listener.shared.snapshots().current().listener(listener.settings.name());
        return policy == null ? RejectionCause.NOT_READY : AclStage.checkConnection(policy, peer);
    }

    @Override
    public void onRejected(IpAddress peer, RejectionCause cause) {
        listener.meters.connectionClosed();
        listener.recordRejection(peer, cause, false, null);
    }
}
