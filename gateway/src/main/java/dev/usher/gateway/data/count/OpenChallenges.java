package dev.usher.gateway.data.count;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The uploads of one client connection for which a Director has offered NTLM or the like. If the client
/// authenticates and sends the upload again, only that request has a fate. They are lost if it goes on without
/// credentials, or closes. *Confined to one event loop.*
public final class OpenChallenges {
    /// A handshake that takes more rounds is failing.
    private static final int ROUNDS_MAX = 3;

    private final List<CountedRequest> uploads = new ArrayList<>();

    /// Whether credentials have come since the last challenge, possibly in a request without a body.
    private boolean answered;

    private boolean closed;

    /// Must see every request that ends. Returns whether its fate is still open.
    boolean tryHold(CountedRequest request, Consumer<CountedRequest> counter) {
        if (request.isChallenged() && !closed) {
            if (!request.hasAuthorization() || uploads.size() == ROUNDS_MAX) {
                countAsLost(counter);
            }
            answered = false;
            uploads.add(request);
            return true;
        }
        answered |= request.hasAuthorization();
        if (!uploads.isEmpty() && request.announcesData()) {
            if (answered) {
                uploads.clear();
            } else {
                countAsLost(counter);
            }
        }
        return false;
    }

    void close(Consumer<CountedRequest> counter) {
        closed = true;
        countAsLost(counter);
    }

    private void countAsLost(Consumer<CountedRequest> counter) {
        uploads.forEach(counter);
        uploads.clear();
    }
}
