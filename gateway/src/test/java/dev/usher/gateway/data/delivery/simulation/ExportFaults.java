package dev.usher.gateway.data.delivery.simulation;

import dev.usher.gateway.data.delivery.simulation.MessageAudit.Message;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The ways in which the Directors of one schedule refuse exports.
final class ExportFaults {
    private final SimulatedWorld world;
    private final RandomGenerator random;
    private @Nullable InvalidMessages invalid;

    ExportFaults(SimulatedWorld world) {
        this.world = world;
        this.random = world.random;
    }

    /// Chooses what holds for the whole schedule.
    void plan() {
        world.exportRoundBytes = any(64, 256, SimulatedSetup.WINDOW_BYTES);
        world.store.keepsHalf = random.nextInt(4) == 0;
        world.note("store keeps half: " + world.store.keepsHalf + ", round:", world.exportRoundBytes);
        invalid = random.nextBoolean() ? new InvalidMessages(world) : null;
    }

    void onReceived(Message message) {
        if (invalid != null) {
            invalid.onReceived(message);
        }
    }

    void begin(SimulatedCollector director, long millis) {
        switch (random.nextInt(5)) {
            case 0 -> throttleDevice(millis);
            case 1 -> rejectAtRandom(millis);
            case 2 -> answerWrongly(List.of(director), millis);
            default -> answerWrongly(world.directors, millis);
        }
    }

    private void throttleDevice(long millis) {
        if (world.store.throttledDevice != SimulatedStore.NO_DEVICE) {
            return;
        }
        int device = random.nextInt(SimulatedWorld.DEVICES);
        world.note("store throttles Device " + device + " for", millis);
        world.exportAudit.onThrottled(device, millis);
        world.store.throttledDevice = device;
        world.time.after(millis, () -> world.store.throttledDevice = SimulatedStore.NO_DEVICE);
    }

    private void rejectAtRandom(long millis) {
        world.store.statusOfRandomRejection = any(400, 400, 403, 500, 503);
        world.store.randomRejectionPercent = any(10, 33, 60);
        world.note("store answers " + world.store.statusOfRandomRejection + " at random for", millis);
        world.exportAudit.onFault(millis);
        world.time.after(millis, () -> world.store.randomRejectionPercent = 0);
    }

    private void answerWrongly(List<SimulatedCollector> directors, long millis) {
        int status = any(260, 308, 400, 401, 404, 413, 415, 429, 500, 502, 503);
        var healthy = directors.stream().filter(each -> each.status == 200).toList();
        world.note("answers " + status, healthy);
        world.exportAudit.onFault(millis);
        healthy.forEach(each -> each.status = status);
        world.time.after(millis, () -> {
            world.note("answers 200", healthy);
            healthy.forEach(each -> each.status = 200);
        });
    }

    private int any(int... values) {
        return values[random.nextInt(values.length)];
    }
}
