package dev.usher.gateway.data.delivery.simulation;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.otlp.LogExporter;
import dev.usher.gateway.data.delivery.queue.ArrivalStamps;
import dev.usher.gateway.data.delivery.simulation.SimulatedStore.Decision;
import dev.usher.gateway.data.delivery.simulation.SimulatedStore.Reason;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Takes exports to simulated Directors, which read them with the official classes.
record SimulatedExporter(SimulatedProcess process) implements LogExporter {

    @Override
    public ArrivalStamps stamps() {
        return process.stamps;
    }

    @Override
    public String listenerName() {
        return "syslog";
    }

    @Override
    public @Nullable String deviceName(IpAddress source) {
        return null;
    }

    @Override
    public Request send(Target target, ByteBuf body, Consumer<Answer> done) {
        var request = new Sent(process, process.routes.of(target.endpoint()), read(ByteBufUtil.getBytes(body)), done);
        body.release();
        request.begin();
        return request;
    }

    private List<MessageAudit.Message> read(byte[] body) {
        var messages = new ArrayList<MessageAudit.Message>();
        try {
            for (var device : ExportLogsServiceRequest.parseFrom(body).getResourceLogsList()) {
                for (var record : device.getScopeLogs(0).getLogRecordsList()) {
                    var text = record.getBody().getStringValueBytes();
                    var message = process.world.audit.parse(
                            text.asReadOnlyByteBuffer().slice(), 0, text.size());
                    MessageAudit.require(
                            device.getResource()
                                    .getAttributes(1)
                                    .getValue()
                                    .getStringValue()
                                    .equals(SimulatedWorld.addressOf(message.device)
                                            .toString()),
                            "exported with another source",
                            message);
                    messages.add(message);
                }
            }
        } catch (InvalidProtocolBufferException malformed) {
            throw new AssertionError("not OTLP: " + malformed, malformed);
        }
        return messages;
    }

    private static final class Sent implements Request {
        private final SimulatedProcess process;
        private final SimulatedWorld world;
        private final SimulatedHealth health;
        private final List<MessageAudit.Message> messages;
        private final Consumer<Answer> done;
        private final long sentMillis;
        private boolean connected;
        private boolean cancelled;

        Sent(
                SimulatedProcess process,
                SimulatedHealth health,
                List<MessageAudit.Message> messages,
                Consumer<Answer> done) {
            this.process = process;
            this.world = process.world;
            this.health = health;
            this.messages = messages;
            this.done = done;
            this.sentMillis = world.time.millis();
        }

        void begin() {
            connected = health.director.accepts();
            messages.forEach(world.audit::onOffered);
            world.note("exports to " + health.director, messages);
            if (!connected) {
                health.eject("refused");
                answer(new Decision(SimulatedStore.CLOSED, Reason.OUTAGE));
                return;
            }
            var decision = world.store.decide(health.director, messages);
            world.exportAudit.onRequest(health.director, messages, decision);
            process(decision);
        }

        private void process(Decision decision) {
            switch (health.director.condition) {
                case SLOW, PAUSED -> world.time.after(50, () -> process(decision));
                case DEAD, PROXY_WITHOUT_COLLECTOR -> {
                    messages.forEach(each -> world.audit.onArrived(each, false));
                    answer(new Decision(health.director.accepts() ? 502 : SimulatedStore.CLOSED, Reason.OUTAGE));
                }
                case RUNNING, REFUSING -> {
                    world.store.read(messages, decision);
                    answer(decision);
                }
            }
        }

        private void answer(Decision decision) {
            int status = decision.status();
            long waitMillis = status == 429 ? world.random.nextInt(3) * 1000L : -1;
            var outcome = status == SimulatedStore.CLOSED
                    ? ExchangeOutcome.UNANSWERED
                    : ExchangeOutcome.ofAnswer(status, null, waitMillis >= 0);
            process.timers.after(
                    Duration.ofMillis(world.random.nextInt(20) == 0 ? 450 : 1 + world.random.nextInt(20)), () -> {
                        if (!cancelled) {
                            world.note("answered " + status, messages);
                            Runnable answer =
                                    () -> done.accept(new Answer(outcome, "status_" + status, waitMillis, 0, null));
                            if (decision.accepts()) {
                                world.exportAudit.onAccepted(health.director, messages, sentMillis);
                                answer.run();
                            } else {
                                world.exportAudit.onRefused(
                                        health.director, messages, sentMillis, decision.reason(), answer);
                            }
                        }
                    });
        }

        @Override
        public boolean wasSent() {
            return connected;
        }

        @Override
        public boolean isInProcess() {
            return false;
        }

        @Override
        public void withdraw() {
            throw new AssertionError("it has left the process");
        }

        @Override
        public void cancel() {
            cancelled = true;
        }
    }
}
