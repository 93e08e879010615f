package dev.usher.gateway.core.model;

import dev.usher.foundation.address.NameSyntax;

/// The name of an access token, unique in its cluster. Unlike the token's value, it may be logged.
///
/// At most 64 letters, digits, `-`, `_` or `.`, the first one a letter or digit. *Immutable.*
public record TokenName(String value) implements Comparable<TokenName> {

    public TokenName {
        NameSyntax.check("token name", value);
    }

    @Override
    public int compareTo(TokenName other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
