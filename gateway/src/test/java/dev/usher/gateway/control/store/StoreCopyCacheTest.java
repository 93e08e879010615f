package dev.usher.gateway.control.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class StoreCopyCacheTest {

    private long changes = 1;
    private Runnable duringCheck = () -> {};

    /// A store that runs `duringCheck` each time when its change counters are asked for.
    private final Store store = (Store) Proxy.newProxyInstance(
            Store.class.getClassLoader(), new Class<?>[] {Store.class}, (_, method, _) -> switch (method.getName()) {
                case "changeCounters" -> {
                    duringCheck.run();
                    yield counters(changes);
                }
                case "availability" -> new Store.Availability(true, 0, 0, "");
                default -> throw new UnsupportedOperationException(method.getName());
            });

    private final StoreCopyCache cache = new StoreCopyCache(store, new FakeTicker());

    /// Otherwise a read right after a change shows the state before it.
    @Test
    void aCopyThatIsReplacedWhileItIsCheckedDoesNotCountAsUpToDate() {
        cache.updateFromStore(copy(1));
        changes = 2;
        duringCheck = () -> cache.updateFromStore(copy(2));

        assertThat(cache.currentIfUpToDate()).isNull();
        assertThat(Objects.requireNonNull(cache.currentIfUpToDate()).copy()).isEqualTo(copy(2));
    }

    private static StoreCopy copy(long changes) {
        return new StoreCopy(List.of(), List.of(), List.of(), List.of(), List.of(), counters(changes), 0);
    }

    private static StoreChangeCounters counters(long changes) {
        return new StoreChangeCounters(changes, 0, 0, 0, 0, 0, 1);
    }
}
