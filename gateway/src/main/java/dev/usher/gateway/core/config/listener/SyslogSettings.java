package dev.usher.gateway.core.config.listener;

import dev.usher.foundation.configreader.ConfigSection;
import java.time.Duration;

/// How a TCP listener finds syslog messages, and how long it keeps them.
///
/// @param spread whether the messages of one connection are dealt out to all Directors
/// @param resend whether messages that a failed Director may not have read are sent again
/// @param messageBytesMax longer messages are truncated
/// @param queueBytes how much of one connection may wait for a Director before it is no longer read
/// @param queueTimeout how long messages wait while no Director is healthy
/// @param windowBytes how much is written to a Director before it has to confirm
/// @param confirmInterval how long after a message a Director has to confirm at the latest
/// @param confirmTimeout how long a Director may take to read or to confirm
public record SyslogSettings(
        Framing framing,
        DirectorFraming directorFraming,
        boolean spread,
        boolean resend,
        int messageBytesMax,
        int queueBytes,
        Duration queueTimeout,
        int windowBytes,
        Duration confirmInterval,
        Duration confirmTimeout) {
    private static final Duration MIN = Duration.ofMillis(100);

    /// Where one message ends and the next begins (RFC 6587).
    public enum Framing {
        /// There are no messages, only bytes.
        NONE,
        /// A line feed ends each message.
        LF,
        /// Each message follows its length.
        OCTET_COUNTED,
        /// As the first message of the connection shows.
        AUTO
    }

    /// How messages are framed for Directors.
    public enum DirectorFraming {
        AS_RECEIVED,
        /// A line feed within a message becomes a space.
        LF,
        OCTET_COUNTED
    }

    /// Reads the section `messages`.
    static SyslogSettings read(
            ConfigSection section, Framing framing, DirectorFraming directorFraming, boolean spread, boolean resend) {
        var settings = new SyslogSettings(
                framing,
                directorFraming,
                spread,
                resend,
                Math.toIntExact(section.size("max_size", 64 << 10, 480, 1 << 20)),
                Math.toIntExact(section.size("queue_size", 4 << 20, 1 << 10, 1 << 30)),
                section.duration("queue_timeout", Duration.ofMinutes(5), MIN, Duration.ofDays(1)),
                Math.toIntExact(section.size("resend_window", 8 << 20, 1 << 10, 1 << 30)),
                section.duration("confirm_interval", Duration.ofSeconds(30), MIN, Duration.ofDays(1)),
                section.duration("confirm_timeout", Duration.ofSeconds(60), MIN, Duration.ofDays(1)));
        section.rejectUnknownKeys();
        return settings;
    }
}
