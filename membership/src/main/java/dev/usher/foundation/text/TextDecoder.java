package dev.usher.foundation.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import org.apache.commons.io.input.XmlStreamReader;

/// Decodes tables and key files as UTF-8, or in the encoding that a byte order mark announces, and drops that mark.
///
/// A byte that is not valid in the encoding becomes U+FFFD. The addresses, digests and keys of a file in Windows-1252
/// are ASCII, so they are read correctly whatever its comments and labels hold. A caller that keeps free text must
/// refuse a value with that character. YAML and secrets are read by `ConfigReader.decode`, which refuses such a byte.
public final class TextDecoder {
    /// The end of a message about a value for which [#hasUndecoded] is true.
    public static final String UNDECODED =
            "a character that is not UTF-8 (expected: only ASCII there, or a file that is saved as UTF-8)";

    /// Takes the place of [#UNDECODED] for a value that must be ASCII, which saving as UTF-8 would not mend.
    public static final String NOT_ASCII = "a character that is not ASCII (expected: only ASCII there)";

    private TextDecoder() {}

    /// Returns a reader of the text in `bytes`. It blocks until the first few bytes have arrived.
    public static Reader decode(InputStream bytes) throws IOException {
        return XmlStreamReader.builder().setInputStream(bytes).get();
    }

    /// Returns the text in `bytes`.
    ///
    /// @throws UncheckedIOException if the bytes are an XML document that declares an unknown encoding
    public static String decode(byte[] bytes) {
        try (var text = decode(new ByteArrayInputStream(bytes))) {
            return text.readAllAsString();
        } catch (IOException problem) {
            throw new UncheckedIOException(problem);
        }
    }

    /// Whether `text` has the character that stands for a byte which could not be decoded.
    public static boolean hasUndecoded(String text) {
        return text.indexOf('\uFFFD') >= 0;
    }

    /// Refuses a character that shows that a file is not text in one encoding. Even a comment must not have one, as
    /// whole rows may hide behind it.
    ///
    /// @throws IllegalArgumentException with the likely cause, and what was expected
    public static void checkCharacter(int character) {
        switch (character) {
            case 0 ->
                throw notText("a NUL character, as in UTF-16 without a byte order mark, or in a spreadsheet that is"
                        + " not saved as CSV");
            case 0x1A -> throw notText("the character Ctrl-Z, as the command copy of Windows appends it without /b");
            // The bytes CR LF give this code in little-endian UTF-16. Unicode assigns no character to it.
            case 0x0A0D -> throw notText("text in another encoding was appended to UTF-16");
            default -> {}
        }
    }

    /// Applies [#checkCharacter] to all of `text`.
    ///
    /// @throws IllegalArgumentException with the line of the first such character
    public static void checkLines(String text) {
        var lines = text.lines().iterator();
        for (int number = 1; lines.hasNext(); number++) {
            try {
                lines.next().chars().forEach(TextDecoder::checkCharacter);
            } catch (IllegalArgumentException mistake) {
                throw new IllegalArgumentException("line " + number + ": " + mistake.getMessage(), mistake);
            }
        }
    }

    private static IllegalArgumentException notText(String cause) {
        return new IllegalArgumentException(
                cause + " (expected: only text, all in UTF-8 or all in UTF-16 with a byte order mark)");
    }
}
