package dev.usher.gateway.data.relay.datagram;

import static dev.usher.gateway.core.exchange.RejectionCause.CONNECTION_LIMIT;
import static dev.usher.gateway.data.relay.datagram.SessionPlaces.DISPLACED_MAX;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.data.relay.datagram.SessionPlaces.Displaced;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SessionPlacesTest {
    private static final int LIMIT = 100;

    private final Semaphore free = new Semaphore(LIMIT);
    private final SessionPlaces places = new SessionPlaces();
    private final SessionPlaces.OfSocket late = newSocket();
    private final SessionPlaces.OfSocket flooded = newSocket();

    @Test
    void aSocketDisplacesItsOwnSessionsWhileTooManyOthersHaveYetToEnd() {
        take(late, 0, LIMIT);

        take(flooded, LIMIT, DISPLACED_MAX + 1);

        assertThat(late.displaced()).hasSize(DISPLACED_MAX);
        assertThat(flooded.displaced()).containsExactly(new Displaced(key(LIMIT), CONNECTION_LIMIT));
    }

    @Test
    void anEstablishedSessionStaysAndADisplacedOneFreesNoSecondPlace() {
        take(late, 0, LIMIT);
        late.endProvisional(key(0));
        take(flooded, LIMIT, 1);

        late.release(key(1));

        assertThat(late.displaced()).isEmpty();
        assertThat(free.availablePermits()).isZero();
    }

    private SessionPlaces.OfSocket newSocket() {
        return places.new OfSocket(_ -> free.tryAcquire() ? null : CONNECTION_LIMIT, _ -> free.release());
    }

    private static void take(SessionPlaces.OfSocket socket, int first, int count) {
        IntStream.range(first, first + count)
                .forEach(i -> assertThat(socket.take(key(i))).isNull());
    }

    private static SessionKey key(int source) {
        return new SessionKey(IpAddress.v4(source), 1, 0, IpAddress.v4(0), 0);
    }
}
