package dev.usher.gateway.data.delivery.spool;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

/// The names in a Device's client certificate; each is empty if there is none. A [SpoolOrigin] stores them among its
/// PROXY protocol TLVs, in one of type NOOP, which older releases and the readers of a PROXY header ignore.
/// *Immutable.*
///
/// @param name the common name, or else the first alternative name
public record CertificateNames(String name, String subject) {
    public static final CertificateNames NONE = new CertificateNames("", "");

    private static final char NOOP = 0x04;
    private static final char SSL = 0x20;
    private static final char SSL_COMMON_NAME = 0x22;
    private static final char SUBJECT = 0xE1;
    private static final int HEAD_BYTES = 3;

    /// The size of the fixed fields at the start of an [#SSL] TLV, before its nested TLVs: the flags and the result
    /// of the verification.
    private static final int SSL_FIXED_BYTES = 5;

    private static final int CHARACTERS_MAX = 512;

    /// Reads the names from the TLVs of `origin`. Messages that were spooled without the NOOP TLV have only the
    /// common name.
    public static CertificateNames of(SpoolOrigin origin) {
        var own = find(origin.proxyTlvs(), 0, NOOP);
        var name = own.isEmpty()
                ? find(find(origin.proxyTlvs(), 0, SSL), SSL_FIXED_BYTES, SSL_COMMON_NAME)
                : find(own, 0, SSL_COMMON_NAME);
        return own.isEmpty() && name.isEmpty()
                ? NONE
                : new CertificateNames(decode(name), decode(find(own, 0, SUBJECT)));
    }

    /// Returns the subject, or an empty text if it may have been cut to fit.
    public String wholeSubject() {
        return subject.length() < CHARACTERS_MAX ? subject : "";
    }

    /// Encodes the names as a NOOP TLV, with one character for each byte; empty if there are no names. It must
    /// follow other TLVs, as a NOOP at the beginning is read as a [SpoolBatch.Export].
    public String toTlv() {
        return equals(NONE) ? "" : tlv(NOOP, tlv(SSL_COMMON_NAME, encode(name)) + tlv(SUBJECT, encode(subject)));
    }

    static String find(String tlvs, int from, char type) {
        int start = from;
        while (start + HEAD_BYTES <= tlvs.length()) {
            int length = (tlvs.charAt(start + 1) << Byte.SIZE) | tlvs.charAt(start + 2);
            int end = Math.min(tlvs.length(), start + HEAD_BYTES + length);
            if (tlvs.charAt(start) == type) {
                return tlvs.substring(start + HEAD_BYTES, end);
            }
            start = end;
        }
        return "";
    }

    static String tlv(char type, String value) {
        return String.valueOf(type) + (char) (value.length() >> Byte.SIZE) + (char) (value.length() & 0xff) + value;
    }

    private static String encode(String text) {
        return new String(
                text.substring(0, Math.min(text.length(), CHARACTERS_MAX)).getBytes(UTF_8), ISO_8859_1);
    }

    private static String decode(String bytes) {
        return new String(bytes.getBytes(ISO_8859_1), UTF_8);
    }
}
