package dev.usher.gateway.data.delivery.spool;

import dev.usher.gateway.core.net.IpAddress;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.regex.Pattern;

/// Names a queue of a spool, and says of which kind it is. `toString` gives the name of its folder, which is part of
/// the stored format. *Immutable.*
///
/// Messages enter the [Main] queue of their target. The other kinds are side queues, to which replays move messages
/// that a Director refuses. Messages only move to the right, and may skip queues:
///
/// ```
/// Main ──▶ Shared 1 ──▶ Shared 2 … ──▶ OfDevice ──▶ Aside 1 ──▶ … Aside 4 ◀─▶ Aside 5
/// ```
public sealed interface QueueName {

    String target();

    /// Names the main queue of `target`, which takes all messages that a listener spools for that target.
    record Main(String target) implements QueueName {
        @Override
        public String toString() {
            return target;
        }
    }

    /// Names the queue that holds the messages of one refused Device, so that they delay no other Device.
    record OfDevice(String target, IpAddress device) implements QueueName {
        private static final Pattern FOLDER = Pattern.compile("([^+]+)\\+device-([0-9a-f]{16})([0-9a-f]{16})");

        @Override
        public String toString() {
            var hex = HexFormat.of();
            return target + "+device-" + hex.toHexDigits(device.high()) + hex.toHexDigits(device.low());
        }
    }

    /// Names a queue that holds the messages of the refused Devices for which no queue of their own is left.
    ///
    /// @param pass the number of the pass that this queue belongs to, from 1; see [DeviceQueues]
    record Shared(String target, int pass) implements QueueName {
        private static final Pattern FOLDER = Pattern.compile("([^+]+)\\+devices-([1-9][0-9]{0,8})");

        @Override
        public String toString() {
            return target + "+devices-" + pass;
        }
    }

    /// Names a queue of messages that were set aside because they stay refused. Later messages do not wait for
    /// them.
    ///
    /// @param level the level from 1 to 5; the [AsideSchedule] replays a higher level more rarely
    record Aside(String target, int level) implements QueueName {
        private static final int LEVEL_MAX = 5;
        private static final Pattern FOLDER = Pattern.compile("([^+]+)\\+aside-([1-5])");

        /// Returns the queue of the next level, and level 4 after level 5. The last two levels take turns,
        /// as an aside replay always moves what stays refused to another queue.
        @Override
        public Aside nextAside() {
            return new Aside(target, level == LEVEL_MAX ? LEVEL_MAX - 1 : level + 1);
        }

        @Override
        public String toString() {
            return target + "+aside-" + level;
        }
    }

    /// Parses the name of a queue's folder. A name that is not that of a side queue stands for a main queue.
    static QueueName parse(String folder) {
        var own = OfDevice.FOLDER.matcher(folder);
        if (own.matches()) {
            long high = HexFormat.fromHexDigitsToLong(own.group(2));
            long low = HexFormat.fromHexDigitsToLong(own.group(3));
            return new OfDevice(own.group(1), new IpAddress(high, low));
        }
        var shared = Shared.FOLDER.matcher(folder);
        if (shared.matches()) {
            return new Shared(shared.group(1), Integer.parseInt(shared.group(2)));
        }
        var aside = Aside.FOLDER.matcher(folder);
        if (aside.matches()) {
            return new Aside(aside.group(1), Integer.parseInt(aside.group(2)));
        }
        return new Main(folder);
    }

    /// Whether this is a main queue, at which messages enter the spool, and not a side queue to which they are
    /// moved.
    default boolean isMain() {
        return this instanceof Main;
    }

    /// Whether this queue's messages count as set aside, and not as backlog.
    default boolean isAside() {
        return this instanceof Aside;
    }

    /// Returns the queue to which this queue's messages are moved if they stay refused.
    default Aside nextAside() {
        return new Aside(target(), 1);
    }

    /// Returns a comparator that sorts queues by target, and then puts those with a Device's earliest messages
    /// first. Messages move out of the head of a queue, so the earliest have moved furthest.
    static Comparator<QueueName> oldestFirst() {
        return Comparator.comparing(QueueName::target)
                .thenComparingInt(QueueName::rankOfKind)
                .thenComparingInt(QueueName::rankWithinKind);
    }

    private int rankOfKind() {
        return switch (this) {
            case Aside _ -> 0;
            case OfDevice _ -> 1;
            case Shared _ -> 2;
            case Main _ -> 3;
        };
    }

    private int rankWithinKind() {
        return switch (this) {
            case Aside aside -> -aside.level;
            case Shared shared -> -shared.pass;
            case Main _, OfDevice _ -> 0;
        };
    }
}
