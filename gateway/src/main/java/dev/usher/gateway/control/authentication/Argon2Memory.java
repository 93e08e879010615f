package dev.usher.gateway.control.authentication;

import java.lang.ref.SoftReference;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator.FixedBlockPool;

/// Keeps the working memory of [Argon2] for the next password, until the heap is short. Otherwise each login, also a
/// failed one, would leave 64 MiB of garbage in the old generation. It never holds more than was in use at one time.
/// *Thread-safe.*
final class Argon2Memory {

    /// Of 1 KiB each: two passwords at the highest cost.
    private static final int BLOCKS_MAX = 256 * 1024;

    /// Not of the interface `BlockPool`, which the verifier would load, and with it the signed jar's large manifest.
    private SoftReference<FixedBlockPool> kept = new SoftReference<>(null);

    synchronized FixedBlockPool pool() {
        var pool = kept.get();
        if (pool == null) {
            pool = new FixedBlockPool(BLOCKS_MAX);
            kept = new SoftReference<>(pool);
        }
        return pool;
    }
}
