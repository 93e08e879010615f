package dev.usher.gateway.data.relay.device;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.usher.gateway.core.net.IpAddress;
import io.netty.buffer.ByteBuf;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.function.LongSupplier;

/// Inserts the address of a Device into its syslog messages, as `[origin ip="192.0.2.1"]`. No byte of a message is
/// changed or removed, except the `-` that stands for no structured data.
///
/// - RFC 5424: it is the first element of the structured data (section 7.2). If the message has an `origin` element,
///   which may not occur twice, the address takes its place, and that one follows as `origin@0`.
/// - RFC 3164: it is the beginning of the content, after `TAG: `.
/// - Anything else gets a new RFC 3164 header as section 4.3 asks of relays, and follows as content.
///
/// *Confined to one event loop:* [#prepare] leaves its result for [#write].
public final class SyslogOriginInserter {
    private static final byte[] ORIGIN = "[origin".getBytes(US_ASCII);
    private static final String MONTHS = "JanFebMarAprMayJunJulAugSepOctNovDec";
    /// What follows the month in a timestamp of RFC 3164: `9` is a digit, `_` a digit or a space.
    private static final String DAY_AND_TIME = " _9 99:99:99 ";
    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("MMM ppd HH:mm:ss", Locale.ENGLISH).withZone(ZoneId.systemDefault());
    private static final int PRIORITY_MAX = 191;
    /// Timestamp, host name, application, process and message id.
    private static final int RFC_5424_FIELDS = 5;
    private static final int FIELD_BYTES_MAX = 255;

    private final String address;
    private final LongSupplier epochMillis;

    /// Inserted after the Device's own `[origin`.
    private final byte[] elementEnd;

    private final byte[] element;
    private final byte[] elementAndSpace;

    private byte[] newHeader = new byte[0];
    private byte[] newHeaderWithPriority = newHeader;
    private long newHeaderSecond = -1;

    private byte[] inserted = newHeader;
    private int offset;
    private int removedBytes;

    /// @param epochMillis the time for messages that need a new header
    public SyslogOriginInserter(IpAddress source, LongSupplier epochMillis) {
        this.address = source.toString();
        this.epochMillis = epochMillis;
        this.elementEnd = (" ip=\"" + address + "\"][origin@0").getBytes(US_ASCII);
        this.element = ("[origin ip=\"" + address + "\"]").getBytes(US_ASCII);
        this.elementAndSpace = ("[origin ip=\"" + address + "\"] ").getBytes(US_ASCII);
    }

    /// Finds the place for the address in a message without its framing.
    ///
    /// @return the length of the message with the address
    public int prepare(ByteBuf in, int start, int length) {
        int end = start + length;
        int header = skipPriority(in, start, end);
        removedBytes = 0;
        int place = header < 0 ? -1 : placeInRfc5424(in, header, end);
        if (place < 0 && header >= 0) {
            inserted = elementAndSpace;
            place = placeInRfc3164(in, header, end);
        }
        if (place < 0) {
            inserted = newHeader(header < 0);
            place = header < 0 ? start : header;
        }
        offset = place - start;
        return length + inserted.length - removedBytes;
    }

    /// Appends the message that was prepared last, with the address.
    public void write(ByteBuf in, int start, int length, ByteBuf out) {
        out.writeBytes(in, start, offset)
                .writeBytes(inserted)
                .writeBytes(in, start + offset + removedBytes, length - offset - removedBytes);
    }

    /// The index after `<13>`, or -1.
    private static int skipPriority(ByteBuf in, int start, int end) {
        if (at(in, start, end) != '<') {
            return -1;
        }
        int priority = 0;
        int i = start + 1;
        for (; i <= start + 3 && isDigit(at(in, i, end)); i++) {
            priority = priority * 10 + in.getByte(i) - '0';
        }
        return i > start + 1 && priority <= PRIORITY_MAX && at(in, i, end) == '>' ? i + 1 : -1;
    }

    private int placeInRfc5424(ByteBuf in, int header, int end) {
        if (at(in, header, end) != '1' || at(in, header + 1, end) != ' ') {
            return -1;
        }
        int data = header + 2;
        for (int field = 0; field < RFC_5424_FIELDS && data >= 0; field++) {
            data = skipField(in, data, end);
        }
        if (data < 0) {
            return -1;
        }
        inserted = element;
        if (at(in, data, end) == '-' && (data + 1 == end || in.getByte(data + 1) <= ' ')) {
            removedBytes = 1;
            return data;
        }
        return at(in, data, end) == '[' ? placeInStructuredData(in, data, end) : -1;
    }

