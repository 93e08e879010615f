package dev.usher.gateway.core.snapshot;

import dev.usher.gateway.core.model.RevokedToken;
import dev.usher.gateway.core.model.TokenDigest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds a cluster's access token by its digest: a hash table with open addressing, whose hash is the
/// digest's own random bits.
///
/// The digests lie flat in one array, four longs a slot, and at most half of the slots are taken: a hit
/// costs two or three cache lines, and reads no object but the token found. *Immutable.*
public final class TokenDigestIndex {

    public static final TokenDigestIndex EMPTY = of(List.of());

    private static final int LONGS_PER_DIGEST = 4;

    private final List<Token> tokens;
    private final Map<TokenDigest, RevokedToken> revoked;
    private final @Nullable TokenDigestIndex revokedIndex;
    private final @Nullable Token[] slots;
    private final long[] digests;
    private final boolean hasSeveralTenants;

    private TokenDigestIndex(List<Token> tokens, Map<TokenDigest, RevokedToken> revoked) {
        int size = Math.max(2, Integer.highestOneBit(Math.max(1, tokens.size())) << 2);
        this.tokens = tokens;
        this.revoked = revoked;
        this.revokedIndex = revoked.isEmpty()
                ? null
                : of(revoked.entrySet().stream()
                        .map(token -> expired(token.getKey(), token.getValue()))
                        .toList());
        this.slots = new @Nullable Token[size];
        this.digests = new long[size * LONGS_PER_DIGEST];
        this.hasSeveralTenants = tokens.stream()
                .anyMatch(token -> !token.holder().equals(tokens.getFirst().holder()));
        tokens.forEach(this::put);
    }

    private static Token expired(TokenDigest digest, RevokedToken token) {
        return new Token(token.name(), digest, 0, Set.of(), null, token.attributes(), 0);
    }

    /// Returns an index of `tokens` that knows no revoked tokens.
    ///
    /// @throws IllegalArgumentException when two of `tokens` have the same digest
    public static TokenDigestIndex of(List<Token> tokens) {
        return of(tokens, Map.of());
    }

    /// Returns an index of `tokens` that also remembers the `revoked` ones, which [#find] and [#tokens] never
    /// return.
    public static TokenDigestIndex of(List<Token> tokens, Map<TokenDigest, RevokedToken> revoked) {
        return new TokenDigestIndex(List.copyOf(tokens), Map.copyOf(revoked));
    }

    private void put(Token token) {
        var digest = token.digest();
        int slot = slot(digest.first(), digest.second(), digest.third(), digest.fourth());
        var occupant = slots[slot];
        if (occupant != null) {
            throw new IllegalArgumentException("token: " + token.name() + " has the digest of " + occupant.name()
                    + " (expected: a unique digest)");
        }
        slots[slot] = token;
        digests[slot * LONGS_PER_DIGEST] = digest.first();
        digests[slot * LONGS_PER_DIGEST + 1] = digest.second();
        digests[slot * LONGS_PER_DIGEST + 2] = digest.third();
        digests[slot * LONGS_PER_DIGEST + 3] = digest.fourth();
    }

    /// The token with this digest, given as four big-endian longs, or null when there is none. Compares a
    /// slot's digest as a whole, never up to the first difference; allocates nothing.
    public @Nullable Token find(long first, long second, long third, long fourth) {
        return slots[slot(first, second, third, fourth)];
    }

    public @Nullable Token find(TokenDigest digest) {
        return find(digest.first(), digest.second(), digest.third(), digest.fourth());
    }

    /// Returns an index of the revoked tokens. All of them count as expired, so none can ever be accepted.
    public TokenDigestIndex revoked() {
        return revokedIndex == null ? EMPTY : revokedIndex;
    }

    boolean hasSeveralTenants() {
        return hasSeveralTenants;
    }

    public boolean hasSameTokensAs(TokenDigestIndex other) {
        return tokens.equals(other.tokens) && revoked.equals(other.revoked);
    }

    /// The slot that holds this digest, or the free one where it belongs.
    private int slot(long first, long second, long third, long fourth) {
        int mask = slots.length - 1;
        int slot = (int) (first ^ fourth) & mask;
        while (slots[slot] != null) {
            int offset = slot * LONGS_PER_DIGEST;
            long difference = (digests[offset] ^ first)
                    | (digests[offset + 1] ^ second)
                    | (digests[offset + 2] ^ third)
                    | (digests[offset + 3] ^ fourth);
            if (difference == 0) {
                return slot;
            }
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    /// Returns the tokens that are not revoked, in the order given to [#of].
    public List<Token> tokens() {
        return tokens;
    }
}
