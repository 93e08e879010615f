package dev.usher.gateway.data.relay.http.h2;

import dev.usher.gateway.data.relay.http.exchange.ClientReads;
import dev.usher.gateway.data.relay.http.exchange.HttpEventLoopState;
import dev.usher.gateway.data.relay.socket.ReadThreshold;
import io.netty.channel.Channel;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Lets a large message of a client gather in the kernel, so that it is relayed in a few large pieces. All frames of
/// the connection wait with it, so the wait is short. *Confined to one event loop.*
final class Http2BodyGatherer {

    private static final int BYTES_MIN = 16 << 10;

    /// So much of what is owed may have been read already, in an incomplete TLS record.
    private static final int RECORD_BYTES = 16 << 10;

    private static final long WAIT_MILLIS_MAX = 10;

    private final HttpEventLoopState loop;
    private final Channel client;
    private final ReadThreshold threshold;
    private @Nullable ScheduledFuture<?> deadline;

    Http2BodyGatherer(HttpEventLoopState loop, Channel client) {
        this.loop = loop;
        this.client = client;
        this.threshold = new ReadThreshold(client);
    }

    /// To be called after each turn of reading.
    ///
    /// @param owedBytes what the client has announced and may send, of a message that went on in this turn
    void await(long owedBytes) {
        int bytes = (int) Math.min(owedBytes - RECORD_BYTES, loop.readBytesMax());
        if (deadline != null) {
            deadline.cancel(false);
            deadline = null;
        }
        if (bytes < BYTES_MIN) {
            threshold.clear();
            return;
        }
        threshold.set(bytes);
        if (threshold.isSet()) {
            ClientReads.install(client, loop).expect(bytes);
            deadline = client.eventLoop().schedule(threshold::clear, WAIT_MILLIS_MAX, TimeUnit.MILLISECONDS);
        }
    }
}
