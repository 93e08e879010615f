package dev.usher.gateway.app.warmup;

import dev.usher.gateway.core.config.listener.HttpListenerSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.TcpListenerSettings;
import dev.usher.gateway.core.config.listener.UdpListenerSettings;
import java.util.List;
import java.util.Locale;

/// A kind of listener, defined by the features that make it run different code: its traffic, TLS and a spool. The
/// warm-up has one listener for each kind in use.
public record WarmUpListener(Traffic traffic, boolean tls, boolean spool) {

    public enum Traffic {
        HTTP,
        TCP,
        SYSLOG,
        UDP,
        UDP_TO_TCP
    }

    /// A set of kinds that together run the code of every kind of listener.
    public static final List<WarmUpListener> ALL = List.of(
            new WarmUpListener(Traffic.HTTP, false, false),
            new WarmUpListener(Traffic.HTTP, true, false),
            new WarmUpListener(Traffic.TCP, false, false),
            new WarmUpListener(Traffic.SYSLOG, true, false),
            new WarmUpListener(Traffic.SYSLOG, false, true),
            new WarmUpListener(Traffic.UDP, false, false),
            new WarmUpListener(Traffic.UDP, false, true),
            new WarmUpListener(Traffic.UDP_TO_TCP, false, true));

    static WarmUpListener like(ListenerSettings real) {
        var traffic = switch (real.protocol()) {
            case HttpListenerSettings _ -> Traffic.HTTP;
            case TcpListenerSettings tcp -> tcp.syslog() == null ? Traffic.TCP : Traffic.SYSLOG;
            case UdpListenerSettings udp -> udp.sendsDatagrams() ? Traffic.UDP : Traffic.UDP_TO_TCP;
        };
        return new WarmUpListener(traffic, real.tls() != null, real.protocol().spool() != null);
    }

    /// Returns this listener's YAML entry for the configuration of [WarmUpDataPlane].
    String yaml() {
        var keys = switch (traffic) {
            case HTTP ->
                " routes: [{match: {path_prefix: /grpc}, target: {cluster: %1$s, service: grpc}},"
                        + " {target: {cluster: %1$s, service: http}}]";
            case TCP -> "protocol: tcp, token: not_required, target: {cluster: %s, service: tcp}";
            case SYSLOG -> "protocol: tcp, framing: auto, token: not_required, target: {cluster: %s, service: tcp}";
            case UDP -> "protocol: udp, token: not_required, target: {cluster: %s, service: udp}";
            // No Device ends its connection, and the warm-up waits for the last confirmation.
            case UDP_TO_TCP ->
                "protocol: udp, director_protocol: tcp, messages: {confirm_interval: 100ms}, token: not_required,"
                        + " target: {cluster: %s, service: tcp}";
        };
        keys = keys.formatted(spool ? "spooled" : "direct");
        if (tls) {
            keys += ", tls: {certificates: [{cert_file: tls.pem}]}";
        }
        if (spool) {
            keys += traffic == Traffic.UDP ? ", spool: {size: 8MiB, replay_rate: 20000}" : ", spool: {size: 8MiB}";
        } else if (traffic != Traffic.HTTP && traffic != Traffic.TCP) {
            keys += ", spool: off";
        }
        return "{name: " + this + ", address: '127.0.0.1:0', " + keys + "}";
    }

    @Override
    public String toString() {
        return traffic.name().toLowerCase(Locale.ROOT).replace('_', '-')
                + (tls ? "-tls" : "")
                + (spool ? "-spool" : "");
    }
}
