package dev.usher.gateway.data.delivery.spool;

import dev.usher.gateway.core.net.IpAddress;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The name of a queue's folder. A target has its main queue, and side queues to which replays move messages.
///
/// @param device null unless it is the queue of one Device
/// @param asideLevel 0 unless its messages are set aside; a higher level is tried more rarely
/// @param pass 0 unless refused Devices share it; see [DeviceQueues]
public record QueueName(String target, @Nullable IpAddress device, int asideLevel, int pass) {

    /// The last two levels take turns, as a retry moves what stays refused to another queue.
    static final int LEVEL_MAX = 5;

    /// Messages move out of the head of a queue, so a Device's earlier ones are aside, and then in its own queue.
    static final Comparator<QueueName> OLDEST_FIRST = Comparator.comparing(QueueName::target)
            .thenComparing(QueueName::asideLevel, Comparator.reverseOrder())
            .thenComparing(name -> name.device == null)
            .thenComparing(QueueName::pass, Comparator.reverseOrder());

    private static final Pattern SIDE = Pattern.compile(
            "([^+]+)\\+(?:aside-([1-5])|device-([0-9a-f]{16})([0-9a-f]{16})|devices-([1-9][0-9]{0,8}))");

    public static QueueName parse(String folder) {
        var side = SIDE.matcher(folder);
        if (!side.matches()) {
            return new QueueName(folder, null, 0, 0);
        }
        if (side.group(2) != null) {
            return new QueueName(side.group(1), null, Integer.parseInt(side.group(2)), 0);
        }
        if (side.group(5) != null) {
            return new QueueName(side.group(1), null, 0, Integer.parseInt(side.group(5)));
        }
        var device = new IpAddress(
                HexFormat.fromHexDigitsToLong(side.group(3)), HexFormat.fromHexDigitsToLong(side.group(4)));
        return new QueueName(side.group(1), device, 0, 0);
    }

    public boolean isMain() {
        return !isOfDevices() && !isAside();
    }

    /// Whether it is one of the [DeviceQueues].
    public boolean isOfDevices() {
        return device != null || isShared();
    }

    public boolean isShared() {
        return pass > 0;
    }

    public boolean isAside() {
        return asideLevel > 0;
    }

    public QueueName ofDevice(IpAddress source) {
        return new QueueName(target, source, 0, 0);
    }

    QueueName ofPass(int number) {
        return new QueueName(target, null, 0, number);
    }

    /// The queue for those of its messages that stay refused.
    public QueueName nextAside() {
        return new QueueName(target, null, asideLevel == LEVEL_MAX ? LEVEL_MAX - 1 : asideLevel + 1, 0);
    }

    @Override
    public String toString() {
        if (device != null) {
            return target + "+device-" + HexFormat.of().toHexDigits(device.high())
                    + HexFormat.of().toHexDigits(device.low());
        }
        if (isShared()) {
            return target + "+devices-" + pass;
        }
        return isAside() ? target + "+aside-" + asideLevel : target;
    }
}
