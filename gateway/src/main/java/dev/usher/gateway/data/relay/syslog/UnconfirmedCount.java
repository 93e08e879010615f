package dev.usher.gateway.data.relay.syslog;

/// With `resend: off`, counts the messages that may still lie unread in a Director's socket: at least those in the last
/// window of bytes, at most those in the last two. *Confined to one event loop.*
final class UnconfirmedCount {
    private final int windowBytes;
    private long previousMessages;
    private long messages;
    private long bytes;

    UnconfirmedCount(int windowBytes) {
        this.windowBytes = windowBytes;
    }

    void add(long addedMessages, long addedBytes) {
        if (bytes >= windowBytes) {
            previousMessages = messages;
            messages = 0;
            bytes = 0;
        }
        messages += addedMessages;
        bytes += addedBytes;
    }

    /// Returns the count, and starts again at zero.
    long take() {
        long count = previousMessages + messages;
        previousMessages = 0;
        messages = 0;
        bytes = 0;
        return count;
    }
}
