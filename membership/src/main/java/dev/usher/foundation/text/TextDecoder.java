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
}
