package dev.usher.gateway.data.delivery.otlp;

import dev.usher.gateway.data.delivery.queue.QueueCallbacks;

/// What exports need of the gateway. *Confined to one event loop.*
public interface ExportCallbacks extends QueueCallbacks {

    LogExporter exporter();
}
