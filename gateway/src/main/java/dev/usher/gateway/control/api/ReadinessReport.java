package dev.usher.gateway.control.api;

import java.util.List;

/// Evaluates all readiness checks, for `/readyz`, `/livez` and the status of the gateway.
public record ReadinessReport(List<ReadinessCondition> checks) {

    public boolean ready() {
        return checks.stream().allMatch(check -> check.condition().getAsBoolean());
    }

    public boolean alive() {
        return checks.stream()
                .filter(ReadinessCondition::liveness)
                .allMatch(check -> check.condition().getAsBoolean());
    }

    /// One line for each check.
    public String details() {
        var text = new StringBuilder();
        for (var check : checks) {
            boolean passes = check.condition().getAsBoolean();
            text.append(passes ? "[+] " : "[-] ").append(check.name()).append(passes ? " ok\n" : " not yet\n");
        }
        return text.toString();
    }
}
