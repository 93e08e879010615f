package dev.usher.gateway.core.tap;

import dev.usher.gateway.core.model.TokenValue;
import dev.usher.gateway.core.status.DetectedFraming;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The beginning of a sender's bytes, as text or else in hexadecimal, without credentials. *Immutable.*
///
/// @param bytes the size of the whole
public record TapPayload(
        @Nullable DetectedFraming framing,
        int bytes,
        @Nullable String text,
        @Nullable String hex) {
    public static final int SHOWN_BYTES_MAX = 2048;

    /// A sender at the wrong port may send its token, or a whole HTTP request, as messages. A token may be cut off.
    private static final Pattern CREDENTIAL =
            Pattern.compile("(" + TokenValue.JWT + "|usher_(?:[\\w-]{32,}+|[\\w-]*+\\z))"
                    + "|(?i:^bearer |(?:authorization|cookie|api-?key|-token): ?)([^\r\n]+)");
    private static final Pattern BINARY = Pattern.compile("[\\x00-\\x08\\x0e-\\x1a\\x1c-\\x1f]");

    /// @param beginning one character for each byte
    public static TapPayload of(@Nullable DetectedFraming framing, int bytes, String beginning) {
        var shown = mask(beginning).getBytes(StandardCharsets.ISO_8859_1);
        var text = CharBuffer.allocate(shown.length);
        boolean isUtf8 = !StandardCharsets.UTF_8
                .newDecoder()
                .decode(ByteBuffer.wrap(shown), text, bytes == shown.length)
                .isError();
        // Some senders end a datagram with a NUL.
        int end = beginning.length() - (beginning.endsWith("\0") ? 1 : 0);
        // Text in Latin-1 has only some bytes beyond ASCII.
        boolean isText = isUtf8
                || beginning.chars().filter(each -> each > Byte.MAX_VALUE).count() <= end / 4;
        return isText && !BINARY.matcher(beginning).region(0, end).find()
                ? new TapPayload(
                        framing,
                        bytes,
                        isUtf8 ? text.flip().toString() : new String(shown, StandardCharsets.ISO_8859_1),
                        null)
                : new TapPayload(framing, bytes, null, HexFormat.of().formatHex(shown));
    }

    /// Puts `*` for each character of a credential.
    public static String mask(String text) {
        return CREDENTIAL.matcher(text).replaceAll(found -> {
            int start = Math.max(found.start(1), found.start(2));
            return text.substring(found.start(), start) + "*".repeat(found.end() - start);
        });
    }
}
