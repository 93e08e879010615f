package dev.usher.gateway.data.delivery.simulation;

import java.util.ArrayDeque;

/// What a proxy or a store lets one client send, as nginx's `limit_req` and `limit_conn` and Loki's rate of a tenant
/// do.
/// A refused request uses up nothing.
///
/// @param burst what may be saved up; for `AT_ONCE`, the limit
record RequestLimit(Kind kind, double perSecond, int burst) {
    /// The messages of a simulation are shorter, and count as this.
    static final int MESSAGE_BYTES = 300;

    enum Kind {
        REQUESTS,
        AT_ONCE,
        BYTES
    }

    /// One client's use of the limit.
    final class Use {
        private final ArrayDeque<Long> ends = new ArrayDeque<>();
        private double saved = burst;
        private long lastMillis;

        boolean admits(int messages, long nowMillis, int answerMillis) {
            if (kind == Kind.AT_ONCE) {
                ends.removeIf(end -> end <= nowMillis);
                return ends.size() < burst && ends.add(nowMillis + answerMillis);
            }
            saved = Math.min(burst, saved + (nowMillis - lastMillis) * perSecond / 1000);
            lastMillis = nowMillis;
            int cost = kind == Kind.BYTES ? messages * MESSAGE_BYTES : 1;
            if (saved < cost) {
                return false;
            }
            saved -= cost;
            return true;
        }
    }
}
