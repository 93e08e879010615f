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
}
