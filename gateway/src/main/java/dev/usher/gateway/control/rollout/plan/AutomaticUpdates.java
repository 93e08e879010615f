package dev.usher.gateway.control.rollout.plan;

import dev.usher.gateway.core.config.RollingUpdateSettings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Which `update` settings of a cluster are in force, and whether they may start a rollout. *Immutable.*
///
/// Gateways get a new configuration file one after the other. The settings that changed last are in force, so that
/// a gateway with the old file does not take an update back.
///
/// @param settings as a text to compare; empty for none
/// @param version the one that they name
/// @param sinceMillis since when they are in force
/// @param byGateway the settings that each gateway had last, the oldest change first
/// @param suspendedBecause why they start no rollout until they change; else empty
public record AutomaticUpdates(
        String settings, String version, long sinceMillis, List<GatewaySettings> byGateway, String suspendedBecause) {
    static final AutomaticUpdates NONE = new AutomaticUpdates("", "", 0, List.of(), "");
    static final int GATEWAYS_MAX = 32;

    /// A firing that no gateway has acted on within this time is missed.
    private static final long FIRING_MILLIS = 10_000;

    public record GatewaySettings(String gateway, String settings) {}

    public AutomaticUpdates {
        byGateway = List.copyOf(byGateway);
    }

    private static String text(@Nullable RollingUpdateSettings update) {
        return update == null ? "" : update.values().toString();
    }

    boolean isInForce(RollingUpdateSettings update) {
        return settings.equals(text(update));
    }

    /// Notes the settings that a gateway has now. Those of a new gateway are a change only if no other had them.
    AutomaticUpdates withSettingsOf(String gateway, @Nullable RollingUpdateSettings update, long now) {
        var text = text(update);
        var before =
                byGateway.stream().filter(each -> each.gateway.equals(gateway)).findFirst();
        if (before.map(GatewaySettings::settings).orElse("").equals(text)) {
            return this;
        }
        var next = new ArrayList<>(byGateway);
        before.ifPresent(next::remove);
        next.add(new GatewaySettings(gateway, text));
        if (next.size() > GATEWAYS_MAX) {
            next.removeFirst();
        }
        boolean changed = before.isPresent() || byGateway.stream().noneMatch(each -> each.settings.equals(text));
        return changed && !text.equals(settings)
                ? new AutomaticUpdates(text, update == null ? "" : update.version(), now, next, "")
                : new AutomaticUpdates(settings, version, sinceMillis, next, suspendedBecause);
    }

    AutomaticUpdates suspended(String reason) {
        return new AutomaticUpdates(settings, version, sinceMillis, byGateway, reason);
    }

    /// The next firing, or one of the last seconds; [Long#MAX_VALUE] for never. Without a schedule, the settings
    /// fire when they change, when a rollout ends, and every `interval` from then on.
    long nextFiringMillis(RollingUpdateSettings update, long lastEndMillis, long now) {
        if (update.method() == RollingUpdateSettings.Method.SCHEDULE) {
            return update.nextFiringAfter(Instant.ofEpochMilli(Math.max(sinceMillis, now - FIRING_MILLIS)))
                    .map(Instant::toEpochMilli)
                    .orElse(Long.MAX_VALUE);
        }
        long interval = update.interval().toMillis();
        long sinceFiring = Math.floorMod(now - Math.max(sinceMillis, lastEndMillis), interval);
        return now - sinceFiring + (sinceFiring < FIRING_MILLIS ? 0 : interval);
    }
}
