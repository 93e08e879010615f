package dev.usher.gateway.core.model;

import dev.usher.foundation.crypto.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.random.RandomGenerator;

/// Generates single-use enrolment keys and their digests. A key is `usher_enrol_` and 43 characters of
/// base64url that hold 256 random bits; only its SHA-256 is stored.
public final class EnrolmentKeyGenerator {

    public static final String PREFIX = "usher_enrol_";

    private static final int SECRET_BYTES = 32;

    private EnrolmentKeyGenerator() {}

    public static String generate(RandomGenerator random) {
        var secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        return PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
    }

    public static String digest(String key) {
        return Sha256.text(key.getBytes(StandardCharsets.UTF_8));
    }

    /// Compares two digests in constant time.
    public static boolean digestsEqual(String digest, String other) {
        return MessageDigest.isEqual(
                digest.getBytes(StandardCharsets.US_ASCII), other.getBytes(StandardCharsets.US_ASCII));
    }
}
