package dev.usher.gateway.data.relay.http.exchange;

import dev.usher.gateway.data.relay.http.message.BodySink;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import io.netty.buffer.ByteBuf;
import java.util.Arrays;

/// Passes the body of a response on, and keeps its start for [AnswerWords]. *Confined to one event loop.*
final class AnswerSample implements BodySink {
    private final HttpHead head;
    private final BodySink client;
    private final byte[] start = new byte[AnswerWords.BODY_BYTES_MAX];
    private int length;

    AnswerSample(HttpHead response, BodySink client) {
        this.head = response.compactCopy();
        this.client = client;
    }

    @Override
    public void write(ByteBuf in, int count) {
        int kept = Math.min(count, start.length - length);
        in.getBytes(in.readerIndex(), start, length, kept);
        length += kept;
        client.write(in, count);
    }

    @Override
    public void end(byte[] trailer) {
        client.end(trailer);
    }

    String words() {
        return AnswerWords.ofBody(head, Arrays.copyOf(start, length));
    }
}
