package dev.usher.gateway.data.relay.syslog;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.listener.SyslogSettings.Framing;
import dev.usher.gateway.testkit.SeededRuns;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests `framing: auto` with pauses. `~` is a line feed, and `#` a silence of the Device.
class UnterminatedMessagesTest implements SyslogFramer.Sink {
    private final List<String> messages = new ArrayList<>();
    private long discardedBytes;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            <1>1: a#<1>2: b#<1>3: c                      | <1>1: a,<1>2: b
            one#two#                                     | one,two
            <1>1: a<5> <999>1: <1>Oct 11 b<1>2: c#       | <1>1: a<5> <999>1: <1>Oct 11 b,<1>2: c
            <1>1: a<1>2: b<1>3: c<1>4: d~e<1>5: f#       | <1>1: a,<1>2: b,<1>3: c,<1>4: d,e,<1>5: f
            line~<1>1: a<1>2: b<1>3: c<1>4: d#           | line,<1>1: a,<1>2: b,<1>3: c,<1>4: d
            line~<1>Oct 11 quotes <1>Oct 11 a#nd waits~  | line,<1>Oct 11 quotes <1>Oct 11 and waits
            slow#ly~then half# a line~                   | slow,ly,then half a line
            5# #<1#3>#a                                  | <13>a
            404 not found~#5 <13>a~                      | 404 not found,5 <13>a
            """)
    void findsTheSameMessagesHoweverTheBytesAreSplit(String input, String expected) {
        for (int size = 1; size <= input.length(); size++) {
            var framer = feed(input, size, 100);

            assertThat(String.join(",", messages)).as("in pieces of %d", size).isEqualTo(expected);
            framer.end(true);
        }
    }

    @Test
    void everyByteOfTextIsInAMessageOrCounted() {
        var parts = List.of(
                "<1>", "<189>7: ", "<13>Oct 11 ", "<", "x", "x".repeat(50), "~", "#", "3 ", "<1>1: x".repeat(4));
        SeededRuns.forAll(1000, random -> {
            var input =
                    random.ints(30, 0, parts.size()).mapToObj(parts::get).collect(Collectors.joining("", "<1>", ""));
            feed(input, input.length(), 60).end(true);
            var whole = List.copyOf(messages);

            var framer = feed(input, 1 + random.nextInt(40), 60);
            framer.end(true);

            assertThat(messages).isEqualTo(whole);
            assertThat(String.join("", messages).length() + discardedBytes)
                    .isEqualTo(input.replaceAll("[~#]", "").length());
            assertThat(framer.heldBytes()).isZero();
        });
    }

    @Test
    void aLengthWithoutItsMessageIsCounted() {
        feed("4 <1>a12 ", 1, 100).end(true);

        assertThat(discardedBytes).isEqualTo(3);
    }

    @Test
    void linesWaitForTheFramingOnlyUpToALimit() {
        var framer = feed("999999 text~".repeat(6000), 1200, 100);

        assertThat(messages).hasSize(6000);
        assertThat(framer.heldBytes()).isZero();
    }

    private SyslogFramer feed(String input, int size, int messageBytesMax) {
        messages.clear();
        discardedBytes = 0;
        var framer = new SyslogFramer(Framing.AUTO, messageBytesMax, UnpooledByteBufAllocator.DEFAULT, this);
        for (var burst : input.replace('~', '\n').split("#", -1)) {
            framer.flush(true);
            for (int i = 0; i < burst.length(); i += size) {
                framer.read(Unpooled.wrappedBuffer(
                        burst.substring(i, Math.min(burst.length(), i + size)).getBytes(US_ASCII)));
            }
        }
        return framer;
    }

    @Override
    public void onMessage(ByteBuf in, int start, int length, boolean truncated) {
        messages.add(in.toString(start, length, US_ASCII));
    }

    @Override
    public void onDiscarded(long bytes, int lostMessages) {
        discardedBytes += bytes;
    }
}
