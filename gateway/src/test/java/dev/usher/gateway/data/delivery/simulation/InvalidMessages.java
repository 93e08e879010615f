package dev.usher.gateway.data.delivery.simulation;

import dev.usher.gateway.data.delivery.simulation.MessageAudit.Message;
import java.util.List;

/// Chooses the messages of a schedule that the [SimulatedStore] always refuses.
final class InvalidMessages {
    private static final List<Integer> ANSWERS = List.of(400, 403, 413, 429, 500, 502, 503, 260, SimulatedStore.CLOSED);

    private final SimulatedWorld world;
    private final Pattern pattern;
    private final int device;
    private final int firstNumber;
    private int left;

    private enum Pattern {
        ONE,
        SCATTERED,
        IN_A_ROW,
        WHOLE_DEVICE
    }

    InvalidMessages(SimulatedWorld world) {
        var random = world.random;
        world.statusOfInvalid = ANSWERS.get(random.nextInt(ANSWERS.size()));
        this.world = world;
        // Several in a row that get 429 are a throttled Device.
        this.pattern =
                world.statusOfInvalid == 429 ? Pattern.ONE : Pattern.values()[random.nextInt(Pattern.values().length)];
        this.device = random.nextInt(SimulatedWorld.DEVICES);
        this.firstNumber = random.nextInt(30);
        this.left = pattern == Pattern.ONE ? 1 : random.nextInt(2, 40);
        world.note("store refuses with " + world.statusOfInvalid, pattern);
    }

    void onReceived(Message message) {
        message.invalid = switch (pattern) {
            case ONE, IN_A_ROW -> message.device == device && message.number >= firstNumber && left-- > 0;
            case SCATTERED -> world.random.nextInt(30) == 0;
            case WHOLE_DEVICE -> message.device == device;
        };
        if (message.invalid) {
            world.note("invalid", message);
            world.audit.allowOvertaking(message::equals, GuaranteeException.SUSPECT_MESSAGES);
        }
    }
}
