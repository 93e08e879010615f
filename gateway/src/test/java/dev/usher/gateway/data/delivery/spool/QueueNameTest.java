package dev.usher.gateway.data.delivery.spool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.net.IpAddress;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QueueNameTest {
    private static final String OF_DEVICE = "a+device-00000000000000000000ffff7f000101";

    @Test
    void eachKindKeepsItsReleasedFolderName() {
        assertFolder("main@audit", new QueueName.Main("main@audit"));
        assertFolder(OF_DEVICE, new QueueName.OfDevice("a", IpAddress.v4(0x7f00_0101)));
        assertFolder("a+devices-12", new QueueName.Shared("a", 12));
        assertFolder("a+aside-5", new QueueName.Aside("a", 5));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a+aside-0", "a+aside-6", "a+devices-0", "a+devices-9999999999", "a+device-7f", "+aside-1"})
    void anyOtherFolderIsAMainQueue(String folder) {
        assertFolder(folder, new QueueName.Main(folder));
    }

    @Test
    void theMessagesThatHaveMovedFurthestComeFirstInTheirTarget() {
        var folders = List.of("a+aside-2", "a+aside-1", OF_DEVICE, "a+devices-10", "a+devices-9", "a", "b+aside-3");

        var sorted = folders.reversed().stream().map(QueueName::parse).sorted(QueueName.oldestFirst());

        assertThat(sorted).map(QueueName::toString).isEqualTo(folders);
    }

    @Test
    void whatStaysRefusedRisesToTheLastTwoLevelsWhichTakeTurns() {
        var queues = Stream.iterate(new QueueName.Shared("a", 3).nextAside(), QueueName::nextAside);

        assertThat(queues.limit(7)).map(QueueName.Aside::level).containsExactly(1, 2, 3, 4, 5, 4, 5);
    }

    private static void assertFolder(String folder, QueueName name) {
        assertThat(QueueName.parse(folder)).isEqualTo(name);
        assertThat(name).hasToString(folder);
    }
}
