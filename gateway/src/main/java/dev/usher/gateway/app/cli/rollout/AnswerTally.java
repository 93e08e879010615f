package dev.usher.gateway.app.cli.rollout;

import dev.usher.gateway.control.rollout.plan.ServiceAnswers;
import dev.usher.gateway.core.status.AnswerCounts;
import dev.usher.gateway.core.verdict.TrafficUnit;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Adds up how a cluster's Directors have answered at all gateways since a first reading of the cluster. Only
/// the Directors of that reading count. The counters of each gateway process count from its own first report.
/// *Confined to one thread.*
final class AnswerTally {

    /// The most reports that are remembered, one for each Director and gateway process, which is enough for the
    /// largest pool at 64 processes. Beyond it, the reports that were not repeated for longest are dropped.
    static final int REPORTS_MAX = 4096;

    private final List<String> directors;
    private final LinkedHashMap<String, JsonObject> previous = new LinkedHashMap<>();
    private final Map<String, Long> failures = new HashMap<>();
    private final Map<String, Long> messages = new HashMap<>();
    private final Map<String, Long> carriers = new HashMap<>();
    private final Map<Endpoint, AnswerCounts> answers = new HashMap<>();
    private boolean hasMessages;

    private record Endpoint(String director, String service) {}

    AnswerTally(ClusterReading first) {
        directors = first.names();
        add(first);
    }

    void add(ClusterReading reading) {
        answers.replaceAll(
                (_, sum) -> new AnswerCounts(sum.requests(), sum.unanswered(), 0, sum.faults(), sum.refusals()));
        for (var report : reading.reports()) {
            hasMessages |=
                    report.figures().getLong("messages") + report.figures().getLong("carriers") > 0;
            var before = previous.putLast(report.id() + " " + report.director(), report.figures());
            if (before != null && directors.contains(report.director())) {
                add(report.director(), before, report.figures());
            }
            if (previous.size() > REPORTS_MAX) {
                previous.pollFirstEntry();
            }
        }
    }

    private void add(String director, JsonObject before, JsonObject now) {
        failures.merge(director, increase("failures", before, now), Long::sum);
        messages.merge(director, increase("messages", before, now), Long::sum);
        carriers.merge(director, increase("carriers", before, now), Long::sum);
        for (var service : now.getJsonObject("answers").fieldNames()) {
            var from = before.getJsonObject("answers").getJsonObject(service, JsonObject.of());
            var to = now.getJsonObject("answers").getJsonObject(service);
            var added = new AnswerCounts(
                    increase("requests", from, to),
                    increase("unanswered", from, to),
                    to.getLong("waiting"),
                    increase("faults", from, to),
                    increase("refusals", from, to));
            answers.merge(new Endpoint(director, service), added, AnswerCounts::plus);
        }
    }

    /// Returns how much the counter `key` has grown between two reports, and never less than 0. The counters of
    /// a Director that has left its pool and returned begin again.
    private static long increase(String key, JsonObject before, JsonObject now) {
        return Math.max(0, now.getLong(key) - before.getLong(key, 0L));
    }

    /// Whether a gateway has sent syslog messages or datagrams to the cluster, even before the first reading.
    boolean hasMessages() {
        return hasMessages;
    }

    long messages(String director) {
        return messages.getOrDefault(director, 0L);
    }

    /// Returns the senders' own requests: [#requests] without the connections, sessions and exports that carry
    /// messages.
    long requestsOfSenders(String director) {
        return Math.max(0, requests(director) - carriers.getOrDefault(director, 0L));
    }

    /// Returns a text such as `2,300 messages` or `1 message and 20 requests`, for the traffic of a cluster
    /// that [#hasMessages].
    static String describeTraffic(long messages, long requests) {
        return TrafficUnit.MESSAGES.of(messages) + (requests == 0 ? "" : " and " + TrafficUnit.REQUESTS.of(requests));
    }

    long failures(String director) {
        return failures.getOrDefault(director, 0L);
    }

    long requests(String director) {
        return services(director).values().stream()
                .mapToLong(each -> each.own().requests())
                .sum();
    }

    /// Returns, by service name, the answer counts of `director` together with the summed counts of the same
    /// service at the other Directors.
    Map<String, ServiceAnswers> services(String director) {
        var services = new TreeMap<String, ServiceAnswers>();
        answers.forEach((endpoint, own) -> {
            if (endpoint.director.equals(director)) {
                var others = directors.stream()
                        .filter(other -> !other.equals(director))
                        .map(other -> answers.getOrDefault(new Endpoint(other, endpoint.service), AnswerCounts.NONE))
                        .reduce(AnswerCounts.NONE, AnswerCounts::plus);
                services.put(endpoint.service, new ServiceAnswers(own, others));
            }
        });
        return services;
    }
}
