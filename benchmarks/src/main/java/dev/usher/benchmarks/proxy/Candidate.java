package dev.usher.benchmarks.proxy;

import dev.usher.benchmarks.process.ChildProcess;
import org.jspecify.annotations.Nullable;

/// A server to measure: a proxy in its own process, or a Director without a proxy. *Immutable.*
///
/// `tlsPort` is 0 if it has no TLS port.
public record Candidate(String name, @Nullable ChildProcess process, int plainPort, int tlsPort) {

    public static final String DIRECT = "direct";
    public static final String HAPROXY = "haproxy";
    public static final String NGINX = "nginx";
    public static final String USHER = "usher";
    public static final String TRAEFIK = "traefik";
    public static final String VMAUTH = "vmauth";
    public static final String FLOOR = "floor";

    boolean supports(Transport transport) {
        return port(transport) != 0;
    }

    /// The process of the proxy; fails for a Director without a proxy.
    public ChildProcess proxyProcess() {
        if (process == null) {
            throw new IllegalStateException(name + ": no process (expected: a proxy)");
        }
        return process;
    }

    public int port(Transport transport) {
        return switch (transport) {
            case PLAIN -> plainPort;
            case TLS -> tlsPort;
        };
    }
}
