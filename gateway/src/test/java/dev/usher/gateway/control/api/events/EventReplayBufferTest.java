package dev.usher.gateway.control.api.events;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventReplayBufferTest {

    private final EventReplayBuffer buffer = new EventReplayBuffer("process");

    @Test
    void returnsLaterEventsInOrder() {
        add(5);

        assertThat(numbers(2, 10)).containsExactly(3L, 4L, 5L);
        assertThat(numbers(2, 2)).containsExactly(3L, 4L);
        assertThat(numbers(5, 10)).isEmpty();
    }

    @Test
    void returnsNullWhenEventsWereOverwritten() {
        add(EventReplayBuffer.EVENTS_MAX + 7);

        assertThat(buffer.after(6, 10)).isNull();
        assertThat(numbers(7, EventReplayBuffer.EVENTS_MAX))
                .containsExactlyElementsOf(LongStream.rangeClosed(8, EventReplayBuffer.EVENTS_MAX + 7)
                        .boxed()
                        .toList());
    }

    @Test
    void encodesEventsAsServerSentEvents() {
        buffer.addChange(ServerSentEvent.ObjectType.CLUSTER, "line\nbreak", null);

        var event = Objects.requireNonNull(buffer.after(0, 1)).getFirst();
        assertThat(event.frame().toString()).isEqualTo("""
                id: process-1
                event: cluster.changed
                data: {"object_type":"cluster","object":"line\\nbreak"}

                """);
    }

    @Test
    void parsesItsOwnIds() {
        add(3);

        assertThat(buffer.parseId(buffer.formatId(0))).isZero();
        assertThat(buffer.parseId(buffer.formatId(3))).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "process",
                "process-",
                "process-4",
                "process--1",
                "other-1",
                "process-1x",
                "process-1234567890123456789",
                "1"
            })
    void rejectsMalformedAndForeignIds(String id) {
        add(3);

        assertThat(buffer.parseId(id)).isEqualTo(EventReplayBuffer.UNKNOWN);
    }

    @Test
    void rejectsIdsWhoseLaterEventsWereOverwritten() {
        add(EventReplayBuffer.EVENTS_MAX + 1);

        assertThat(buffer.parseId(buffer.formatId(0))).isEqualTo(EventReplayBuffer.UNKNOWN);
        assertThat(buffer.parseId(buffer.formatId(1))).isEqualTo(1);
    }

    private void add(int count) {
        for (int i = 0; i < count; i++) {
            buffer.addChange(ServerSentEvent.ObjectType.DIRECTOR, null, null);
        }
    }

    private List<Long> numbers(long after, int limit) {
        return Objects.requireNonNull(buffer.after(after, limit)).stream()
                .map(ServerSentEvent::number)
                .toList();
    }
}
