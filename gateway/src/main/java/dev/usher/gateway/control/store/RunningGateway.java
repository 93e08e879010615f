package dev.usher.gateway.control.store;

/// A gateway that shares the store and is running.
///
/// @param settingsLevel the highest of the [SettingsLevels] that it reads
public record RunningGateway(String name, int settingsLevel) {}
