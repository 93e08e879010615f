package dev.usher.gateway.app.cli.manifest;

import static dev.usher.gateway.app.client.ControlCharacterEscaper.escapeLine;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.ConfigException;
import dev.usher.foundation.configreader.ConfigMistake;
import dev.usher.foundation.configreader.ProxyWords;
import dev.usher.foundation.configreader.TypedText;
import dev.usher.foundation.configreader.YamlDocument;
import dev.usher.gateway.app.cli.api.ResourceKind;
import dev.usher.gateway.app.client.AdminApiClient;
import dev.usher.gateway.control.cluster.rules.NewNameRule;
import dev.usher.gateway.control.token.AccessTokenRequestBody.Validity;
import dev.usher.gateway.core.net.TypedIpRange;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// One object in a manifest, which is a YAML file with the lists `directors`, `clusters`, `devices` and
/// `tokens`.
///
/// @param settings the object's settings as the API takes them, secrets included; a token also has the key
///     `cluster`
/// @param pointer the JSON pointer to the object in `document`
public record ManifestEntry(ResourceKind kind, JsonObject settings, YamlDocument document, String pointer) {

    private static final int MISTAKES_MAX = 10_000;

    /// Returns the objects of all `documents`, sorted so that each comes after those that it may depend on.
    ///
    /// @throws ConfigException if an object has no valid name, or is there twice
    public static List<ManifestEntry> of(List<YamlDocument> documents) {
        var entries = new ArrayList<ManifestEntry>();
        var mistakes = new ArrayList<ConfigMistake>();
        var lists = ResourceKind.OBJECTS.stream().map(ResourceKind::plural).toList();
        for (var document : documents) {
            var root = new JsonObject(document.values()).copy();
            if (root.containsKey("version") && root.containsKey("listeners")) {
                mistakes.add(document.mistake(
                        "/listeners",
                        "a gateway's file, which usher reload applies (expected: a file as usher export prints it)"));
                continue;
            }
            for (var key : root.fieldNames()) {
                var kind = ResourceKind.OBJECTS.stream()
                        .filter(each -> each.plural().equals(key))
                        .findFirst();
                var objects = AdminApiClient.objects(root, key);
                if (kind.isEmpty() && document.isTemplate(key, lists)) {
                    continue;
                }
                if (kind.isEmpty()) {
                    mistakes.add(document.mistake(
                            "/" + key,
                            "unknown key" + ProxyWords.forKey("", key, lists)
                                    + " (expected: directors, clusters, devices or tokens)"));
                } else if (root.getValue(key) instanceof JsonArray list && list.size() == objects.size()) {
                    IntStream.range(0, objects.size())
                            .forEach(i -> entries.add(
                                    new ManifestEntry(kind.get(), objects.get(i), document, "/" + key + "/" + i)));
                } else if (root.getValue(key) != null) {
                    mistakes.add(document.mistake("/" + key, "(not shown) (expected: a list of keys and values)"));
                }
            }
        }
        var labels = new HashSet<String>();
        for (int i = 0; i < entries.size() && mistakes.size() < MISTAKES_MAX; i++) {
            entries.get(i).checkNames(labels, mistakes);
        }
        if (!mistakes.isEmpty()) {
            throw new ConfigException(mistakes);
        }
        entries.forEach(ManifestEntry::cleanComparedValues);
        var withTokens = entries.stream()
                .filter(entry -> entry.kind == ResourceKind.TOKEN)
                .flatMap(entry -> Stream.concat(
                        Stream.of(entry.settings.getString("cluster")),
                        entry.settings.getValue("also_in") instanceof JsonArray further
                                ? further.stream().map(String::valueOf)
                                : Stream.empty()))
                .collect(Collectors.toSet());
        entries.stream()
                .filter(entry -> entry.kind == ResourceKind.CLUSTER)
                .forEach(cluster -> cluster.enableWrittenLists(withTokens.contains(cluster.name())));
        entries.sort(Comparator.comparing(ManifestEntry::kind));
        return entries;
    }

