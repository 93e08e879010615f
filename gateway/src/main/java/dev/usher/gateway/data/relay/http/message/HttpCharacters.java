package dev.usher.gateway.data.relay.http.message;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Which characters HTTP/1.1 allows where (RFC 9110, 5.6.2; RFC 9112, 3.2), and case-insensitive
/// comparisons.
public final class HttpCharacters {

    /// Characters of methods, field names and codings.
    static final int TOKEN = 1;

    /// Letters, digits and `-`.
    static final int PLAIN_NAME = 1 << 1;

    /// Characters of field names in HTTP/2.
    static final int LOWER_CASE_TOKEN = 1 << 9;

    /// Characters of a request target before its query.
    static final int TARGET = 1 << 2;

    /// Characters of a query: also those that RFC 3986 wants escaped and many clients send, as in
    /// `{job="x"}`, and the bytes of text beyond ASCII.
    static final int QUERY = 1 << 3;

    /// Characters of a host name.
    static final int HOST = 1 << 4;

    static final int DIGIT = 1 << 5;

    /// All visible characters of ASCII.
    static final int VISIBLE = 1 << 6;

    /// Characters of a field value: visible characters, space, tab and obs-text.
    static final int VALUE = 1 << 7;

    /// Space and tab.
    public static final int SPACE = 1 << 8;

    private static final short[] CLASSES = classes();
    private static final byte[] FOLD = folds();

    private HttpCharacters() {}

    /// Returns the position of the first byte from `start` on that is not in `characterClass`. There must
    /// be one: no class contains the zero byte that follows the message in [HttpHead#bytes]. The comparison
    /// with the array's length only makes the loop faster, as the compiler then omits its own.
    public static int skip(byte[] bytes, int start, int characterClass) {
        int position = start;
        while (position < bytes.length && (CLASSES[bytes[position] & 0xff] & characterClass) != 0) {
            position++;
        }
        return position;
    }

    public static boolean isFieldValue(byte b) {
        return (CLASSES[b & 0xff] & VALUE) != 0;
    }

    /// Converts `b` to lower case, and punctuation to `-`, as some servers treat such names as the same field.
    static byte foldNameByte(byte b) {
        return FOLD[b & 0xff];
    }

    /// Whether the field name from `start` to `end` equals `folded` when both are read by [#foldNameByte].
    static boolean isFoldedName(byte[] bytes, int start, int end, String folded) {
        if (end - start != folded.length()) {
            return false;
        }
        for (int i = start; i < end; i++) {
            if (foldNameByte(bytes[i]) != foldNameByte((byte) folded.charAt(i - start))) {
                return false;
            }
        }
        return true;
    }

    /// Whether `bytes` from `start` to `end` equals `text` (lower case), ignoring case.
    public static boolean equalsIgnoreCase(byte[] bytes, int start, int end, String text) {
        return end - start == text.length() && startsWith(bytes, start, end, text);
    }

    /// Whether `bytes` from `start` to `end` starts with `text` (lower case), ignoring case.
    static boolean startsWith(byte[] bytes, int start, int end, String text) {
        if (end - start < text.length()) {
            return false;
        }
        for (int i = 0; i < text.length(); i++) {
            if (lower(bytes[start + i]) != text.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    public static int lower(int b) {
        return b >= 'A' && b <= 'Z' ? b + ('a' - 'A') : b;
    }

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static short[] classes() {
        var classes = new short[256];
        for (int c = 0x21; c < 0x7f; c++) {
            classes[c] = (short) (VISIBLE
                    | VALUE
                    | classUnless("\"(),/:;<=>?@[\\]{}", c, TOKEN)
                    | (Character.isLetterOrDigit(c) || c == '-' ? PLAIN_NAME : 0)
                    | classUnless("\"#<>?\\^`{|}", c, TARGET)
                    | classUnless("\"(),/:;<=>?@[\\]{}ABCDEFGHIJKLMNOPQRSTUVWXYZ", c, LOWER_CASE_TOKEN)
                    | classUnless("#", c, QUERY)
                    | classUnless("\"#,/:<>?@[\\]^`{|}", c, HOST)
                    | (Character.isDigit(c) ? DIGIT : 0));
        }
        Arrays.fill(classes, 0x80, 0x100, (short) (VALUE | QUERY));
        classes[' '] = VALUE | SPACE;
        classes['\t'] = VALUE | SPACE;
        return classes;
    }

    private static int classUnless(String excluded, int character, int characterClass) {
        return excluded.indexOf(character) < 0 ? characterClass : 0;
    }

    private static byte[] folds() {
        var folds = new byte[256];
        for (int c = 0; c < 256; c++) {
            folds[c] = (byte) ((CLASSES[c] & (TOKEN | PLAIN_NAME)) == TOKEN ? '-' : lower(c));
        }
        return folds;
    }

    /// Decodes a part of a query, and returns it as it is if its percent-encoding is broken.
    static String decode(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.ISO_8859_1);
        } catch (IllegalArgumentException notEncoded) {
            return text;
        }
    }
}
