package dev.usher.gateway.architecture.bad.gateway.core.model;

import dev.usher.gateway.architecture.bad.gateway.core.net.CycleEnd;
import java.util.List;

/// Forms a dependency cycle between two packages, with [CycleEnd].
public record CycleStart(List<CycleEnd> ends, CyclePartner partner) {

    public CycleEnd first() {
        return ends.getFirst();
    }
}
