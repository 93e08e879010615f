package dev.usher.gateway.core.model;

import java.util.Map;

/// What is kept of a revoked token, so that a sender which still uses it can be shown with its name and tenant.
public record RevokedToken(TokenName name, Map<String, String> attributes) {}
