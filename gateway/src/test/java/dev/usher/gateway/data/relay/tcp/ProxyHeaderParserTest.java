package dev.usher.gateway.data.relay.tcp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.data.relay.device.ProxyHeaderWriter;
import io.netty.buffer.Unpooled;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProxyHeaderParserTest {
    private static final InetSocketAddress V4 = new InetSocketAddress(InetAddress.ofLiteral("192.0.2.1"), 65535);
    private static final InetSocketAddress V6 = new InetSocketAddress(InetAddress.ofLiteral("2001:db8::1"), 514);
    private static final String ADDRESSES = "\300\0\2\1\300\0\2\1\377\377\377\377";

    @Test
    void readsWhatTheWriterWritesOnlyWhenItIsComplete() {
        for (var pair : List.of(List.of(V4, V4), List.of(V6, V6), List.of(V4, V6))) {
            var header = new String(
                    ProxyHeaderWriter.forStream(pair.get(0), pair.get(1), new byte[] {4, 0, 1, 0}), ISO_8859_1);

            assertCompleteOnlyAsAWhole(header, new ProxyHeader.Forwarded(pair.get(0), pair.get(1)));
        }
    }

    @Test
    void readsVersion1() {
        assertCompleteOnlyAsAWhole("PROXY TCP4 192.0.2.1 192.0.2.1 65535 65535\r\n", new ProxyHeader.Forwarded(V4, V4));
        assertCompleteOnlyAsAWhole(
                "PROXY TCP6 2001:DB8::1 ::ffff:192.0.2.1 514 65535\r\n", new ProxyHeader.Forwarded(V6, V4));
        assertCompleteOnlyAsAWhole("PROXY UNKNOWN anything\r\n", new ProxyHeader.Local());
    }

    @Test
    void healthChecksAndUnixSocketsAreLocal() {
        assertCompleteOnlyAsAWhole(v2("\40\21", ADDRESSES), new ProxyHeader.Local());
        assertCompleteOnlyAsAWhole(v2("\41\0", ""), new ProxyHeader.Local());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "TCP4 192.0.2.1 192.0.2.2 1 2\n",
                "TCP4  192.0.2.1 192.0.2.2 1 2\r\n",
                "TCP4 192.0.2.1 192.0.2.2 1 65536\r\n",
                "TCP4 192.0.2.1 192.0.2.2 01 2\r\n",
                "TCP4 192.0.2.010 192.0.2.2 1 2\r\n",
                "TCP4 192.0.2.256 192.0.2.2 1 2\r\n",
                "TCP4 192.2 192.0.2.2 1 2\r\n",
                "TCP4 ::1 ::1 1 2\r\n",
                "TCP6 192.0.2.1 192.0.2.2 1 2\r\n",
                "TCP6 fe80::1%lo ::1 1 2\r\n",
                "TCP4 192.0.2.1 192.0.2.2 1 2 3\r\n",
                "UDP4 192.0.2.1 192.0.2.2 1 2\r\n"
            })
    void rejectsMalformedLines(String line) {
        assertThat(parse("PROXY " + line)).isInstanceOf(ProxyHeader.Invalid.class);
    }

    @Test
    void rejectsALineOfMoreThan107Bytes() {
        var longest = "PROXY UNKNOWN " + "x".repeat(91) + "\r\n";

        assertThat(parse(longest)).isEqualTo(new ProxyHeader.Local());
        assertThat(parse(longest.replace("x\r", "xx\r"))).asString().contains("at most 107 bytes");
    }

    @Test
    void rejectsMalformedBinaryHeaders() {
        assertThat(parse(v2("\61\21", ADDRESSES))).asString().contains("version and command 0x31");
        assertThat(parse(v2("\41\22", ADDRESSES))).asString().contains("family and transport 0x12");
        assertThat(parse(v2("\41\41", ADDRESSES))).asString().contains("too short");
        assertThat(parse(v2("\41\21", ADDRESSES + "\4\0"))).asString().contains("beyond its end");
        assertThat(parse(v2("\41\21", ADDRESSES + "\4\0\2x"))).asString().contains("beyond its end");
    }

    @Test
    void verifiesAChecksum() {
        var header = ByteBuffer.wrap(v2("\41\21", ADDRESSES + "\3\0\4\0\0\0\0").getBytes(ISO_8859_1));
        assertThat(parse(new String(header.array(), ISO_8859_1))).asString().contains("checksum");

        var checksum = new CRC32C();
        checksum.update(header.array());
        header.putInt(header.limit() - 4, (int) checksum.getValue());

        assertThat(parse(new String(header.array(), ISO_8859_1))).isEqualTo(new ProxyHeader.Forwarded(V4, V4));
    }

    private static void assertCompleteOnlyAsAWhole(String header, ProxyHeader expected) {
        for (int length = 0; length < header.length(); length++) {
            assertThat(parse(header.substring(0, length))).isNull();
        }
        var in = Unpooled.copiedBuffer(header + "data", ISO_8859_1);
        assertThat(ProxyHeaderParser.parse(in)).isEqualTo(expected);
        assertThat(in.toString(ISO_8859_1)).isEqualTo("data");
    }

    private static String v2(String commandAndFamily, String rest) {
        return ProxyHeaderWriter.SIGNATURE + commandAndFamily + '\0' + (char) rest.length() + rest;
    }

    private static @Nullable ProxyHeader parse(String text) {
        return ProxyHeaderParser.parse(Unpooled.wrappedBuffer(text.getBytes(ISO_8859_1)));
    }
}
