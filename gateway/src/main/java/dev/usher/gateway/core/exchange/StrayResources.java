package dev.usher.gateway.core.exchange;

/// The resources of a relay's export that have named no tenant which its token allows.
///
/// @param ofOwnTenant those that went to the token's own tenant
/// @param rejected those that were rejected, because the token has no tenant of its own
public record StrayResources(int ofOwnTenant, int rejected) {
    public static final StrayResources NONE = new StrayResources(0, 0);
}
