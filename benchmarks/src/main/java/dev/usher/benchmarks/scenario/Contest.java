package dev.usher.benchmarks.scenario;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/// Proxies that get one workload in turn. One that fails is noted and left out from then on. *Confined to one thread.*
final class Contest implements AutoCloseable {

    private final Testbed testbed;
    private final Workload workload;
    private final Samples samples = new Samples();
    private final Map<String, Agents> agents = new LinkedHashMap<>();
    private final List<ChildProcess> rivals = new ArrayList<>();

    Contest(Testbed testbed, Workload workload) {
        this.testbed = testbed;
        this.workload = workload;
    }

    /// Adds the floor, and each rival once for each setting of the access log.
    void addRivals(List<Boolean> logSettings) throws InterruptedException {
        for (var proxy : List.of(Candidate.TRAEFIK, Candidate.HAPROXY, Candidate.NGINX)) {
            for (var accessLog : logSettings) {
                addRival(proxy, Candidate.name(proxy, accessLog), Tuning.best(proxy, workload, accessLog));
            }
        }
        addRival(Candidate.FLOOR, Candidate.FLOOR, Tuning.SMALL_REQUESTS);
    }

    void addRival(String proxy, String name, Tuning tuning) throws InterruptedException {
        try {
            var rival = testbed.rival(proxy, name, workload, tuning);
            rivals.add(rival.proxyProcess());
            add(rival);
        } catch (IOException | RuntimeException failure) {
            samples.fail(name, failure);
        }
    }

    void add(Candidate proxy) throws IOException {
        var own = testbed.agents(proxy, workload);
        agents.put(proxy.name(), own);
        own.connect();
    }

    /// Gives each proxy one window, in an order that depends on the round.
    void round(int round, double seconds) throws IOException {
        var names = new ArrayList<>(agents.entrySet());
        Collections.shuffle(names, new SplittableRandom(round));
        for (var each : names) {
            try {
                if (!samples.hasFailed(each.getKey())) {
                    samples.add(each.getKey(), each.getValue().resume(seconds));
                }
            } catch (IOException | RuntimeException failure) {
                samples.fail(each.getKey(), failure);
            }
        }
        testbed.emptyLogs();
    }

    Samples samples() {
        return samples;
    }

    @Override
    public void close() {
        agents.values().forEach(Agents::close);
        rivals.forEach(ChildProcess::terminate);
        rivals.forEach(ChildProcess::close);
    }
}
