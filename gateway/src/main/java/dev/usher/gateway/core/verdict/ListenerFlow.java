package dev.usher.gateway.core.verdict;

import java.util.List;
import java.util.function.IntFunction;

/// What came in at a listener in some time, and where it went. *Immutable.*
///
/// @param delivered written to a Director, also from a backlog; for HTTP, answered by one
/// @param waiting added to what waits in memory
/// @param spooled added to what the spool holds
public record ListenerFlow(Amount in, Amount delivered, Amount waiting, Amount spooled, Amount refused, Amount lost) {
    public static final ListenerFlow IDLE = of(_ -> new Amount(0, 0));

    /// @param count in the [TrafficUnit] of the listener
    public record Amount(double count, double bytes) {}

    /// @param amountAt gives the components by their positions
    public static ListenerFlow of(IntFunction<Amount> amountAt) {
        return new ListenerFlow(
                amountAt.apply(0),
                amountAt.apply(1),
                amountAt.apply(2),
                amountAt.apply(3),
                amountAt.apply(4),
                amountAt.apply(5));
    }

    public List<Amount> amounts() {
        return List.of(in, delivered, waiting, spooled, refused, lost);
    }

    public ListenerFlow plus(ListenerFlow other) {
        var these = amounts();
        var those = other.amounts();
        return of(i -> new Amount(these.get(i).count + those.get(i).count, these.get(i).bytes + those.get(i).bytes));
    }

    /// Rounds counts to thousandths, and bytes to whole ones.
    public ListenerFlow times(double factor) {
        var these = amounts();
        return of(i -> new Amount(
                Math.rint(these.get(i).count * factor * 1000) / 1000, Math.rint(these.get(i).bytes * factor)));
    }
}
