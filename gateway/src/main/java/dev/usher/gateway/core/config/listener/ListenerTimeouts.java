package dev.usher.gateway.core.config.listener;

import dev.usher.foundation.configreader.ConfigSection;
import java.time.Duration;

/// Timeouts of a listener.
///
/// @param handshake for the TLS handshake
/// @param header from the first byte of a request to the end of its headers; by TCP for the PROXY header and the token
/// @param idle between two requests, two pieces of a body, or any two bytes of a TCP connection
/// @param connect for a connection to a Director
/// @param response from the end of a request to the first byte of its response; by TCP the idle time once one side has
///     ended its output
/// @param body for a request's body of known length, plus what [ListenerLimits#bodyBytesPerSecondMin] adds
/// @param read how long a client may leave a response waiting
public record ListenerTimeouts(
        Duration handshake,
        Duration header,
        Duration idle,
        Duration connect,
        Duration response,
        Duration body,
        Duration read) {
    private static final Duration MIN = Duration.ofMillis(10);
    private static final Duration BODY_DEFAULT = Duration.ofSeconds(30);
    private static final Duration READ_DEFAULT = Duration.ofSeconds(60);

    /// With the default times for slow HTTP clients.
    public ListenerTimeouts(Duration handshake, Duration header, Duration idle, Duration connect, Duration response) {
        this(handshake, header, idle, connect, response, BODY_DEFAULT, READ_DEFAULT);
    }

    static ListenerTimeouts readForHttp(ConfigSection section) {
        var body = section.duration("body", BODY_DEFAULT, MIN, Duration.ofDays(1));
        var read = section.duration("read", READ_DEFAULT, MIN, Duration.ofDays(1));
        var common = readCommon(section, Duration.ofMinutes(5), Duration.ofDays(1));
        return new ListenerTimeouts(
                common.handshake, common.header, common.idle, common.connect, common.response, body, read);
    }

    /// Devices may be silent for hours, and lose a message if their connection was closed meanwhile.
    static ListenerTimeouts readForTcp(ConfigSection section) {
        return readCommon(section, Duration.ofDays(1), Duration.ofDays(365));
    }

    private static ListenerTimeouts readCommon(ConfigSection section, Duration idleDefault, Duration idleMax) {
        var handshake = section.duration("handshake", Duration.ofSeconds(10), MIN, Duration.ofMinutes(5));
        var header = section.duration("header", Duration.ofSeconds(10), MIN, Duration.ofMinutes(5));
        var idle = section.duration("idle", idleDefault, MIN, idleMax);
        var connect = section.duration("connect", Duration.ofSeconds(2), MIN, Duration.ofMinutes(5));
        var response = section.duration("response", Duration.ofSeconds(60), MIN, Duration.ofDays(1));
        section.rejectUnknownKeys();
        return new ListenerTimeouts(handshake, header, idle, connect, response);
    }
}
