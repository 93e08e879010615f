package dev.usher.gateway.core.config.listener;

import static dev.usher.foundation.setting.Keys.bool;
import static dev.usher.foundation.setting.Keys.choice;
import static dev.usher.foundation.setting.Keys.duration;
import static dev.usher.foundation.setting.Keys.flat;
import static dev.usher.foundation.setting.Keys.intSize;
import static dev.usher.foundation.setting.Keys.section;

import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Values;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// How a listener finds syslog messages, sends them by TCP or OTLP, and how long it keeps them.
///
/// @param framing `NONE` for a UDP listener, where each datagram is one message
public record SyslogSettings(
        Framing framing,
        DirectorProtocol directorProtocol,
        DirectorFraming directorFraming,
        boolean spread,
        boolean shareConnections,
        boolean resend,
        Messages messages) {

    static final Key<Framing> FRAMING = choice("framing", Framing.NONE)
            .orElse(
                    "`auto` with `protocol: syslog`, else `none`",
                    values -> ListenerKind.SYSLOG.isChosenIn(values) ? Framing.AUTO : null)
            .check((framing, values) -> {
                if (framing == Framing.NONE && ListenerKind.SYSLOG.isChosenIn(values)) {
                    values.mistake("framing", "none (expected: lf, octet_counted or auto with protocol: syslog)");
                }
            })
            .doc("Where syslog messages end. `auto` decides by the first messages, lets a NUL end a line"
                    + " too, and finds messages without line ends. With `none`, bytes are relayed both ways,"
                    + " a connection ends with its Director, and `director_framing`, `spread`, `resend` and"
                    + " `messages` are not allowed.");

    static final Key<Boolean> RESEND = choice("resend", Resend.ON)
            .map(resend -> resend == Resend.ON, on -> on ? Resend.ON : Resend.OFF)
            .doc("on: messages that a failed Director may not have read are sent again, and some arrive"
                    + " twice. off: they are not, and some are lost.");

    static final Section<SyslogSettings> KEYS = Section.of(
            SyslogSettings.class,
            FRAMING,
            choice("director_protocol", List.of(DirectorProtocol.TCP, DirectorProtocol.OTLP_HTTP))
                    .orElse(DirectorProtocol.TCP)
                    .check(SyslogSettings::checkFraming)
                    .doc("How Directors get the messages. With `otlp_http`, which needs `framing`, each is a record of"
                            + " an OTLP log export, and the target, the fallback and the copy are HTTP services."),
            withFraming(choice("director_framing", DirectorFraming.AS_RECEIVED))
                    .doc("The framing for Directors. With `lf` or `nul`, that byte ends each message, and becomes a"
                            + " space within one. GELF needs `nul`, as `as_received` turns a NUL into a line feed."
                            + " With `nul`, a sender's NUL or line feed ends a message, and a pause does not."),
            withFraming(bool("spread", false))
                    .doc("Deals the messages of each connection out to all Directors; their order is lost."),
            withFraming(bool("share_connections", true))
                    .doc("Lets Devices share a few connections to each Director, wherever the Director gets the same"
                            + " messages that way. With `false`, each Device has a connection of its own."),
            withFraming(RESEND),
            withFraming(section("messages", Messages.KEYS))
                    .orElse(Messages.KEYS.defaults())
                    .doc("Limits for the messages of one connection."));

    /// Where one message ends and the next begins (RFC 6587).
    public enum Framing {
        /// There are no messages, only bytes.
        NONE,
        /// A line feed ends each message.
        LF,
        /// Each message follows its length.
        OCTET_COUNTED,
        /// The framing is detected from the first messages of the connection.
        AUTO
    }

    /// How messages are framed for Directors.
    public enum DirectorFraming {
        AS_RECEIVED,
        /// A line feed ends each message, and one within a message becomes a space.
        LF,
        OCTET_COUNTED,
        /// A NUL ends each message, as with GELF.
        NUL
    }

    private enum Resend {
        ON,
        OFF
    }

    record Messages(
            int messageBytesMax, int queueBytes, @Nullable Duration queueTimeout, Confirmations confirmations) {
        static final Section<Messages> KEYS = Section.of(
                Messages.class,
                intSize("max_size", "64KiB", "480B", "1MiB")
                        .in("messageBytesMax")
                        .doc("Messages that are longer are truncated. The origin that `syslog_header` inserts counts"
                                + " too."),
                intSize("queue_size", "4MiB", "1KiB", "1GiB")
                        .in("queueBytes")
                        .doc("How much may wait for a Director before the Device is no longer read."),
                duration("queue_timeout", "100ms", "1d")
                        .defaultNote("no limit")
                        .doc("With `spool: off`, if no Director takes a message for this long and the queue is full,"
                                + " the Device's connection is closed. The queue of a closed connection is lost after"
                                + " this time. Without this key, copies wait for 5m."),
                flat("confirmations", Confirmations.KEYS));
    }

    record Confirmations(
            int windowBytes,
            Duration confirmInterval,
            Duration confirmTimeout,
            @Nullable Duration directorIdleTimeout) {
        static final Section<Confirmations> KEYS = Section.of(
                Confirmations.class,
                intSize("resend_window", "8MiB", "1KiB", "1GiB")
                        .in("windowBytes")
                        .doc("After this many bytes, the Director has to confirm what it got. For that the gateway ends"
                                + " its output, waits for the Director to close, and connects again. This is about the"
                                + " most that is sent twice after a failure."),
                duration("confirm_interval", "30s", "100ms", "1d")
                        .doc("The Director also has to confirm after this time. A connection that Devices share is"
                                + " confirmed after 3.5 s, if that is sooner."),
                duration("confirm_timeout", "60s", "100ms", "1d")
                        .doc("If a Director neither reads nor confirms for this long, the connection's messages go to"
                                + " another one. With `otlp_http`, this is how long an answer may take."),
                duration("director_idle_timeout", "1s", "1d")
                        .doc("Says that the Directors are collectors which end an idle connection after this time."
                                + " It is needed only below 4s, where such a collector looks like a proxy whose"
                                + " collector is down."));
    }

    /// Whether messages go to Directors as OTLP log records. Unaccepted messages are then always sent again,
    /// and Devices share the requests.
    public boolean exportsOtlp() {
        return directorProtocol == DirectorProtocol.OTLP_HTTP;
    }

    public boolean endsWithNul() {
        return directorFraming == DirectorFraming.NUL;
    }

    /// Whether Devices may share connections to a Director, which needs both `share_connections` and `resend`.
    /// Without resending, a Device that breaks a connection would cost the others their messages.
    public boolean letsDevicesShare() {
        return shareConnections && resend;
    }

    public int messageBytesMax() {
        return messages.messageBytesMax;
    }

    public int queueBytes() {
        return messages.queueBytes;
    }

    /// Whether the operator has limited how long messages wait in memory.
    public boolean hasQueueTimeout() {
        return messages.queueTimeout != null;
    }

    /// Returns the operator's limit for how long messages wait in memory. Without one, it returns the limit for those
    /// that cannot wait for ever, such as copies.
    public Duration queueTimeout() {
        return Objects.requireNonNullElse(messages.queueTimeout, Duration.ofMinutes(5));
    }

    public int windowBytes() {
        return messages.confirmations.windowBytes;
    }

    public Duration confirmInterval() {
        return messages.confirmations.confirmInterval;
    }

    public Duration confirmTimeout() {
        return messages.confirmations.confirmTimeout;
    }

    public @Nullable Duration directorIdleTimeout() {
        return messages.confirmations.directorIdleTimeout;
    }

    static <T> Key<T> withFraming(Key<T> key) {
        return key.onlyIf(
                values -> values.get(FRAMING) != Framing.NONE,
                "has no effect (expected: together with framing: lf, octet_counted or auto)");
    }

    private static void checkFraming(DirectorProtocol protocol, Values values) {
        if (protocol == DirectorProtocol.OTLP_HTTP && values.get(FRAMING) == Framing.NONE) {
            values.mistake(
                    "director_protocol",
                    "otlp_http (expected: together with framing: lf, octet_counted or auto, as a record is one message)");
        }
    }
}
