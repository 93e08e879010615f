package dev.usher.membership.app;

import dev.usher.foundation.files.DurableFile;
import dev.usher.membership.protocol.EnrolledKeys;
import dev.usher.membership.protocol.proto.Heartbeat;
import dev.usher.membership.protocol.proto.MemberKeys;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Executor;

/// Tracks what the gateways say about enrolled public keys: which keys the other members must have, and whether this
/// sidecar's own key is refused.
///
/// The members' keys are kept in a file, for a start while no gateway can read its store. *Confined to the event loop,
/// except [#memberKeys] and the write.*
final class EnrolledKeyTracker {
    private static final System.Logger LOG = System.getLogger(EnrolledKeyTracker.class.getName());

    private final DurableFile file;
    private final Executor writer;

    /// The configured gateways that are connected.
    private final Set<String> connected = new HashSet<>();

    private volatile EnrolledKeys memberKeys = EnrolledKeys.UNKNOWN;
    private boolean refused;

    /// Loads the members' keys from their file in `folder`, if it exists.
    ///
    /// @param writer runs the writes of that file, which block
    EnrolledKeyTracker(Path folder, Executor writer) {
        this.file = new DurableFile(folder.resolve("member-keys"));
        this.writer = writer;
        try {
            var bytes = file.read();
            if (bytes != null) {
                memberKeys = new EnrolledKeys(MemberKeys.parseFrom(bytes).getDigestsMap());
            }
        } catch (IOException e) {
            LOG.log(Level.WARNING, "{0}: not read: {1}; a gateway will send the keys again", file.path(), e);
        }
    }

    EnrolledKeys memberKeys() {
        return memberKeys;
    }

    boolean isOwnKeyRefused() {
        return refused;
    }

    void onConnected(String gateway) {
        connected.add(gateway);
        refused = false;
    }

    void onDisconnected(String gateway) {
        connected.remove(gateway);
    }

    /// Notes that a gateway has refused this sidecar's key, unless any gateway is connected. An accepting gateway
    /// wins, because one that is cut off from its store also refuses the key that enrolled last.
    void onOwnKeyRefused() {
        if (!refused && connected.isEmpty()) {
            refused = true;
            LOG.log(
                    Level.ERROR,
                    "this sidecar stays out of its cluster, as its key is not the one that enrolled last."
                            + " If this machine was replaced, stop its sidecar for good. Otherwise give it a new"
                            + " enrolment_key from usher enrolment-key, and restart it.");
        }
    }

    void onHeartbeat(Heartbeat heartbeat) {
        if (heartbeat.getMemberKeys().getCurrent()) {
            use(new EnrolledKeys(heartbeat.getMemberKeys().getDigestsMap()));
        }
    }

    private void use(EnrolledKeys next) {
        if (!next.equals(memberKeys)) {
            memberKeys = next;
            writer.execute(this::write);
        }
    }

    private synchronized void write() {
        try {
            file.write(MemberKeys.newBuilder()
                    .putAllDigests(memberKeys.digests())
                    .build()
                    .toByteArray());
        } catch (IOException e) {
            LOG.log(
                    Level.WARNING,
                    "{0}: not written: {1}; the enrolled keys stay in use, but only until this sidecar stops",
                    file.path(),
                    e);
        }
    }
}
