package dev.usher.gateway.core.verdict;

import dev.usher.gateway.core.exchange.GrpcStatus;
import dev.usher.gateway.core.exchange.RejectionCause;
import dev.usher.gateway.core.exchange.RoutedExchange;
import dev.usher.gateway.core.exchange.StageResult;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.net.IpAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// One reason for which traffic of a listener was not delivered. *Immutable.*
///
/// @param lost true if the traffic was lost; false if it was refused, or delivered without being split
/// @param code the code of a [RejectionCause], or one of the constants of this class
/// @param cluster the cluster at which the trouble occurred; null if that is not known
/// @param ofSenders the cluster whose senders were affected, which differs from `cluster` while a fallback
///     stands in
public record Trouble(
        boolean lost,
        String code,
        TrafficUnit unit,
        @Nullable ClusterName cluster,
        @Nullable ClusterName ofSenders) {
    public static final String RECEIVE_BUFFER = "receive_buffer";
    public static final String POSSIBLY_LOST = "possibly_lost";
    public static final String GIVEN_UP = "given_up";
    public static final String TRUNCATED = "truncated";
    public static final String COPY_DROPPED = "copy_dropped";
    public static final String ABANDONED = "abandoned";
    public static final String SPANS_REJECTED = "spans_rejected";
    public static final String RECORDS_REJECTED = "records_rejected";
    public static final String NOT_SPLIT = "not_split";

    /// The code for compressed or chunked GELF datagrams that are relayed by TCP or OTLP as if they were text.
    public static final String BINARY_GELF = "binary_gelf";

    /// The code for a channel of Splunk's HTTP Event Collector that has moved to another Director, which may
    /// confirm acknowledgements that the previous one has issued.
    public static final String CHANNEL_MOVED = "channel_moved";

    /// The code for a sender that does not speak TLS at all. Its public code is `tls_handshake_failed`.
    public static final String NOT_TLS = "not_tls";

    /// The code for a TLS handshake that the gateway's timeout has ended. Its public code is
    /// `tls_handshake_failed`.
    public static final String SLOW_HANDSHAKE = "slow_handshake";

    /// The code for an HTTP connection that timed out before any request began. Its public code is
    /// `idle_timeout`.
    public static final String NO_REQUEST = "no_request";

    /// The code for traffic that was turned away while the gateway was short of memory. Its public code is
    /// `overloaded`.
    static final String NO_MEMORY = "no_memory";

    /// The code for a request that was abandoned while the sender was still sending and the Director was
    /// reading. Its public code is [#ABANDONED].
    public static final String UPLOAD_CUT = "upload_cut";

    /// The code for a message that was cut because its rest never came. Its public code is [#TRUNCATED].
    public static final String MESSAGE_CUT = "message_cut";

    /// The code for the next message of a Device that has written on after a half-close. Its public code is
    /// [#POSSIBLY_LOST].
    public static final String CLOSE_IGNORED = "close_ignored";

    /// The code for messages that a spool could not write or read. Its public code is [#GIVEN_UP].
    public static final String DISK_FAILED = "disk_failed";

    /// The prefix of the codes for a Director's response. The status follows, as a number or by its name in
    /// gRPC.
    public static final String STATUS = "status_";

    /// The prefix of the codes for messages that are being set aside. The code of the trouble that their export
    /// has met follows.
    public static final String ASIDE = "aside_";

    /// The prefix of the codes for a request that a deadline has ended before its answer. The code of the cause
    /// follows.
    public static final String OVERDUE = "overdue_";

    /// The code for messages that an operator has deleted from the spool.
    public static final String DISCARDED = "discarded";

    /// The code for messages that were set aside, and then deleted from the spool to make room, without a last
    /// try.
    public static final String EVICTED = "evicted";

    /// The codes of the HTTP and gRPC statuses with which collectors say that they have no room.
    private static final Set<String> NO_ROOM_CODES =
            Set.of(STATUS + 429, STATUS + 503, STATUS + GrpcStatus.UNAVAILABLE, STATUS + GrpcStatus.RESOURCE_EXHAUSTED);

    /// The one tenant to which all requests belonged that had a trouble at Directors.
    ///
    /// @param othersServed whether the cluster has delivered requests of other tenants meanwhile
    public record SoleTenant(String name, boolean othersServed) {
        /// Merges this value with a `later` one about the same tenant. Returns null if `later` is null
        /// or about another tenant.
        private @Nullable SoleTenant plus(@Nullable SoleTenant later) {
            return later == null || !later.name.equals(name)
                    ? null
                    : new SoleTenant(name, othersServed || later.othersServed);
        }
    }

    /// How often a trouble occurred, and whom it affected.
    ///
    /// @param known how many of the occurrences concerned senders that were served or admitted, or have shown a
    ///     token
    /// @param sender one affected sender, if possible a known one
    /// @param director the last Director that was at fault, or an earlier one if `quote` is from that one
    /// @param senders the senders that were affected most, with amounts that are too low if there were many
    /// @param quote the words of a Director's answer
    /// @param clusterFull whether a service of the cluster was full as a whole when the trouble last occurred.
    ///     It is set only for answers that say there is no room, and for unanswered requests of a single
    ///     tenant.
    /// @param missingService a service that the cluster lacked when the trouble last occurred; else null
    /// @param soleTenant the only affected tenant; null if the trouble met several tenants or senders without a
    ///     token, or arose neither at a Director nor at the bulkhead
    public record Occurrences(
            long all,
            long known,
            @Nullable IpAddress sender,
            @Nullable DirectorName director,
            Map<IpAddress, Long> senders,
            @Nullable String quote,
            boolean clusterFull,
            @Nullable ServiceName missingService,
            @Nullable SoleTenant soleTenant) {
        public static final Occurrences NONE = new Occurrences(0, 0, null);

        private static final int SENDERS_MAX = 32;

        public Occurrences {
            senders = senders.size() <= SENDERS_MAX
                    ? Map.copyOf(senders)
                    : senders.entrySet().stream()
                            .sorted(Map.Entry.<IpAddress, Long>comparingByValue()
                                    .reversed())
                            .limit(SENDERS_MAX)
                            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
        }

        public Occurrences(
                long all,
                long known,
                @Nullable IpAddress sender,
                @Nullable DirectorName director,
                Map<IpAddress, Long> senders,
                @Nullable String quote) {
            this(all, known, sender, director, senders, quote, false, null, null);
        }

        public Occurrences(long all, long known, @Nullable IpAddress sender) {
            this(all, known, sender, null, sender == null ? Map.of() : Map.of(sender, all), null);
        }

        public Occurrences plus(Occurrences later) {
            boolean keeps = later.sender == null || known > 0 && later.known == 0;
            // A quote stays with the Director that said it.
            var blamed = later.director == null || later.quote == null && quote != null ? this : later;
            var both = new HashMap<>(senders);
            later.senders.forEach((address, count) -> both.merge(address, count, Long::sum));
            return new Occurrences(
                    all + later.all,
                    known + later.known,
                    keeps ? sender : later.sender,
                    blamed.director,
                    both,
                    blamed.quote,
                    later.all > 0 ? later.clusterFull : clusterFull,
                    later.all > 0 ? later.missingService : missingService,
                    soleTenantWith(later));
        }

        private @Nullable SoleTenant soleTenantWith(Occurrences later) {
            if (all == 0 || later.all == 0) {
                return all == 0 ? later.soleTenant : soleTenant;
            }
            return soleTenant == null ? null : soleTenant.plus(later.soleTenant);
        }

        /// Returns the tenant that alone met the trouble while other tenants were served, or null if there is
        /// none.
        @Nullable
        String singledOutTenant() {
            return soleTenant != null && soleTenant.othersServed ? soleTenant.name : null;
        }

        public Occurrences inFullCluster() {
            return new Occurrences(all, known, sender, director, senders, quote, true, missingService, soleTenant);
        }

        public Occurrences whileMissing(@Nullable ServiceName service) {
            return new Occurrences(all, known, sender, director, senders, quote, clusterFull, service, soleTenant);
        }
    }

    public Trouble(boolean lost, String code, TrafficUnit unit, @Nullable ClusterName cluster) {
        this(lost, code, unit, cluster, cluster);
    }

    public static Trouble of(boolean lost, String code, TrafficUnit unit, @Nullable RoutedExchange routed) {
        return routed == null
                ? new Trouble(lost, code, unit, null)
                : new Trouble(
                        lost,
                        code,
                        unit,
                        routed.cluster().name(),
                        routed.accessCluster().name());
    }

    /// Returns the trouble of a sender that an access stage has refused. A disabled or missing cluster is named
    /// in it, although the sender has got no route to that cluster.
    public static Trouble ofRejected(boolean lost, String code, TrafficUnit unit, StageResult.Rejected<?> rejected) {
        return rejected.routed() == null
                ? new Trouble(lost, code, unit, rejected.unavailable())
                : of(lost, code, unit, rejected.routed());
    }

    public boolean isAnswerOfFullDirector() {
        return NO_ROOM_CODES.contains(code);
    }

    /// Whether a Director broke off a request, or did not answer it in time.
    public boolean isUnanswered() {
        return code.equals(RejectionCause.DIRECTOR_RESET.code()) || code.equals(RejectionCause.DIRECTOR_TIMEOUT.code());
    }

    /// Whether a listener's bulkhead has refused a request or connection. The listener's plain limit refuses them
    /// before they have a cluster.
    public boolean isRefusalByBulkhead() {
        return code.equals(RejectionCause.CONNECTION_LIMIT.code()) && cluster != null && unit != TrafficUnit.MESSAGES;
    }

    /// Whether the traffic was delivered whole, so that the trouble is neither a loss nor a refusal.
    boolean isDelivered() {
        return code.equals(NOT_SPLIT);
    }

    /// Whether Directors have rejected some records of OTLP exports that were answered with success.
    boolean rejectsRecords() {
        return code.equals(SPANS_REJECTED) || code.equals(RECORDS_REJECTED);
    }

    boolean setsAside() {
        return code.startsWith(ASIDE);
    }

    public Trouble whileShortOfMemory() {
        return code.equals(RejectionCause.OVERLOADED.code())
                ? new Trouble(lost, NO_MEMORY, unit, cluster, ofSenders)
                : this;
    }

    /// Returns the code under which senders, logs and metrics know this trouble. Several internal codes share
    /// one public code.
    public String publicCode() {
        return switch (code) {
            case NO_MEMORY -> RejectionCause.OVERLOADED.code();
            case UPLOAD_CUT -> ABANDONED;
            case MESSAGE_CUT -> TRUNCATED;
            case CLOSE_IGNORED -> POSSIBLY_LOST;
            case DISK_FAILED -> GIVEN_UP;
            case NO_REQUEST -> RejectionCause.IDLE_TIMEOUT.code();
            case NOT_TLS, SLOW_HANDSHAKE -> RejectionCause.TLS_HANDSHAKE_FAILED.code();
            default -> code.startsWith(OVERDUE) ? code.substring(OVERDUE.length()) : code;
        };
    }

    public Trouble at(@Nullable ClusterName other) {
        return new Trouble(lost, code, unit, other);
    }
}
