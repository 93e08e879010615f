package dev.usher.gateway.upgrade.surface;

import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.SettingsWriter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the default of a key: the value with which the reader makes the same settings as without the key. It tries the
/// values that the example file mentions, and the declared default. *Immutable.*
final class ConfigDefaultFinder {
    private static final Pattern NUMBER = Pattern.compile("\\b\\d\\w*");
    private static final int REMOVAL_ROUNDS_MAX = 4;

    /// The numbers in the reference file, with their units.
    private final List<String> numbers;

    private final Map<String, Key<?>> declarations;

    ConfigDefaultFinder(String referenceText, Section<?> root) {
        this.numbers = NUMBER.matcher(referenceText)
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
        this.declarations = DeclaredKeys.byPath(root);
    }

    /// @param location where `example` has the key, or would have it
    String find(ConfigExample example, String location, ConfigKey key) {
        if (key.name().equals("<name>")) {
            return ConfigKey.NO_DEFAULT;
        }
        var without = example.with(location, null);
        var reading = without.read();
        if (lacks(reading, location) && (!key.section().isEmpty() || isAlwaysNeeded(example, location))) {
            return ConfigKey.REQUIRED;
        }
        if (key.type() == ConfigKey.Type.SECTION || key.type() == ConfigKey.Type.SECTION_LIST) {
            return ConfigKey.NO_DEFAULT;
        }
        // Keys that need another value of this one go too, as `resend` does with `framing`.
        for (int round = 0; round < REMOVAL_ROUNDS_MAX && reading.settings() == null; round++) {
            for (var mistake : reading.mistakes()) {
                without = without.with(mistake.path(), null);
            }
            reading = without.read();
        }
        var base = without;
        var settings = reading.settings();
        if (settings == null || base.at(location.replaceFirst("\\.?[^.]*$", "")) == null) {
            return ConfigKey.NO_DEFAULT;
        }
        Predicate<String> changesNothing = text -> settings.equals(
                base.with(location, ProjectFiles.parseYamlValue(text)).read().settings());
        return candidates(key, String.valueOf(example.at(location)))
                .filter(changesNothing)
                .findFirst()
                // A section that is switched off ignores its other keys, whatever they hold.
                .filter(_ -> key.type() != ConfigKey.Type.TEXT || !changesNothing.test("[[]]"))
                .orElse(ConfigKey.NO_DEFAULT);
    }

    private static boolean lacks(ConfigExample.Reading reading, String location) {
        return reading.mistakes().stream()
                .filter(mistake -> mistake.problem().startsWith("missing"))
                .anyMatch(mistake -> (mistake.path() + ".").startsWith(location + "."));
    }

    /// False if only another section needs this one, as `control` needs `store`.
    private static boolean isAlwaysNeeded(ConfigExample example, String location) {
        return lacks(example.reducedTo(location).with(location, null).read(), location);
    }

    private Stream<String> candidates(ConfigKey key, String exampleValue) {
        var declared = Optional.ofNullable(declarations.get(key.path())).stream()
                .flatMap(declaration -> Stream.of(SettingsWriter.defaultOf(declaration), declaration.defaultNote()))
                .filter(Objects::nonNull)
                .map(value -> value.toString().replaceFirst("^`(.*)`$", "$1"))
                .filter(text -> text.matches("[\\w.:/-]+"));
        var others = switch (key.type()) {
            case BOOLEAN -> List.of("false", "true");
            case INTEGER -> mentioned("\\d{1,9}");
            case DURATION -> mentioned("\\d+(ms|s|m|h|d)");
            case SIZE -> mentioned("\\d+(B|KiB|MiB|GiB)");
            case CHOICE -> key.choices();
            case TEXT -> List.of("unlimited");
            case LIST, SECTION, SECTION_LIST -> List.of("[]");
        };
        var example = Stream.of(exampleValue).filter(text -> text.matches("[\\w./-]+") && !text.equals("null"));
        // Each candidate costs a reading of the file, so the likely ones come first.
        return Stream.concat(Stream.concat(example, declared), others.stream()).distinct();
    }

    private List<String> mentioned(String regex) {
        return numbers.stream()
                .filter(Pattern.compile(regex).asMatchPredicate())
                .toList();
    }
}
