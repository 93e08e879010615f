package dev.usher.gateway.core.lockout;

import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import java.util.List;

/// What one gateway serves, and what it would serve after a change. Neither snapshot is ever published. *Immutable.*
public record ProposedChange(Side before, Side after) {
    public record Side(List<ListenerSettings> listeners, ConfigurationSnapshot snapshot) {}
}
