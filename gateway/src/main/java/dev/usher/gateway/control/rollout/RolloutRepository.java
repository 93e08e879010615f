package dev.usher.gateway.control.rollout;

import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.change.RuleViolationCollector;
import dev.usher.gateway.control.cluster.ClusterStateTracker;
import dev.usher.gateway.control.cluster.rules.DeclaredClustersAndListeners;
import dev.usher.gateway.control.rollout.plan.ClusterUpdateState;
import dev.usher.gateway.control.rollout.plan.OperatorRolloutRules;
import dev.usher.gateway.control.rollout.plan.Rollout;
import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.StoreUnavailableException;
import dev.usher.gateway.core.config.ClusterSettings;
import dev.usher.gateway.core.config.RolloutStartRequestBody;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.status.TrafficLedger;
import dev.usher.membership.configreader.ConfigReader;
import dev.usher.membership.configreader.ConfigSection;
import dev.usher.membership.time.Ticker;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/// Reads rollouts from the store and carries out operators' commands, at any gateway. *Thread-safe.*
public final class RolloutRepository {
    private static final long READ_SECONDS_MAX = 2;

    private final Store store;
    private final ClusterStateTracker clusterStates;
    private final Supplier<DeclaredClustersAndListeners> declared;
    private final ClusterObserver observer;
    private final Ticker ticker;
    private volatile Map<ClusterName, RolloutView> lastViews = Map.of();

    /// What an operator asks for.
    public enum Action {
        START("StartedRollout"),
        PAUSE("PausedRollout"),
        RESUME("ResumedRollout"),
        SKIP("SkippedDirector"),
        ABORT("AbortedRollout"),
        UNDO("UndidRollout");

        private final String activity;

        Action(String activity) {
            this.activity = activity;
        }
    }

    /// @param ledgers by the number of the step
    public record RolloutWithLedgers(Rollout rollout, Map<Integer, TrafficLedger> ledgers) {}

    public RolloutRepository(
            Store store,
            ClusterStateTracker clusterStates,
            Supplier<DeclaredClustersAndListeners> declared,
            ClusterObserver observer,
            Ticker ticker) {
        this.store = store;
        this.clusterStates = clusterStates;
        this.declared = declared;
        this.observer = observer;
        this.ticker = ticker;
    }

    /// The cluster as this gateway serves it, with the policies that the store has in this transaction; empty if it
    /// does not exist. Gateways follow the store with a delay, and must not start a rollout by outdated settings.
    Optional<ClusterSettings> cluster(ReadTransaction transaction, ClusterName name) {
        var served = clusterStates.settings().stream()
                .filter(cluster -> cluster.name().equals(name))
                .findFirst();
        var inFile = declared.get().cluster(name);
        if (inFile != null) {
            return Optional.of(served.orElse(inFile));
        }
        return transaction
                .cluster(name)
                .filter(row -> row.unreadable() == null)
                .map(row -> row.settings()
                        .withDirectors(served.orElse(row.settings()).directors()));
    }

    /// Sets what [#view] returns while the store is away.
    void remember(Map<ClusterName, RolloutView> views) {
        lastViews = Map.copyOf(views);
    }

    /// Empty if there is no such cluster.
    public CompletableFuture<Optional<RolloutView>> view(ClusterName name) {
        var read = store.read(transaction -> cluster(transaction, name).map(cluster -> {
            var stored = StoredClusterUpdate.read(transaction, name, ticker);
            return RolloutView.of(cluster, stored, observer.observe(cluster, stored, transaction), stored.readMillis());
        }));
        var last = lastViews.get(name);
        if (last == null) {
            return read;
        }
        var fallback = Optional.of(last.withoutStore());
        return read.exceptionallyCompose(
                        failure -> isStoreAway(failure) ? CompletableFuture.completedFuture(fallback) : read)
                .completeOnTimeout(fallback, READ_SECONDS_MAX, TimeUnit.SECONDS);
    }

    static boolean isStoreAway(Throwable failure) {
        return failure instanceof StoreUnavailableException || failure.getCause() instanceof StoreUnavailableException;
    }

