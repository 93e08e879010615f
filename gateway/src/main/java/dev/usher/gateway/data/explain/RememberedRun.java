package dev.usher.gateway.data.explain;

import dev.usher.gateway.core.config.cluster.IssuerSettings;
import dev.usher.gateway.core.config.listener.HttpListenerSettings;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.PresentedToken;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.exchange.StageResult.Passed;
import dev.usher.gateway.core.exchange.StageResult.Rejected;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.core.snapshot.SenderAttributes;
import dev.usher.gateway.core.snapshot.SignedClaims;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.data.access.AccessStages;
import dev.usher.gateway.data.count.RememberedSender;
import dev.usher.gateway.data.policy.TokenAuthenticationStage;
import dev.usher.gateway.data.policy.TokenOwner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Takes a remembered sender through the stages with any snapshot. It needs no event loop, and counts nothing.
/// *Confined to one thread.*
final class RememberedRun extends AccessStages {
    /// A placeholder token that no cluster has. It stands for a sender's credential that the cluster does not
    /// know.
    private static final Token UNKNOWN =
            new Token(new TokenName("unknown"), new TokenDigest(0, 0, 0, 0), 0, Set.of(), null);

    private final ConfigurationSnapshot snapshot;
    private final ListenerPolicy policy;
    private final RememberedSender sender;
    private final long nowMillis;

    /// The results of the stages on all routes that a remembered sender may take.
    ///
    /// @param clusters the clusters that may admit the sender
    /// @param needsJwtCheck whether a result depends on the signature of a JWT, which is not kept
    /// @param claimants the issuers that may accept the sender's JWT too, which only its signature could tell
    /// @param missingService the last service that a route named and its cluster lacked; null for none
    record Outcomes(
            List<ClusterName> clusters,
            List<RejectionCause> refusals,
            boolean needsJwtCheck,
            List<Claimant> claimants,
            @Nullable ServiceName missingService) {
        boolean isRefused() {
            return clusters.isEmpty() && !needsJwtCheck;
        }

        /// Whether several clusters now accept the sender's JWT, so that it is refused as ambiguous,
        /// while in `before` it only met a disabled cluster. That gave it a 503, after which it kept
        /// its data.
        boolean becameAmbiguous(Outcomes before) {
            return refusals.contains(RejectionCause.TOKEN_AMBIGUOUS)
                    && before.refusals.contains(RejectionCause.CLUSTER_DISABLED);
        }

        /// Returns a cluster that may accept the sender's JWT now and could not in `before`, or null if
        /// there is none.
        @Nullable
        ClusterName newClaimant(Outcomes before) {
            return claimants.stream()
                    .filter(each -> !before.claimants.contains(each))
                    .map(Claimant::cluster)
                    .findFirst()
                    .orElse(null);
        }
    }

    record Claimant(ClusterName cluster, IssuerSettings issuer) {}

    RememberedRun(ConfigurationSnapshot snapshot, ListenerSettings listener, RememberedSender sender, long nowMillis) {
        super(listener.protocol() instanceof HttpListenerSettings);
        this.snapshot = snapshot;
        this.policy = Objects.requireNonNull(snapshot.listener(listener.name()));
        this.sender = sender;
        this.nowMillis = nowMillis;
    }

    Outcomes run() {
        var request = sender.request().get();
        var refusals = new ArrayList<RejectionCause>();
        var clusters = new ArrayList<ClusterName>();
        boolean needsJwtCheck = false;
        ServiceName missingService = null;
        do {
            switch (runStages(policy, sender.source(), request, PresentedToken.Known.NONE, null)) {
                case Passed(var passed)
                when lacksService(passed.routed()) -> {
                    refusals.add(RejectionCause.NO_HEALTHY_DIRECTOR);
                    missingService = passed.routed().service();
                }
                case Passed(var passed) ->
                    clusters.add(passed.routed().cluster().name());
                case Rejected<?> rejected when needsJwtCheck(rejected) -> needsJwtCheck = true;
                case Rejected<?> rejected -> refusals.add(rejected.cause());
            }
        } while (request.guessAgain());
        return new Outcomes(clusters, refusals, needsJwtCheck, claimants(), missingService);
    }

    /// Returns the issuers, each with its cluster, that might also accept the sender's JWT at a listener with
    /// `cluster_of: token`. An issuer can have the key of a JWT although it reads its keys from another place.
    /// Any issuer can accept a JWT that no route has checked, because its claims are not known.
    private List<Claimant> claimants() {
        var token = sender.token();
        var jwt = token == null ? null : token.jwt();
        var unchecked = sender.unchecked();
        if (policy.table().tokenOwners() == null || (jwt == null && (unchecked == null || !unchecked.hasJwt()))) {
            return List.of();
        }
        return snapshot.clusters().values().stream()
                .flatMap(cluster -> cluster.issuers().stream()
                        .filter(issuer -> jwt == null || fitsWithOtherKeys(issuer, jwt.claims()))
                        .map(issuer -> new Claimant(cluster.name(), issuer)))
                .toList();
    }

