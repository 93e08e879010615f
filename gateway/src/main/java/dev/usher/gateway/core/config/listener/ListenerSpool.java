package dev.usher.gateway.core.config.listener;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.gateway.core.model.ListenerName;
import org.jspecify.annotations.Nullable;

/// The part of a listener's settings that says where its spool is.
///
/// @param settings the spool's settings; null if the listener has no spool
public record ListenerSpool(
        ListenerName listener, boolean udp, @Nullable SpoolSettings settings) {
    public static ListenerSpool of(ListenerSettings listener) {
        return new ListenerSpool(
                listener.name(),
                listener.protocol() instanceof UdpListenerSettings,
                listener.protocol().spool());
    }

    /// Reads the keys that decide on the spool from a listener's section, and skips its other keys.
    public static ListenerSpool read(ConfigSection listener) {
        var section = ListenerSettings.KEYS.only(listener, "name", "protocol", "framing", "session", "spool");
        var name = section.value("name", NameSyntax.EXPECTED, ListenerName::new);
        var kind = ListenerKind.KEY.read(section);
        boolean udp = kind == ListenerKind.UDP || kind == ListenerKind.FLOW;
        var framing = SyslogSettings.FRAMING.read(section);
        var session = UdpListenerSettings.SESSION.read(section);
        boolean canHaveOne = udp
                ? session != UdpListenerSettings.SessionMode.REQUEST_REPLY
                : kind == ListenerKind.SYSLOG || framing != SyslogSettings.Framing.NONE;
        var settings = (udp ? SpoolSettings.UDP : SpoolSettings.TCP).read(section);
        section.rejectUnknownKeys();
        return new ListenerSpool(name.get(), udp, canHaveOne ? settings : null);
    }
}
