package dev.usher.gateway.control.issuer;

import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.config.cluster.IssuerSettings;
import dev.usher.gateway.core.exchange.JwtRules;
import dev.usher.gateway.core.exchange.JwtVerdict;
import dev.usher.gateway.core.exchange.JwtVerdict.Admitted;
import dev.usher.gateway.core.exchange.JwtVerdict.Refused;
import dev.usher.gateway.core.exchange.JwtVerifier;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.snapshot.Cluster;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.snapshot.SnapshotHolder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Keeps the keys of the snapshot's issuers, and checks each new JWT once. *Thread-safe:* all work happens on the one
/// thread of its timers, which gets none while there is no issuer.
public final class JwtChecker implements JwtVerifier {

    private static final System.Logger LOG = System.getLogger(JwtChecker.class.getName());

    /// The estimated memory of a waiting check, without the text of its token.
    private static final int CHECK_BYTES = 400;

    private static final Refused QUEUE_FULL =
            new Refused(RejectionCause.JWT_UNCHECKED, "too many new JWTs wait for their check");
    private static final Refused FAILS_TOO_OFTEN =
            new Refused(RejectionCause.JWT_UNCHECKED, "this address has sent too many different invalid JWTs");

    record Surroundings(
            Timers timers,
            Ticker ticker,
            Function<IssuerSettings.KeySource, CompletableFuture<List<SigningKey>>> fetch) {

        void execute(Runnable task) {
            timers.after(Duration.ZERO, task);
        }
    }

    /// The state of one JWT issuer of a cluster: how many keys are in use, and whether they can be fetched.
    ///
    /// @param problem why the last fetch has failed; null if it has not
    /// @param unusableSet whether the problem is a well-formed key set with too few or too many keys
    public record IssuerState(
            ClusterName cluster,
            String name,
            int keys,
            @Nullable String problem,
            boolean unusableSet) {}

    private record IssuerId(ClusterName cluster, String name) {}

    private final SnapshotHolder snapshots;
    private final Surroundings around;
    private final Map<IssuerSettings.KeySource, IssuerKeys> sources = new ConcurrentHashMap<>();
    private final CheckQueue queue;
    private final VerdictCache admitted;

    /// Caches the verdicts of refused tokens. It is separate from `admitted`, so that bad tokens cannot push good
    /// ones out.
    private final VerdictCache refused;

    private Map<IssuerId, IssuerSettings.KeySource> applied = Map.of();
    private long appliedVersion;

    /// Creates a checker that follows the issuers of each snapshot that is published from now on.
    ///
    /// @param bytesMax the memory limit for the verdicts of admitted tokens; waiting checks get as much again
    JwtChecker(SnapshotHolder snapshots, Surroundings around, long bytesMax) {
        this.snapshots = snapshots;
        this.around = around;
        this.queue = new CheckQueue(bytesMax, around.ticker);
        this.admitted = new VerdictCache(bytesMax, Duration.ofHours(1), around.ticker);
        this.refused = new VerdictCache(bytesMax / 8, IssuerKeys.PAUSE, around.ticker);
        var everNeeded = new AtomicBoolean();
        snapshots.onPublished(snapshot -> {
            if (everNeeded.get() || !sourcesOf(snapshot).isEmpty()) {
                everNeeded.set(true);
                around.execute(this::applySnapshot);
            }
        });
    }

    /// Creates a checker that fetches the keys for the issuers of each snapshot that is published from now on.
    ///
    /// @param timers the timers of one thread that has no other work
    public static JwtChecker start(SnapshotHolder snapshots, Timers timers, Ticker ticker) {
        var around = new Surroundings(
                timers,
                ticker,
                source -> CompletableFuture.supplyAsync(() -> KeySetReader.read(source), Thread::startVirtualThread));
        return new JwtChecker(snapshots, around, Math.min(Runtime.getRuntime().maxMemory() / 16, 64 << 20));
    }

    @Override
    public @Nullable JwtVerdict find(Question question) {
        var cluster = question.cluster();
        if (cluster != null
                && admitted.get(question) instanceof Admitted(var token)
                && JwtRules.judgeAgain(cluster, token) instanceof Admitted still) {
            return still;
        }
        var known = refused.get(question);
        return known == null && queue.failsTooOften(question.source()) ? FAILS_TOO_OFTEN : known;
    }

    @Override
    public void verify(Question question, String jwt, Consumer<JwtVerdict> then) {
        if (queue.tryReserve(question.source(), CHECK_BYTES + jwt.length())) {
            new Job(question, jwt, then).enqueue();
        } else {
            then.accept(QUEUE_FULL);
        }
    }

    @Override
    public boolean isMeantFor(Cluster cluster, String jwt) {
        return UnverifiedJwt.parse(jwt, parsed -> cluster.issuers().stream().anyMatch(parsed::isMeantFor), _ -> false);
    }

    @Override
    public List<ClusterName> clustersFor(Collection<Cluster> clusters, String jwt, boolean byKey) {
        var trusting =
                clusters.stream().filter(each -> !each.issuers().isEmpty()).toList();
        return trusting.isEmpty()
                ? List.of()
                : UnverifiedJwt.parse(jwt, parsed -> clustersFor(trusting, parsed, byKey), _ -> List.of());
    }