    private static boolean fitsWithOtherKeys(IssuerSettings issuer, SignedClaims claims) {
        if (!issuer.issuer().equals(claims.source().issuer())
                || issuer.keySource().equals(claims.source())) {
            return false;
        }
        var subject = claims.subjectFor(issuer);
        return subject != null
                && issuer.admits(subject)
                && issuer.isAddressedBy(claims.values().apply(issuer.audienceClaim()));
    }

    private static boolean lacksService(RoutedExchange routed) {
        return routed.target().lacksServiceAmong(routed.cluster().serviceNames());
    }

    private boolean needsJwtCheck(Rejected<?> rejected) {
        var routed = rejected.routed();
        var issuers = routed == null
                ? snapshot.clusters().values().stream()
                        .flatMap(each -> each.issuers().stream())
                        .toList()
                : routed.accessCluster().issuers();
        var token = sender.token();
        var jwt = token == null ? null : token.jwt();
        var unchecked = sender.unchecked();
        // With `cluster_of`, a JWT that no cluster admits any more is unknown.
        return switch (jwt != null && rejected.cause() == RejectionCause.TOKEN_UNKNOWN
                ? RejectionCause.TOKEN_REVOKED
                : rejected.cause()) {
            case JWT_LAPSED -> true;
            case TOKEN_UNKNOWN -> unchecked != null && unchecked.hasJwt() && !issuers.isEmpty();
            // A new issuer with other keys may admit it too.
            case TOKEN_REVOKED ->
                jwt != null
                        && issuers.stream()
                                .anyMatch(each -> !jwt.judgedBy().contains(each)
                                        && !each.keySource().equals(jwt.claims().source()));
            default -> false;
        };
    }

    @Override
    public StageResult<AuthenticatedExchange> authenticate(RoutedExchange routed, PresentedToken none, long now) {
        // As for a new request, a token counts only where it is required.
        var without = TokenAuthenticationStage.authenticateAgain(routed, null, now);
        return without instanceof Passed
                ? without
                : TokenAuthenticationStage.authenticateAgain(routed, tokenFor(routed), now);
    }

    @Override
    public StageResult<TokenOwner> ownerOf(PresentedToken none, ListenerPolicy listener, IpAddress source) {
        var unchecked = sender.unchecked();
        return unchecked == null
                ? ownerOfKnown(sender.token(), listener, source)
                : unchecked.digests().stream()
                        .map(digest -> TokenOwner.choose(
                                TokenOwner.allOf(digest, listener, snapshot), listener, source, nowMillis))
                        .filter(owner -> !TokenOwner.isNone(owner))
                        .findFirst()
                        .orElse(TokenOwner.UNKNOWN);
    }

    private @Nullable Token tokenFor(RoutedExchange routed) {
        var unchecked = sender.unchecked();
        if (unchecked == null) {
            return sender.token();
        }
        var tokens = routed.accessCluster().tokens();
        return unchecked.digests().stream()
                .flatMap(digest ->
                        Stream.of(tokens, tokens.revoked()).flatMap(index -> Stream.ofNullable(index.find(digest))))
                .findFirst()
                .orElse(UNKNOWN);
    }

    @Override
    public ConfigurationSnapshot snapshot() {
        return snapshot;
    }

    /// Returns the time at which the sender is judged: the present, but at the latest just before its JWT
    /// expires. A sender renews its JWT, so the remembered one never counts as expired.
    @Override
    public long nowMillis() {
        var token = sender.token();
        return token != null && token.jwt() != null ? Math.min(nowMillis, token.expiresAtMillis() - 1) : nowMillis;
    }

    @Override
    public boolean hasInvalidCertificate(ListenerPolicy listener, long now) {
        return false;
    }

    /// Returns the attributes of the sender's Device. Its certificate is not kept, so an attribute from that has
    /// the value that the sender had.
    @Override
    public Map<String, String> attributesOf(SenderAttributes senders, IpAddress source) {
        var ofCertificate = new HashMap<>(sender.attributes());
        ofCertificate.keySet().retainAll(senders.certificateFields().keySet());
        return SenderAttributes.merge(ofCertificate, senders.ofDevice(source));
    }

    @Override
    public IpAddress peerOf(IpAddress source) {
        return source;
    }

    @Override
    public AuthenticatedExchange applyFallback(AuthenticatedExchange exchange, @Nullable RoutedExchange bound) {
        return exchange;
    }
}
