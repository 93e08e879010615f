package dev.usher.gateway.estate.net;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/// Keeps the carriers of virtual threads in this machine's own network namespace.
///
/// A missing carrier is started by the thread that wakes a virtual thread, and inherits its namespace. From then on
/// the virtual threads of all tests in this JVM would connect there. So all carriers are started here, and the
/// scheduler is never idle for the 30 s after which it ends them. *Thread-safe.*
final class CarrierThreads {

    private static boolean started;

    private CarrierThreads() {}

    /// To be called in this machine's namespace, before any thread leaves it.
    static synchronized void keepInThisNamespace() {
        if (started) {
            return;
        }
        started = true;
        int carriers = Runtime.getRuntime().availableProcessors();
        var running = new AtomicInteger();
        Runnable waitForAll = () -> {
            while (running.get() < carriers) {
                Thread.onSpinWait();
            }
        };
        for (int i = 0; i < carriers; i++) {
            Thread.ofVirtual().start(() -> {
                running.incrementAndGet();
                waitForAll.run();
            });
        }
        waitForAll.run();
        Thread.ofVirtual().name("keep-carriers").start(() -> {
            while (true) {
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
            }
        });
    }
}
