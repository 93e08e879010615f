package dev.usher.membership.protocol;

import dev.usher.foundation.crypto.Sha256;
import java.security.PublicKey;
import java.util.Map;

/// The public key with which each Director has enrolled last. Any other key is refused for it, although certificates
/// for that key may be valid for years. *Immutable, as the map must be.*
///
/// @param digests by the Director's name; without those whose key is unknown
public record EnrolledKeys(Map<String, String> digests) {
    public static final EnrolledKeys UNKNOWN = new EnrolledKeys(Map.of());

    /// How gateways of all releases begin to say that a key was replaced.
    public static final String REPLACED = "another sidecar has enrolled since";

    /// The same for the key of a Director that was deleted and created again.
    public static final String NOT_ENROLLED = "not enrolled";

    public static String digest(PublicKey key) {
        return Sha256.text(key.getEncoded());
    }

    public boolean knows(String director) {
        return digests.containsKey(director);
    }

    /// @param digest empty if unknown, which is not refused
    public boolean refuses(String director, String digest) {
        return !digest.isEmpty() && !digests.getOrDefault(director, digest).equals(digest);
    }
}
