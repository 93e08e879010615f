package dev.usher.membership.app;

import dev.usher.foundation.time.Eventually;
import dev.usher.membership.channel.ControlChannelClient;
import dev.usher.membership.channel.ControlChannelClientListener;
import dev.usher.membership.channel.ControlChannelClientSettings;
import dev.usher.membership.channel.SidecarIdentity;
import dev.usher.membership.mesh.MeshCredentials;
import dev.usher.membership.mesh.TestMeshAuthority;
import dev.usher.membership.protocol.proto.Ack;
import dev.usher.membership.protocol.proto.Directive;
import dev.usher.membership.protocol.proto.Goodbye;
import dev.usher.membership.protocol.proto.Hello;
import dev.usher.membership.protocol.proto.Outcome;
import dev.usher.membership.protocol.proto.Welcome;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Fake gateway within the test process: takes the place of a sidecar's control streams. *Thread-safe.*
final class InProcessGateway implements ControlChannelClient.Opener, ControlChannelClient {

    static final String ADDRESS = "gateway-1:8482";

    private static final MeshCredentials KEYS = TestMeshAuthority.selfSigned("CN=sidecar", "EC");

    private final String estate;
    private final List<Ack> acks = new CopyOnWriteArrayList<>();
    private final List<Boolean> shutdownNotices = new CopyOnWriteArrayList<>();
    private final CompletableFuture<ControlChannelClientListener> listener = new CompletableFuture<>();
    private volatile Hello hello = Hello.getDefaultInstance();
    private volatile boolean closed;
    private volatile @Nullable SidecarIdentity identity;

    InProcessGateway(String estate) {
        this.estate = estate;
    }

    void enrolAndConnect() throws Exception {
        enrolAndConnect(KEYS);
    }

    void enrolAndConnect(MeshCredentials keys) throws Exception {
        var sidecar = listener.get(30, TimeUnit.SECONDS);
        var enrolled = new SidecarIdentity(estate, keys.chain(), keys.key());
        identity = enrolled;
        sidecar.onEnrolled(enrolled);
        sidecar.onConnected(ADDRESS, Welcome.newBuilder().setEstate(estate).build());
    }

    void disconnect() throws Exception {
        listener.get(30, TimeUnit.SECONDS).onDisconnected(ADDRESS);
    }

    /// Sends a directive and waits for its answer.
    Ack send(Directive.Builder builder) throws Exception {
        var directive = builder.setEstate(estate).setValidForMillis(30_000).build();
        var earlierAcks = acks.size();
        listener.get(30, TimeUnit.SECONDS).onDirective(ADDRESS, directive);
        Eventually.holds("an answer to " + directive.getId(), Duration.ofSeconds(30), () -> acks.size() > earlierAcks);
        return acks.getLast();
    }

    Outcome outcomeOf(Directive.Builder builder) throws Exception {
        return send(builder).getOutcome();
    }

    Hello hello() {
        return hello;
    }

    List<Boolean> shutdownNotices() {
        return shutdownNotices;
    }

    boolean closed() {
        return closed;
    }

    @Override
    public ControlChannelClient open(ControlChannelClientSettings settings, ControlChannelClientListener sidecar) {
        listener.complete(sidecar);
        return this;
    }

    @Override
    public void reportStatus(Hello newHello) {
        hello = newHello;
    }

    @Override
    public void sendAck(String gateway, Ack ack) {
        acks.add(ack);
    }

    @Override
    public void announceShutdown(boolean drain) {
        shutdownNotices.add(drain);
        listener.join().onGoodbye(ADDRESS, Goodbye.getDefaultInstance());
    }

    @Override
    public @Nullable SidecarIdentity identity() {
        return identity;
    }

    @Override
    public void close() {
        closed = true;
    }
}
