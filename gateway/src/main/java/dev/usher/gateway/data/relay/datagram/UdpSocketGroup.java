package dev.usher.gateway.data.relay.datagram;

import dev.usher.gateway.core.config.listener.CopyTarget;
import dev.usher.gateway.data.delivery.udp.BacklogPace;
import dev.usher.gateway.data.delivery.udp.SentDatagramBudget;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/// The paces, shares and limits that all sockets of a UDP listener have in common, so that they do not depend on the
/// number of event loops. A copy and a replay have their own. *Thread-safe.*
public final class UdpSocketGroup {
    public final BacklogPace pace = new BacklogPace();
    /// The part of the spool that is set aside for sent datagrams which a Director may not have read yet.
    public final SentDatagramBudget inDoubt = new SentDatagramBudget();
    /// The number of sessions, which is counted only in the group of a copy. A listener's own sessions are counted
    /// by its limiter.
    public final AtomicInteger copySessions = new AtomicInteger();

    final IcmpErrorFilter icmpErrors = new IcmpErrorFilter();
    final SessionBalance balance = new SessionBalance();
    final SessionPlaces places = new SessionPlaces();
    final SingleExporterCheck singleExporter = new SingleExporterCheck();

    /// The group of each copy target that the listener's routes have named.
    private final Map<CopyTarget, UdpSocketGroup> copies = new ConcurrentHashMap<>();

    UdpSocketGroup ofCopy(CopyTarget target) {
        return copies.computeIfAbsent(target, _ -> new UdpSocketGroup());
    }
}
