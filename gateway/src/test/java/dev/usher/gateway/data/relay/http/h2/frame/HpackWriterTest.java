package dev.usher.gateway.data.relay.http.h2.frame;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.relay.http.message.HttpCharacters;
import dev.usher.gateway.data.relay.http.message.ParsedHead;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.Http2Exception;
import org.junit.jupiter.api.Test;

class HpackWriterTest {

    /// HTTP/1.1 allows white space around a value; in HTTP/2 it makes the message malformed (RFC 9113, 8.2.1).
    @Test
    void valuesOfATrailerLoseTheWhiteSpaceAroundThem() throws Http2Exception {
        var block = new HpackWriter();

        block.writeLines(HttpCharacters.bytes("A:\t1\r\nb: 2 \r\nc: \t 3 \t4\t \r\nd: \t\r\ne:\r\n"));

        var decoded = new DefaultHttp2HeadersDecoder(false)
                .decodeHeaders(1, Unpooled.wrappedBuffer(block.bytes(), 0, block.length()));
        assertThat(ParsedHead.fields(decoded)).containsExactly("a: 1", "b: 2", "c: 3 \t4", "d: ", "e: ");
    }
}
