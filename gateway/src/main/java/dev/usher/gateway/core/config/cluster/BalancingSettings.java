package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.configreader.ConfigMistakeWording;
import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Values;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// How a cluster's Directors share its traffic.
public record BalancingSettings(
        BalancingPolicy policy,
        HashSource hashOn,
        int hashLoadLimitPercent,
        Duration drainLinger,
        Duration slowStart,
        boolean prefersLocalZone,
        int localZoneMinPercent,
        int panicThresholdPercent,
        boolean fairShare,
        CircuitBreaker circuitBreaker,
        RebalanceSettings rebalance) {

    public static final Section<BalancingSettings> KEYS = Section.of(
                    BalancingSettings.class,
                    Keys.choice("policy", BalancingPolicy.LEAST_REQUESTS)
                            .doc("least_requests (of two random Directors the one with fewer requests in flight for its"
                                    + " weight), weighted (in turn, by weight), round_robin (in turn; weights other than 0"
                                    + " count the same) or consistent_hash."),
                    Keys.value(
                                    "hash_on",
                                    "source, token, header:NAME, trace_id, resource or resource:NAME[,NAME]",
                                    HashSource::parse)
                            .orElse(HashSource.SOURCE)
                            .doc("What `consistent_hash` hashes. If a request lacks that token or header, its source"
                                    + " address is used. With `trace_id`, OTLP trace exports are"
                                    + " [split by trace](../traffic/tail-sampling.md). With `resource`, OTLP exports of logs,"
                                    + " metrics and traces are split by up to 64 named attributes of their resources, or by"
                                    + " all of them. With either, all other traffic is balanced by `least_requests`."),
                    Keys.integer("hash_load_limit", 0, 0, 1_000)
                            .in("hashLoadLimitPercent")
                            .doc("For consistent_hash: a Director with this percentage of its fair share of the"
                                    + " exchanges in flight, and at least 8, is passed over. 100..1000, or 0 for"
                                    + " never, which keeps each key at one Director."),
                    Keys.duration("drain_linger", "35s", "0s", "1h")
                            .doc(
                                    "With `hash_on: trace_id` or `resource`, a drain lasts until the Director has had its last part for this"
                                            + " long, but not beyond its deadline. It should exceed the time for which a Director holds data, such as a sampler's `decision_wait`."),
                    Keys.duration("slow_start", "0s", "0s", "1h")
                            .doc("The weight of a Director that returns or joins rises from a tenth to all of it in"
                                    + " this time."),
                    Keys.bool("prefer_local_zone", false)
                            .in("prefersLocalZone")
                            .doc("Each gateway uses only the Directors of its own gateway.zone, while enough of"
                                    + " them are available."),
                    Keys.integer("local_zone_min_percent", 50, 1, 100)
                            .doc("With `prefer_local_zone`, the percentage of the zone's weight that must be available."
                                    + " With less, the gateway uses the Directors of all zones."),
                    Keys.integer("panic_threshold", 50, 0, 100)
                            .in("panicThresholdPercent")
                            .doc("Slow Directors get traffic too while less than this percentage of those that"
                                    + " answer is well; with 0 only while none is well."),
                    // 0.7.0 stores only true, which turns on its own rule. With the tag, only false is stored.
                    Keys.bool("fair_share", true)
                            .tagged(Since.level(Since.THIS_RELEASE))
                            .doc("While the Directors are full, the tenants that send the most bytes are told to wait,"
                                    + " and the refused requests of light tenants are offered again. See"
                                    + " [Fair shares](../traffic/rate-limits.md#fair-shares)."),
                    Keys.section("circuit_breaker", CircuitBreaker.KEYS)
                            .orElse(CircuitBreaker.KEYS.defaults())
                            .doc("When a gateway stops sending new exchanges to one service of a Director."),
                    Keys.section("rebalance", RebalanceSettings.KEYS)
                            .orElse(RebalanceSettings.DEFAULT)
                            .doc("How WebSockets, gRPC streams and server-sent events move to a Director that"
                                    + " returns or joins."))
            .check(BalancingSettings::check);

    public static final BalancingSettings DEFAULT = KEYS.defaults();

    /// The setting `hash_on`: the part of an exchange that is hashed to choose a Director. An exchange that
    /// lacks the token or header to be hashed is hashed by its source address.
    ///
    /// @param header the name of the hashed header, in lower case; empty unless the kind is [Kind#HEADER]
    /// @param attributes the names of the hashed attributes of an OTLP resource; empty if all attributes are
    ///     hashed, or if the kind is not [Kind#RESOURCE]
    public record HashSource(Kind kind, String header, List<String> attributes) {
        private static final int ATTRIBUTES_MAX = 64;
        private static final Pattern RESOURCE = Pattern.compile("(?i)resource:(.*)");
        private static final Pattern ATTRIBUTE = Pattern.compile("[^\\p{Z}\\p{C},=]{1,255}");

        static final HashSource SOURCE = new HashSource(Kind.SOURCE, "", List.of());
        private static final Pattern HEADER = Pattern.compile("(?i)header: *([A-Za-z0-9_.-]{1,128})");

        public enum Kind {
            SOURCE,
            TOKEN,
            HEADER,
            TRACE_ID,
            RESOURCE
        }

        public HashSource {
            attributes = List.copyOf(attributes);
        }

        private static HashSource parse(String text) {
            var header = HEADER.matcher(text);
            if (header.matches()) {
                return new HashSource(Kind.HEADER, header.group(1).toLowerCase(Locale.ROOT), List.of());
            }
            var resource = RESOURCE.matcher(text);
            if (resource.matches()) {
                return new HashSource(Kind.RESOURCE, "", parseAttributes(resource.group(1)));
            }
            return switch (text.toLowerCase(Locale.ROOT)) {
                case "source" -> SOURCE;
                case "token" -> new HashSource(Kind.TOKEN, "", List.of());
                case "trace_id", "trace-id", "traceid" -> new HashSource(Kind.TRACE_ID, "", List.of());
                case "resource" -> new HashSource(Kind.RESOURCE, "", List.of());
                default -> throw new IllegalArgumentException("nothing to hash");
            };
        }

        /// Parses a comma-separated list of attribute names, which are case-sensitive, and drops
        /// repeated ones. Throws if a name is invalid or there are too many.
        private static List<String> parseAttributes(String list) {
            var names =
                    Stream.of(list.split(",", -1)).map(String::strip).distinct().toList();
            if (names.size() > ATTRIBUTES_MAX || !names.stream().allMatch(ATTRIBUTE.asMatchPredicate())) {
                throw new IllegalArgumentException("no list of attributes");
            }
            return names;
        }

        /// Returns the value of `hash_on` as it is written in the configuration file.
        @Override
        public String toString() {
            if (!attributes.isEmpty()) {
                return "resource:" + String.join(",", attributes);
            }
            return kind == Kind.HEADER ? "header:" + header : ConfigMistakeWording.lowerCaseName(kind);
        }
    }

    /// The limits at which a gateway stops sending new exchanges to one service of a Director.
    ///
    /// @param inFlightMax the most exchanges that the service may have in flight; 0 for no limit
    /// @param failures the number of failures in a row after which the service is ejected for a while
    public record CircuitBreaker(int inFlightMax, int failures) {

        static final Section<CircuitBreaker> KEYS = Section.of(
                CircuitBreaker.class,
                Keys.integer("max_in_flight", 0, 0, 1_000_000)
                        .in("inFlightMax")
                        .doc("A service gets nothing new while it has this many requests, streams or unframed TCP"
                                + " connections in flight. If all Directors are at the limit, the answer is 503. `0` means"
                                + " no limit."),
                Keys.integer("failures", 5, 1, 1_000)
                        .doc("A service is ejected after this many failures in a row, for 1 second at first, and for"
                                + " up to 30 seconds if it happens again."));
    }

    /// Whether OTLP trace exports are split by trace id.
    public boolean splitsTraces() {
        return hashOn.kind() == HashSource.Kind.TRACE_ID;
    }

    /// Whether OTLP exports of logs, metrics and traces are split by resource.
    public boolean splitsResources() {
        return hashOn.kind() == HashSource.Kind.RESOURCE;
    }

    public boolean splitsExports() {
        return splitsTraces() || splitsResources();
    }

    /// Returns the policy that chooses a Director for traffic that is not split: `least_requests` if the
    /// cluster splits OTLP exports, and otherwise the configured policy.
    public BalancingPolicy policyOfExchanges() {
        return splitsExports() ? BalancingPolicy.LEAST_REQUESTS : policy;
    }

    private void check(Values values) {
        if (hashLoadLimitPercent > 0 && hashLoadLimitPercent < 100) {
            values.mistake("hash_load_limit", hashLoadLimitPercent + " (expected: 100..1000, or 0 for no limit)");
        }
        if (policy != BalancingPolicy.CONSISTENT_HASH && splitsExports()) {
            values.mistake("hash_on", hashOn + " (expected: together with policy: consistent_hash)");
        }
    }

    boolean hasUnusedHash() {
        return policy != BalancingPolicy.CONSISTENT_HASH && !hashOn.equals(HashSource.SOURCE);
    }
}
