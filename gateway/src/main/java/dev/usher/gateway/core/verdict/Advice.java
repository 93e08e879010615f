package dev.usher.gateway.core.verdict;

import dev.usher.gateway.core.config.listener.HttpListenerSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.SyslogSettings;
import dev.usher.gateway.core.config.listener.UdpListenerSettings;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Chooses the remedies that are still open to an operator. A sentence that proposes to switch something is a
/// [Remedy], so that no finding proposes what is already in force. *Immutable.*
///
/// @param listeners the settings of the listeners that a finding concerns
/// @param directorsOut whether one of their Directors is out of rotation
record Advice(List<ListenerSettings> listeners, boolean directorsOut) {
    enum Remedy {
        BRING_BACK("Bring a Director back; usher get directors says why each is out."),
        SPOOL("Remove spool: off from the listener."),
        SPOOL_ROOM("Check the spool's limits with usher spool status FILE."),
        RESEND("Remove resend: off, so that unconfirmed messages are sent again."),
        TCP_TO_DIRECTORS("Syslog is safer with director_protocol: tcp."),
        OCTET_COUNTING("If the Director reads that framing, set director_framing: octet_counted."),
        WAIVE_TOKENS("For Devices, set token: not_required.");

        private final String sentence;

        Remedy(String sentence) {
            this.sentence = sentence;
        }
    }

    /// Returns the text of the advice: `always`, followed by the sentence of each of the `remedies` that still
    /// applies.
    ///
    /// @param always the advice that depends on no setting; may be empty
    String of(String always, List<Remedy> remedies) {
        return Stream.concat(
                        Stream.of(always),
                        remedies.stream().filter(this::isOpen).map(each -> each.sentence))
                .collect(Collectors.joining(" "))
                .strip();
    }

    boolean endsWithNul() {
        return listeners.stream()
                .flatMap(each -> Stream.ofNullable(each.protocol().syslog()))
                .anyMatch(SyslogSettings::endsWithNul);
    }

    private boolean isOpen(Remedy remedy) {
        var protocols = listeners.stream().map(ListenerSettings::protocol);
        var syslog = listeners.stream()
                .flatMap(each -> Stream.ofNullable(each.protocol().syslog()));
        return switch (remedy) {
            case BRING_BACK -> directorsOut;
            case SPOOL -> protocols.anyMatch(each -> each.spool() == null);
            case SPOOL_ROOM -> protocols.anyMatch(each -> each.spool() != null);
            case RESEND -> syslog.anyMatch(each -> !each.resend());
            case TCP_TO_DIRECTORS ->
                protocols.anyMatch(each -> each instanceof UdpListenerSettings udp
                        && udp.sendsDatagrams()
                        && udp.flow() == UdpListenerSettings.FlowProtocol.NONE);
            case OCTET_COUNTING ->
                syslog.anyMatch(each ->
                        !each.exportsOtlp() && each.directorFraming() != SyslogSettings.DirectorFraming.OCTET_COUNTED);
            case WAIVE_TOKENS ->
                listeners.stream()
                        .anyMatch(each -> !(each.protocol() instanceof HttpListenerSettings)
                                && each.tokenRequirement() != ListenerSettings.TokenRequirement.NOT_REQUIRED);
        };
    }
}
