package dev.usher.gateway.data.relay.datagram;

import dev.usher.gateway.core.config.listener.SyslogSettings;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.BacklogGauge;
import dev.usher.gateway.data.delivery.DatagramSource;
import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.delivery.queue.MessageShape;
import dev.usher.gateway.data.delivery.queue.UpstreamCallbacks;
import dev.usher.gateway.data.delivery.udp.DatagramBacklogs;
import dev.usher.gateway.data.delivery.udp.SourceBacklogs;
import dev.usher.gateway.data.director.DirectorRuntimeState;
import dev.usher.gateway.data.relay.syslog.SyslogFrameWriter;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.buffer.UnpooledHeapByteBuf;

/// Frames the datagrams of one route as syslog messages, for `director_protocol: tcp`. *Confined to one event loop.*
final class TcpDatagramSink implements SharedSinks, DatagramSink {
    private final SourceBacklogs sources;
    private final DirectorSelector directors;
    private final SourceBacklogs.Writer writer;
    private final ByteBuf message =
            new UnpooledHeapByteBuf(UnpooledByteBufAllocator.DEFAULT, 0, DatagramWriter.DATAGRAM_BYTES_MAX);

    TcpDatagramSink(DatagramBacklogs backlogs, SyslogSettings settings, UpstreamCallbacks upstream) {
        this.sources = new SourceBacklogs(backlogs, settings, upstream);
        this.directors = upstream.directors();
        var frames = new SyslogFrameWriter(null, settings);
        this.writer = (queue, followingBytes) ->
                frames.writeDatagram(message, 0, message.writerIndex(), queue, followingBytes);
    }

    @Override
    public DatagramSink sinkFor(IpAddress source) {
        return this;
    }

    @Override
    public boolean offer(ByteBuf datagram, int length, DatagramSource source, DatagramSink.Content content) {
        content.write(datagram, message.clear().ensureWritable(length));
        return sources.append(source.origin(), length, MessageShape.of(message, 0, message.writerIndex()), writer);
    }

    @Override
    public RejectionCause waitCause() {
        return directors.selectable().isEmpty() ? directors.noDirectorCause() : RejectionCause.OVERLOADED;
    }

    @Override
    public void requestConfirmations() {
        sources.requestConfirmations();
    }

    @Override
    public void check() {
        sources.runPeriodicTasks();
    }

    @Override
    public int cut(DirectorRuntimeState director, RejectionCause cause) {
        return sources.cut(director, cause);
    }

    @Override
    public int inFlight() {
        return sources.inFlight();
    }

    @Override
    public boolean isUnused() {
        return inFlight() == 0;
    }

    @Override
    public void close(RejectionCause cause) {
        sources.close();
    }

    @Override
    public void measure(BacklogGauge gauge) {
        sources.measure(gauge);
    }
}
