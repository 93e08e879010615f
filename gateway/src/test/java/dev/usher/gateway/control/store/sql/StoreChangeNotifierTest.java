package dev.usher.gateway.control.store.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.store.StoreChangeCounters;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoreChangeNotifierTest {

    private static final StoreChangeCounters OPENED = new StoreChangeCounters(1, 0, 0, 0, 0, 0, 7);
    private static final StoreChangeCounters CHANGED = new StoreChangeCounters(2, 0, 0, 0, 0, 0, 7);

    private final ArrayDeque<Runnable> notifications = new ArrayDeque<>();
    private final StoreChangeNotifier notifier = new StoreChangeNotifier(notifications::add);
    private final List<StoreChangeCounters> received = new ArrayList<>();

    @Test
    void aListenerIsNotifiedOnlyOfChangesAfterItWasAdded() {
        notifier.onPolled(OPENED, 0);
        notifier.addListener((_, now) -> received.add(now));
        notifyListeners();

        notifier.onOwnChange(CHANGED);
        notifyListeners();

        assertThat(received).containsExactly(CHANGED);
    }

    private void notifyListeners() {
        while (!notifications.isEmpty()) {
            notifications.remove().run();
        }
    }
}
