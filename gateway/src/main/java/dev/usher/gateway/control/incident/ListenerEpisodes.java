package dev.usher.gateway.control.incident;

import dev.usher.gateway.core.status.SpoolBacklog;
import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.core.verdict.GatewayOverview;
import dev.usher.gateway.core.verdict.ListenerFigures;
import dev.usher.gateway.core.verdict.SenderRate;
import dev.usher.gateway.core.verdict.SenderTrouble;
import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.core.verdict.Trouble;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Adds the steps of one listener up to incidents. An episode is over when the verdict's minute has no step of it.
/// *Not thread-safe.*
final class ListenerEpisodes {
    private final GatewayOverview overview;
    private final Function<Incident.Kind, Episode> newEpisode;

    /// By trouble, by the clusters on their fallback, or by the kind for the spool. The figures bound their number.
    private final Map<Object, Episode> open = new HashMap<>();

    private final SpoolGrowth spoolGrowth = new SpoolGrowth();
    private long step;
    private long stepEndMillis;
    private Map<String, Double> shares = Map.of();

    ListenerEpisodes(GatewayOverview overview, Function<Incident.Kind, Episode> newEpisode) {
        this.overview = overview;
        this.newEpisode = newEpisode;
    }

    void skipStep() {
        step++;
    }

    /// Returns the incidents that have grown with the last step of `listener`.
    List<Incident> onStep(ListenerFigures listener, long steadyMillis) {
        stepEndMillis = steadyMillis;
        step++;
        open.values().removeIf(each -> each.lastStep() <= step - ListenerFigures.STEPS);
        var last = listener.steps().getLast();
        var spool = listener.spool();
        long spooled = spoolGrowth.inLastStep(listener);
        boolean spooling =
                spooled > 0 || spool != null && spool.backlog() > 0 && open.containsKey(Incident.Kind.SPOOLING);
        var fallbacks = findings(Finding.State.ON_FALLBACK)
                .filter(each -> listener.clusters().containsAll(each.subject().clusters()))
                .toList();
        if (spooling || !fallbacks.isEmpty() || !last.held().isEmpty()) {
            readShares(listener);
        } else {
            shares = Map.of();
        }

        var grown = new ArrayList<Incident>();
        SenderTrouble.of(listener).forEach(each -> addTrouble(listener, each).ifPresent(grown::add));
        fallbacks.forEach(each -> grown.add(addFallback(listener, each)));
        if (spooling) {
            grown.add(addSpooled(listener, spooled));
        }
        return grown;
    }

    /// The parts that the busiest senders have in a backlog; empty while traffic flows as usual.
    Map<String, Double> shares() {
        return shares;
    }

    /// A backlog outlasts the traffic that caused it, so the shares stay while nobody sends.
    private void readShares(ListenerFigures listener) {
        var flow = listener.presentFlow();
        var rates = overview.topSenders().stream()
                .filter(each ->
                        each.by() == SenderRate.By.ADDRESS && each.listener().equals(listener.name()))
                .filter(each -> each.count() > each.refused())
                .collect(Collectors.toMap(
                        SenderRate::name, each -> each.count() - each.refused(), Math::max, HashMap::new));
        if (!rates.isEmpty()) {
            double total = Math.max(
                    flow.in().count() - flow.refused().count() - flow.lost().count(),
                    rates.values().stream().reduce(0.0, Double::sum));
            rates.replaceAll((_, rate) -> rate / total);
            shares = rates;
        }
    }

    /// The verdict may take many steps to tell senders from scanners. Those steps are added when it does.
    private Optional<Incident> addTrouble(ListenerFigures listener, SenderTrouble judged) {
        var trouble = judged.trouble();
        var episode = episode(trouble, trouble.lost() ? Incident.Kind.LOSS : Incident.Kind.REFUSAL);
        long counted = episode.lastStep();
        for (int age = listener.steps().size() - 1; age >= 0; age--) {
            var occurrences = listener.steps().reversed().get(age).troubles().get(trouble);
            if (occurrences != null && occurrences.all() > 0 && step - age > counted) {
                episode.add(period(listener, age), occurrences.all());
                occurrences
                        .senders()
                        .forEach((address, count) -> episode.senders.add(address.toString(), count.doubleValue()));
            }
        }
        if (episode.lastStep() == counted) {
            return Optional.empty();
        }
        episode.explain(judged.finding());
        var spool = listener.spool();
        if (spool != null && spool.state() == SpoolBacklog.State.FULL && judged.isForLackOfRoom()) {
            episode.noteFullSpool();
        }
        return Optional.of(episode.toIncident(listener, trouble.unit(), judged.verb() + " %s"));
    }

    private Incident addFallback(ListenerFigures listener, Finding finding) {
        var episode = episode(finding.subject().clusters(), Incident.Kind.FALLBACK);
        long delivered =
                Math.round(listener.steps().getLast().flow().delivered().count());
        episode.add(period(listener, 0), delivered);
        episode.senders.addShares(shares, delivered);
        if (!episode.hasCause()) {
            episode.explain(finding);
        }
        return episode.toIncident(listener, listener.unit(), "delivered %s while on the fallback");
    }

    /// Keeps the first cause that names a Director or its answer, as every episode ends with a replay.
    private Incident addSpooled(ListenerFigures listener, long spooled) {
        var episode = episode(Incident.Kind.SPOOLING, Incident.Kind.SPOOLING);
        episode.add(period(listener, 0), spooled);
        var refused = sharesOfRefused(listener);
        episode.senders.addShares(refused.isEmpty() ? shares : refused, spooled);
        findings(Finding.State.SPOOLING)
                .filter(each -> each.needsAttention()
                        && listener.name().equals(each.subject().listener()))
                .findFirst()
                .filter(episode::learnsFrom)
                .ifPresent(episode::explain);
        return episode.toIncident(listener, listener.unit(), "spooled %s");
    }

    /// While others are delivered, the backlog is that of the Devices whose own exports were refused.
    private static Map<String, Double> sharesOfRefused(ListenerFigures listener) {
        var refused = new HashMap<String, Double>();
        if (listener.presentFlow().delivered().count() > 0) {
            var exports = listener.steps().stream()
                    .flatMap(each -> each.troubles().entrySet().stream())
                    .filter(each -> each.getKey().unit() == TrafficUnit.REQUESTS)
                    .map(Map.Entry::getValue)
                    .toList();
            double all = exports.stream().mapToDouble(Trouble.Occurrences::all).sum();
            exports.forEach(each -> each.senders()
                    .forEach((address, count) -> refused.merge(address.toString(), count / all, Double::sum)));
        }
        return refused;
    }

    private Stream<Finding> findings(Finding.State state) {
        return overview.findings().stream().filter(each -> each.state() == state);
    }

    private Episode episode(Object key, Incident.Kind kind) {
        return open.computeIfAbsent(key, _ -> newEpisode.apply(kind));
    }

    /// @param age 0 for the last step
    private Episode.Period period(ListenerFigures listener, int age) {
        return new Episode.Period(
                step - age,
                stepEndMillis - millisOf(listener.last(age + 1)),
                stepEndMillis - millisOf(listener.last(age)));
    }

    private static long millisOf(List<ListenerFigures.Step> steps) {
        return Math.round(
                1000 * steps.stream().mapToDouble(ListenerFigures.Step::seconds).sum());
    }
}
