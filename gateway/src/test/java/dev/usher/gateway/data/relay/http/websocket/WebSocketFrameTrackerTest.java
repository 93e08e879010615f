package dev.usher.gateway.data.relay.http.websocket;

import static dev.usher.gateway.testkit.SeededRuns.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.WebSocketFrames;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Random;
import org.junit.jupiter.api.Test;

class WebSocketFrameTrackerTest {

    private static final int[] LENGTHS = {0, 1, 125, 126, 127, 65_535, 65_536, 70_000};

    @Test
    void theEndOfEachFrameIsFoundHoweverTheBytesAreSplit() {
        forAll(100, random -> {
            var bytes = new StringBuilder();
            var ends = new HashSet<Integer>();
            for (int i = 0; i < 5; i++) {
                bytes.append(randomFrame(random));
                ends.add(bytes.length());
            }
            var tracker = new WebSocketFrameTracker();
            for (int position = 0; position < bytes.length(); ) {
                int end = Math.min(bytes.length(), position + 1 + random.nextInt(50_000));
                advance(tracker, bytes.substring(position, end), false);
                position = end;

                assertThat(tracker.atBoundary()).isEqualTo(ends.contains(position));
            }
        });
    }

    @Test
    void itStopsAfterTheFrameThatIsComplete() {
        forAll(100, random -> {
            var frames = new ArrayList<String>();
            for (int i = 0; i < 5; i++) {
                frames.add(randomFrame(random));
            }
            var rest = String.join("", frames);
            var tracker = new WebSocketFrameTracker();
            for (var frame : frames) {
                assertThat(advance(tracker, rest, true)).isEqualTo(frame.length());
                assertThat(tracker.atBoundary()).isTrue();
                rest = rest.substring(frame.length());
            }
        });
    }

    @Test
    void aCloseFrameIsSeenWhenItIsComplete() {
        var tracker = new WebSocketFrameTracker();
        var close = WebSocketFrames.close(1000, "");

        advance(tracker, WebSocketFrames.text("bye") + close.substring(0, 3), false);
        assertThat(tracker.closeFrameSeen()).isFalse();
        advance(tracker, close.substring(3), false);
        assertThat(tracker.closeFrameSeen()).isTrue();
    }

    private static String randomFrame(Random random) {
        var payload = "x".repeat(LENGTHS[random.nextInt(LENGTHS.length)]);
        return random.nextBoolean() ? WebSocketFrames.text(payload) : WebSocketFrames.maskedText(payload);
    }

    private static int advance(WebSocketFrameTracker tracker, String bytes, boolean stopAtBoundary) {
        var in = Unpooled.wrappedBuffer(bytes.getBytes(java.nio.charset.StandardCharsets.ISO_8859_1));
        return tracker.advance(in, in.readableBytes(), stopAtBoundary);
    }
}
