package dev.usher.benchmarks.scenario.floods;

import dev.usher.benchmarks.director.FloodedDirectors;
import dev.usher.benchmarks.director.FullDirectors;
import dev.usher.benchmarks.load.TenantLoad;
import dev.usher.benchmarks.load.TenantLoad.Counts;
import dev.usher.foundation.time.Ticker;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// One proxy in one [Flood], with its tenants and its Directors. *Confined to one thread.*
final class FloodedProxy {
    final Flood flood;
    final String name;

    private final FloodedDirectors directors;
    private final List<Integer> adminPorts;
    private final List<TenantLoad> tenants;

    /// The counts from the start until the ticker's time `nanos`.
    ///
    /// @param answered the number of the quiet tenants' requests that have ended
    /// @param refused how many of the quiet tenants' requests were not accepted
    /// @param takenBytes the bytes that the Directors have accepted from all tenants
    /// @param floodAnswered the number of the flooding tenants' requests that have ended
    record Reading(long nanos, long answered, long refused, long takenBytes, long floodAnswered) {
        double refusedPercentSince(Reading before) {
            return 100.0 * (refused - before.refused) / (answered - before.answered);
        }

        double floodPerSecondSince(Reading before) {
            return (floodAnswered - before.floodAnswered) / ((nanos - before.nanos) / 1e9);
        }

        double bytesPerSecondSince(Reading before) {
            return (takenBytes - before.takenBytes) / ((nanos - before.nanos) / 1e9);
        }
    }

    FloodedProxy(Flood flood, String name, Vertx vertx, FloodProxies.Ports ports, FloodedDirectors directors) {
        this.flood = flood;
        this.name = name;
        this.directors = directors;
        this.adminPorts = ports.ofAdmins();
        var trouble = flood.trouble();
        var names = trouble == null
                ? FloodProxies.TENANTS.subList(0, 2 + flood.flooders())
                : trouble.senders().stream().map(FloodTrouble.Sender::tenant).toList();
        this.tenants = names.stream()
                .map(each -> new TenantLoad(vertx, each, FloodProxies.token(each), ports.ofListeners(), flood.habits()))
                .toList();
    }

    /// Starts the loads that send around `trouble`.
    void startSenders(FloodTrouble trouble) {
        for (int i = 0; i < tenants.size(); i++) {
            if (trouble.senders().get(i).traces()) {
                tenants.get(i).sendTraces();
            }
            tenants.get(i).setRate(trouble.senders().get(i).perSecond());
        }
    }

    void stopSenders() {
        tenants.forEach(each -> each.setRate(0));
    }

    void setFault(FullDirectors.Fault fault) {
        ((FullDirectors) directors).setFault(fault);
    }

    /// Returns how many requests of all loads were refused, or of those that `trouble` spares.
    long refused(FloodTrouble trouble, boolean onlyInnocent) {
        return IntStream.range(0, tenants.size())
                .filter(i -> !onlyInnocent || trouble.senders().get(i).innocent())
                .mapToLong(i -> tenants.get(i).counts().refused())
                .sum();
    }

    private List<TenantLoad> quiet() {
        return tenants.subList(0, 2);
    }

    private List<TenantLoad> flooders() {
        return tenants.subList(2, tenants.size());
    }

    /// Sets the request rate of the quiet tenants.
    ///
    /// @param part what each quiet tenant sends, as a fraction of the Directors' capacity
    void setQuiet(double part) {
        quiet().forEach(each -> each.setRate(part * FloodedDirectors.REQUESTS_PER_SECOND));
    }

    /// Sets the request rate of the flooding tenants.
    ///
    /// @param part what the flooding tenants send together, as a multiple of the Directors' capacity
    void setFlood(double part) {
        flooders().forEach(each -> each.setRate(part * FloodedDirectors.REQUESTS_PER_SECOND / flood.flooders()));
    }

    Reading read() {
        var counts = quiet().stream().map(TenantLoad::counts).toList();
        return new Reading(
                Ticker.system().nanos(),
                counts.stream().mapToLong(Counts::answered).sum(),
                counts.stream().mapToLong(Counts::refused).sum(),
                directors.log().takenBytes(),
                flooders().stream().mapToLong(each -> each.counts().answered()).sum());
    }

    /// Returns the share of all tenants' requests that could not be sent, in per cent.
    double unsentPercent() {
        var counts = tenants.stream().map(TenantLoad::counts).toList();
        long unsent = counts.stream().mapToLong(Counts::unsent).sum();
        long answered = counts.stream().mapToLong(Counts::answered).sum();
        return 100.0 * unsent / (unsent + answered);
    }

    /// Returns for how long requests were held back after the last refusal of a Director that a tenant has seen.
    double secondsHeldAfterRefusals() {
        long nanos = tenants.stream()
                .mapToLong(TenantLoad::lastRefusedNanos)
                .reduce((one, other) -> one - other > 0 ? one : other)
                .orElseThrow();
        return tenants.stream()
                .mapToDouble(each -> (each.lastHeldNanos() - nanos) / 1e9)
                .reduce(0, Math::max);
    }

    boolean hasMetrics() {
        return !adminPorts.isEmpty();
    }

    /// Returns one line for each metric of a tenant that, summed over the gateways, differs from what the
    /// Directors have logged; none for a proxy without metrics. Refusals are compared with the tenants' own
    /// counts, because some refused requests never reach a Director.
    List<String> differences() throws IOException {
        var differences = new ArrayList<String>();
        if (!hasMetrics()) {
            return differences;
        }
        var metrics = new ArrayList<String>();
        for (int port : adminPorts) {
            metrics.addAll(FloodProxies.get(port, "/metrics").lines().toList());
        }
        for (var tenant : tenants) {
            var logged = directors.log().of(tenant.name());
            var label = "tenant=\"" + tenant.name() + "\"";
            var requests = "usher_tenant_requests_total{cluster=\"benchmark\",outcome=\"%s\"," + label + "}";
            compare(metrics, requests.replace("%s", "delivered"), logged.taken(), differences);
            compare(metrics, requests.replace("%s", "refused"), tenant.counts().refused(), differences);
        }
        if (directors.logsRefusals()) {
            // The Directors get each request that is not refused by the gateway itself, and each further offer.
            long unrelayed = metrics.stream()
                    .filter(line -> line.startsWith("usher_refused_total{"))
                    .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                    .sum();
            long further = unrelayed
                    + tenants.stream()
                            .mapToLong(each -> directors.log().of(each.name()).received()
                                    - each.counts().answered())
                            .sum();
            compare(metrics, "usher_retries_total{cluster=\"benchmark\"}", further, differences);
        }
        return differences;
    }

    private void compare(List<String> metrics, String series, long expected, List<String> differences) {
        long sum = metrics.stream()
                .filter(line -> line.startsWith(series))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(series.length())))
                .sum();
        if (sum != expected) {
            differences.add("%s, %s: %s %d (expected: %d)".formatted(flood.name(), name, series, sum, expected));
        }
    }
}
