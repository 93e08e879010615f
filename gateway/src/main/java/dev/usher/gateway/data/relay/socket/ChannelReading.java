package dev.usher.gateway.data.relay.socket;

import io.netty.channel.Channel;

/// Pauses and resumes reading from one connection, until the other side has half-closed it. *Confined to one
/// event loop.*
public final class ChannelReading {

    private final Channel channel;
    private boolean inputClosed;

    public ChannelReading(Channel channel) {
        this.channel = channel;
    }

    public void set(boolean enabled) {
        // Netty 4.2.18 breaks a connection whose reading is resumed after the end of its input.
        if (channel.config().isAutoRead() != enabled && !inputClosed) {
            channel.config().setAutoRead(enabled);
        }
    }

    /// Whether reading is paused.
    public boolean paused() {
        return !channel.config().isAutoRead();
    }

    public void onInputClosed() {
        inputClosed = true;
    }

    public boolean inputClosed() {
        return inputClosed;
    }
}
