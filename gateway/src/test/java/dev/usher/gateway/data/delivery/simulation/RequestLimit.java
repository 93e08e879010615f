package dev.usher.gateway.data.delivery.simulation;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;

/// What a proxy or a store lets one client send.
///
/// @param burst what may be saved up; for `AT_ONCE` and for a window, the limit
record RequestLimit(Kind kind, double perSecond, int burst) {
    /// The messages of a simulation are shorter, and count as this.
    static final int MESSAGE_BYTES = 300;

    enum Kind {
        /// A bucket of requests, as in nginx's `limit_req`. A refused request uses up nothing.
        REQUESTS,
        /// Requests in flight, as in nginx's `limit_conn`.
        AT_ONCE,
        /// A bucket of bytes, as in Loki's rate of a tenant. A refused request uses up nothing.
        BYTES,
        /// A count of all requests, also the refused ones, that begins anew with each window.
        FIXED_WINDOW,
        /// The same count plus a falling share of the previous window's, as in HAProxy's `http_req_rate`.
        WEIGHTED_WINDOW,
        /// The exact count of all requests, also the refused ones, within the length of a window before now.
        SLIDING_WINDOW
    }

    /// A limit of so many `requests` in a window of `seconds`.
    static RequestLimit ofWindow(Kind kind, int requests, int seconds) {
        return new RequestLimit(kind, (double) requests / seconds, requests);
    }

    long windowMillis() {
        return Math.round(1000 * burst / perSecond);
    }

    /// One client's use of the limit.
    final class Use {
        private final ArrayDeque<Long> ends = new ArrayDeque<>();
        private final Map<Long, Integer> requestsByWindow = new HashMap<>();
        private double saved = burst;
        private long lastMillis;

        boolean admits(int messages, long nowMillis, int answerMillis) {
            return switch (kind) {
                case REQUESTS -> takeFromBucket(1, nowMillis);
                case BYTES -> takeFromBucket(messages * MESSAGE_BYTES, nowMillis);
                case AT_ONCE -> {
                    ends.removeIf(end -> end <= nowMillis);
                    yield ends.size() < burst && ends.add(nowMillis + answerMillis);
                }
                case SLIDING_WINDOW -> {
                    ends.removeIf(end -> end <= nowMillis);
                    ends.add(nowMillis + windowMillis());
                    yield ends.size() <= burst;
                }
                case FIXED_WINDOW, WEIGHTED_WINDOW -> countInWindow(nowMillis) <= burst;
            };
        }

        /// Counts a request, and returns the count that the limit applies to.
        private long countInWindow(long nowMillis) {
            long length = windowMillis();
            long window = nowMillis / length;
            requestsByWindow.keySet().removeIf(each -> each < window - 1);
            long previous = kind == Kind.WEIGHTED_WINDOW ? requestsByWindow.getOrDefault(window - 1, 0) : 0;
            return requestsByWindow.merge(window, 1, Integer::sum) + previous * (length - nowMillis % length) / length;
        }

        private boolean takeFromBucket(int cost, long nowMillis) {
            saved = Math.min(burst, saved + (nowMillis - lastMillis) * perSecond / 1000);
            lastMillis = nowMillis;
            if (saved < cost) {
                return false;
            }
            saved -= cost;
            return true;
        }
    }
}
