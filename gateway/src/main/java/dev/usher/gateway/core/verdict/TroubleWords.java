package dev.usher.gateway.core.verdict;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.verdict.Advice.Remedy;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The texts that tell an operator what a [Trouble] means, and what to do about it. *Immutable.*
///
/// @param template the cause, with each verb as `{present|past}`. In it, `%c` stands for the cluster, `%l` for
///     the listener, and `%s` for the listener together with the cluster if the listener has several.
/// @param nextStep the advice that depends on no setting; may be empty
/// @param remedies further advice, of which each piece follows `nextStep` only if it still applies
public record TroubleWords(Nature nature, String template, String nextStep, List<Remedy> remedies) {
    private static final Pattern VERB = Pattern.compile("\\{([^|]*)\\|([^}]*)}");
    static final String CHECK_DEVICE = "The gateway keeps these messages while it has room, and the Directors accept"
            + " others. Check what the Device sends, and its limits at the Directors.";
    static final String CHECK_LOAD = "Check the load of the Directors, and of what they write to.";
    private static final String READ_LOGS = "Read the logs of the Directors.";

    public enum Nature {
        /// The data is lost, or was refused for a reason that sending it again does not remove.
        FINAL,
        /// The trouble may pass, so that the data can be delivered when it is sent again.
        TEMPORARY,
        /// The gateway or the Directors cannot serve, through no fault of the sender, who may send the
        /// data again.
        UNAVAILABLE,
        /// The data was relayed, but with a flaw: a copy or the end of a message is missing, an export
        /// was not split, or Directors may not be able to read a message.
        PARTIAL,
        /// The gateway has ended an exchange for an ordinary reason, such as a drain, a reload or an
        /// idle timeout.
        PLANNED
    }

    TroubleWords(Nature nature, String template, String nextStep, Remedy... remedies) {
        this(nature, template, nextStep, List.of(remedies));
    }

    /// Returns the cause of the trouble as text: the template with the names of the listener and the cluster
    /// filled in.
    ///
    /// @param cluster the cluster at which the trouble occurred; null if that is not known
    /// @param ended whether to use the past tense
    String cause(PairFigures pair, @Nullable ClusterName cluster, boolean ended) {
        return VERB.matcher(template)
                .replaceAll(ended ? "$2" : "$1")
                .replace("%s", pair.labelAt(cluster))
                .replace("%l", pair.listener().value())
                .replace("%c", cluster == null ? "a cluster" : "the cluster " + cluster);
    }

    /// Whether a Director has answered 3xx.
    static boolean isRedirect(Trouble trouble) {
        return trouble.code().startsWith(Trouble.STATUS + "3");
    }

    static TroubleWords of(SuspectMessages suspect, Advice advice) {
        return new TroubleWords(
                Nature.FINAL, "a Director of %s {does not|did not} take some messages", suspect.nextStep(advice));
    }

    /// Returns the words for a trouble of a listener that relays messages. If the trouble is a Director's
    /// answer to an OTLP export, the advice reflects that the gateway, not the sender, acts on that answer.
    static TroubleWords ofExport(Trouble trouble) {
        var words = of(trouble);
        return trouble.code().startsWith(Trouble.STATUS)
                ? new TroubleWords(
                        words.nature,
                        words.template,
                        trouble.lost()
                                ? "The Directors accept other messages. Check the refused messages at their sender,"
                                        + " or the Directors' limits."
                                : "The gateway keeps the messages while it has room for them. "
                                        + adviceForAnswer(trouble.code().substring(Trouble.STATUS.length())))
                : words;
    }

    private static String adviceForAnswer(String status) {
        return switch (status) {
            case "429" ->
                "The Directors, or a proxy before them, have reached a limit. Raise that limit, or add Directors.";
            case "502", "504" -> "Check whether the backend behind the Directors' proxy is down or overloaded.";
            case "503" -> "Check the load and limits of the Directors, and of any proxy before them.";
            case "403" ->
                "A proxy before the Directors may have a rate limit or a firewall, or the service's headers lack the right credentials.";
            default -> "Check the Directors' load and limits, and the service's path and headers.";
        };
    }

