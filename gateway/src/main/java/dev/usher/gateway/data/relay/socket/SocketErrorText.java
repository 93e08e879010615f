package dev.usher.gateway.data.relay.socket;

import java.util.regex.Pattern;

/// Describes the failure of a connection to a Director for logs and findings, such as `Connection refused:
/// 10.0.0.1:9000`.
public final class SocketErrorText {

    /// Matches the name of the system call that Netty puts before the operating system's words, as in
    /// `finishConnect(..) failed with error(-111): Connection refused`.
    private static final Pattern SYSTEM_CALL = Pattern.compile("^\\w+\\(\\.\\.\\) failed[^:]*: (?=\\p{Alpha})");

    private SocketErrorText() {}

    /// Returns the message of `error` without Netty's system call, and without the slash that Java prints before
    /// an address. Returns the name of the error's class if it has no message.
    public static String of(Throwable error) {
        var message = error.getMessage();
        return message == null
                ? error.getClass().getSimpleName()
                : SYSTEM_CALL.matcher(message).replaceFirst("").replace(": /", ": ");
    }
}
