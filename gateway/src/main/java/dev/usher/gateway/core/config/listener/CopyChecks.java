package dev.usher.gateway.core.config.listener;

import dev.usher.foundation.setting.Values;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Checks `copy_to` against the protocol of its listener. *Stateless.*
final class CopyChecks {

    private CopyChecks() {}

    /// Reports the copies that a listener with `protocol` cannot make.
    static void check(ListenerProtocol protocol, Values listener) {
        for (var route : RoutingRule.allOf(listener)) {
            var copy = route.target().copyTo();
            var problem = copy == null ? null : problem(copy, protocol);
            if (problem != null) {
                listener.mistake(listener.has("target") ? "target" : "routes", problem);
            }
        }
    }

    private static @Nullable String problem(CopyTarget copy, ListenerProtocol protocol) {
        if (protocol instanceof TcpListenerSettings tcp && tcp.syslog() == null) {
            return "copy_to: " + copy.to() + " (expected: together with framing, as a byte stream cannot be copied)";
        }
        var sourceAddress = copy.sourceAddress();
        if (protocol.exportsOtlp() && sourceAddress != null && sourceAddress.needsOwnConnection()) {
            return "copy_to.source_address: " + OtlpListenerChecks.sourceAddressProblem(sourceAddress);
        }
        boolean possible = sourceAddress == null
                || !(protocol instanceof HttpListenerSettings)
                        && switch (sourceAddress) {
                            case NONE -> true;
                            case PROXY_V2 -> protocol instanceof TcpListenerSettings || protocol.sendsDatagrams();
                            case PROXY_V1 -> protocol instanceof TcpListenerSettings;
                            case SYSLOG_HEADER ->
                                !(protocol instanceof UdpListenerSettings udp)
                                        || udp.flow() == UdpListenerSettings.FlowProtocol.NONE;
                            case TRANSPARENT -> protocol.sourceAddress() == sourceAddress;
                        };
        return possible
                ? null
                : "copy_to.source_address: " + String.valueOf(sourceAddress).toLowerCase(Locale.ROOT)
                        + " (expected: absent, or a source_address that this listener could have; transparent only if it has)";
    }
}