    /// Returns the words for a trouble in which the OTLP exports of one Device's messages fail, while other
    /// exports are accepted.
    static TroubleWords ofOneDevice(Trouble trouble) {
        var words = of(trouble);
        return new TroubleWords(words.nature, words.template, CHECK_DEVICE);
    }

    /// Returns the words for the refusals of a full cluster, whose Directors all refuse a part of their
    /// requests.
    static TroubleWords ofFullCluster(Trouble trouble) {
        var words = of(trouble);
        return new TroubleWords(
                words.nature,
                trouble.cluster() + " {is|was} full, and " + words.template.replace("%s", "%l"),
                "All its Directors refuse a part of their requests. Add Directors, raise their limits,"
                        + " check what they write to, or find a flood with usher top.");
    }

    /// Returns the words for a trouble in which the requests of one tenant fail at all Directors, while those
    /// of other tenants are delivered.
    static TroubleWords ofOneTenant(Trouble trouble) {
        var words = of(trouble);
        return new TroubleWords(
                words.nature,
                words.template,
                "The Directors accept the other tenants. Check the limits that they have for this tenant, and what it sends.");
    }

    /// Returns the words for senders whose route leads to `service`, which none of their cluster's Directors
    /// has.
    static TroubleWords ofMissingService(ServiceName service) {
        return new TroubleWords(
                Nature.UNAVAILABLE,
                "%c {lacks|lacked} the service " + service + ", which %l {needs|needed}",
                "Add the service " + service + " with its port to each Director of that cluster,"
                        + " or assign the senders to another cluster.");
    }

