package dev.usher.gateway.data.observability;

import dev.usher.gateway.core.net.IpAddress;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;

/// Growable buffer of ASCII text. *Confined to one thread.*
final class AsciiBuffer {

    private byte[] bytes;
    private int length;
    private int lines;
    private long cachedSecond = Long.MIN_VALUE;
    private String cachedSecondText = "";

    AsciiBuffer(int capacity) {
        bytes = new byte[capacity];
    }

    byte[] bytes() {
        return bytes;
    }

    int length() {
        return length;
    }

    /// How many lines were ended since [#clear].
    int lines() {
        return lines;
    }

    void clear() {
        length = 0;
        lines = 0;
    }

    void endLine() {
        put('\n');
        lines++;
    }

    AsciiBuffer put(char ascii) {
        reserve(1);
        bytes[length++] = (byte) ascii;
        return this;
    }

    /// Appends `ascii`, which must be printable ASCII.
    AsciiBuffer put(String ascii) {
        int count = ascii.length();
        reserve(count);
        for (int i = 0; i < count; i++) {
            bytes[length + i] = (byte) ascii.charAt(i);
        }
        length += count;
        return this;
    }

    /// Appends the same text as `address.toString()`.
    AsciiBuffer put(IpAddress address) {
        if (!address.v4()) {
            return put(address.toString());
        }
        int bits = (int) address.low();
        put(bits >>> 24).put('.').put(bits >>> 16 & 0xff).put('.');
        return put(bits >>> 8 & 0xff).put('.').put(bits & 0xff);
    }

    AsciiBuffer put(long number) {
        if (number < 10 && number >= 0) {
            return put((char) ('0' + number));
        }
        return put(Long.toString(number));
    }

    /// Appends a duration in milliseconds with three decimals.
    AsciiBuffer putMillis(long nanos) {
        long micros = nanos / 1_000;
        return put(micros / 1_000).put('.').putThreeDigits((int) (micros % 1_000));
    }

    /// Appends a time as `2026-11-22T12:00:00.123Z`.
    AsciiBuffer putTime(long epochMillis) {
        long second = Math.floorDiv(epochMillis, 1_000L);
        if (second != cachedSecond) {
            var text = Instant.ofEpochSecond(second).toString();
            cachedSecondText = text.substring(0, text.length() - 1);
            cachedSecond = second;
        }
        return put(cachedSecondText)
                .put('.')
                .putThreeDigits(Math.floorMod(epochMillis, 1_000))
                .put('Z');
    }

    private AsciiBuffer putThreeDigits(int number) {
        return put((char) ('0' + number / 100))
                .put((char) ('0' + number / 10 % 10))
                .put((char) ('0' + number % 10));
    }

    private void reserve(int count) {
        if (length + count > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(length + count, length * 2));
        }
    }

    /// Appends text that a client sent: printable ASCII except `"` and `\` as it is, every other character
    /// as in JSON, by a backslash, a `u` and four hex digits.
    ///
    /// @param keepsSpaces whether a space stays a space; otherwise it is escaped, too
    /// @param limit most characters to append; three dots show that there were more
    AsciiBuffer putUntrusted(String text, boolean keepsSpaces, int limit) {
        int end = Math.min(text.length(), limit);
        for (int i = 0; i < end; i++) {
            char c = text.charAt(i);
            boolean printable = c == ' ' ? keepsSpaces : c > ' ' && c < 0x7f && c != '"' && c != '\\';
            if (printable) {
                put(c);
            } else {
                put('\\').put('u').put(HexFormat.of().toHexDigits(c));
            }
        }
        return text.length() > limit ? put("...") : this;
    }
}
