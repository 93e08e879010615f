package dev.usher.gateway.app.process;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;

/// Gives Netty a limit for direct memory that is below the JVM's own, so that Netty's is reached first.
///
/// Netty refuses an allocation at once. The JVM first collects garbage and sleeps for half a second, on the event
/// loop, and again for each connection that is read: a few thousand of them stop the gateway for minutes.
public final class BufferMemoryLimit {
    private static final String NETTY_LIMIT = "io.netty.maxDirectMemory";

    private BufferMemoryLimit() {}

    /// Must be called before any class of Netty is used. A limit that the operator has set stays.
    public static void install() {
        if (System.getProperty(NETTY_LIMIT) == null) {
            long configured = Long.parseLong(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                    .getVMOption("MaxDirectMemorySize")
                    .getValue());
            long jvmLimit = configured > 0 ? configured : Runtime.getRuntime().maxMemory();
            // The rest is for the direct buffers of the JDK and of other libraries.
            System.setProperty(NETTY_LIMIT, Long.toString(jvmLimit / 8 * 7));
        }
    }
}
