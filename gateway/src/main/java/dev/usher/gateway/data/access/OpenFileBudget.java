package dev.usher.gateway.data.access;

import dev.usher.foundation.log.LogThrottle;
import dev.usher.gateway.core.config.listener.HttpListenerSettings;
import dev.usher.gateway.core.config.listener.ListenerLimits;
import dev.usher.gateway.core.config.listener.ListenerProtocol;
import dev.usher.gateway.core.config.listener.ListenerSettings;
import dev.usher.gateway.core.config.listener.RoutingRule;
import dev.usher.gateway.core.config.listener.TcpListenerSettings;
import dev.usher.gateway.core.config.listener.UdpListenerSettings;
import dev.usher.gateway.core.config.listener.UdpListenerSettings.SessionMode;
import dev.usher.gateway.core.snapshot.ConfigurationSnapshot;
import dev.usher.gateway.data.listener.ListenerContext;
import dev.usher.gateway.data.net.ProcessFiles;
import dev.usher.gateway.data.shared.DataPlaneDependencies;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/// Sets open files aside for each admitted connection and UDP session of all listeners, also those that it needs to
/// reach Directors. A syslog Device has no connection to a Director while it is quiet, so counting the files that are
/// open would admit Devices that cannot be served.
///
/// *Thread-safe:* threads that admit at the same moment can exceed it by one connection each.
public final class OpenFileBudget {
    private static final Logger LOG = System.getLogger(OpenFileBudget.class.getName());

    /// The open files that are set aside for what is opened after the start: logs, listeners, the store, and
    /// sockets that overlap during a move.
    private static final int LATER_FILES = 64;
    /// The open files that are set aside for each event loop: its sockets of UDP listeners, and its pipe for
    /// splicing.
    private static final int FILES_PER_EVENT_LOOP = 4;
    /// The open files that are set aside for each Director: for health checks, the control channel and the
    /// roster's tunnel.
    private static final int FILES_PER_DIRECTOR = 6;
    /// The divisor that gives the least share of the open files for traffic, a quarter. Traffic gets it in any
    /// case, because the files set aside for other uses are only estimates.
    private static final int TRAFFIC_SHARE_MIN = 4;

    /// The number of Devices that share upstream connections for which one spare file is reserved, in case one
    /// of them needs a connection of its own.
    private static final int DEVICES_PER_SPARE = 3;

    private final DataPlaneDependencies shared;
    private final LogThrottle warnings;
    private final int processFiles;
    private final AtomicLong taken = new AtomicLong();

    /// The number of connected Devices of listeners whose Devices share upstream connections. The field
    /// `unshared` counts the connections that some of those Devices have to themselves.
    private final AtomicLong sharing = new AtomicLong();

    private final AtomicLong unshared = new AtomicLong();
    private volatile DirectorCount directors = new DirectorCount(-1, 0);

    private record DirectorCount(long snapshotVersion, long count) {}

    /// Creates the budget from the files that the process has open now. It blocks while it counts them.
    public OpenFileBudget(DataPlaneDependencies shared, int eventLoops) {
        this.shared = shared;
        this.warnings = new LogThrottle(shared.ticker());
        this.processFiles = ProcessFiles.countOpen() + LATER_FILES + eventLoops * FILES_PER_EVENT_LOOP;
    }

    /// How many files one connection or session of `listener` needs.
    public int filesOf(ListenerContext listener) {
        return filesOf(listener.settings());
    }

    private int filesOf(ListenerSettings settings) {
        return switch (settings.protocol()) {
            case HttpListenerSettings _ -> 2;
            case TcpListenerSettings tcp when sharesConnections(tcp) -> 1;
            case TcpListenerSettings tcp ->
                tcp.syslog() != null && tcp.syslog().spread() ? 1 + directorsMax(settings) : 2;
            case UdpListenerSettings udp -> udp.sendsDatagrams() && udp.session() != SessionMode.NONE ? 1 : 0;
        };
    }

    private int directorsMax(ListenerSettings settings) {
        var snapshot = shared.snapshots().current();
        var policy = snapshot.listener(settings.name());
        int max = 1;
        for (var route : RoutingRule.servicesOf(policy == null ? settings.routes() : policy.routes())) {
            var cluster = snapshot.cluster(route.cluster());
            max = Math.max(max, cluster == null ? 0 : cluster.directors().size());
        }
        return max;
    }

    /// Whether the Devices of a listener with `protocol` share their connections to Directors. Such a Device
    /// needs a file for its Director only by exception, and then calls [#tryTakeOne].
    public static boolean sharesConnections(ListenerProtocol protocol) {
        var syslog = protocol instanceof TcpListenerSettings tcp ? tcp.syslog() : null;
        return syslog != null
                && syslog.letsDevicesShare()
                && !syslog.spread()
                && !protocol.sourceAddress().needsOwnConnection();
    }

    /// Reserves the open files for one connection of `listener`, and returns the action that releases them.
    Runnable takeFor(ListenerContext listener) {
        int files = filesOf(listener);
        int devices = sharesConnections(listener.settings().protocol()) ? 1 : 0;
        take(files);
        sharing.addAndGet(devices);
        return () -> {
            release(files);
            sharing.addAndGet(-devices);
        };
    }

