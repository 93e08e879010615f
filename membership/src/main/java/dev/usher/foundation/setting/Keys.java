package dev.usher.foundation.setting;

import dev.usher.foundation.configreader.ConfigMistakeWording;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.DurationAndSizeFormat;
import dev.usher.foundation.configreader.ScalarParser;
import dev.usher.foundation.configreader.SecretText;
import dev.usher.foundation.setting.Shape.Kind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Makes the [Key] for each type of value. Defaults and limits of durations and sizes are written as in a file.
public final class Keys {

    private Keys() {}

    public static Key<Boolean> bool(String name, boolean fallback) {
        return bool(name).orElse(fallback);
    }

    public static Key<Boolean> bool(String name) {
        return parsed(name, scalar(Kind.BOOLEAN, "true or false", List.of(), on -> on), ScalarParser::parseBoolean);
    }

    public static Key<Integer> integer(String name, int fallback, int min, int max) {
        return integer(name, min, max).orElse(fallback);
    }

    public static Key<Integer> integer(String name, int min, int max) {
        var shape = scalar(Kind.INTEGER, ConfigMistakeWording.range(min, max), List.of(min, max), number -> number);
        return new Key<>(name, shape, (values, key) -> values.source().optionalInteger(key, min, max));
    }

    public static Key<Duration> duration(String name, String fallback, String min, String max) {
        return duration(name, min, max).orElse(DurationAndSizeFormat.parseDuration(fallback));
    }

    public static Key<Duration> duration(String name, String min, String max) {
        var expected = min + ".." + max + ", with unit ms, s, m, h or d";
        var shape = Keys.<Duration>scalar(Kind.DURATION, expected, List.of(min, max), DurationAndSizeFormat::format);
        return parsed(name, shape, within(min, max, DurationAndSizeFormat::parseDuration));
    }

    /// Declares a size such as `64KiB`, whose value is a number of bytes.
    public static Key<Long> size(String name, String fallback, String min, String max) {
        var expected = min + ".." + max + ", with unit B, KiB, MiB or GiB";
        var shape = Keys.<Long>scalar(Kind.SIZE, expected, List.of(min, max), DurationAndSizeFormat::format);
        return parsed(name, shape, within(min, max, DurationAndSizeFormat::parseSize))
                .orElse(DurationAndSizeFormat.parseSize(fallback));
    }

    public static Key<Integer> intSize(String name, String fallback, String min, String max) {
        return size(name, fallback, min, max).map(Math::toIntExact, Integer::longValue);
    }

    public static <E extends Enum<E>> Key<E> choice(String name, E fallback, String... unsupported) {
        return choice(name, fallback.getDeclaringClass(), unsupported).orElse(fallback);
    }

    public static <E extends Enum<E>> Key<E> choice(String name, Class<E> type, String... unsupported) {
        return choice(name, List.of(type.getEnumConstants()), unsupported);
    }

    /// Declares a key whose value is the name of one of `constants`, in upper or lower case.
    ///
    /// @param unsupported planned values, for which the mistake says that they are not supported yet
    public static <E extends Enum<E>> Key<E> choice(String name, List<E> constants, String... unsupported) {
        var words = constants.stream().map(ConfigMistakeWording::lowerCaseName).toList();
        var shape = scalar(Kind.CHOICE, String.join(", ", words), words, ConfigMistakeWording::lowerCaseName);
        return parsed(name, shape, ScalarParser.constant(constants, unsupported));
    }

    public static Key<String> string(String name) {
        return value(name, "text that is not blank", ScalarParser::requireNotBlank);
    }

    /// Declares a key whose value `parser` makes from the text. The value's `toString` must give that text back.
    ///
    /// @param expected describes valid values, as in `host:port`
    /// @param parser throws IllegalArgumentException if the text is invalid
    public static <T> Key<T> value(String name, String expected, Function<String, T> parser) {
        return value(name, expected, parser, Object::toString);
    }

    public static <T> Key<T> value(
            String name, String expected, Function<String, T> parser, Function<T, Object> format) {
        return parsed(name, text(expected, format), parser);
    }

    /// Like [#value], for URL paths and header values: a `${` that begins no reference is text.
    public static <T> Key<T> freeText(String name, String expected, Function<String, T> parser) {
        return new Key<>(name, text(expected), (values, key) -> values.source().freeText(key, expected, parser));
    }

    /// Declares a secret, which is written as `${file:path}`, `${env:NAME}` or the secret itself.
    public static Key<SecretText> secret(String name) {
        return secret(name, ConfigSection::optionalSecret);
    }

    /// Declares a secret that is read by `reader`, such as [ConfigSection#optionalPem].
    public static Key<SecretText> secret(String name, BiFunction<ConfigSection, String, @Nullable SecretText> reader) {
        var shape = text(ConfigSection.SECRET_EXPECTED, SecretText::reveal);
        return new Key<SecretText>(name, shape, (values, key) -> reader.apply(values.source(), key)).secret();
    }

    /// Declares the path of a file, which must be readable. A relative path starts at the configuration file's
    /// folder.
    public static Key<Path> file(String name) {
        return new Key<>(
                name, text("a readable file"), (values, key) -> values.source().file(key));
    }

    /// Declares a path that need not exist. A relative path starts at the configuration file's folder.
    public static Key<Path> path(String name) {
        return new Key<>(name, text("a path"), (values, key) -> values.source().optionalPath(key));
    }

