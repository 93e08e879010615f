package dev.usher.gateway.control.api;

import dev.usher.gateway.control.cluster.ClusterFixtures;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.status.DataPlaneDirectorStatuses;
import dev.usher.gateway.core.status.DirectorRotationStatus;
import dev.usher.gateway.core.status.DirectorStatus;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/// Director status provider with three Directors, whose health and load a test sets. *Thread-safe.*
public final class StubDataPlane implements DataPlaneDirectorStatuses {

    private final Map<DirectorName, Integer> inFlight = new ConcurrentHashMap<>();
    private final Map<DirectorName, Boolean> unhealthy = new ConcurrentHashMap<>();

    public void setInFlight(int director, int exchanges) {
        inFlight.put(ClusterFixtures.director(director), exchanges);
    }

    public void setUnhealthy(int director) {
        unhealthy.put(ClusterFixtures.director(director), true);
    }

    @Override
    public List<DirectorStatus> directorStatuses() {
        return IntStream.rangeClosed(1, 3).mapToObj(this::status).toList();
    }

    private DirectorStatus status(int number) {
        var name = ClusterFixtures.director(number);
        boolean healthy = !unhealthy.containsKey(name);
        return new DirectorStatus(
                ClusterFixtures.CLUSTER,
                name,
                healthy,
                healthy ? "healthy" : "unhealthy",
                healthy ? "" : "refused 127.0.0.1:9001",
                inFlight.getOrDefault(name, 0),
                10,
                1,
                1,
                1_800_000_000_000L,
                new DirectorRotationStatus(100, null, "", null));
    }
}
