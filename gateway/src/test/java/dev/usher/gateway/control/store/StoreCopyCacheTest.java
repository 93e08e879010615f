package dev.usher.gateway.control.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    private final FakeTicker time = new FakeTicker();
    private final StoreCopyCache cache = new StoreCopyCache(store, time);

    /// Otherwise a read right after a change shows the state before it.
    @Test
    void aCopyThatIsReplacedWhileItIsCheckedDoesNotCountAsUpToDate() {
        cache.updateFromStore(copy(1));
        changes = 2;
        duringCheck = () -> cache.updateFromStore(copy(2));

        assertThat(cache.currentIfUpToDate()).isNull();
        assertThat(Objects.requireNonNull(cache.currentIfUpToDate()).copy()).isEqualTo(copy(2));
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void aCopyKeepsItsAgeWhenTheClockIsSet(int hours) {
        cache.updateFromFile(new StoreCopyCache.ConfirmedCopy(copy(1), time.epochMillis() - 3_000));

        time.stepWallClock(Duration.ofHours(hours));

        assertThat(cache.age(Objects.requireNonNull(cache.current()))).hasSeconds(3);
    }

    private static StoreCopy copy(long changes) {
        return new StoreCopy(List.of(), List.of(), List.of(), List.of(), List.of(), counters(changes), 0);
    }

    private static StoreChangeCounters counters(long changes) {
        return new StoreChangeCounters(changes, 0, 0, 0, 0, 0, 1);
    }
}