    /// Returns the sorted names of the clusters that have an issuer whose `iss`, audience and subject fit the JWT.
    ///
    /// With `byKey`, once one such issuer has the key that the JWT names, issuers that are known to have only other
    /// keys are left out. Issuers can differ in nothing but their keys, as Kubernetes clusters do. A check at those
    /// issuers would only fetch their keys again, and count as the sender's failure.
    private List<ClusterName> clustersFor(List<Cluster> clusters, UnverifiedJwt jwt, boolean byKey) {
        boolean keyIsKnown = byKey
                && clusters.stream()
                        .flatMap(each -> keySets(each, jwt))
                        .flatMap(List::stream)
                        .anyMatch(jwt::names);
        return clusters.stream()
                .filter(each -> keySets(each, jwt)
                        .anyMatch(keys ->
                                !keyIsKnown || keys.isEmpty() || keys.stream().anyMatch(jwt::mayBeOf)))
                .map(Cluster::name)
                .sorted()
                .toList();
    }

    /// Returns one list of keys for each issuer of the cluster that `jwt` fits. A list is empty while the issuer's
    /// keys have not been read.
    private Stream<List<SigningKey>> keySets(Cluster cluster, UnverifiedJwt jwt) {
        return cluster.issuers().stream().filter(jwt::fits).map(issuer -> {
            var source = sources.get(issuer.keySource());
            return source == null ? List.of() : source.keys();
        });
    }

    @Override
    public boolean isMeantForAny(Collection<Cluster> clusters, String jwt) {
        var issuers = clusters.stream().flatMap(each -> each.issuers().stream()).toList();
        return !issuers.isEmpty()
                && UnverifiedJwt.parse(jwt, parsed -> issuers.stream().anyMatch(parsed::isMeantFor), _ -> false);
    }

    /// Returns one check for each source of keys that serves the JWT's issuer and audience, first for the sources
    /// that have its key. Neither the checks' number nor their order depends on the subject. A cluster that accepts
    /// the subject judges the claims if there is one, which spares a genuine JWT a second check.
    private List<SignatureCheck> checksOfAllSources(UnverifiedJwt jwt, String text, IpAddress sender) {
        var checks = new LinkedHashMap<IssuerSettings.KeySource, SignatureCheck>();
        for (var cluster : snapshots.current().clusters().values()) {
            for (var issuer : cluster.issuers()) {
                if (jwt.isMeantFor(issuer) && (!checks.containsKey(issuer.keySource()) || jwt.fits(issuer))) {
                    checks.put(
                            issuer.keySource(),
                            new SignatureCheck(cluster, List.of(issuer), sender, text, sources::get));
                }
            }
        }
        return checks.entrySet().stream()
                .sorted(Comparator.comparing(each -> !hasKeyOf(each.getKey(), jwt)))
                .map(Map.Entry::getValue)
                .toList();
    }

    private boolean hasKeyOf(IssuerSettings.KeySource source, UnverifiedJwt jwt) {
        var known = sources.get(source);
        return known != null && known.keys().stream().anyMatch(jwt::mayBeOf);
    }

    /// Returns the state of each JWT issuer of the enabled clusters.
    public List<IssuerState> issuers() {
        return snapshots.current().clusters().values().stream()
                .filter(Cluster::enabled)
                .flatMap(cluster -> cluster.issuers().stream().map(issuer -> stateOf(cluster, issuer)))
                .toList();
    }

    private IssuerState stateOf(Cluster cluster, IssuerSettings issuer) {
        var keys = sources.get(issuer.keySource());
        return new IssuerState(
                cluster.name(),
                issuer.name(),
                keys == null ? 0 : keys.keys().size(),
                keys == null ? null : keys.problem(),
                keys != null && keys.hasUnusableSet());
    }

    private void applySnapshot() {
        var snapshot = snapshots.current();
        if (snapshot.version() == appliedVersion) {
            return;
        }
        appliedVersion = snapshot.version();
        refused.clear();
        var next = sourcesOf(snapshot);
        var predecessors = predecessorsOf(next);
        applied = next;
        var wanted = new HashSet<>(next.values());
        var closed = new ArrayList<IssuerKeys>();
        for (var keys : List.copyOf(sources.values())) {
            if (!wanted.remove(keys.source)) {
                sources.remove(keys.source);
                keys.close();
                closed.add(keys);
            }
        }
        for (var source : wanted) {
            var keys = new IssuerKeys(source, around, refused::clear);
            closed.forEach(keys::inheritFrom);
            predecessors.getOrDefault(source, List.of()).forEach(keys::inheritFrom);
            sources.put(source, keys);
            keys.fetch();
        }
    }

