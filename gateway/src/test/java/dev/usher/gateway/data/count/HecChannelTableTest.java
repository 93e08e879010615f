package dev.usher.gateway.data.count;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.exchange.HashKeys;
import dev.usher.gateway.core.model.DirectorName;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class HecChannelTableTest {
    private final HecChannelTable table = new HecChannelTable();

    @Test
    void nearlyEveryMoveOfEightThousandChannelsIsSeen() {
        assertThat(moves(8_000, "a")).isZero();
        assertThat(moves(8_000, "a")).isZero();

        assertThat(moves(8_000, "b")).isBetween(7_600L, 8_000L);
    }

    @Test
    void tooManyChannelsCauseNoFalseMoves() {
        moves(100_000, "a");

        assertThat(moves(100_000, "a")).isZero();
    }

    private long moves(int channels, String director) {
        var name = new DirectorName(director);
        return LongStream.range(0, channels)
                .filter(channel -> table.recordAt(HashKeys.of(channel, 1), name))
                .count();
    }
}
