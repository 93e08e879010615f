package dev.usher.gateway.core.exchange;

import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.Cluster;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Checks the signatures of JWTs away from the event loops. *Thread-safe;* no method blocks.
public interface JwtVerifier {

    int BYTES_MAX = 8 * 1024;

    /// The verdict on a [Question] without a cluster if a key of some issuer has signed the JWT. It is a refusal,
    /// as a signature alone admits nobody.
    JwtVerdict.Refused SIGNED = new JwtVerdict.Refused(RejectionCause.TOKEN_UNKNOWN, "an issuer has signed the JWT");

    /// Identifies one verification: which JWT is presented to which cluster, and from which address.
    ///
    /// @param cluster null to ask only whether any issuer for which the JWT is meant has signed it. The verdict is
    ///     then [#SIGNED], or a refusal that does not depend on the JWT's subject.
    /// @param digest the digest of the JWT's text
    record Question(@Nullable Cluster cluster, TokenDigest digest, IpAddress source) {}

    /// Returns the verdict if it is known without checking a signature, such as a cached one. Returns null if
    /// the JWT has to be verified.
    @Nullable
    JwtVerdict find(Question question);

    /// Whether `jwt` names an issuer and an audience of the cluster. The signature is not checked.
    boolean isMeantFor(Cluster cluster, String jwt);

    /// Returns the names of those `clusters` that accept the issuer, audience and subject of `jwt`. The
    /// signature is not checked.
    ///
    /// @param byKey whether to leave out the clusters that lack the JWT's signing key, if another cluster has
    ///     that key
    List<ClusterName> clustersFor(Collection<Cluster> clusters, String jwt, boolean byKey);

    /// Whether `jwt` names an issuer and an audience of any of the clusters. The signature is not checked.
    boolean isMeantForAny(Collection<Cluster> clusters, String jwt);

    /// Verifies `jwt` in the background, and passes the verdict to `then`.
    ///
    /// @param then the callback, which is called once, on any thread
    void verify(Question question, String jwt, Consumer<JwtVerdict> then);
}
