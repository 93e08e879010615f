package dev.usher.benchmarks.scenario;

import java.io.IOException;

/// A proxy in front of the [DeviceDirectors], with the operations that an operator has.
interface DeviceProxy extends AutoCloseable {

    enum Listener {
        /// Bytes, to the port that discards them.
        BYTES,
        /// Syslog in either framing, to the port that discards it.
        SYSLOG_DISCARDED,
        SYSLOG,
        SYSLOG_TLS,
        UDP
    }

    String name();

    int port(Listener listener);

    /// The process that relays.
    long pid();

    /// Returns when the proxy has been told, and has had the time to move what it can.
    void drain(DeviceDirectorProcess director) throws IOException, InterruptedException;

    void undrain(DeviceDirectorProcess director) throws IOException, InterruptedException;

    void reload() throws IOException, InterruptedException;

    @Override
    void close();
}
