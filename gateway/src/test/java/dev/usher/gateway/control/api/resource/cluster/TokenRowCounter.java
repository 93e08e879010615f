package dev.usher.gateway.control.api.resource.cluster;

import dev.usher.gateway.control.store.ChangeTransaction;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.TokenRow;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/// Counts the tokens in the lists that a store's reads and changes ask for. *Thread-safe.*
final class TokenRowCounter {

    private final AtomicLong rows = new AtomicLong();

    /// The count since the last call.
    long take() {
        return rows.getAndSet(0);
    }

    @SuppressWarnings("unchecked")
    Store wrap(Store store) {
        return proxy(Store.class, (_, method, arguments) -> {
            if (!Set.of("read", "change").contains(method.getName())) {
                return method.invoke(store, arguments);
            }
            var work = (Function<Object, Object>) arguments[0];
            return method.invoke(store, work.compose(this::counting));
        });
    }

    private Object counting(Object transaction) {
        return proxy(ChangeTransaction.class, (_, method, arguments) -> {
            var result = method.invoke(transaction, arguments);
            if (method.getName().equals("tokenLastUses")) {
                rows.addAndGet(((List<?>) arguments[0]).size());
            } else if (result instanceof List<?> list) {
                rows.addAndGet(list.stream().filter(TokenRow.class::isInstance).count());
            }
            return result;
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
