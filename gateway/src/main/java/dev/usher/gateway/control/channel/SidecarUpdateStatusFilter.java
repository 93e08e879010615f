package dev.usher.gateway.control.channel;

import dev.usher.membership.protocol.DirectorQuorum;
import dev.usher.membership.protocol.proto.GatewayDrain;
import dev.usher.membership.protocol.proto.Status;
import java.util.regex.Pattern;

/// Takes what rollouts and growth need from a sidecar's status, and limits it, as its texts are stored and logged.
final class SidecarUpdateStatusFilter {
    private static final int NAME_LENGTH_MAX = 64;
    private static final int PROBLEM_LENGTH_MAX = 1024;
    private static final int OUTPUT_LENGTH_MAX = 8 * 1024;
    private static final int GATEWAYS_MAX = 15;
    private static final Pattern CONTROL_CHARACTER = Pattern.compile("\\p{Cc}");

    private SidecarUpdateStatusFilter() {}

    static Status limited(Status status) {
        var step = status.getUpdateStep();
        var update = step.getUpdate();
        var limited = Status.newBuilder()
                .setPresent(status.getPresent())
                .setConfigured(status.getConfigured())
                .setChecksFail(status.getChecksFail())
                .setCanUpdate(status.getCanUpdate())
                .setDrainTimedOut(status.getDrainTimedOut());
        limited.getUpdateStepBuilder()
                .setPhaseValue(step.getPhaseValue())
                .setProblem(line(step.getProblem(), PROBLEM_LENGTH_MAX))
                .setOutput(start(step.getOutput(), OUTPUT_LENGTH_MAX))
                .getUpdateBuilder()
                .setRollout(name(update.getRollout()))
                .setStep(update.getStep())
                .setDrainTimeoutMillis(update.getDrainTimeoutMillis());
        status.getGatewayDrainsList().stream()
                .limit(GATEWAYS_MAX)
                .forEach(drain -> limited.addGatewayDrains(GatewayDrain.newBuilder()
                        .setGateway(name(drain.getGateway()))
                        .setDrained(drain.getDrained())));
        status.getJoiningMap().entrySet().stream()
                .limit(DirectorQuorum.GROWTH_STEP)
                .forEach(each -> limited.putJoining(name(each.getKey()), each.getValue()));
        return limited.build();
    }

    /// Cuts a name or version from a sidecar to 64 characters, and replaces its control characters by spaces.
    static String name(String text) {
        return line(text, NAME_LENGTH_MAX);
    }

    private static String line(String text, int lengthMax) {
        return CONTROL_CHARACTER.matcher(start(text, lengthMax)).replaceAll(" ");
    }

    private static String start(String text, int lengthMax) {
        if (text.length() <= lengthMax) {
            return text;
        }
        return text.substring(0, Character.isLowSurrogate(text.charAt(lengthMax)) ? lengthMax - 1 : lengthMax);
    }
}
