package dev.usher.gateway.control.store;

import dev.usher.foundation.time.Ticker;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Lets the transactions of a real store read the time from `time`. Times within SQL statements stay real.
public record FakeDatabaseClock(Ticker time) {
    public Store wrap(Store store) {
        return (Store) proxy(Store.class, store);
    }

    private Object proxy(Class<?> type, Object real) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
            try {
                return call(real, method, arguments);
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        });
    }

    private @Nullable Object call(Object real, Method method, Object[] arguments) throws ReflectiveOperationException {
        return switch (method.getName()) {
            case "databaseEpochMillis", "nowMillis" -> time.epochMillis();
            case "rollouts" -> proxy(method.getReturnType(), method.invoke(real));
            case "read" -> method.invoke(real, within(ReadTransaction.class, arguments[0]));
            case "change" -> method.invoke(real, within(ChangeTransaction.class, arguments[0]));
            case "writeInternalState" -> method.invoke(real, within(InternalStateTransaction.class, arguments[0]));
            default -> method.invoke(real, arguments);
        };
    }

    @SuppressWarnings("unchecked")
    private Function<Object, Object> within(Class<?> type, Object work) {
        return transaction -> ((Function<Object, Object>) work).apply(proxy(type, transaction));
    }
}
