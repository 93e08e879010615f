package dev.usher.benchmarks.micro;

import com.sun.management.ThreadMXBean;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.management.ManagementFactory;

/// Prints `name=bytes` with the allocation per call of each benchmark of Usher in the classes that it is given.
final class AllocationCounter {

    private static final int CALLS = 50_000;

    private AllocationCounter() {}

    public static void main(String[] classNames) throws Throwable {
        for (var className : classNames) {
            var type = Class.forName(AllocationCounter.class.getPackageName() + "." + className);
            var state = type.getConstructor().newInstance();
            for (var method : type.getMethods()) {
                if (method.getName().startsWith("usher")) {
                    var call = MethodHandles.lookup().unreflect(method).bindTo(state);
                    var withoutResult = call.asType(MethodType.methodType(void.class));
                    bytesPerCall(withoutResult);
                    System.out.println(className + "." + method.getName() + "=" + bytesPerCall(withoutResult));
                }
            }
        }
    }

    private static long bytesPerCall(MethodHandle call) throws Throwable {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < CALLS; i++) {
            call.invokeExact();
        }
        return (threads.getCurrentThreadAllocatedBytes() - before) / CALLS;
    }
}
