package dev.usher.gateway.data.policy;

import dev.usher.gateway.core.exchange.JwtRules;
import dev.usher.gateway.core.exchange.JwtVerdict;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.core.snapshot.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// The cluster that a token chooses at a target with `cluster_of: token`. That cluster still checks the token, so an
/// expired or revoked one keeps its cause.
public record TokenOwner(Cluster cluster, Token token) {
    public static final StageResult<TokenOwner> MISSING = new StageResult.Rejected<>(RejectionCause.TOKEN_MISSING);
    public static final StageResult<TokenOwner> UNKNOWN = new StageResult.Rejected<>(RejectionCause.TOKEN_UNKNOWN);

    /// Returns the clusters that have a token with this digest, even a revoked one, each with that token. A
    /// cluster that only accepts it by `also_in` is not among them.
    public static List<TokenOwner> allOf(TokenDigest digest, ListenerPolicy listener, ConfigurationSnapshot snapshot) {
        var owners = new ArrayList<TokenOwner>(1);
        for (var name : Objects.requireNonNull(listener.table().tokenOwners()).candidates(digest)) {
            var cluster = snapshot.cluster(name);
            if (cluster != null) {
                var token = cluster.tokens().find(digest);
                token = token == null ? cluster.tokens().revoked().find(digest) : token;
                if (token != null && !token.ofOtherCluster()) {
                    owners.add(new TokenOwner(cluster, token));
                }
            }
        }
        return owners;
    }

    /// Returns the clusters that know `token`, whose sent value is no longer at hand: by its digest, or for a
    /// JWT by its claims. The signature of a JWT has been checked before.
    public static List<TokenOwner> allOf(Token token, ListenerPolicy listener, ConfigurationSnapshot snapshot) {
        var jwt = token.jwt();
        return jwt == null
                ? allOf(token.digest(), listener, snapshot)
                : snapshot.clusters().values().stream()
                        .filter(cluster -> cluster.issuers().stream()
                                .anyMatch(each ->
                                        each.keySource().equals(jwt.claims().source())))
                        .filter(cluster -> JwtRules.judge(cluster, jwt.claims()) instanceof JwtVerdict.Admitted)
                        .map(cluster -> new TokenOwner(cluster, token))
                        .toList();
    }

    /// Chooses among `owners` the cluster that accepts the token, or else one that can say why it does not.
    /// Rejects the token as unknown without any owner, and as ambiguous if several enabled clusters accept it.
    ///
    /// A JWT that a disabled cluster accepts is refused for now, whoever else accepts it. Disabling a cluster
    /// would otherwise hand its senders' data to any cluster with overlapping subjects.
    public static StageResult<TokenOwner> choose(
            List<TokenOwner> owners, ListenerPolicy listener, IpAddress source, long nowMillis) {
        if (owners.size() < 2) {
            return owners.isEmpty() ? UNKNOWN : new StageResult.Passed<>(owners.getFirst());
        }
        var valid = owners.stream()
                .filter(each ->
                        nowMillis < each.token.expiresAtMillis() && each.token.isInScope(listener.name(), source))
                .toList();
        var accepting = valid.stream().filter(each -> each.cluster.enabled()).toList();
        var keeper = (valid.isEmpty() ? owners : valid)
                .stream()
                        .filter(each -> each.token.jwt() != null && !each.cluster.enabled())
                        .findFirst()
                        .orElse(null);
        if (keeper != null) {
            var detail = "the disabled cluster " + keeper.cluster.name() + " keeps this sender"
                    + (accepting.isEmpty()
                            ? ""
                            : ", although " + accepting.getFirst().cluster.name() + " accepts it too");
            return new StageResult.Rejected<>(
                    RejectionCause.CLUSTER_DISABLED, null, keeper.token, detail, keeper.cluster.name());
        }
        if (accepting.size() > 1) {
            var detail = "the clusters " + accepting.get(0).cluster.name() + " and "
                    + accepting.get(1).cluster.name() + " both accept it";
            return new StageResult.Rejected<>(RejectionCause.TOKEN_AMBIGUOUS, null, accepting.getFirst().token, detail);
        }
        return new StageResult.Passed<>(Stream.of(accepting, valid, owners)
                .flatMap(List::stream)
                .findFirst()
                .orElseThrow());
    }

    /// Whether `choice` says that the sender has no cluster, so that a later route may take it.
    public static boolean isNone(StageResult<TokenOwner> choice) {
        return choice instanceof StageResult.Rejected<?> rejected
                && (rejected.cause() == RejectionCause.TOKEN_MISSING
                        || rejected.cause() == RejectionCause.TOKEN_UNKNOWN);
    }
}
