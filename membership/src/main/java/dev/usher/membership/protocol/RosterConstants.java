package dev.usher.membership.protocol;

/// Names, attributes, ports and intervals that sidecars and gateways share in Hazelcast.
public final class RosterConstants {

    /// The roster: a map from a Director's name to its [dev.usher.membership.protocol.proto.RosterEntry],
    /// as bytes.
    public static final String MAP_NAME = "usher-roster";

    /// Member attribute with the kind of member.
    public static final String ATTRIBUTE_ROLE = "role";

    /// Member attribute with the name of the sidecar's Director.
    public static final String ATTRIBUTE_DIRECTOR = "director";

    public static final String ROLE_DIRECTOR = "director";

    /// Each sidecar publishes its roster entry at least this often, even if nothing changed.
    public static final long REFRESH_SECONDS = 3;

    private static final int BACKUPS_MAX = 6;

    private RosterConstants() {}

    /// The port to which gateways connect in a cluster without TLS: the one after the members' port.
    public static int clientPort(int port) {
        return port + 1;
    }

    /// How many other members hold a copy of each roster entry: all of them, up to Hazelcast's limit.
    public static int backupCount(int configuredDirectors) {
        return Math.min(BACKUPS_MAX, configuredDirectors - 1);
    }
}
