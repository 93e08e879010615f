package dev.usher.benchmarks.scenario;

import java.io.IOException;
import java.util.List;

/// A free port of loopback for each name. *Immutable.*
record NamedPorts<N>(List<N> names, List<Integer> all) {

    static <N> NamedPorts<N> find(N[] names) throws IOException {
        return new NamedPorts<>(List.of(names), HeldPorts.reserve(names.length));
    }

    int of(N name) {
        return all.get(names.indexOf(name));
    }
}