    /// The rollouts with a number below `beforeNumber`, newest first; empty if there is no such cluster.
    public CompletableFuture<Optional<List<RolloutWithLedgers>>> history(
            ClusterName name, int beforeNumber, int limit) {
        return store.read(transaction -> cluster(transaction, name).map(_ -> {
            var rows = transaction.rollouts();
            return rows.records(name, beforeNumber, limit).stream()
                    .map(StoredRolloutFormat::decodeRollout)
                    .map(rollout -> new RolloutWithLedgers(rollout, rows.ledgers(name, rollout.number())))
                    .toList();
        }));
    }

    /// @param body JSON; may be empty
    public CompletableFuture<ChangeResult<RolloutView>> command(
            ChangeAuthor author, ClusterName name, Action action, String body, boolean dryRun) {
        return store.writeInternalState(transaction -> {
            var cluster = cluster(transaction, name).orElse(null);
            if (cluster == null) {
                return new ChangeResult.NotFound<>();
            }
            var stored = StoredClusterUpdate.read(transaction, name, ticker);
            var observed = observer.observe(cluster, stored, transaction);
            long now = stored.readMillis();
            var state = stored.state()
                    .withSettingsOf(observer.gateway(), cluster.policies().update(), now);
            var rules = new OperatorRolloutRules(state, observed, author.user(), now);
            var result = decide(rules, cluster, action, body.isEmpty() ? "{}" : body);
            if (result instanceof ChangeResult.Rejected<ClusterUpdateState>(var violations)) {
                return new ChangeResult.Rejected<>(violations);
            }
            var done = (ChangeResult.Done<ClusterUpdateState>) result;
            if (done.changed() && !dryRun) {
                stored.write(transaction.rollouts(), name, done.value());
                transaction.rollouts().logActivity(activity(author, name, action, done.value()));
            }
            var view = RolloutView.of(cluster, stored.withState(done.value()), observed, now);
            return new ChangeResult.Done<>(view, done.changed(), List.of());
        });
    }

    private static ChangeResult<ClusterUpdateState> decide(
            OperatorRolloutRules rules, ClusterSettings cluster, Action action, String body) {
        return switch (action) {
            case START ->
                withBody(
                        body,
                        section -> RolloutStartRequestBody.read(
                                section, cluster.policies().update()),
                        start -> rules.start(start.version(), start.options()));
            case SKIP -> withBody(body, RolloutRepository::readDirector, rules::skip);
            case PAUSE -> withBody(body, RolloutRepository::readNoKeys, _ -> rules.pause());
            case RESUME -> withBody(body, RolloutRepository::readNoKeys, _ -> rules.resume());
            case ABORT -> withBody(body, RolloutRepository::readNoKeys, _ -> rules.abort());
            case UNDO -> withBody(body, RolloutRepository::readNoKeys, _ -> rules.undo());
        };
    }

    private static <T> ChangeResult<ClusterUpdateState> withBody(
            String body, Function<ConfigSection, T> reader, Function<T, ChangeResult<ClusterUpdateState>> command) {
        var parsed = ConfigReader.parseJson(body, reader);
        var violations = new RuleViolationCollector();
        violations.addMistakes(parsed);
        var value = parsed.value();
        return value != null && violations.hasNoErrors()
                ? command.apply(value)
                : new ChangeResult.Rejected<>(violations.errors());
    }

    private static DirectorName readDirector(ConfigSection section) {
        var director = section.value("director", "the name of a Director", DirectorName::new);
        section.rejectUnknownKeys();
        return director.get();
    }

    private static ConfigSection readNoKeys(ConfigSection section) {
        section.rejectUnknownKeys();
        return section;
    }

    private static ActivityLogEntry activity(
            ChangeAuthor author, ClusterName cluster, Action action, ClusterUpdateState state) {
        var rollout = Objects.requireNonNull(state.rollout());
        var queued = state.queued();
        if (action == Action.START && queued != null) {
            return RolloutActivity.entry(author, cluster, "QueuedRollout", rollout, "next: " + queued.version());
        }
        var skipped = rollout.intent().skipped().stream()
                .map(DirectorName::value)
                .sorted()
                .toList();
        var detail = action == Action.SKIP ? "skipped: " + String.join(", ", skipped) : "";
        return RolloutActivity.entry(author, cluster, action.activity, rollout, detail);
    }
}
