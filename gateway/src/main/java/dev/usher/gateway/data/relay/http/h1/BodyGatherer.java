package dev.usher.gateway.data.relay.http.h1;

import dev.usher.gateway.data.relay.http.exchange.ClientReads;
import dev.usher.gateway.data.relay.http.exchange.HttpEventLoopState;
import dev.usher.gateway.data.relay.socket.ReadThreshold;
import io.netty.channel.Channel;

/// Lets a body of known length gather in the kernel, so that it is relayed in a few large pieces however small those
/// were in which it arrived. It never waits for more than the client still owes, so no body ends later for it.
/// *Confined to one event loop.*
final class BodyGatherer {

    private static final int BYTES_MIN = 4 << 10;

    private final HttpEventLoopState loop;
    private final ClientReads reads;
    private final ReadThreshold threshold;
    private long bytesBeforeRequest;
    private boolean pipelining;
    private boolean waitedBefore;

    BodyGatherer(HttpEventLoopState loop, ClientReads reads, Channel client) {
        this.loop = loop;
        this.reads = reads;
        this.threshold = new ReadThreshold(client);
    }

    /// Lets the next read wait for more of `body`.
    ///
    /// @return whether what was read may wait for it too: only once, or a slow upload would always hold a buffer
    boolean await(ProxiedMessageBody body) {
        // TLS may hold a part of the body in an incomplete record, so all that was read counts as body.
        long unread = body.receivedBytes() + body.remaining() - (reads.totalBytes() - bytesBeforeRequest);
        long owed = pipelining || body.hasUnknownLength() ? 0 : Math.min(unread, body.remaining());
        // A sender without TCP_NODELAY holds its last packet back until the one before it was read and acknowledged.
        owed -= owed < BYTES_MIN ? 0 : threshold.packetBytes();
        if (owed < BYTES_MIN) {
            threshold.clear();
            return false;
        }
        int bytes = (int) Math.min(owed, loop.readBytesMax());
        threshold.set(bytes);
        reads.expect(bytes);
        boolean first = !waitedBefore;
        waitedBefore = true;
        return first && threshold.isSet();
    }

    /// Returns whether a read was waiting.
    boolean stop() {
        boolean waited = threshold.isSet();
        threshold.clear();
        return waited;
    }

    /// @param nextHasBegun then it is unknown which of the bytes read belong to which request
    void onRequestEnd(boolean nextHasBegun) {
        bytesBeforeRequest = reads.totalBytes();
        pipelining |= nextHasBegun;
        waitedBefore = false;
    }
}
