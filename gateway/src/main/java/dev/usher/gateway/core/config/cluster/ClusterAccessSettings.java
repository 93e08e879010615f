package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.gateway.core.config.shared.ConfigUniquenessChecker;
import dev.usher.gateway.core.config.shared.IpRangeListReader;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.net.IpRange;
import java.util.List;
import java.util.Map;

/// Which source addresses and access tokens may use a cluster.
public record ClusterAccessSettings(Restriction restriction, Tokens tokens) {

    /// Restricts a cluster to some source addresses.
    ///
    /// @param sources the allowed ones; none of them with `enabled` rejects every address
    public record Restriction(boolean enabled, List<IpRange> sources) {

        public Restriction {
            sources = List.copyOf(sources);
        }

        static Restriction read(ConfigSection section) {
            var enabled = section.bool("enabled", false);
            var sources = IpRangeListReader.read(section, "sources");
            section.rejectUnknownKeys();
            if (enabled && section.count("sources") == 0) {
                section.addWarning("enabled", "true without sources: all clients are rejected");
            }
            if (!enabled && section.count("sources") > 0) {
                section.addWarning("sources", "have no effect, as enabled is false: all clients are allowed");
            }
            return new Restriction(enabled, sources);
        }
    }

    /// The cluster's access tokens.
    ///
    /// @param enabled whether requests need one
    /// @param revoked the names of tokens that the store has revoked; they are not in `list`
    public record Tokens(boolean enabled, List<AccessTokenSettings> list, Map<TokenDigest, TokenName> revoked) {

        public Tokens {
            list = List.copyOf(list);
            revoked = Map.copyOf(revoked);
        }

        public Tokens(boolean enabled, List<AccessTokenSettings> list) {
            this(enabled, list, Map.of());
        }

        static Tokens read(ConfigSection section, ConfigUniquenessChecker registry) {
            var scope = section.path();
            var enabled = section.bool("enabled", false);
            var list = section.list("list", token -> AccessTokenSettings.read(token, scope, registry));
            section.rejectUnknownKeys();
            if (enabled && section.count("list") == 0) {
                section.addWarning("enabled", "true without a list: every request is rejected");
            }
            return new Tokens(enabled, list);
        }
    }

    public static final ClusterAccessSettings OPEN =
            new ClusterAccessSettings(new Restriction(false, List.of()), new Tokens(false, List.of()));

    /// The same restriction with other tokens.
    public ClusterAccessSettings withTokens(List<AccessTokenSettings> list, Map<TokenDigest, TokenName> revoked) {
        return new ClusterAccessSettings(restriction, new Tokens(tokens.enabled, list, revoked));
    }

    static ClusterAccessSettings read(ConfigSection section, ConfigUniquenessChecker registry) {
        var restriction = section.section("restriction", Restriction::read);
        var tokens = section.section("tokens", child -> Tokens.read(child, registry));
        section.rejectUnknownKeys();
        return new ClusterAccessSettings(restriction.get(), tokens.get());
    }
}
