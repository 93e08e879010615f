package dev.usher.gateway.core.config.listener;

import static dev.usher.foundation.setting.Keys.choice;
import static dev.usher.gateway.core.config.listener.ListenerReload.AT_ONCE;
import static dev.usher.gateway.core.config.listener.ListenerReload.NEW_CONNECTIONS;

import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Section;
import dev.usher.gateway.core.config.shared.IpRangeListReader;
import dev.usher.gateway.core.net.IpRange;
import java.util.List;

/// The section `proxy_protocol` of a listener.
record ProxyProtocolSettings(List<IpRange> acceptFrom, Send send) {
    enum Send {
        NONE,
        V1,
        V2
    }

    private static final Key<List<IpRange>> ACCEPT_FROM = IpRangeListReader.key("accept_from")
            .doc("Proxies that must begin each connection with a header of version 1 or 2: IP addresses,"
                    + " ranges, CIDR blocks. Others connect directly, and are refused if they send one.");

    static final Section<List<IpRange>> HTTP = Section.around(ACCEPT_FROM.tagged(NEW_CONNECTIONS))
            .checkKeys(values -> values.source().rejectUnsupported("send"));

    static final Section<ProxyProtocolSettings> TCP = Section.of(
            ProxyProtocolSettings.class,
            ACCEPT_FROM.tagged(AT_ONCE),
            choice("send", Send.NONE)
                    .doc("`v1` and `v2` send a PROXY header to Directors, like `source_address: proxy_v1` and"
                            + " `proxy_v2`."));
}
