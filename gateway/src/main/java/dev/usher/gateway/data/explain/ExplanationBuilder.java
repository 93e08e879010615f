package dev.usher.gateway.data.explain;

import dev.usher.gateway.core.config.listener.ClusterOf;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.exchange.ExchangeOutcome;
import dev.usher.gateway.core.exchange.GrpcStatus;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.explain.Explanation;
import dev.usher.gateway.core.explain.Explanation.DirectorVerdict;
import dev.usher.gateway.core.explain.Explanation.Kind;
import dev.usher.gateway.core.explain.Explanation.Stage;
import dev.usher.gateway.core.explain.Explanation.StageVerdict;
import dev.usher.gateway.core.explain.Explanation.Verdict;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.core.status.ExclusionReason;
import dev.usher.gateway.data.director.DirectorChoice;
import dev.usher.gateway.data.observability.DecisionRecord;
import dev.usher.gateway.data.relay.http.message.ErrorResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds the explanation of an exchange from its [DecisionRecord]: a verdict for each stage, and one for each
/// Director.
///
/// @param snapshot the current configuration, used only for what a record lacks, such as the entry of an
///     allow-list
public record ExplanationBuilder(Kind kind, DecisionRecord record, ConfigurationSnapshot snapshot) {

    public Explanation build() {
        var refusing = record.refusingStage();
        var cause = record.entry().cause();
        var stages = new ArrayList<StageVerdict>();
        for (var stage : Stage.values()) {
            if (stage == refusing && cause != null) {
                stages.add(new StageVerdict(stage, Verdict.REFUSED, cause, refusal(stage, cause)));
            } else if (applies(stage)) {
                stages.add(
                        refusing != null && stage.compareTo(refusing) > 0
                                ? new StageVerdict(stage, Verdict.NOT_REACHED, null, "")
                                : new StageVerdict(stage, Verdict.PASSED, null, passed(stage)));
            }
        }
        var outcome = kind == Kind.ENDED ? record.outcome() : null;
        return new Explanation(
                kind,
                record.entry(),
                stages,
                directors(),
                outcome == null ? null : outcome == ExchangeOutcome.ACCEPTED);
    }

    private boolean applies(Stage stage) {
        return switch (stage) {
            case TLS -> record.usesTls();
            case REQUEST, RATE_LIMIT -> record.isHttp();
            case RELAY -> kind != Kind.HYPOTHETICAL;
            case CONNECTION, ROUTE, ALLOW_LIST, TOKEN, DIRECTOR -> true;
        };
    }

    private String refusal(Stage stage, RejectionCause cause) {
        var entry = record.entry();
        var missingService = stage == Stage.DIRECTOR ? missingService() : null;
        if (missingService != null) {
            return missingService;
        }
        if (cause == RejectionCause.NOT_INGEST && entry.path() != null) {
            return ErrorResponse.detail(cause).replace("PATH", entry.path());
        }
        if (entry.detail() != null) {
            return entry.detail();
        }
        var denial = cause == RejectionCause.ACL_DENIED ? denyListEntries() : "";
        if (!denial.isEmpty()) {
            return entry.source() + (kind == Kind.ENDED ? " is now denied by " : " is denied by ") + denial;
        }
        if (cause == RejectionCause.ACL_DENIED && stage != Stage.RELAY) {
            return stage == Stage.CONNECTION
                    ? "no cluster behind listener " + entry.listener() + " allows " + entry.source()
                    : entry.source() + " is not on the allow-list of "
                            + Objects.toString(entry.cluster(), "the cluster");
        }
        return cause == RejectionCause.NO_ROUTE ? withoutRoute() : ErrorResponse.detail(cause);
    }

    /// Returns the text which says that no Director of the exchange's cluster has the exchange's service.
    /// Returns null if one has it now, or if the cluster or service is unknown.
    private @Nullable String missingService() {
        var name = record.entry().cluster();
        var service = record.entry().service();
        var cluster = name == null ? null : snapshot.cluster(name);
        if (cluster == null || service == null || cluster.hasDirectorWith(service)) {
            return null;
        }
        return "cluster " + name + " lacks the service " + service + " (expected: a port for it "
                + (cluster.policies().discover() == null
                        ? "among the services of each Director)"
                        : "in discover.services)");
    }

    private String withoutRoute() {
        var source = record.entry().source();
        var listener = snapshot.listener(record.entry().listener());
        var text = record.isHttp() ? ErrorResponse.detail(RejectionCause.NO_ROUTE) : "No route matches this sender.";
        boolean unassigned = listener != null
                && listener.table().written().stream().anyMatch(route -> route.clusterOf() == ClusterOf.DEVICE)
                && !listener.deviceClusters().containsKey(source);
        return unassigned ? text + " No Device with the address " + source + " is assigned to a cluster." : text;
    }

    /// Describes the deny-list entries that now match the exchange's source, or returns an empty text if none
    /// does. It searches the cluster that decided about access, or, if the exchange had none yet, all clusters
    /// behind the listener.
    private String denyListEntries() {
        var entry = record.entry();
        var own = accessCluster();
        var listener = snapshot.listener(entry.listener());
        var names = own != null || listener == null
                ? Stream.ofNullable(own)
                : listener.routes().stream().map(RoutingRule::cluster).distinct();
        var found = new ArrayList<String>();
        names.forEach(name -> {
            var cluster = snapshot.cluster(name);
            var list = cluster == null ? null : cluster.denyList();
            var denying = list == null ? null : list.describeEntry(entry.source());
            if (denying != null) {
                found.add(denying + " on the deny list of " + name);
            }
        });
        return String.join(", and by ", found);
    }

