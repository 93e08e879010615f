package dev.usher.gateway.core.net;

/// The result of reading a list of sources. *Immutable.*
///
/// @param sources the sources in their order and their clean form, with any duplicates
public record SourceReading(SourceList sources, TableNotes notes) {}
