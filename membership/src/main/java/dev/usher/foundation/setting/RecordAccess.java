package dev.usher.foundation.setting;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Builds a record and gets its components, by reflection. *Immutable.*
final class RecordAccess<R> {

    private final Class<R> type;
    private final List<RecordComponent> components;

    RecordAccess(Class<R> type) {
        this.type = type;
        this.components = type.isRecord() ? List.of(type.getRecordComponents()) : List.of();
    }

    R build(Function<String, @Nullable Object> valueOfComponent) {
        var types = new Class<?>[components.size()];
        @Nullable Object[] arguments = new Object[types.length];
        for (int index = 0; index < types.length; index++) {
            types[index] = components.get(index).getType();
            arguments[index] = valueOfComponent.apply(components.get(index).getName());
        }
        try {
            var constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            throw new IllegalStateException(this + " cannot be built from its keys", e);
        }
    }

    /// The first component whose name matches, or null.
    @Nullable
    RecordComponent find(Predicate<String> name) {
        for (var component : components) {
            if (name.test(component.getName())) {
                return component;
            }
        }
        return null;
    }

    static @Nullable Object get(RecordComponent component, Object owner) {
        try {
            component.getAccessor().setAccessible(true);
            return component.getAccessor().invoke(owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(component + " cannot be read", e);
        }
    }

    @Override
    public String toString() {
        return type.getName();
    }
}