    private long capacityFor(ListenerSettings listener) {
        return sharesConnections(listener.protocol())
                ? capacity() / (DEVICES_PER_SPARE + 1) * DEVICES_PER_SPARE
                : capacity();
    }

    public boolean tryTakeOne() {
        boolean free = hasOne();
        unshared.addAndGet(free ? 1 : 0);
        return free;
    }

    public boolean hasOne() {
        return unshared.get() < spares() || hasRoom(1);
    }

    public void releaseOne() {
        unshared.decrementAndGet();
    }

    private long spares() {
        return Math.ceilDiv(sharing.get(), DEVICES_PER_SPARE);
    }

    private long used() {
        return taken.get() + Math.max(unshared.get(), spares());
    }

    public boolean hasRoom(int files) {
        return files == 0 || used() + files <= capacity();
    }

    /// Whether at most a tenth of the open files for traffic is left.
    public boolean isNearlyFull() {
        return used() >= capacity() - capacity() / 10;
    }

    /// Returns for how many connections of `listener` there are files after `further` ones are admitted, or
    /// `Long.MAX_VALUE` if the last tenth of the files is then still untouched.
    long freeInLastTenth(ListenerContext listener, int further) {
        int files = Math.max(1, filesOf(listener));
        long capacity = capacity();
        long free = capacity - used() - (long) further * files;
        return free < capacity / 10 ? Math.max(0, free / files) : Long.MAX_VALUE;
    }

    /// Reserves `files` for a copy or a replay, but only if at most half of the budget is in use afterwards.
    /// Returns whether it did.
    public boolean tryTakeFromFirstHalf(int files) {
        boolean spare = files == 0 || used() + files <= capacity() / 2;
        take(spare ? files : 0);
        return spare;
    }

    public void take(int files) {
        taken.addAndGet(files);
    }

    public void release(int files) {
        taken.addAndGet(-files);
    }

    private long capacity() {
        long files = ProcessFiles.unreserved();
        long own = processFiles
                + FILES_PER_DIRECTOR * directorCount(shared.snapshots().current());
        return Math.max(files - own, files / TRAFFIC_SHARE_MIN);
    }

    private long directorCount(ConfigurationSnapshot snapshot) {
        var known = directors;
        if (known.snapshotVersion != snapshot.version()) {
            known = new DirectorCount(snapshot.version(), snapshot.directors().size());
            directors = known;
        }
        return known.count;
    }

    /// Logs that `listener` had no files for a connection or session, at most once a second.
    public void warnOfShortage(ListenerContext listener) {
        warnings.log(suppressed ->
                LOG.log(Level.WARNING, "listener {0}: {1}{2}", listener.name, ProcessFiles.shortage(), suppressed));
    }

    /// Logs a warning if the open files would run out before the `running` listeners reach their own limits.
    /// Default limits only get a remark, as they exceed the usual `ulimit -n`.
    ///
    /// @param written the same listeners as the operator wrote them, before their session limits were lowered
    public void warnIfExceededBy(Collection<ListenerContext> running, List<ListenerSettings> written) {
        var listeners = running.stream().map(ListenerContext::settings).toList();
        warningsOf(listeners, written).forEach(warning -> LOG.log(Level.WARNING, "{0}", warning));
        if (haveDefaultLimits(written) && filesNeededBy(listeners) > capacity()) {
            LOG.log(
                    Level.INFO,
                    "ulimit -n ({0}) leaves room for {1} connections at a time",
                    Long.toString(ProcessFiles.limit()),
                    Long.toString(listeners.stream()
                            .filter(each -> filesOf(each) > 0)
                            .mapToLong(each -> capacityFor(each) / filesOf(each))
                            .min()
                            .orElseThrow()));
        }
    }

    /// Returns the warning that the limits of `listeners` need more open files than `ulimit -n` leaves them.
    /// The list is empty if the files suffice, or if all limits in `written` are the defaults.
    public List<String> warningsOf(List<ListenerSettings> listeners, List<ListenerSettings> written) {
        long needed = filesNeededBy(listeners);
        return needed <= capacity() || haveDefaultLimits(written)
                ? List.of()
                : List.of("the limits of the listeners need " + needed + " open files, but ulimit -n ("
                        + ProcessFiles.limit() + ") leaves them " + capacity() + ", and further connections are"
                        + " refused; raise ulimit -n, or lower limits.connections and limits.sessions");
    }

    private long filesNeededBy(List<ListenerSettings> listeners) {
        return listeners.stream()
                .mapToLong(each -> (long) filesOf(each)
                        * each.limits().connections()
                        * capacity()
                        / Math.max(1, capacityFor(each)))
                .sum();
    }

    private static boolean haveDefaultLimits(List<ListenerSettings> listeners) {
        return listeners.stream().allMatch(each -> each.limits().connections() == ListenerLimits.CONNECTIONS_DEFAULT);
    }
}