    /// Returns, for each key source in `next`, the keys that its issuers have used under the previous snapshot.
    /// Those keys may still be in use by other issuers.
    private Map<IssuerSettings.KeySource, List<IssuerKeys>> predecessorsOf(
            Map<IssuerId, IssuerSettings.KeySource> next) {
        var predecessors = new HashMap<IssuerSettings.KeySource, List<IssuerKeys>>();
        applied.forEach((id, former) -> {
            var source = next.get(id);
            var keys = sources.get(former);
            if (source != null && keys != null) {
                predecessors.computeIfAbsent(source, _ -> new ArrayList<>()).add(keys);
            }
        });
        return predecessors;
    }

    private static Map<IssuerId, IssuerSettings.KeySource> sourcesOf(ConfigurationSnapshot snapshot) {
        var byIssuer = new HashMap<IssuerId, IssuerSettings.KeySource>();
        for (var cluster : snapshot.clusters().values()) {
            cluster.issuers()
                    .forEach(each -> byIssuer.put(new IssuerId(cluster.name(), each.name()), each.keySource()));
        }
        return byIssuer;
    }

    /// The check of one request's JWT, from its place in the queue to its verdict.
    private final class Job {

        private final Question question;
        private final String jwt;
        private final Consumer<JwtVerdict> then;

        /// One check for a question about a cluster, and otherwise one for each source of keys. Empty until the job
        /// first runs.
        private List<SignatureCheck> checks = List.of();

        /// The refusals of the first checks, which have found no key that has signed the JWT.
        private final List<Refused> refusals = new ArrayList<>();

        Job(Question question, String jwt, Consumer<JwtVerdict> then) {
            this.question = question;
            this.jwt = jwt;
            this.then = then;
        }

        void enqueue() {
            queue.add(question.source(), this::run);
            around.execute(() -> queue.takeNext().run());
        }

        private void run() {
            Optional<JwtVerdict> verdict;
            try {
                applySnapshot();
                var cluster = question.cluster();
                verdict = Optional.ofNullable(find(question))
                        .or(() -> cluster == null ? checkAtAllSources() : checkAt(cluster));
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.ERROR, "a JWT could not be checked", e);
                queue.onFailed(question.source(), checks.stream().anyMatch(SignatureCheck::hasTriedKey));
                verdict = Optional.of(remember(
                        new Refused(RejectionCause.INTERNAL_ERROR, e.getClass().getName())));
            }
            if (verdict.isPresent()) {
                queue.release(question.source(), CHECK_BYTES + jwt.length());
                then.accept(verdict.get());
            }
        }

        private Optional<JwtVerdict> checkAt(Cluster cluster) {
            if (checks.isEmpty()) {
                checks = List.of(new SignatureCheck(cluster, cluster.issuers(), question.source(), jwt, sources::get));
            }
            var verdict = checks.getFirst().run(this::enqueue);
            if (verdict.orElse(null) instanceof Refused refusal) {
                countFailure(checks.getFirst(), refusal);
            }
            return verdict.map(this::remember);
        }

        /// Tries the sources of keys until one has signed the JWT. The sender's failures count only if none has,
        /// because a genuine JWT may fail at other sources first, and may be meant for a later route.
        private Optional<JwtVerdict> checkAtAllSources() {
            if (checks.isEmpty()) {
                checks = UnverifiedJwt.parse(
                        jwt, parsed -> checksOfAllSources(parsed, jwt, question.source()), _ -> List.of());
            }
            while (refusals.size() < checks.size()) {
                var check = checks.get(refusals.size());
                var verdict = check.run(this::enqueue).orElse(null);
                if (verdict == null) {
                    return Optional.empty();
                }
                if (verdict instanceof Admitted) {
                    admitted.put(
                            new Question(check.cluster(), question.digest(), question.source()), verdict, jwt.length());
                }
                if (check.isSigned() || !(verdict instanceof Refused refusal)) {
                    return Optional.of(remember(SIGNED));
                }
                refusals.add(refusal);
            }
            for (int i = 0; i < checks.size(); i++) {
                countFailure(checks.get(i), refusals.get(i));
            }
            return Optional.of(remember(Refused.mostDoubtful(refusals)));
        }

        private void countFailure(SignatureCheck check, Refused refusal) {
            // An outage of the issuer is no fault of the sender.
            if (refusal.cause() != RejectionCause.JWT_KEYS_UNAVAILABLE || check.hasTriedKey()) {
                queue.onFailed(question.source(), check.hasTriedKey());
            }
        }

        private JwtVerdict remember(JwtVerdict verdict) {
            if (!(verdict instanceof Refused(var cause, var _, var _))) {
                admitted.put(question, verdict, jwt.length());
                return verdict;
            }
            boolean isFinal = cause != RejectionCause.JWT_UNCHECKED && cause != RejectionCause.JWT_KEYS_UNAVAILABLE;
            if (isFinal && !checks.isEmpty() && checks.stream().allMatch(this::hasCurrentIssuers)) {
                refused.put(question, verdict, jwt.length());
            }
            return verdict;
        }

        private boolean hasCurrentIssuers(SignatureCheck check) {
            var current = snapshots.current().cluster(check.cluster().name());
            return current != null && current.issuers().equals(check.cluster().issuers());
        }
    }
}
