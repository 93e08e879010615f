package dev.usher.gateway.core.verdict;

import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.verdict.Advice.Remedy;
import dev.usher.gateway.core.verdict.TroubleWords.Nature;

/// Gives the [TroubleWords] for each cause with which the gateway refuses or ends an exchange. *Stateless.*
final class RejectionWords {

    private RejectionWords() {}

    static TroubleWords of(RejectionCause cause) {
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
                        Nature.UNAVAILABLE,
                        "senders to %s {lack|lacked} a tenant or another attribute",
                        "Add the sender's attribute, or the key of the service, that usher explain names.");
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
            case NOT_INGEST ->
                new TroubleWords(
                        Nature.TEMPORARY,
                        "requests to %s {are|were} of no ingest protocol that passes",
                        "If they only send data, add a route with match: {path_prefix: PATH}, or the flag"
                                + " --path-prefix PATH. usher explain --refused shows the path.");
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
                new TroubleWords(
                        Nature.UNAVAILABLE, "Directors of %s {do not|did not} answer in time", TroubleWords.CHECK_LOAD);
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
