package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Keys;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.Values;
import dev.usher.gateway.core.config.shared.IpRangeListReader;
import dev.usher.gateway.core.config.shared.SourceFileReader;
import dev.usher.gateway.core.model.RevokedToken;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.net.IpRange;
import dev.usher.gateway.core.net.SourceFile;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Which source addresses and access tokens may use a cluster.
///
/// @param deny the sources that are refused, whatever `restriction` and `tokens` say
public record ClusterAccessSettings(
        Restriction restriction,
        List<IpRange> deny,
        @Nullable SourceFile denyFile,
        Tokens tokens) {

    private static final String KEPT_IN_CHANGES =
            " A request to the API that lacks this key keeps its value, unless it gives the list its first entries.";

    /// Restricts a cluster to some source addresses.
    ///
    /// @param sources the allowed addresses; with `enabled`, and neither these nor a file, every address is
    ///     rejected
    public record Restriction(
            boolean enabled,
            List<IpRange> sources,
            @Nullable SourceFile sourcesFile) {

        private static final Key<Boolean> ENABLED = Keys.bool("enabled")
                .defaultNote("true if there are sources")
                .doc("Whether the allow-list is in force. If it is, and `sources` is empty, all clients are refused."
                        + KEPT_IN_CHANGES);

        private static final Key<List<IpRange>> SOURCES =
                IpRangeListReader.key("sources").removable().doc("Allowed IP addresses, ranges, CIDR blocks.");

        private static final Key<SourceFile> FILE = SourceFileReader.key("sources_file", false)
                .doc("A file with up to 200,000 further allowed sources. It is read again when it changes.");

        /// The keys of the allow-list in the API, which cannot name a file.
        public static final Section<Restriction> KEYS = Section.of(Restriction.class, ENABLED, SOURCES)
                .derive("enabled", Restriction::isInForce)
                .fixed("sourcesFile", null);

        private static final Section<Restriction> FILE_KEYS =
                KEYS.with(FILE).derive("sourcesFile", values -> values.find(FILE));

        public Restriction {
            sources = List.copyOf(sources);
        }

        public Restriction(boolean enabled, List<IpRange> sources) {
            this(enabled, sources, null);
        }

        public boolean admitsNobody() {
            return enabled && sources.isEmpty() && sourcesFile == null;
        }

        private static boolean isInForce(Values values) {
            var base = values.base(Restriction.class);
            boolean hasEntries = ListSwitch.hasItems(values, SOURCES) || values.find(FILE) != null;
            return ListSwitch.read(values, ENABLED, hasEntries && (base == null || base.sources.isEmpty()));
        }
    }

    /// The cluster's access tokens.
    ///
    /// @param enabled whether requests need a token
    /// @param revoked the tokens that the store has revoked; they are not in `list`
    public record Tokens(
            boolean enabled,
            List<AccessTokenSettings> list,
            List<IssuerSettings> issuers,
            Map<TokenDigest, RevokedToken> revoked) {

        private static final Key<Boolean> ENABLED = Keys.bool("enabled")
                .defaultNote("true if there are tokens or issuers")
                .doc("Whether clients need an access token. A listener's `token` can override this." + KEPT_IN_CHANGES);

        private static final Key<List<AccessTokenSettings>> LIST = Keys.list("list", AccessTokenSettings.KEYS)
                .doc("The tokens that the cluster accepts. `usher token new` generates a token with its entry.");

        private static final Section<Tokens> KEYS = Section.of(Tokens.class, ENABLED, LIST, IssuerSettings.IN_FILE)
                .derive("enabled", Tokens::isInForce)
                .fixed("revoked", Map.of());

        public Tokens {
            list = List.copyOf(list);
            issuers = List.copyOf(issuers);
            revoked = Map.copyOf(revoked);
        }

        public Tokens(boolean enabled, List<AccessTokenSettings> list) {
            this(enabled, list, List.of(), Map.of());
        }

        /// Whether it has neither a token nor an issuer.
        public boolean isEmpty() {
            return list.isEmpty() && issuers.isEmpty();
        }

        private static boolean isInForce(Values values) {
            var base = values.base(Tokens.class);
            boolean hasEntries = ListSwitch.hasItems(values, LIST)
                    || ListSwitch.hasItems(values, IssuerSettings.IN_FILE)
                    || ListSwitch.hasItems(values, IssuerSettings.IN_API);
            return ListSwitch.read(values, ENABLED, hasEntries && (base == null || base.isEmpty()));
        }
    }

    static final Section<ClusterAccessSettings> KEYS = keys(Restriction.FILE_KEYS, Tokens.KEYS);

    /// The keys of `access` in the API. They lack the list of tokens, which has operations of its own, and the
    /// files of sources.
    static final Section<ClusterAccessSettings> API_KEYS = keys(
                    Restriction.KEYS, Tokens.KEYS.without("list").with(IssuerSettings.IN_API))
            .without("deny_file")
            .fixed("denyFile", null);

    /// The keys of the allow-list and the deny list alone, to be read as changes to existing settings.
    public static final Section<ClusterAccessSettings> SOURCE_KEYS = API_KEYS.without("tokens");

    public static final ClusterAccessSettings OPEN = KEYS.defaults();

    public ClusterAccessSettings {
        deny = List.copyOf(deny);
    }

    /// Creates access settings without a file of denied sources.
    public ClusterAccessSettings(Restriction restriction, List<IpRange> deny, Tokens tokens) {
        this(restriction, deny, null, tokens);
    }

    /// Creates access settings without a deny list.
    public ClusterAccessSettings(Restriction restriction, Tokens tokens) {
        this(restriction, List.of(), tokens);
    }

    public ClusterAccessSettings withRestriction(Restriction value) {
        return new ClusterAccessSettings(value, deny, denyFile, tokens);
    }

    /// Returns a copy whose files of allowed and denied sources have the content that `reader` gives now.
    public ClusterAccessSettings withFiles(SourceFileReader reader) {
        var allowed = restriction.sourcesFile == null ? null : reader.read(restriction.sourcesFile.path(), false);
        var denied = denyFile == null ? null : reader.read(denyFile.path(), true);
        return new ClusterAccessSettings(
                new Restriction(restriction.enabled, restriction.sources, allowed), deny, denied, tokens);
    }

    /// Returns a copy with another list of tokens, and other revoked tokens. The address lists and the issuers
    /// stay.
    public ClusterAccessSettings withTokens(List<AccessTokenSettings> list, Map<TokenDigest, RevokedToken> revoked) {
        return new ClusterAccessSettings(
                restriction, deny, denyFile, new Tokens(tokens.enabled, list, tokens.issuers, revoked));
    }

    public ClusterAccessSettings withIssuers(List<IssuerSettings> issuers) {
        return new ClusterAccessSettings(
                restriction, deny, denyFile, new Tokens(tokens.enabled, tokens.list, issuers, tokens.revoked));
    }

    private static Section<ClusterAccessSettings> keys(Section<Restriction> restriction, Section<Tokens> tokens) {
        return Section.of(
                ClusterAccessSettings.class,
                Keys.section("restriction", restriction)
                        .merged()
                        .doc("The allow-list, which admits clients by their source address."),
                IpRangeListReader.key("deny")
                        .removable()
                        .doc("IP addresses, ranges and CIDR blocks that are refused, whatever the allow-list and"
                                + " the tokens say."),
                SourceFileReader.key("deny_file", true)
                        .doc("A file with up to 200,000 further denied sources. It is read again when it changes."),
                Keys.section("tokens", tokens).merged().doc("The access tokens of the cluster."));
    }
}