    static TroubleWords of(Trouble trouble) {
        var code = trouble.code();
        if (trouble.setsAside()) {
            var answer = code.substring(Trouble.ASIDE.length()).replace(Trouble.STATUS, "");
            return new TroubleWords(
                    Nature.TEMPORARY,
                    "Directors of %s {refuse|refused} some messages (" + answer + ")",
                    "Read them with usher spool export --aside.");
        }
        if (trouble.isRefusalByBulkhead()) {
            return new TroubleWords(
                    Nature.UNAVAILABLE,
                    "traffic that waits for %c {holds|held} too many places of %l",
                    "Check whether its Directors are down, hang or are overloaded. If such waits are normal, as with"
                            + " long polls, raise limits.connections and ulimit -n.");
        }
        if (code.startsWith(Trouble.OVERDUE)) {
            return new TroubleWords(
                    Nature.TEMPORARY,
                    "a drain, a reload or a stop {has cut|cut} requests to %s",
                    "Allow more time with the drain's timeout, or with gateway.shutdown.drain_timeout.");
        }
        if (code.startsWith(Trouble.STATUS)) {
            return new TroubleWords(
                    trouble.lost() ? Nature.FINAL : Nature.UNAVAILABLE,
                    "Directors of %s {answer|answered} " + code.substring(Trouble.STATUS.length()),
                    trouble.lost()
                            ? "Read the logs of the Directors. Most Agents do not repeat such a request."
                            : isRedirect(trouble)
                                    ? "Senders that do not follow a redirect lose their data."
                                            + " Check the service's port, TLS and path."
                                    : READ_LOGS);
        }
        return switch (code) {
            case Trouble.RECEIVE_BUFFER ->
                new TroubleWords(
                        Nature.FINAL,
                        "the receive buffer of %s {overflows|overflowed}",
                        "Raise receive_buffer and net.core.rmem_max, or find a flood with usher top.");
            case Trouble.POSSIBLY_LOST ->
                new TroubleWords(
                        Nature.FINAL,
                        "a Director of %s failed before it had surely read everything",
                        "Read the logs of the gateway and the Directors.",
                        Remedy.TCP_TO_DIRECTORS,
                        Remedy.RESEND);
            case Trouble.CLOSE_IGNORED ->
                new TroubleWords(
                        Nature.FINAL,
                        "Devices of %s {ignore|ignored} the half-close that asks them to reconnect",
                        "Let them check their connection before they write, or send through a local rsyslog.");
            case Trouble.GIVEN_UP ->
                new TroubleWords(
                        Nature.FINAL,
                        "messages of %s {have found|found} no Director or spool in time",
                        "",
                        Remedy.BRING_BACK,
                        Remedy.SPOOL,
                        Remedy.SPOOL_ROOM);
            case Trouble.DISCARDED ->
                new TroubleWords(
                        Nature.FINAL, "an operator {has discarded|discarded} messages from the spool of %s", "");
            case Trouble.EVICTED ->
                new TroubleWords(
                        Nature.FINAL,
                        "the spool of %s {deletes|deleted} messages that were set aside, to make room",
                        "Raise spool.size, or save the rest with usher spool export --aside.",
                        Remedy.BRING_BACK);
            case Trouble.TRUNCATED ->
                new TroubleWords(
                        Nature.PARTIAL,
                        "messages to %s {are|were} too long",
                        "Raise messages.max_size; the gateway's log names the sender.");
            case Trouble.MESSAGE_CUT ->
                new TroubleWords(
                        Nature.PARTIAL,
                        "messages to %s {break|broke} off",
                        "Check the sender and its network. After a stop or a reload, raise shutdown.drain_timeout.");
            case Trouble.BINARY_GELF ->
                new TroubleWords(
                        Nature.PARTIAL,
                        "senders to %s {send|sent} compressed or chunked GELF",
                        "Directors can read that only by UDP. Send it to a listener with director_protocol: udp.");
            case Trouble.CHANNEL_MOVED ->
                new TroubleWords(
                        Nature.PARTIAL,
                        "Splunk HEC channels of %s {move|moved} to another Director",
                        "It can falsely confirm open acknowledgements. Check that the previous Director has indexed"
                                + " its last events.");
            case Trouble.COPY_DROPPED ->
                new TroubleWords(
                        Nature.PARTIAL,
                        "the copy_to of %s {does not|did not} keep up",
                        "Check the Directors that get the copies. The route's first target is not affected.");
            case Trouble.UPLOAD_CUT ->
                new TroubleWords(
                        Nature.TEMPORARY,
                        "senders to %s {break|broke} off their uploads",
                        "Check the senders and their network.");
            case Trouble.DISK_FAILED ->
                new TroubleWords(
                        Nature.FINAL,
                        "the spool of %s {cannot|could not} write or read messages",
                        "Check its disk; the gateway's log names the files.");
            case Trouble.ABANDONED ->
                new TroubleWords(
                        Nature.TEMPORARY,
                        "senders to %s {give|gave} up before a Director {answers|answered}",
                        CHECK_LOAD);
            case Trouble.SPANS_REJECTED ->
                new TroubleWords(
                        Nature.FINAL,
                        "Directors of %s {reject|rejected} a part of the spans",
                        "The access log names the Director and its answer. Senders do not repeat those spans.");
            case Trouble.RECORDS_REJECTED ->
                new TroubleWords(Nature.FINAL, "Directors of %s {reject|rejected} a part of the records", READ_LOGS);
            case Trouble.NOT_SPLIT ->
                new TroubleWords(
                        Nature.PARTIAL,
                        "unreadable OTLP exports to %s {go|went} whole to one Director",
                        "Their traces or resources may reach two Directors. The access log says what the senders must change.");
            case Trouble.NOT_TLS ->
                new TroubleWords(
                        Nature.TEMPORARY,
                        "senders to %s {send|sent} plain text to its TLS port",
                        "Turn TLS on at the senders, or point them at a listener without tls.");
            case Trouble.SLOW_HANDSHAKE ->
                new TroubleWords(
                        Nature.TEMPORARY,
                        "TLS handshakes at %s {time|timed} out",
                        "Check the senders' network, or raise the listener's timeouts.handshake.");
            case Trouble.NO_REQUEST ->
                new TroubleWords(
                        Nature.TEMPORARY,
                        "most new connections to %s {time|timed} out before their first request",
                        "Check the senders' network, or raise the listener's timeouts.header.");
            case Trouble.NO_MEMORY ->
                new TroubleWords(
                        Nature.UNAVAILABLE,
                        "the gateway {is|was} short of memory for %s",
                        "Give the gateway more memory, or see with usher get listeners what waits for Directors.");
            default -> of(RejectionCause.valueOf(code.toUpperCase(Locale.ROOT)));
        };
    }

    public static TroubleWords of(RejectionCause cause) {
        return RejectionWords.of(cause);
    }
}