    /// Reads the text of `in` to its end, but stops a little beyond the longest allowed document, so that the
    /// caller notices a longer one.
    public static String readText(Reader in) throws IOException {
        var text = new StringBuilder();
        var buffer = new char[8192];
        for (int count = 0; count >= 0 && text.length() <= YamlDocument.CHARACTERS_MAX; count = in.read(buffer)) {
            text.append(buffer, 0, count);
        }
        return text.toString();
    }

    String name() {
        return settings.getString("name");
    }

    /// Returns a mistake with the text `problem`, located at one of this entry's values in its file.
    ///
    /// @param inner the JSON pointer to that value within the settings
    ConfigMistake mistake(String inner, String problem) {
        return document.mistake(pointer + inner, problem);
    }

    @Override
    public String toString() {
        return kind.label(settings);
    }

    /// Normalises the spelling of `type`, `expires`, `address` and `sources` in the settings, as these values
    /// are compared with the gateway's without a dry run.
    private void cleanComparedValues() {
        if (kind != ResourceKind.DEVICE && settings.getValue("type") instanceof String text) {
            settings.put("type", TypedText.keyword(text));
        }
        if (settings.getValue("expires") instanceof String text) {
            settings.put("expires", clean(text, typed -> Validity.parse(typed).toString()));
        }
        if (settings.getValue("address") instanceof String text) {
            settings.put("address", TypedText.strip(text));
        }
        if (settings.getValue("sources") instanceof JsonArray sources) {
            settings.put(
                    "sources",
                    new JsonArray(sources.stream()
                            .map(source -> source instanceof String text
                                    ? clean(
                                            text,
                                            typed -> TypedIpRange.parse(typed).text())
                                    : source)
                            .toList()));
        }
    }

    /// Writes `enabled: true` for the sources, issuers and tokens that the manifest gives this cluster without that
    /// key. The API would keep a stored `false`, and so the same manifest would protect only a new cluster.
    private void enableWrittenLists(boolean hasTokens) {
        if (hasItems("/access/restriction/sources")) {
            enable("restriction");
        }
        if (hasTokens || hasItems("/access/tokens/issuers")) {
            enable("tokens");
        }
    }

    private boolean hasItems(String list) {
        return JsonPointer.from(list).queryJson(settings) instanceof JsonArray items && !items.isEmpty();
    }

    private void enable(String section) {
        var keys = settings;
        for (var step : List.of("access", section)) {
            if (!(Objects.requireNonNullElseGet(keys.getValue(step), JsonObject::new) instanceof JsonObject inner)) {
                return; // The plan reports it, with its position.
            }
            keys.put(step, inner);
            keys = inner;
        }
        keys.getMap().putIfAbsent("enabled", true);
    }

    private static String clean(String text, UnaryOperator<String> parser) {
        try {
            return parser.apply(TypedText.strip(text));
        } catch (IllegalArgumentException _) {
            return text; // The plan reports it, with its position.
        }
    }

    private void checkNames(Set<String> labels, List<ConfigMistake> mistakes) {
        for (var key : kind == ResourceKind.TOKEN ? List.of("name", "cluster") : List.of("name")) {
            var name = settings.getString(key);
            if (name == null || !NameSyntax.isValid(name)) {
                var expected = kind.hasTraffic()
                        ? NewNameRule.expected(Objects.toString(name, ""), kind.toString())
                        : NameSyntax.EXPECTED;
                mistakes.add(mistake(
                        "/" + key, escapeLine(Objects.toString(name, "missing")) + " (expected: " + expected + ")"));
                return;
            }
            settings.put(key, name);
        }
        if (!labels.add(kind.hasTraffic() ? toString().toLowerCase(Locale.ROOT) : toString())) {
            mistakes.add(mistake("/name", name() + " twice (expected: each " + kind + " once)"));
        }
    }
}
