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

    private TroubleWords(Nature nature, String template, String nextStep, Remedy... remedies) {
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
        return new TroubleWords(
                words.nature,
                words.template,
                "The gateway keeps these messages while it has room, and the Directors accept others."
                        + " Check what the Device sends, and its limits at the Directors.");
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
        return switch (cause) {
            case ACL_DENIED ->
                new TroubleWords(
                        Nature.FINAL,
                        "senders to %s {are|were} not on the allow-list, or on the deny list",
                        "Add their addresses to the cluster's access.restriction.sources or sources_file, or remove"
                                + " them from access.deny or deny_file. With a store, usher revert takes back a change.");
            case TOKEN_MISSING ->
                new TroubleWords(
                        Nature.FINAL, "senders to %s {have|had} no token", "Give them a token.", Remedy.WAIVE_TOKENS);
            case TOKEN_UNKNOWN ->
                new TroubleWords(
                        Nature.FINAL,
                        "senders to %s {have|had} an unknown token",
                        "Give them a token of this cluster.");
            case TOKEN_EXPIRED ->
                new TroubleWords(
                        Nature.FINAL,
                        "senders to %s {have|had} an expired token",
                        "Give them a new token; usher top --by token names the old one.");
            case TOKEN_AMBIGUOUS ->
                new TroubleWords(
                        Nature.FINAL,
                        "senders to %s {have|had} a token that two clusters accept",
                        "usher explain names the clusters; let only one cluster accept the token.");
            case TOKEN_REVOKED ->
                new TroubleWords(
                        Nature.FINAL,
                        "senders to %s {have|had} a revoked token",
                        "Give them a new token, or stop them.");
            case TOKEN_SCOPE ->
                new TroubleWords(
                        Nature.FINAL,
                        "senders to %s {use|used} a token outside its scope",
                        "Check listeners and sources of the token.");
            case TOKEN_ATTRIBUTE_MISSING ->
                new TroubleWords(
                        Nature.FINAL,
                        "tokens at %s {lack|lacked} an attribute",
                        "Add the attribute that usher explain names.");
            case JWT_TOO_LARGE ->
                new TroubleWords(
                        Nature.FINAL, "JWTs at %s {are|were} too long", "Let the issuer put fewer claims into them.");
            case JWT_MALFORMED ->
                new TroubleWords(
                        Nature.FINAL,
                        "JWTs at %s {are|were} malformed, or {are|were} not access tokens",
                        "usher explain --refused says what they lack.");
            case JWT_ALGORITHM ->
                new TroubleWords(
                        Nature.FINAL,
                        "JWTs at %s {have|had} a wrong algorithm",
                        "Let the issuer sign them with RSA, ECDSA or Ed25519.");
            case JWT_ISSUER ->
                new TroubleWords(
                        Nature.FINAL,
                        "JWTs at %s {have|had} an unknown issuer",
                        "Compare access.tokens.issuers with usher explain --refused.");
            case JWT_KEY_UNKNOWN ->
                new TroubleWords(
                        Nature.FINAL,
                        "JWTs at %s {name|named} a key that their issuer does not publish",
                        "Check where the gateway gets the issuer's keys, and that the senders renew their tokens.");
            case JWT_SIGNATURE ->
                new TroubleWords(
                        Nature.FINAL,
                        "JWTs at %s {have|had} a wrong signature",
                        "Check where the gateway gets the issuer's keys, and that the tokens are sent whole.");
            case JWT_AUDIENCE ->
                new TroubleWords(
                        Nature.FINAL,
                        "JWTs at %s {are|were} meant for another audience",
                        "Let the senders ask for the audience that usher explain --refused names.");
            case JWT_NOT_YET_VALID ->
                new TroubleWords(
                        Nature.FINAL,
                        "JWTs at %s {are|were} not valid yet",
                        "Check the clocks of the gateway and the issuer.");
            case JWT_SUBJECT ->
                new TroubleWords(
                        Nature.FINAL,
                        "JWTs at %s {have|had} a subject that is not allowed",
                        "Compare the issuer's subjects with usher explain --refused.");
            case JWT_CLAIM ->
                new TroubleWords(
                        Nature.FINAL,
                        "JWTs at %s {lack|lacked} a valid claim for an attribute",
                        "usher explain --refused names the claim.");
            case JWT_KEYS_UNAVAILABLE ->
                new TroubleWords(
                        Nature.UNAVAILABLE,
                        "the keys for JWTs at %s {are|were} not available",
                        "The gateway's log names the issuer and the reason.");
            case JWT_UNCHECKED ->
                new TroubleWords(
                        Nature.TEMPORARY,
                        "JWTs at %s {come|came} too fast to be checked",
                        "usher explain --refused names the limit and the senders.");
            case JWT_LAPSED ->
                new TroubleWords(
                        Nature.PLANNED,
                        "streams at %s {outlast|outlasted} their JWTs",
                        "The senders need to connect again with a new JWT.");
            case NO_ROUTE ->
                new TroubleWords(
                        Nature.FINAL,
                        "no route of %s {matches|matched}",
                        "Correct the address at the senders, or add a route unless the request is a query."
                                + " With cluster_of, assign the Device to a cluster.");
            case BAD_REQUEST, UNSUPPORTED_CODING ->
                new TroubleWords(
                        Nature.FINAL,
                        "senders to %s {do not|did not} speak its protocol",
                        "Compare their port, protocol and framing with the listener.");
            case EXPORT_MALFORMED, EXPORT_UNSUPPORTED ->
                new TroubleWords(
                        Nature.FINAL,
                        "OTLP exports to %s {cannot|could not} be read",
                        "usher explain --refused says why. Check the senders' protocol and compression.");
            case EXPORT_TOO_LARGE ->
                new TroubleWords(
                        Nature.FINAL,
                        "OTLP exports to %s {are|were} too large",
                        "Send smaller batches, or raise the limit that usher explain --refused names.");
            case TLS_ON_PLAIN_SYSLOG ->
                new TroubleWords(
                        Nature.FINAL,
                        "senders to %s {use|used} TLS at its plain port",
                        "Point them at a listener with tls, or turn TLS off at the senders.");
            case RELP_ON_SYSLOG ->
                new TroubleWords(
                        Nature.FINAL,
                        "senders to %s {speak|spoke} RELP",
                        "Let them send syslog by TCP (omfwd in rsyslog), or relay RELP by a tcp listener without framing.");
            case PLAIN_HTTP_ON_TLS ->
                new TroubleWords(
                        Nature.FINAL, "senders to %s {do not|did not} use TLS", "Change their address to https://.");
            case BODY_TOO_LARGE, HEADER_TOO_LARGE ->
                new TroubleWords(
                        Nature.FINAL,
                        "senders to %s {exceed|exceeded} a size limit",
                        "Let them send less at once, or raise the listener's limits.");
            case TLS_HANDSHAKE_FAILED, CLIENT_CERTIFICATE_INVALID ->
                new TroubleWords(
                        Nature.TEMPORARY,
                        "TLS with senders to %s {fails|failed}",
                        "Check the certificates of both sides.");
            case HEADER_TIMEOUT, SLOW_CLIENT ->
                new TroubleWords(
                        Nature.TEMPORARY,
                        "senders to %s {stall|stalled}",
                        "Check their network, or raise the listener's timeouts.");
            case CONNECTION_LIMIT ->
                new TroubleWords(
                        Nature.UNAVAILABLE,
                        "%s {has reached|reached} its limit of connections",
                        "Raise limits.connections or limits.sessions, and ulimit -n.");
            case SOURCE_LIMIT ->
                new TroubleWords(
                        Nature.TEMPORARY,
                        "an address {has|had} too many connections to %s",
                        "Check whether that sender leaks connections, or raise the listener's limit for one source.");
            case RATE_LIMITED ->
                new TroubleWords(
                        Nature.TEMPORARY,
                        "senders to %s {exceed|exceeded} a rate limit",
                        "Find them with usher top; slow them down, or raise the limit.");
            case OVER_FAIR_SHARE ->
                new TroubleWords(
                        Nature.TEMPORARY,
                        "the heaviest senders to %s {exceed|exceeded} their share of a full cluster",
                        "Let them send less, or add Directors.");
            case NO_HEALTHY_DIRECTOR ->
                new TroubleWords(Nature.UNAVAILABLE, "no Director left for %s", "", Remedy.BRING_BACK);
            case DIRECTOR_CONNECT_FAILED ->
                new TroubleWords(
                        Nature.UNAVAILABLE,
                        "Directors of %s {cannot|could not} be reached",
                        "Check their addresses and ports with usher get directors.");
            case DIRECTOR_TLS_FAILED ->
                new TroubleWords(
                        Nature.UNAVAILABLE,
                        "TLS with Directors of %s {fails|failed}",
                        "Compare the service's tls with their certificates.");
            case DIRECTOR_WITHOUT_HTTP2 ->
                new TroubleWords(
                        Nature.UNAVAILABLE,
                        "Directors of %s {do not|did not} speak HTTP/2",
                        "Route gRPC to their port for gRPC.");
            case DIRECTOR_RESET ->
                new TroubleWords(
                        Nature.UNAVAILABLE,
                        "connections to Directors of %s {break|broke}",
                        "The access log's detail says why. If a Director has closed them, read its log. If packets were not acknowledged, look for a firewall that forgets connections.");
            case DIRECTOR_TIMEOUT ->
                new TroubleWords(Nature.UNAVAILABLE, "Directors of %s {do not|did not} answer in time", CHECK_LOAD);
            case CLUSTER_DISABLED ->
                new TroubleWords(
                        Nature.UNAVAILABLE,
                        "%c {is|was} disabled, so %l {refuses|refused} its senders",
                        "Enable the cluster, or route its traffic elsewhere.");
            case UNKNOWN_CLUSTER ->
                new TroubleWords(
                        Nature.UNAVAILABLE,
                        "a route of %s {names|named} no existing cluster",
                        "Create the cluster, or correct the route.");
            case OVERLOADED ->
                new TroubleWords(
                        Nature.UNAVAILABLE,
                        "the gateway or the Directors of %s {are|were} overloaded",
                        "Look for a flood with usher top, or add capacity.");
            case NOT_READY ->
                new TroubleWords(
                        Nature.UNAVAILABLE,
                        "the gateway {is|was} not ready for %s",
                        "See what usher get status says is missing.");
            case LOOP_DETECTED ->
                new TroubleWords(
                        Nature.UNAVAILABLE,
                        "requests to %s {go|went} round a loop",
                        "Correct the Director, fallback or copy that leads back to the gateway.");
            case INTERNAL_ERROR ->
                new TroubleWords(
                        Nature.UNAVAILABLE,
                        "the gateway {has met|met} a bug at %s",
                        "Report the stack trace in the gateway's log.");
            case DIRECTOR_DRAINED, REBALANCED, ROUTE_CHANGED, SHUTTING_DOWN, IDLE_TIMEOUT, LISTENER_CHANGED ->
                new TroubleWords(
                        Nature.PLANNED,
                        "a drain, a reload or a timeout {has ended|ended} traffic of %s",
                        "Allow more time for drains and stops.");
        };
    }
}
