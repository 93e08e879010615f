package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Keys;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The query arguments that a service sets in place of the sender's. *Immutable.*
public record ServiceQuery(List<Argument> arguments) {

    public static final ServiceQuery NONE = new ServiceQuery(List.of());

    /// How many arguments a sender's query may have where a service sets some. Go's library ignores a whole query
    /// of more than 10,000 arguments, and so would ignore those of the service too.
    public static final int SENDER_ARGUMENTS_MAX = 1000;

    private static final int COUNT_MAX = 16;
    private static final String EXPECTED = "NAME=VALUE, such as \"extra_label=team={tenant}\": one argument in each"
            + " item, with at most one {ATTRIBUTE}, and without &, $ or percent-encoding";

    static final Key<ServiceQuery> KEY = Keys.values("query", EXPECTED, Argument::parse)
            .check((arguments, values) -> {
                if (arguments.size() > COUNT_MAX) {
                    values.mistake("query", arguments.size() + " arguments (expected: at most " + COUNT_MAX + ")");
                }
            })
            .map(ServiceQuery::new, held -> held.isEmpty() ? null : held.arguments)
            .tagged(Since.level(Since.THIS_RELEASE))
            .doc("[Query arguments](../traffic/identity.md#set-a-query-argument) that replace the sender's. In a value,"
                    + " `{tenant}` stands for that attribute of the sender. Such a service refuses gRPC calls.");

    /// One argument, whose value is `before`, the value of `attribute` and `after`.
    ///
    /// @param attribute the name of the sender's attribute; null for a fixed value
    public record Argument(
            String name, String before, @Nullable String attribute, String after) {

        private static final Pattern SYNTAX = Pattern.compile("(\\w[\\w.-]{0,63}(?:\\[])?)=([ -~&&[^&$]]{1,1024})");
        private static final Pattern PLACEHOLDER = Pattern.compile("\\{(" + NameSyntax.REGEX + ")}");
        private static final Pattern ENCODED = Pattern.compile("%\\p{XDigit}{2}");

        /// Other braces must enclose a selector or a JSON object. A misspelled placeholder would otherwise be
        /// one fixed value for all tenants.
        private static final Pattern TEXT = Pattern.compile("[^{}]*(\\{(?=[^{}]*[=:])[^{}\"']*[\"'][^{}]*})?");

        static Argument parse(String text) {
            var whole = SYNTAX.matcher(text);
            if (!whole.matches() || ENCODED.matcher(text).find()) {
                throw new IllegalArgumentException("not one argument");
            }
            var value = whole.group(2);
            var placeholder = PLACEHOLDER.matcher(value);
            var argument = placeholder.find()
                    ? new Argument(
                            whole.group(1),
                            value.substring(0, placeholder.start()),
                            placeholder.group(1),
                            value.substring(placeholder.end()))
                    : new Argument(whole.group(1), value, null, "");
            if (!TEXT.matcher(argument.before + argument.after).matches()) {
                throw new IllegalArgumentException("stray braces");
            }
            return argument;
        }

        /// Returns the argument as the configuration spells it.
        @Override
        public String toString() {
            return name + "=" + before + (attribute == null ? "" : "{" + attribute + "}") + after;
        }
    }

    public ServiceQuery {
        arguments = List.copyOf(arguments);
    }

    public boolean isEmpty() {
        return arguments.isEmpty();
    }

    /// Returns the names of the attributes that the arguments need.
    public List<String> attributes() {
        return arguments.stream()
                .map(Argument::attribute)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    /// Returns the name of a needed attribute for which `attributes` has no plain value, or null if there is none.
    /// A quote or a comma could end the value early within a selector or a list. Allocates nothing.
    public @Nullable String missingAttribute(Map<String, String> attributes) {
        for (int i = 0; i < arguments.size(); i++) {
            var name = arguments.get(i).attribute;
            if (name != null && !PathPrefix.isPlainSegment(attributes.getOrDefault(name, ""))) {
                return name;
            }
        }
        return null;
    }

    /// Returns the arguments as they stand in a URL, for a sender that has no [#missingAttribute].
    public String encode(Map<String, String> attributes) {
        if (isEmpty()) {
            return "";
        }
        var query = new StringBuilder();
        for (var each : arguments) {
            var value = each.attribute == null ? "" : Objects.requireNonNull(attributes.get(each.attribute));
            query.append(query.isEmpty() ? "" : "&").append(encode(each.name)).append('=');
            query.append(encode(each.before + value + each.after));
        }
        return query.toString();
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /// Whether some backend takes an argument with the decoded name `sent` for one of these. Case does not count,
    /// nor does an index in brackets: VictoriaMetrics reads `extra_filters[]` as `extra_filters`.
    public boolean replaces(String sent) {
        var name = withoutIndex(sent);
        return arguments.stream().anyMatch(each -> withoutIndex(each.name).equalsIgnoreCase(name));
    }

    private static String withoutIndex(String name) {
        int bracket = name.indexOf('[');
        return (bracket < 0 ? name : name.substring(0, bracket)).strip();
    }

    /// Returns these arguments, and those of `first` with other names, for the fallback of a service with `first`.
    public ServiceQuery asFallbackOf(ServiceQuery first) {
        var inherited = first.arguments.stream().filter(each -> !replaces(each.name));
        return first.isEmpty()
                ? this
                : new ServiceQuery(Stream.concat(arguments.stream(), inherited).toList());
    }

    /// Returns the arguments that tell the tenant: those with the attribute `tenant`, and each `extra_label` of
    /// VictoriaMetrics with any attribute.
    List<Argument> withTenant() {
        return arguments.stream()
                .filter(each ->
                        each.attribute != null && (each.attribute.equals("tenant") || each.name.equals("extra_label")))
                .toList();
    }
}
