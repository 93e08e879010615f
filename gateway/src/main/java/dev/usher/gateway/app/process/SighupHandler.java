package dev.usher.gateway.app.process;

import java.lang.System.Logger.Level;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;

/// Calls a callback on SIGHUP, which would otherwise end the process. A signal that arrives before the
/// callback is set is not lost.
///
/// The JDK's class for signals is looked up by its name, as source code that uses it compiles only with a
/// warning. *Thread-safe.*
public final class SighupHandler {

    private static final System.Logger LOG = System.getLogger(SighupHandler.class.getName());

    private final CompletableFuture<Runnable> action = new CompletableFuture<>();

    private SighupHandler() {}

    /// Installs the handler. Logs a warning where that is impossible, as with the JVM option `-Xrs`.
    public static SighupHandler install() {
        var sighup = new SighupHandler();
        try {
            var signal = Class.forName("sun.misc.Signal");
            var handler = Class.forName("sun.misc.SignalHandler");
            Object callback = Proxy.newProxyInstance(
                    handler.getClassLoader(),
                    new Class<?>[] {handler},
                    (_, _, _) -> sighup.action.thenAccept(Runnable::run));
            MethodHandles.publicLookup()
                    .findStatic(signal, "handle", MethodType.methodType(handler, signal, handler))
                    .invoke((Object) signal.getConstructor(String.class).newInstance("HUP"), callback);
        } catch (Throwable problem) {
            LOG.log(Level.WARNING, "SIGHUP will not reload the configuration: {0}", problem.getMessage());
        }
        return sighup;
    }

    /// Calls `reload` on each signal, and at once if there was one already.
    public void onSignal(Runnable reload) {
        action.complete(reload);
    }
}