    /// -1 if there are two `origin` elements, which is no valid message, or one that a parser may take for a part of
    /// it.
    private int placeInStructuredData(ByteBuf in, int data, int end) {
        int place = data;
        for (int i = data; at(in, i, end) == '['; i = skipElement(in, i, end)) {
            int next = byteAfterOrigin(in, i, end);
            boolean origin = next == ' ' || next == ']';
            if (origin && place != data || next == '.' || next >= 0 && next < ' ') {
                return -1;
            }
            if (origin) {
                inserted = elementEnd;
                place = i + ORIGIN.length;
            }
        }
        return place;
    }

    /// -1 unless the element begins with `[origin`.
    private static int byteAfterOrigin(ByteBuf in, int start, int end) {
        for (int i = 0; i < ORIGIN.length; i++) {
            if (at(in, start + i, end) != ORIGIN[i]) {
                return -1;
            }
        }
        return at(in, start + ORIGIN.length, end);
    }

    /// The index after the element of structured data that begins at `start`.
    private static int skipElement(ByteBuf in, int start, int end) {
        boolean quoted = false;
        for (int i = start; i < end; i++) {
            byte next = in.getByte(i);
            if (next == '\\' && quoted) {
                i++;
            } else if (next == '"') {
                quoted = !quoted;
            } else if (next == ']' && !quoted) {
                return i + 1;
            }
        }
        return end;
    }

    /// After `Oct 11 22:14:15 host tag: `, where the host may be missing.
    private static int placeInRfc3164(ByteBuf in, int header, int end) {
        if (!isTimestamp(in, header, end)) {
            return -1;
        }
        int first = skipField(in, header + 3 + DAY_AND_TIME.length(), end);
        if (first < 0 || in.getByte(first - 2) == ':') {
            return first;
        }
        int second = skipField(in, first, end);
        return second >= 0 && in.getByte(second - 2) == ':' ? second : -1;
    }

    private static boolean isTimestamp(ByteBuf in, int start, int end) {
        for (int i = 0; i < DAY_AND_TIME.length(); i++) {
            int actual = at(in, start + 3 + i, end);
            char expected = DAY_AND_TIME.charAt(i);
            boolean matches = switch (expected) {
                case '9' -> isDigit(actual);
                case '_' -> isDigit(actual) || actual == ' ';
                default -> actual == expected;
            };
            if (!matches) {
                return false;
            }
        }
        for (int i = 0; i < MONTHS.length(); i += 3) {
            if (in.getMedium(start) == (MONTHS.charAt(i) << 16 | MONTHS.charAt(i + 1) << 8 | MONTHS.charAt(i + 2))) {
                return true;
            }
        }
        return false;
    }

    /// The index after a field of a header and its space, or -1. A field with a quotation mark is none, so that a
    /// Device cannot put a false origin before the true one.
    private static int skipField(ByteBuf in, int start, int end) {
        int i = start;
        while (i - start < FIELD_BYTES_MAX && at(in, i, end) > ' ' && in.getByte(i) != '"') {
            i++;
        }
        return i > start && at(in, i, end) == ' ' ? i + 1 : -1;
    }

    private byte[] newHeader(boolean withPriority) {
        long second = epochMillis.getAsLong() / 1000;
        if (second != newHeaderSecond) {
            newHeaderSecond = second;
            var text = TIMESTAMP.format(Instant.ofEpochSecond(second)) + " " + address + " usher: "
                    + new String(elementAndSpace, US_ASCII);
            newHeader = text.getBytes(US_ASCII);
            newHeaderWithPriority = ("<13>" + text).getBytes(US_ASCII);
        }
        return withPriority ? newHeaderWithPriority : newHeader;
    }

    /// The byte at `index`, or -1 after the end.
    private static int at(ByteBuf in, int index, int end) {
        return index < end ? in.getUnsignedByte(index) : -1;
    }

    private static boolean isDigit(int character) {
        return character >= '0' && character <= '9';
    }
}
