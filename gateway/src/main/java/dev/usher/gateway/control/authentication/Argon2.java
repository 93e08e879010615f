package dev.usher.gateway.control.authentication;

import dev.usher.foundation.pem.UsesBouncyCastle;
import dev.usher.gateway.core.model.PasswordHash;
import dev.usher.gateway.core.model.PasswordHash.Cost;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.random.RandomGenerator;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;

/// Hashes and verifies passwords with argon2id. The hash's cost determines memory and time of a call.
public final class Argon2 implements UsesBouncyCastle {

    private static final int SALT_BYTES = 16;
    private static final int HASH_BYTES = 32;

    private Argon2() {}

    /// Hashes `password` at the default cost.
    public static PasswordHash hash(String password, RandomGenerator random) {
        return hash(password, Cost.DEFAULT, random);
    }

    public static PasswordHash hash(String password, Cost cost, RandomGenerator random) {
        var salt = new byte[SALT_BYTES];
        random.nextBytes(salt);
        return PasswordHash.of(cost, salt, digest(password, cost, salt, HASH_BYTES, new Argon2Memory()));
    }

    static boolean matches(String password, PasswordHash hash, Argon2Memory memory) {
        var expected = hash.hash();
        return MessageDigest.isEqual(expected, digest(password, hash.cost(), hash.salt(), expected.length, memory));
    }

    private static byte[] digest(String password, Cost cost, byte[] salt, int bytes, Argon2Memory memory) {
        var generator = new Argon2BytesGenerator();
        generator.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                .withVersion(Argon2Parameters.ARGON2_VERSION_13)
                .withMemoryAsKB(cost.memoryKib())
                .withIterations(cost.passes())
                .withParallelism(cost.lanes())
                .withSalt(salt)
                .withBlockPool(memory.pool())
                .build());
        var digest = new byte[bytes];
        generator.generateBytes(password.getBytes(StandardCharsets.UTF_8), digest);
        return digest;
    }
}
