package dev.usher.gateway.control.roster;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.cluster.MembershipListener;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.core.EntryAdapter;
import com.hazelcast.core.EntryEvent;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import com.hazelcast.core.LifecycleListener;
import com.hazelcast.map.IMap;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.membership.mesh.SidecarMeshAddress;
import dev.usher.membership.protocol.RosterConstants;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// The Hazelcast client for one cluster. It connects and reconnects by itself.
/// *Confined to the watcher's thread, except for one flag.*
final class RosterClient implements AutoCloseable {

    /// Creates the Hazelcast clients, one after the other, on a platform thread. Creating one loads
    /// hundreds of classes, and a virtual thread that waits for a class pins its carrier: if all carriers
    /// are pinned while the holder of the class loader's lock waits for one, the whole process deadlocks.
    private static final ExecutorService CLIENT_CREATOR = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("roster-clients").factory());

    private final List<String> addresses;
    private final Runnable onEvent;
    private final HazelcastInstance client;

    /// Whether the client is connected, by its last lifecycle event.
    private volatile boolean connected;

    private boolean entryListenerAdded;

    /// Creates the Hazelcast client, which starts to connect in the background.
    ///
    /// @param preferred the Directors whose sidecars it tries first
    /// @param onEvent called on Hazelcast's threads when the connection, the members or an entry have changed
    RosterClient(RosterWatchTarget target, Set<String> preferred, Runnable onEvent) throws InterruptedException {
        this.addresses = target.addresses();
        this.onEvent = onEvent;
        // The client connects while it is created, so a listener that is added later could miss the event.
        this.client = create(HazelcastClientConfig.of(target, preferred)
                .addListenerConfig(new ListenerConfig((LifecycleListener) this::onLifecycleEvent)));
        client.getCluster().addMembershipListener(new MembershipListener() {
            @Override
            public void memberAdded(MembershipEvent event) {
                onEvent.run();
            }

            @Override
            public void memberRemoved(MembershipEvent event) {
                onEvent.run();
            }
        });
    }

    private static HazelcastInstance create(ClientConfig config) throws InterruptedException {
        try {
            return CLIENT_CREATOR
                    .submit(() -> HazelcastClient.newHazelcastClient(config))
                    .get();
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
    }

    private void onLifecycleEvent(LifecycleEvent event) {
        var state = event.getState();
        if (state == LifecycleState.CLIENT_CONNECTED || state == LifecycleState.CLIENT_DISCONNECTED) {
            connected = state == LifecycleState.CLIENT_CONNECTED;
            onEvent.run();
        }
    }

    boolean isConnected() {
        return connected;
    }

    /// Whether this client runs, and is connected or still has the addresses of `target`. Outdated addresses
    /// matter only while it is not connected: a connected client learns the addresses of all members by itself.
    boolean canReach(RosterWatchTarget target) {
        return client.getLifecycleService().isRunning() && (connected || addresses.equals(target.addresses()));
    }

    /// The Director of each present member, by the member's id; none while it is not connected.
    Map<String, String> presentMembers(RosterWatchTarget target) {
        if (!connected) {
            return Map.of();
        }
        var directors = target.sidecars().stream().map(SidecarMeshAddress::name).toList();
        var members = new HashMap<String, String>();
        for (Member member : client.getCluster().getMembers()) {
            var director = member.getAttribute(RosterConstants.ATTRIBUTE_DIRECTOR);
            if (director != null && directors.contains(director)) {
                members.put(member.getUuid().toString(), director);
            }
        }
        return members;
    }

    /// Yields the roster's value for a Director, or null if there is none.
    CompletableFuture<byte[]> read(DirectorName director) {
        IMap<String, byte[]> roster = client.getMap(RosterConstants.MAP_NAME);
        if (!entryListenerAdded) {
            var anyEvent = new EntryAdapter<String, byte[]>() {
                @Override
                public void onEntryEvent(EntryEvent<String, byte[]> event) {
                    onEvent.run();
                }
            };
            roster.addEntryListener(anyEvent, false);
            entryListenerAdded = true;
        }
        return roster.getAsync(director.value()).toCompletableFuture();
    }

    @Override
    public void close() {
        client.getLifecycleService().terminate();
    }
}
