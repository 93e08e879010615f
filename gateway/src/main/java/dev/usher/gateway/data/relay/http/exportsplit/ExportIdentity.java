package dev.usher.gateway.data.relay.http.exportsplit;

import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.HashKeys;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ListenerName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.relay.http.message.HttpHead;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What makes an export the repeat of another: the same sender has sent the same body with the same head to the same
/// place, and it is split in the same way. The checksums need not resist an attack, because a sender can only collide
/// with its own exports. *Immutable.*
///
/// @param tenancy the hash of the sender's attributes and of the tenants that its resources may name
record ExportIdentity(
        ListenerName listener,
        ClusterName cluster,
        IpAddress source,
        @Nullable TokenDigest token,
        int tenancy,
        ExportRouting routing,
        long headHash,
        long bodyHash) {

    /// The header fields that senders or proxies write anew for each attempt. All others must be equal, since any
    /// of them may name a tenant, and one body may be meant for several tenants.
    private static final Pattern OF_ATTEMPT = Pattern.compile(
            "(?i)date|grpc-(timeout|previous-rpc-attempts|trace-bin)|trace(parent|state)|b3|x-b3-.*|uber-trace-id"
                    + "|x-amzn-trace-id|x-cloud-trace-context|x-request-id|x-envoy-.*"
                    + "|forwarded|x-forwarded-(for|port)");

    static ExportIdentity of(AuthenticatedExchange sender, HttpHead head, ExportRouting routing, long bodyHash) {
        var routed = sender.routed();
        var token = sender.token();
        return new ExportIdentity(
                routed.listener().name(),
                routed.accessCluster().name(),
                routed.source(),
                token == null ? null : token.digest(),
                Objects.hash(sender.attributes(), token == null ? null : token.tenantSelection()),
                routing,
                hashOf(head),
                bodyHash);
    }

    /// Hashes the path, the query and the fields in any order. The sender's credential is left out, as a JWT may be
    /// renewed between two attempts.
    private static long hashOf(HttpHead head) {
        long sum = HashKeys.of(head.bytes, head.pathStart, Math.max(head.pathEnd, head.queryEnd));
        for (int i = 0; i < head.fieldCount; i++) {
            var name = head.text(head.lineStart[i], head.nameEnd[i]);
            if (!head.withheld[i] && !OF_ATTEMPT.matcher(name).matches()) {
                sum += HashKeys.of(head.bytes, head.lineStart[i], head.valueEnd[i]);
            }
        }
        return sum;
    }
}
