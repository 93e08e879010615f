package dev.usher.gateway.data.delivery.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.MethodModel;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.conversion.ConversionSupport;

/// Loads the data plane and the simulation anew, with one method replaced by a constant. So the product needs no
/// switches that turn its rules off.
final class BrokenRule extends ClassLoader {
    private static final String DATA = "dev.usher.gateway.data.";

    private final String type;
    private final String method;
    private final long result;
    private boolean applied;

    /// @param method as in `delivery.replay.Replay.rewind`
    /// @param result 0 also for `false`, and for a method that returns nothing
    BrokenRule(String method, long result) {
        super(BrokenRule.class.getClassLoader());
        int dot = method.lastIndexOf('.');
        this.type = DATA + method.substring(0, dot);
        this.method = method.substring(dot + 1);
        this.result = result;
    }

    /// The first seed below `seeds` with which the simulation reports `violation`.
    OptionalLong firstSeedWith(String violation, int seeds) throws ReflectiveOperationException {
        loadClass(type);
        assertThat(applied).as("%s has a method %s", type, method).isTrue();
        var run = loadClass(DeliverySimulation.class.getName()).getMethod("run", long.class, Consumer.class);
        for (long seed = 0; seed < seeds; seed++) {
            try {
                run.invoke(null, seed, null);
            } catch (InvocationTargetException thrown) {
                if (String.valueOf(thrown.getCause()).contains(violation)) {
                    return OptionalLong.of(seed);
                }
            }
        }
        return OptionalLong.empty();
    }

    /// Runs a test of a class in this package, and returns what it throws.
    @Nullable
    Throwable failureOf(Class<?> tests, String name, List<String> arguments) throws ReflectiveOperationException {
        loadClass(type);
        assertThat(applied).as("%s has a method %s", type, method).isTrue();
        var reloaded = loadClass(tests.getName());
        var constructor = reloaded.getDeclaredConstructor();
        var test = Stream.of(reloaded.getDeclaredMethods())
                .filter(each -> each.getName().equals(name))
                .findFirst()
                .orElseThrow();
        var values = IntStream.range(0, arguments.size())
                .mapToObj(i -> ConversionSupport.convert(arguments.get(i), test.getParameterTypes()[i], this))
                .toArray();
        constructor.setAccessible(true);
        test.setAccessible(true);
        try {
            test.invoke(constructor.newInstance(), values);
            return null;
        } catch (InvocationTargetException thrown) {
            return thrown.getCause();
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(DATA)) {
            return super.loadClass(name, resolve);
        }
        var loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        try (var in = getResourceAsStream(name.replace('.', '/') + ".class")) {
            var bytes = Objects.requireNonNull(in, name).readAllBytes();
            if (name.equals(type)) {
                bytes = ClassFile.of().transformClass(ClassFile.of().parse(bytes), this::replace);
            }
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException failure) {
            throw new ClassNotFoundException(name, failure);
        }
    }

    private void replace(ClassBuilder out, ClassElement element) {
        if (element instanceof MethodModel old && old.methodName().equalsString(method)) {
            applied = true;
            out.withMethodBody(old.methodName(), old.methodType(), old.flags().flagsMask(), code -> {
                switch (old.methodTypeSymbol().returnType().descriptorString()) {
                    case "V" -> code.return_();
                    case "J" -> code.loadConstant(result).lreturn();
                    default -> code.loadConstant((int) result).ireturn();
                }
            });
        } else {
            out.with(element);
        }
    }
}