    public static Key<Path> path(String name, String fallback) {
        return path(name)
                .orElse("", values -> values.source().resolvePath(fallback))
                .orElse(Path.of(fallback));
    }

    /// Declares a nested section. An absent one is read like an empty one.
    public static <R> Key<R> section(String name, Section<R> section) {
        return new Key<R>(name, new Shape.Nested(section), (values, key) -> nested(section, values, key))
                .with(Key.Trait.ESSENTIAL);
    }

    /// Declares a nested section whose value is null if it is absent.
    public static <R> Key<R> optionalSection(String name, Section<R> section) {
        return new Key<>(
                name,
                new Shape.Nested(section),
                (values, key) -> values.has(key) ? nested(section, values, key) : null);
    }

    /// Declares a nested section that has its defaults if it is absent or `on`, and whose value is null if it is
    /// `off`.
    public static <R> Key<R> switchableSection(String name, Section<R> section) {
        Key.Reader<R> reader = (values, key) -> {
            if (!values.has(key) || values.source().hasSection(key)) {
                return nested(section, values, key);
            }
            var expected =
                    "keys and values, such as " + section.keys().getFirst().name() + "; or on or off";
            var on = values.source().optional(key, expected, ScalarParser::parseBoolean);
            return Boolean.TRUE.equals(on) ? section.defaults() : null;
        };
        return new Key<>(name, new Shape.Nested(section), reader)
                .with(Key.Trait.SWITCHABLE)
                .defaultNote("`on`");
    }

    /// Declares a nested record, held in `component`, whose keys stand directly among those of its parent section.
    public static <R> Key<R> flat(String component, Section<R> section) {
        Key.Reader<R> reader = (values, key) -> section.readKeys(
                values.child(values.source()), values.mergedBases().get(key));
        return new Key<>(component, new Shape.Flat(section), reader).with(Key.Trait.ESSENTIAL);
    }

    /// Declares a list of sections. Items whose record cannot be built are left out.
    public static <R> Key<List<R>> list(String name, Section<R> item) {
        return list(
                name,
                new Shape.Nested(item),
                (values, key) -> values.source().list(key, source -> item.readAll(values.child(source), null)));
    }

    /// Declares a list of scalars. An invalid item adds a mistake and is left out.
    public static <T> Key<List<T>> values(String name, String expected, Function<String, T> parser) {
        return list(name, text(expected), (values, key) -> values.source().values(key, expected, parser));
    }

    /// Declares a list that `reader` reads, and that is empty by default.
    public static <T> Key<List<T>> list(String name, Shape item, Key.Reader<List<T>> reader) {
        Key.Reader<List<T>> ifGiven = (values, key) -> values.has(key) ? reader.read(values, key) : null;
        return new Key<>(name, new Shape.ListOf(item), ifGiven).orElse(List.of());
    }

    /// Declares a map whose keys the operator chooses, and that is empty if absent. Entries with mistakes are left
    /// out. Unless the key has a default, a value that is no map keeps the record from being built.
    ///
    /// @param problem the mistake if `parser` refuses a key
    /// @param entry reads each value; its name is not used
    public static <K, V> Key<Map<K, V>> map(String name, Function<String, K> parser, String problem, Key<V> entry) {
        Key.Reader<Map<K, V>> reader = (values, key) -> values.source()
                .section(key, source -> entries(values.child(source), parser, problem, entry))
                .orNull();
        return new Key<>(name, new Shape.MapOf(entry.shape()), reader).with(Key.Trait.ESSENTIAL);
    }

    /// The shape of a text, for keys with a reader of their own.
    public static Shape.Scalar text(String expected) {
        return text(expected, Object::toString);
    }

    public static <T> Shape.Scalar text(String expected, Function<T, Object> format) {
        return scalar(Kind.TEXT, expected, List.of(), format);
    }

    @SuppressWarnings("unchecked") // A shape is given only the values that its key has read.
    private static <T> Shape.Scalar scalar(Kind kind, String expected, List<?> allowed, Function<T, Object> format) {
        return new Shape.Scalar(kind, expected, allowed, (Function<Object, Object>) format);
    }

    private static <T> Key<T> parsed(String name, Shape.Scalar shape, Function<String, T> parser) {
        return new Key<>(name, shape, (values, key) -> values.source().optional(key, shape.expected(), parser));
    }

    private static <T extends Comparable<T>> Function<String, T> within(
            String min, String max, Function<String, T> parser) {
        return text -> ScalarParser.requireInRange(parser.apply(text), parser.apply(min), parser.apply(max));
    }

    private static <R> @Nullable R nested(Section<R> section, Values parent, String key) {
        var base = parent.mergedBases().get(key);
        return parent.source()
                .section(key, source -> section.readAll(parent.child(source), base))
                .orNull();
    }

    private static <K, V> Map<K, V> entries(Values values, Function<String, K> parser, String problem, Key<V> entry) {
        var entries = new LinkedHashMap<K, V>();
        for (var key : values.source().keys()) {
            var value = entry.read(values, key);
            try {
                var parsed = parser.apply(key);
                if (value != null) {
                    entries.put(parsed, value);
                }
            } catch (IllegalArgumentException _) {
                values.mistake(key, problem);
            }
        }
        values.source().rejectUnknownKeys();
        return entries;
    }
}