    private @Nullable ClusterName accessCluster() {
        return record.fallbackFrom() == null ? record.entry().cluster() : record.fallbackFrom();
    }

    private String passed(Stage stage) {
        var entry = record.entry();
        var connection = entry.connection();
        var certificate = connection == null ? null : connection.certificate();
        return switch (stage) {
            case CONNECTION -> entry.peer().equals(entry.source()) ? "" : "from the trusted proxy " + entry.peer();
            case TLS -> certificate == null ? "" : "client certificate " + certificate;
            case REQUEST, RATE_LIMIT -> "";
            case ROUTE ->
                record.route() < 0
                        ? ""
                        : "routes[" + record.route() + "]: cluster " + entry.cluster() + ", service " + entry.service()
                                + (record.fallbackFrom() == null ? "" : ", the fallback of " + record.fallbackFrom())
                                + (record.copyTo() == null
                                        ? ""
                                        : ", with a copy to " + record.copyTo().to());
            case ALLOW_LIST -> record.restricted() ? allowListEntry() : withoutAllowList();
            case TOKEN -> entry.token() == null ? "none is required" : "token " + entry.token();
            case DIRECTOR ->
                director() + (entry.directorPath() == null ? "" : "; with the path " + entry.directorPath());
            case RELAY -> kind == Kind.LIVE ? "in flight" : entry.status() == 0 ? "" : answer();
        };
    }

    private String answer() {
        var grpc = record.entry().grpcStatus();
        return "answered " + record.entry().status() + (grpc == null || grpc == 0 ? "" : " with " + GrpcStatus.of(grpc))
                + (record.quote() == null ? "" : ": " + record.quote());
    }

    private String withoutAllowList() {
        var name = accessCluster();
        var cluster = name == null ? null : snapshot.cluster(name);
        return "the cluster allows all sources"
                + (cluster == null || cluster.denyList() == null ? "" : " that are not on its deny list");
    }

    private String allowListEntry() {
        var source = record.entry().source();
        var name = accessCluster();
        var cluster = name == null ? null : snapshot.cluster(name);
        var list = cluster == null ? null : cluster.allowList();
        var allowing = list == null ? null : list.describeEntry(source);
        if (allowing == null) {
            return source + " was on the allow-list, which has changed since";
        }
        return source + (kind == Kind.ENDED ? " was on the allow-list; now by " : " is allowed by ") + allowing;
    }

    private String director() {
        var choice = record.choice();
        if (choice == null) {
            // The detail of an OTLP export says how it was split, and that of hypothetical messages why they wait.
            return Stream.of(
                            record.entry().director(),
                            (record.isHttp() || kind == Kind.HYPOTHETICAL)
                                            && record.entry().cause() == null
                                    ? record.entry().detail()
                                    : null)
                    .filter(Objects::nonNull)
                    .map(Object::toString)
                    .collect(Collectors.joining("; "));
        }
        var policy = choice.hasExcluded(ExclusionReason.OTHER_TRACE)
                ? "trace id"
                : choice.hasExcluded(ExclusionReason.OTHER_RESOURCE)
                        ? choice.settings().hashOn().toString()
                        : choice.settings().policyOfExchanges().name().toLowerCase(Locale.ROOT);
        if (choice.picked() < 0) {
            return kind == Kind.HYPOTHETICAL ? "one of " + Long.bitCount(choice.remaining()) + ", by " + policy : "";
        }
        var picked = choice.directors().get(choice.picked()).name();
        var current = record.entry().director();
        return picked + ", by " + policy
                + (current == null || current.equals(picked) ? "" : "; moved to " + current + " since");
    }

    /// The verdict on each Director of the choice.
    private List<DirectorVerdict> directors() {
        var choice = record.choice();
        return choice == null
                ? List.of()
                : IntStream.range(0, choice.directors().size())
                        .mapToObj(index -> verdict(choice, index))
                        .toList();
    }

    private DirectorVerdict verdict(DirectorChoice choice, int index) {
        var reason = choice.reason(index);
        return new DirectorVerdict(
                choice.directors().get(index).name(),
                index == choice.picked(),
                reason == null ? choice.weight(index) : 0,
                reason,
                reason == null ? byPolicy(choice, index) : reason.description(),
                null);
    }

    /// Returns the text that says why the balancing policy has or has not picked the Director at `index`, which
    /// was not excluded. The text is empty if no Director was picked.
    private static String byPolicy(DirectorChoice choice, int index) {
        boolean picked = index == choice.picked();
        if (choice.picked() < 0) {
            return "";
        }
        if (Long.bitCount(choice.remaining()) == 1) {
            return choice.hasExcluded(ExclusionReason.OTHER_TRACE)
                    ? "the trace belongs to it"
                    : choice.hasExcluded(ExclusionReason.OTHER_RESOURCE)
                            ? "the resource belongs to it"
                            : "the only one that could be chosen";
        }
        return switch (choice.settings().policyOfExchanges()) {
            case ROUND_ROBIN, WEIGHTED -> picked ? "it was its turn" : "it was not its turn";
            case CONSISTENT_HASH ->
                "the hash of " + choice.settings().hashOn() + (picked ? " leads to it" : " ranks it lower");
            case LEAST_REQUESTS -> {
                if (!picked && index != choice.runnerUp()) {
                    yield "not one of the two that were drawn";
                }
                var runnerUp = choice.directors().get(choice.runnerUp());
                var comparison =
                        picked ? "drawn with " + runnerUp.name() + ", and no busier" : "drawn, but no less busy";
                boolean startsSlowly = choice.weight(choice.runnerUp()) < runnerUp.weight();
                yield startsSlowly ? comparison + ", or " + runnerUp.name() + " is in its slow start" : comparison;
            }
        };
    }
}
