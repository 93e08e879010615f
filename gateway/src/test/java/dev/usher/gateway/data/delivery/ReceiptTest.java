package dev.usher.gateway.data.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.cluster.HealthSettings;
import dev.usher.gateway.core.model.ServiceName;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ReceiptTest {

    @Test
    void withoutChecksADatagramIsInDoubtForAMinute() {
        var brief = Duration.ofMillis(10);
        var health =
                new HealthSettings(HealthSettings.CheckKind.NONE, ServiceName.DEFAULT, "/", brief, brief, brief, 1, 1);

        assertThat(Receipt.ByHealthyTime.INSTANCE.doubt(health)).hasMinutes(1);
    }
}
