package dev.usher.gateway.data.tls;

import dev.usher.foundation.pem.KeyFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;

/// Reads the files of TLS settings, up to a size. Errors name the file and never quote its content.
final class TlsFiles {

    /// The largest certificate or key file that is read. A certificate chain has a few KiB, so a larger file is
    /// something else.
    static final int BYTES_MAX = 1 << 20;

    private TlsFiles() {}

    /// Reads all PEM certificates of `file`, in their order.
    static List<X509Certificate> readCertificates(Path file) throws CertificateLoadException {
        return read(file, "", KeyFile::pemCertificates);
    }

    interface Part<T> {
        T of(KeyFile file) throws GeneralSecurityException;
    }

    static <T> T read(Path file, String password, Part<T> part) throws CertificateLoadException {
        try {
            return part.of(new KeyFile(readBytes(file, BYTES_MAX, "PEM"), password));
        } catch (GeneralSecurityException e) {
            throw new CertificateLoadException(file + ": " + e.getMessage());
        } catch (IOException e) {
            throw new CertificateLoadException(file + ": unknown encoding " + e.getMessage() + " (expected: PEM)");
        }
    }

    /// Reads the whole file, and throws if it is unreadable or has more than `bytesMax` bytes.
    ///
    /// @param format the name of the expected format, for error messages
    static byte[] readBytes(Path file, int bytesMax, String format) throws CertificateLoadException {
        try (var in = Files.newInputStream(file)) {
            var bytes = in.readNBytes(bytesMax + 1);
            if (bytes.length > bytesMax) {
                throw new CertificateLoadException(
                        file + ": more than " + bytesMax + " bytes (expected: a " + format + " file)");
            }
            return bytes;
        } catch (NoSuchFileException e) {
            throw new CertificateLoadException(file + ": does not exist (expected: a readable " + format + " file)");
        } catch (IOException e) {
            throw new CertificateLoadException(
                    file + ": " + e.getMessage() + " (expected: a readable " + format + " file)");
        }
    }
}
