package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.data.delivery.queue.BacklogContext;
import dev.usher.gateway.data.delivery.queue.MessageQueue;
import dev.usher.gateway.data.delivery.queue.SyslogTransport;
import dev.usher.gateway.data.delivery.queue.Transfer;
import dev.usher.gateway.data.delivery.queue.Transfers;
import dev.usher.gateway.data.director.EndpointHealth;
import java.util.Objects;
/// Puts the batches of one backlog into exports. *Confined to one event loop.*
import java.util.stream.Collectors;

public final class OtlpTransfers implements Transfers {

    private final OtlpTransport transport = new OtlpTransport();
    private final ExportCallbacks callbacks;
    private final MessageQueue queue;

    public OtlpTransfers(BacklogContext backlog, ExportCallbacks callbacks) {
        this.callbacks = callbacks;
        this.queue = new MessageQueue(
                callbacks,
                backlog.accounting(),
                backlog.owner(),
                callbacks.exporter().stamps());
    }

    @Override
    public SyslogTransport transport() {
        return transport;
    }

    @Override
    public MessageQueue queue() {
        return queue;
    }

    @Override
    public EndpointHealth target(EndpointHealth usual) {
        var directors = callbacks.directors();
        if (!usual.exports.isPaused() || !transport.hasDirector(directors)) {
            return usual;
        }
        var paused = directors.selectable().stream()
                .filter(each -> each.exports.isPaused())
                .map(EndpointHealth::director)
                .collect(Collectors.toSet());
        return Objects.requireNonNullElse(directors.pick(paused), usual);
    }

    @Override
    public boolean prepare(EndpointHealth target, boolean settled, long nowNanos) {
        return !target.exports.isPaused();
    }

    @Override
    public Transfer begin(EndpointHealth target, Runnable wake, long nowNanos) {
        return new ExportShare(target, queue, callbacks.exportLanes(), callbacks, wake);
    }

    @Override
    public boolean writeNext(Transfer current) {
        boolean taken = current.offer(queue.next(), false);
        if (taken) {
            queue.onWritten();
        }
        return taken;
    }
}
