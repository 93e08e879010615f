package dev.usher.gateway.upgrade.surface;

/// One difference from the last release that can break a program.
///
/// @param subject what has changed; for a set that has lost a member, its subject and that member
public record BreakingChange(String subject, String description) {}
