package dev.usher.gateway.data.relay.http.h2.frame;

import java.util.ArrayList;

/// Flushes HTTP/2 connections once for each iteration of the event loop, however many of their streams got
/// something: a call of the kernel costs more than all else that is done for a small message.
///
/// *Confined to one event loop.*
final class Http2FlushQueue {

    private final ArrayList<Http2FrameWriter> writers = new ArrayList<>();

    void add(Http2FrameWriter writer) {
        if (writers.isEmpty()) {
            // Tasks run after all connections that are ready in this iteration were read.
            writer.channel().eventLoop().execute(this::flushAll);
        }
        writers.add(writer);
    }

    private void flushAll() {
        // Flushing may close a connection, which may write to another one.
        for (int i = 0; i < writers.size(); i++) {
            writers.get(i).flush();
        }
        writers.clear();
    }
}
