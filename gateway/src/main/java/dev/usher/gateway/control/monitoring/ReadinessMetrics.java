package dev.usher.gateway.control.monitoring;

import dev.usher.gateway.control.api.GatewayInfo;
import dev.usher.gateway.control.api.ReadinessCondition;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.List;

/// Publishes whether the gateway is ready, and whether it runs with its file's last change. *Thread-safe.*
public record ReadinessMetrics(List<ReadinessCondition> checks, GatewayInfo info) implements MeterBinder {

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("usher_ready", () -> isReady() ? 1 : 0)
                .description("1 if /readyz answers 200, else 0.")
                .register(registry);
        Gauge.builder("usher_config_last_reload_successful", () -> hasReloadProblem() ? 0 : 1)
                .description("0 while the gateway runs without its file's last change, else 1.")
                .register(registry);
    }

    private boolean isReady() {
        return checks.stream().allMatch(check -> check.condition().getAsBoolean());
    }

    private boolean hasReloadProblem() {
        return info.configuration().get().reloadProblem() != null;
    }
}
