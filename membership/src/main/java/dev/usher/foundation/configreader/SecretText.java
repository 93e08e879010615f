package dev.usher.foundation.configreader;

/// A secret, such as a private key or password hash, that `toString` does not show. *Immutable.*
///
/// @param reveal the secret itself
public record SecretText(String reveal) {

    @Override
    public String toString() {
        return "(not shown)";
    }
}
