package dev.usher.gateway.control.store;

/// A gateway that shares the store and is running.
///
/// @param settingsLevel the highest of the [SettingsLevels] that it reads
public record RunningGateway(String name, int settingsLevel) {

    /// @param instance as the store has it
    /// @param announcedLevel 0 from the releases that announce none; the first of them has no id for its process
    public static RunningGateway of(GatewayInstance instance, int announcedLevel) {
        int unannounced = instance.process().isEmpty() ? 1 : 2;
        return new RunningGateway(instance.name(), announcedLevel > 0 ? announcedLevel : unannounced);
    }
}
