/// What a gateway needs of its JVM and operating system: logging, signals, memory limits, event loops and inherited
/// sockets. Used by the other packages of `app`; imports nothing of the control plane.
@NullMarked
package dev.usher.gateway.app.process;

import org.jspecify.annotations.NullMarked;
