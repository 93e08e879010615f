package dev.usher.benchmarks.scenario;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Measures a proxy beside each of its opponents in turn. The two of a pair share a core, and get the same fixed rate
/// at the same moment. A pair that fails is noted and left out from then on. *Confined to one thread.*
final class Contest implements AutoCloseable {

    /// The opponent that is the same program.
    static final String CONTROL = "control";

    /// In this share of a window, a proxy dials the connections that it closed while it waited.
    private static final double SETTLING = 0.1;

    private final List<Entrant> twins;
    private final Map<String, Entrant> opponents = new LinkedHashMap<>();
    private final Samples samples = new Samples();

    /// A proxy with a load generator of its own. Closing it ends only the generator.
    interface Entrant extends AutoCloseable {
        Agents.Sample measure(double seconds) throws IOException;

        @Override
        void close();
    }

    /// Two processes of the same proxy take turns, because no two processes of Java compile the same code.
    Contest(Entrant one, Entrant twin) {
        this.twins = List.of(one, twin);
    }

    /// The name of the proxy's samples from its windows with `opponent`.
    static String beside(String opponent) {
        return "beside " + opponent;
    }

    /// The name of the samples that `proxy` has given with the core to itself.
    static String alone(String proxy) {
        return proxy + " alone";
    }

    void add(String name, Entrant opponent) {
        opponents.put(name, opponent);
    }

    /// Loads the twins, on the connections that are measured, until their compilers are quiet.
    void warmUp(String title, List<Long> pids, int secondsMax) throws IOException, InterruptedException {
        JitWarmUp.run(title, pids, secondsMax, _ -> SameMoment.run(twins, each -> each.measure(1)));
    }

    /// Gives each pair one window. The control always has the twins in the same order, so a difference between them
    /// does not cancel out.
    void round(int round, double seconds) throws InterruptedException {
        measure(twins.getFirst(), CONTROL, twins.getLast(), seconds);
        for (var opponent : opponents.entrySet()) {
            measure(twins.get(round % 2), opponent.getKey(), opponent.getValue(), seconds);
        }
    }

    /// Gives the proxy and each of `rivals` one window without the other. Two proxies that share a core wait for each
    /// other, so their latency is not that of either.
    void roundAlone(int round, List<String> rivals, double seconds) {
        measureAlone(Candidate.USHER, twins.get(round % 2), seconds);
        opponents.forEach((name, opponent) -> {
            if (rivals.contains(name) && !samples.hasFailed(name)) {
                measureAlone(name, opponent, seconds);
            }
        });
    }

    private void measureAlone(String name, Entrant proxy, double seconds) {
        if (samples.hasFailed(alone(name))) {
            return;
        }
        try {
            proxy.measure(SETTLING * seconds);
            samples.add(alone(name), proxy.measure(seconds));
        } catch (IOException failure) {
            samples.fail(alone(name), failure);
        }
    }

    private void measure(Entrant own, String name, Entrant opponent, double seconds) throws InterruptedException {
        if (samples.hasFailed(name)) {
            return;
        }
        try {
            var pair = List.of(own, opponent);
            SameMoment.run(pair, each -> each.measure(SETTLING * seconds));
            var window = SameMoment.run(pair, each -> each.measure(seconds));
            samples.add(beside(name), window.getFirst());
            samples.add(name, window.getLast());
        } catch (IOException failure) {
            samples.fail(name, failure);
        }
    }

    Samples samples() {
        return samples;
    }

    @Override
    public void close() {
        twins.forEach(Entrant::close);
        opponents.values().forEach(Entrant::close);
    }
}
