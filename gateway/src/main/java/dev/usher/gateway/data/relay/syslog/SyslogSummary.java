package dev.usher.gateway.data.relay.syslog;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.relay.tcp.TcpRelayCallbacks;
import org.jspecify.annotations.Nullable;

/// What the access log says of a Device's connection: why it ended, and which Directors it had. *Confined to one event
/// loop.*
final class SyslogSummary {
    @Nullable
    RejectionCause cause;

    @Nullable
    String detail;

    @Nullable
    DirectorRuntimeState lastDirector;

    private int retries;

    /// Sets why the connection ended, unless a cause is already set.
    void setCause(RejectionCause newCause, @Nullable String newDetail) {
        if (cause == null) {
            cause = newCause;
            detail = newDetail;
        }
    }

    void onDirectorFailed(DirectorRuntimeState director, String reason) {
        retries++;
        if (cause == null) {
            detail = "last failure, of " + director.name() + ": " + reason;
        }
    }

    /// Notes that the Device has kept its half-closed connection open until the reset.
    ///
    /// @param ignored whether the Device has written on after the half-close
    void onLeftOpen(boolean ignored) {
        if (ignored) {
            detail = "the Device was still sending when its connection was reset; what was not read is lost";
        } else if (detail == null) {
            detail = "the Device did not close its connection; its next message is lost unless it notices the reset";
        }
    }

    void onAborted(RejectionCause reason, boolean hasSpool) {
        cause = reason;
        detail = "messages that no Director had confirmed were " + (hasSpool ? "left to the spool" : "given up");
    }

    void report(TcpRelayCallbacks callbacks) {
        callbacks.onEnded(cause, detail, lastDirector, retries);
    }
}
