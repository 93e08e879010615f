package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.DurationAndSizeFormat;
import dev.usher.gateway.core.config.cluster.ClusterPolicies.BalancingPolicy;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// How a cluster's Directors share its traffic.
///
/// @param hashOn what `consistent_hash` tells clients apart by
/// @param hashLoadLimitPercent how much of its fair share of the exchanges in flight a Director may have before
///     `consistent_hash` passes it over; 0 for no limit
/// @param slowStart how long a Director that returns takes to reach its full weight; may be zero
/// @param prefersLocalZone whether each gateway uses only the Directors of its own zone while it can
/// @param localZoneMinPercent how much of that zone's weight must be available for this
/// @param panicThresholdPercent slow Directors serve too while less than this share of those that answer is well
public record BalancingSettings(
        BalancingPolicy policy,
        HashSource hashOn,
        int hashLoadLimitPercent,
        Duration slowStart,
        boolean prefersLocalZone,
        int localZoneMinPercent,
        int panicThresholdPercent,
        CircuitBreaker circuitBreaker) {

    public static final BalancingSettings DEFAULT = of(BalancingPolicy.LEAST_REQUESTS);

    /// What is hashed. An exchange without that token or header is hashed by its source address.
    ///
    /// @param header in lower case; empty unless the kind is [Kind#HEADER]
    public record HashSource(Kind kind, String header) {
        static final HashSource SOURCE = new HashSource(Kind.SOURCE, "");
        private static final Pattern HEADER = Pattern.compile("(?i)header: *([A-Za-z0-9_.-]{1,128})");

        public enum Kind {
            SOURCE,
            TOKEN,
            HEADER
        }

        private static HashSource parse(String text) {
            var header = HEADER.matcher(text);
            if (header.matches()) {
                return new HashSource(Kind.HEADER, header.group(1).toLowerCase(Locale.ROOT));
            }
            return switch (text.toLowerCase(Locale.ROOT)) {
                case "source" -> SOURCE;
                case "token" -> new HashSource(Kind.TOKEN, "");
                default -> throw new IllegalArgumentException("nothing to hash");
            };
        }

        /// As in the configuration file.
        @Override
        public String toString() {
            return kind == Kind.HEADER ? "header:" + header : ClusterPolicies.lowerCaseName(kind);
        }
    }

    /// When one service of a Director gets no more exchanges from a gateway.
    ///
    /// @param inFlightMax while it has so many; 0 for no limit
    /// @param failures for a while after it has failed so many in a row
    public record CircuitBreaker(int inFlightMax, int failures) {
        static final CircuitBreaker DEFAULT = new CircuitBreaker(0, 5);

        private static CircuitBreaker read(ConfigSection section) {
            var settings = new CircuitBreaker(
                    section.integer("max_in_flight", DEFAULT.inFlightMax, 0, 1_000_000),
                    section.integer("failures", DEFAULT.failures, 1, 1_000));
            section.rejectUnknownKeys();
            return settings;
        }
    }

    /// The defaults with `policy`.
    public static BalancingSettings of(BalancingPolicy policy) {
        return new BalancingSettings(
                policy, HashSource.SOURCE, 150, Duration.ZERO, false, 50, 50, CircuitBreaker.DEFAULT);
    }

    /// Leaves the other keys of the section to the caller.
    static BalancingSettings read(ConfigSection section) {
        var policy = section.choice("policy", DEFAULT.policy);
        var hashOn = section.value("hash_on", "source, token or header:NAME", HashSource::parse, DEFAULT.hashOn);
        int loadLimit = section.integer("hash_load_limit", DEFAULT.hashLoadLimitPercent, 0, 1_000);
        if (loadLimit > 0 && loadLimit < 100) {
            section.addMistake("hash_load_limit", loadLimit + " (expected: 100..1000, or 0 for no limit)");
        }
        if (policy != BalancingPolicy.CONSISTENT_HASH && !hashOn.equals(DEFAULT.hashOn)) {
            section.addWarning("hash_on", "has no effect without policy: consistent_hash");
        }
        return new BalancingSettings(
                policy,
                hashOn,
                loadLimit,
                section.duration("slow_start", DEFAULT.slowStart, Duration.ZERO, Duration.ofHours(1)),
                section.bool("prefer_local_zone", DEFAULT.prefersLocalZone),
                section.integer("local_zone_min_percent", DEFAULT.localZoneMinPercent, 1, 100),
                section.integer("panic_threshold", DEFAULT.panicThresholdPercent, 0, 100),
                Objects.requireNonNullElse(
                        section.section("circuit_breaker", CircuitBreaker::read).orNull(), CircuitBreaker.DEFAULT));
    }

    /// The policy, and what differs from the defaults: so older gateways that share the store can read it.
    Map<String, Object> values() {
        var values = allValues();
        var defaults = DEFAULT.allValues();
        defaults.remove("policy");
        values.entrySet().removeAll(defaults.entrySet());
        return values;
    }

    private Map<String, Object> allValues() {
        var values = new LinkedHashMap<String, Object>();
        values.put("policy", ClusterPolicies.lowerCaseName(policy));
        values.put("hash_on", hashOn.toString());
        values.put("hash_load_limit", hashLoadLimitPercent);
        values.put("slow_start", DurationAndSizeFormat.format(slowStart));
        values.put("prefer_local_zone", prefersLocalZone);
        values.put("local_zone_min_percent", localZoneMinPercent);
        values.put("panic_threshold", panicThresholdPercent);
        values.put(
                "circuit_breaker",
                new TreeMap<>(
                        Map.of("max_in_flight", circuitBreaker.inFlightMax, "failures", circuitBreaker.failures)));
        return values;
    }
}
