package dev.usher.gateway.data.access;

import dev.usher.foundation.crypto.Sha256;
import dev.usher.gateway.core.exchange.AuthenticatedExchange;
import dev.usher.gateway.core.exchange.JwtRules;
import dev.usher.gateway.core.exchange.JwtVerdict;
import dev.usher.gateway.core.exchange.JwtVerdict.Admitted;
import dev.usher.gateway.core.exchange.JwtVerdict.Refused;
import dev.usher.gateway.core.exchange.JwtVerifier;
import dev.usher.gateway.core.exchange.PresentedToken;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.ListenerPolicy;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.data.loop.EventLoopState;
import dev.usher.gateway.data.policy.TokenOwner;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Finds the verdicts on the JWTs of one connection, and lets a request wait for one that is not known yet.
///
/// It keeps the last admitted JWT, as an Agent sends the same one for an hour, and comparing it is far cheaper than
/// hashing it. *Confined to one event loop.*
final class ConnectionJwts {

    private static final VarHandle LONG_VIEW =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());
    private static final Refused UNCHECKED =
            new Refused(RejectionCause.JWT_UNCHECKED, "the JWT has not been checked yet");

    private final EventLoopState state;
    private byte[] lastBytes = {};
    private @Nullable Token lastToken;
    private @Nullable Unchecked unchecked;

    /// The verdicts for which the request that is now being authorised again has waited. They are kept here
    /// because the verifier does not cache all verdicts.
    private Map<List<?>, JwtVerdict> awaited = Map.of();

    private @Nullable Addressed lastAddressed;

    /// The clusters whose issuers fit the claims of a JWT, with the version of the snapshot in which they were
    /// found.
    private record Addressed(long version, List<ClusterName> clusters) {}

    private record Unchecked(JwtVerifier.Question question, String text) {}

    ConnectionJwts(EventLoopState state) {
        this.state = state;
    }

    /// Whether a credential could be a JWT: it has more than 16 bytes, and begins as a JSON object does in
    /// base64.
    static boolean looksLikeJwt(byte[] bytes, int start, int length) {
        return length > 2 * Long.BYTES && bytes[start] == 'e' && (bytes[start + 1] == 'y' || bytes[start + 1] == 'w');
    }

    StageResult<AuthenticatedExchange> authenticate(RoutedExchange routed, PresentedToken.Value sent, long nowMillis) {
        unchecked = null;
        return switch (verdictOn(routed.accessCluster(), routed.source(), sent)) {
            case Refused(var cause, var detail, var sender) ->
                new StageResult.Rejected<>(cause, routed, sender, detail);
            case Admitted(var token) ->
                JwtRules.checkTimes(token, nowMillis) instanceof Refused(var cause, var detail, var _)
                        ? new StageResult.Rejected<>(cause, routed, token, detail)
                        : new StageResult.Passed<>(new AuthenticatedExchange(routed, token));
        };
    }

    /// Returns the cluster that a JWT chooses, or why it chooses none. The signature is checked before any cluster
    /// is asked, so nothing that a forged JWT causes depends on its subject.
    StageResult<TokenOwner> ownerOf(
            PresentedToken.Value sent, ListenerPolicy policy, IpAddress source, long nowMillis) {
        unchecked = null;
        var snapshot = state.clusters.appliedSnapshot();
        var refusals = new ArrayList<Refused>();
        var likely = addressedBy(sent, snapshot, true);
        var owners = ownersAmong(likely, sent, source, refusals);
        if (owners.isEmpty()) {
            // So far only known verdicts were looked up, and none of them proves the signature.
            var ofCluster = unchecked;
            unchecked = null;
            var signature = verdictOnSignature(sent, snapshot, source);
            if (!JwtVerifier.SIGNED.equals(signature)) {
                return answerTo(signature);
            }
            unchecked = ofCluster;
        }
        if (owners.isEmpty() && unchecked == null && !likely.clusters.isEmpty()) {
            // A new key, which is not fetched yet, may have the id of another issuer's key.
            owners = ownersAmong(addressedBy(sent, snapshot, false), sent, source, refusals);
        }
        if (unchecked != null) {
            return answerTo(UNCHECKED);
        }
        return owners.isEmpty()
                ? answerTo(Refused.mostDoubtful(refusals))
                : TokenOwner.choose(owners, policy, source, nowMillis);
    }

    /// Returns those of the `addressed` clusters that find the JWT's signature valid. It stops at a cluster for
    /// which the JWT is not checked yet.
    ///
    /// @param refusals receives the refusals of the other clusters
    private List<TokenOwner> ownersAmong(
            Addressed addressed, PresentedToken.Value sent, IpAddress source, List<Refused> refusals) {
        var snapshot = state.clusters.appliedSnapshot();
        var owners = new ArrayList<TokenOwner>(1);
        for (int i = 0; i < addressed.clusters.size() && unchecked == null; i++) {
            var cluster = Objects.requireNonNull(snapshot.cluster(addressed.clusters.get(i)));
            switch (verdictOn(cluster, source, sent)) {
                case Admitted(var token) -> {
                    owners.add(new TokenOwner(cluster, token));
                    lastAddressed = addressed;
                }
                case Refused refused
                when refused.sender() != null ->
                    owners.add(new TokenOwner(cluster, Objects.requireNonNull(refused.sender())));
                case Refused refused -> refusals.add(refused);
            }
        }
        return owners;
    }

    /// Returns [JwtVerifier#SIGNED] if an issuer of any cluster has signed the JWT, and otherwise the refusal.
    private Refused verdictOnSignature(PresentedToken.Value sent, ConfigurationSnapshot snapshot, IpAddress source) {
        boolean isMeant = sent.length() <= JwtVerifier.BYTES_MAX
                && state.process.jwtVerifier().isMeantForAny(snapshot.clusters().values(), textOf(sent));
        return isMeant && lookUp(null, source, bytesOf(sent)) instanceof Refused verdict
                ? verdict
                : Refused.mostDoubtful(List.of());
    }

    /// Returns the rejection for a JWT that no cluster has admitted. Unless the JWT may be genuine, it counts as
    /// an unknown token, so that a later route may take it.
    private static StageResult<TokenOwner> answerTo(Refused refusal) {
        var cause = refusal.doubt() > 0 ? refusal.cause() : RejectionCause.TOKEN_UNKNOWN;
        return new StageResult.Rejected<>(cause, null, null, refusal.detail());
    }

    private static byte[] bytesOf(PresentedToken.Value sent) {
        return Arrays.copyOfRange(sent.bytes(), sent.start(), sent.start() + sent.length());
    }

    private static String textOf(PresentedToken.Value sent) {
        return new String(sent.bytes(), sent.start(), sent.length(), StandardCharsets.ISO_8859_1);
    }

    private Addressed addressedBy(PresentedToken.Value sent, ConfigurationSnapshot snapshot, boolean byKey) {
        if (byKey && lastAddressed != null && lastAddressed.version == snapshot.version() && isLast(sent)) {
            return lastAddressed;
        }
        if (sent.length() > JwtVerifier.BYTES_MAX) {
            return new Addressed(snapshot.version(), List.of());
        }
        return new Addressed(
                snapshot.version(),
                state.process.jwtVerifier().clustersFor(snapshot.clusters().values(), textOf(sent), byKey));
    }

    /// Whether `result`, which must be the latest result of this connection, refuses a JWT only because it has
    /// not been checked yet.
    boolean needsCheck(StageResult<?> result) {
        return unchecked != null
                && result instanceof StageResult.Rejected<?> rejected
                && rejected.cause() == RejectionCause.JWT_UNCHECKED;
    }

    /// Asks the verifier to check the JWT that the last result found unchecked, and runs `again` on the event
    /// loop once the verdict is known.
    void check(Runnable again) {
        var asked = Objects.requireNonNull(unchecked);
        unchecked = null;
        var verdicts = new HashMap<>(awaited);
        state.exchangesAwaitingJwtCheck++;
        state.process
                .jwtVerifier()
                .verify(
                        asked.question,
                        asked.text,
                        verdict -> state.eventLoop.execute(() -> {
                            state.exchangesAwaitingJwtCheck--;
                            verdicts.put(keyOf(asked.question), verdict);
                            awaited = verdicts;
                            try {
                                again.run();
                            } finally {
                                awaited = Map.of();
                            }
                        }));
    }

    private JwtVerdict verdictOn(Cluster cluster, IpAddress source, PresentedToken.Value sent) {
        if (lastToken != null && isLast(sent) && JwtRules.judgeAgain(cluster, lastToken) instanceof Admitted still) {
            lastToken = still.token();
            return still;
        }
        if (sent.length() > JwtVerifier.BYTES_MAX) {
            return Refused.of(
                    RejectionCause.JWT_TOO_LARGE, "length", sent.length(), "at most " + JwtVerifier.BYTES_MAX);
        }
        var bytes = bytesOf(sent);
        var verdict = lookUp(cluster, source, bytes);
        if (verdict instanceof Admitted(var token)) {
            lastAddressed = null;
            lastBytes = bytes;
            lastToken = token;
        }
        return verdict;
    }

    /// Returns the known verdict on a JWT, or else notes that the JWT has to be checked.
    ///
    /// @param cluster null to ask only for the signature
    private JwtVerdict lookUp(@Nullable Cluster cluster, IpAddress source, byte[] jwt) {
        var question =
                new JwtVerifier.Question(cluster, TokenDigest.of(Sha256.create().digest(jwt)), source);
        var verdict = known(question);
        if (verdict == null) {
            unchecked = new Unchecked(question, new String(jwt, StandardCharsets.ISO_8859_1));
            return UNCHECKED;
        }
        return verdict;
    }

    /// Returns the awaited or cached verdict for `question`, or null if the JWT is not checked yet. An awaited
    /// admission is judged again, because issuers and keys may have changed while the request waited.
    private @Nullable JwtVerdict known(JwtVerifier.Question question) {
        return switch (awaited.get(keyOf(question))) {
            case Refused refused -> refused;
            case Admitted(var token) -> JwtRules.judgeAgain(Objects.requireNonNull(question.cluster()), token);
            case null -> state.process.jwtVerifier().find(question);
        };
    }

    /// Returns the key under which an awaited verdict is kept: the cluster's name and the JWT's digest. The
    /// cluster belongs to it because the connection's next request may be read meanwhile, and go to another
    /// cluster.
    private static List<?> keyOf(JwtVerifier.Question question) {
        var cluster = question.cluster();
        return cluster == null ? List.of(question.digest()) : List.of(cluster.name(), question.digest());
    }

    /// Whether `sent` equals the last admitted JWT of this connection. It compares all bytes and never stops at
    /// the first difference, because strangers share a connection behind a proxy and must learn nothing from
    /// the timing.
    private boolean isLast(PresentedToken.Value sent) {
        if (sent.length() != lastBytes.length) {
            return false;
        }
        var bytes = sent.bytes();
        int start = sent.start();
        int end = lastBytes.length - Long.BYTES;
        long difference = (long) LONG_VIEW.get(lastBytes, end) ^ (long) LONG_VIEW.get(bytes, start + end);
        for (int i = 0; i < end; i += Long.BYTES) {
            difference |= (long) LONG_VIEW.get(lastBytes, i) ^ (long) LONG_VIEW.get(bytes, start + i);
        }
        return difference == 0;
    }
}
