package dev.usher.gateway.control.channel;

import dev.usher.gateway.core.model.DirectorName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Streams whose place a newer one has taken that is from another process with the same key.
///
/// They stay open and get only heartbeats. That of a process which has ended falls silent; that of a clone does not,
/// and would take its place back if it were closed. *Confined to the channel's event loop.*
final class SupersededStreams {
    static final String REPLACED = "replaced by a newer stream";

    /// For one Director.
    private static final int STREAMS_MAX = 3;

    /// The oldest first.
    private final Map<DirectorName, List<SidecarControlStream>> streams = new HashMap<>();

    /// Keeps or ends `previous`, and those before it.
    void supersede(SidecarControlStream previous, SidecarSighting newest) {
        var director = newest.director();
        streams.computeIfAbsent(director, _ -> new ArrayList<>()).add(previous);
        for (var stream : of(director)) {
            if (!stream.sighting().sharesKeyWith(newest, /* sameGateway= */ true)
                    || of(director).size() > STREAMS_MAX) {
                stream.endWithGoodbye(REPLACED);
            }
        }
    }

    /// The addresses of `newest` and of those that it has superseded; empty without any.
    String addressesWith(SidecarControlStream newest) {
        var older = of(newest.director());
        return older.isEmpty()
                ? ""
                : DuplicateSidecars.addresses(
                        Stream.concat(older.stream(), Stream.of(newest)).map(SidecarControlStream::sighting));
    }

    /// Their sidecars connect again.
    void endAll(DirectorName director) {
        of(director).forEach(stream -> stream.endWithGoodbye("the newer stream has ended"));
    }

    void remove(SidecarControlStream stream) {
        var older = streams.get(stream.director());
        if (older != null && older.remove(stream) && older.isEmpty()) {
            streams.remove(stream.director());
        }
    }

    private List<SidecarControlStream> of(DirectorName director) {
        return List.copyOf(streams.getOrDefault(director, List.of()));
    }
}
