package dev.usher.gateway.core.status;

import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.net.IpAddress;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// What one source address has sent to one listener of this gateway. *Immutable.*
///
/// @param messages syslog messages and datagrams; 0 on connections without framing
/// @param connections its open TCP connections or UDP sessions
/// @param cluster where its data went last; null if that was never decided
/// @param director the Director that was chosen last; null if there was none, or its data is dealt out to all
/// @param usualGap the time without data that is normal for it; null while that is not known
/// @param silent whether it has sent nothing for much longer than that
/// @param framing the one that was detected last; null without any
/// @param awaitsSeparator whether its bytes have long waited for the end of their message
public record DeviceStatus(
        ListenerName listener,
        IpAddress source,
        long bytes,
        long messages,
        int connections,
        @Nullable ClusterName cluster,
        @Nullable DirectorName director,
        long lastSeenEpochMillis,
        @Nullable Duration usualGap,
        boolean silent,
        Rate rate,
        @Nullable DetectedFraming framing,
        boolean awaitsSeparator) {
    /// What it sends in a second, at present.
    public record Rate(double messages, double bytes) {
        public static final Rate NONE = new Rate(0, 0);
    }
}
