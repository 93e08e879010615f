package dev.usher.benchmarks.scenario.paired;

import dev.usher.benchmarks.director.SpanSinks;
import dev.usher.benchmarks.load.StreamLoad;
import dev.usher.benchmarks.scenario.devices.DeviceDirectors;
import dev.usher.benchmarks.scenario.devices.OtlpGateway;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/// Syslog through gateways that send it on by OTLP. *Confined to one thread,* except that each gateway's load may have
/// its own.
final class PairedOtlpTraffic implements PairedTraffic {
    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    private final SpanSinks directors = new SpanSinks(vertx, 2);
    private final AtomicLong outstanding = new AtomicLong();
    private final boolean spool;

    private record Loaded(OtlpGateway gateway, StreamLoad load, AtomicLong outstanding) implements Gateway {
        @Override
        public long pid() {
            return gateway.process().pid();
        }

        @Override
        public double send(double perSecond, Duration duration) throws IOException {
            var bytes = load.send(gateway.port(), perSecond * load.bytesPerMessage(), duration);
            var messages = bytes / load.bytesPerMessage();
            outstanding.addAndGet(Math.round(messages));
            return messages;
        }

        @Override
        public void close() {
            gateway.close();
        }
    }

    PairedOtlpTraffic(boolean spool) {
        this.spool = spool;
    }

    @Override
    public Gateway start(Path home, Path folder, Build build) throws IOException, InterruptedException {
        return new Loaded(
                OtlpGateway.start(home, folder, directors, "-XX:MaxRAM=1g", spool ? "spool" : ""),
                new StreamLoad(false),
                outstanding);
    }

    @Override
    public void beginLoad() {
        directors.takeCount();
        outstanding.set(0);
    }

    @Override
    public void endWindow() {
        for (var poll = 0; poll < OtlpGateway.POLLS_MAX && outstanding.addAndGet(-directors.takeCount()) > 0; poll++) {
            DeviceDirectors.pause(OtlpGateway.POLL_INTERVAL);
        }
    }

    @Override
    public long endLoad() {
        return Math.max(0, outstanding.get());
    }

    @Override
    public void close() {
        vertx.close().await();
    }
}
