package dev.usher.gateway.data.delivery.simulation;

import java.util.Arrays;
import java.util.List;
import java.util.function.BiPredicate;

/// A model of a shipper that knows no Devices. It sends one batch at a time, when that is full or a second old, and
/// repeats a refused one after a pause that doubles up to 30 s.
///
/// @param director whether it accepts so many messages at a time in milliseconds
record PlainShipper(BiPredicate<Integer, Long> director, int answerMillis) {
    static final int BATCH_MESSAGES = 6000;

    /// When it has delivered each of `messages`. A backlog counts as a whole, since Devices have no order among them.
    long[] deliveryMillis(List<MessageAudit.Message> messages) {
        var delivered = new long[messages.size()];
        long now = 0;
        int first = 0;
        int backlogStart = 0;
        while (first < delivered.length) {
            int full = first + BATCH_MESSAGES;
            long fullMillis = full <= delivered.length ? messages.get(full - 1).receivedMillis : Long.MAX_VALUE;
            now = Math.max(now, Math.min(fullMillis, messages.get(first).receivedMillis + 1000));
            int end = first;
            while (end < Math.min(full, delivered.length) && messages.get(end).receivedMillis <= now) {
                end++;
            }
            for (long pause = 1000; !director.test(end - first, now); pause = Math.min(2 * pause, 30_000)) {
                now += answerMillis + pause;
            }
            Arrays.fill(delivered, backlogStart, end, now);
            boolean behind = end < delivered.length && messages.get(end).receivedMillis + 2000 < now;
            backlogStart = behind ? backlogStart : end;
            now += answerMillis;
            first = end;
        }
        return delivered;
    }
}
