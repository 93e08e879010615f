package dev.usher.gateway.data.pipeline;

import dev.usher.gateway.data.listener.ListenerContext;
import dev.usher.gateway.data.loop.EventLoopState;
import dev.usher.gateway.data.relay.device.DirectorSelector;
import dev.usher.gateway.data.relay.device.UnreadLedger;
import dev.usher.gateway.data.relay.syslog.SyslogReplay;
import dev.usher.gateway.data.relay.tcp.UpstreamCallbacks;
import dev.usher.gateway.data.spool.SpoolOrigin;
import dev.usher.gateway.data.state.MessageCounters;
import dev.usher.gateway.data.upstream.ServiceDirectorSelector;

/// Gives a [SyslogReplay] what it needs of the gateway. *Confined to one event loop.*
record SyslogReplayEnvironment(ListenerContext listener, EventLoopState state, TcpExchangeRegistry registry)
        implements SyslogReplay.Environment {
    @Override
    public long nowNanos() {
        return listener.ticker.nanos();
    }

    @Override
    public UpstreamCallbacks upstream(SpoolOrigin from, DirectorSelector route) {
        return new TcpUpstream(listener, listener.settings(), state, (ServiceDirectorSelector) route, from) {
            @Override
            public long nextScheduleNumber() {
                return 0;
            }

            @Override
            public UnreadLedger unreadMessages() {
                return registry.unreadMessages;
            }
        };
    }

    @Override
    public MessageCounters counters() {
        return listener.meters.messages();
    }

    @Override
    public long roundBytes() {
        return state.condition.memory.heldBytesMax();
    }
}
