package dev.usher.gateway.data.delivery.simulation;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.delivery.DirectorSelector;
import dev.usher.gateway.data.delivery.otlp.LogExporter;
import dev.usher.gateway.data.delivery.queue.ArrivalStamps;
import dev.usher.gateway.data.director.EndpointHealth;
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
    public Request send(
            DirectorSelector directors, EndpointHealth endpoint, int place, ByteBuf body, Consumer<Answer> done) {
        var request = new Sent(process, process.routes.of(endpoint), read(ByteBufUtil.getBytes(body)), done);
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
        }

        void begin() {
            connected = health.director.accepts();
            messages.forEach(each -> each.offered = true);
            world.note("exports to " + health.director, messages);
            if (!connected) {
                health.eject("refused");
                answer(0);
                return;
            }
            int status = health.director.statusFor(messages);
            if (health.director.status == 400 || health.director.status == 500) {
                // The Director may recover in the middle of a search.
                world.audit.allowOvertaking(messages::contains, GuaranteeException.SUSPECT_MESSAGES);
            }
            if (health.director.status != 200) {
                messages.forEach(world.audit::onRefusalPending);
            }
            // Only these can leave the messages at the Director.
            if (status == 200 || status == 500 || status == 502) {
                messages.forEach(world.audit::onSent);
                process(status);
            } else {
                answer(status);
            }
        }

        private void process(int status) {
            switch (health.director.condition) {
                case SLOW, PAUSED -> world.time.after(50, () -> process(status));
                case DEAD, PROXY_WITHOUT_COLLECTOR -> {
                    messages.forEach(each -> world.audit.onArrived(each, false));
                    answer(health.director.accepts() ? 502 : 0);
                }
                case RUNNING, REFUSING -> {
                    boolean stores = status == 200 || world.random.nextBoolean();
                    messages.forEach(each -> world.audit.onArrived(each, stores && !each.invalid));
                    answer(status);
                }
            }
        }

        private void answer(int status) {
            long waitMillis = status == 429 ? world.random.nextInt(3) * 1000L : -1;
            var outcome =
                    status == 0 ? ExchangeOutcome.UNANSWERED : ExchangeOutcome.ofAnswer(status, null, waitMillis >= 0);
            process.timers.after(
                    Duration.ofMillis(world.random.nextInt(20) == 0 ? 450 : 1 + world.random.nextInt(20)), () -> {
                        if (!cancelled) {
                            world.note("answered " + status, messages);
                            if (status != 200 && status != 413) {
                                messages.forEach(world.audit::onFailureShown);
                            }
                            // Without a spool, only what was in flight at a fault may be sent again.
                            messages.forEach(each -> each.settled = status == 200 && !world.setup.hasSpool());
                            done.accept(new Answer(outcome, "status_" + status, waitMillis, 0, null));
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
        public void cancel() {
            cancelled = true;
        }
    }
}
