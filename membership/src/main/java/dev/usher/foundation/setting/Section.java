package dev.usher.foundation.setting;

import dev.usher.foundation.configreader.ConfigMistakeWording;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.ValueOrReportedMistake;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The keys of one record, in the order in which they are read. *Immutable:* each refinement returns a copy.
///
/// ```java
/// record Retry(int budgetPercent) {
///     static final Section<Retry> KEYS = Section.of(
///             Retry.class,
///             Keys.integer("budget_percent", 20, 0, 100).doc("Retries as a share of the requests."));
/// }
/// ```
///
/// Each key fills the component of its name. [#derive], [#getter] and [#builtBy] serve records that differ from
/// their section.
public final class Section<R> {

    /// A key with its value in one record.
    public record Entry(Key<?> key, @Nullable Object value) {}

    private final RecordAccess<R> type;
    private final List<Key<?>> keys;
    private final Map<String, Function<R, @Nullable Object>> getters = new HashMap<>();
    private final Map<String, Function<Values, @Nullable Object>> derived = new HashMap<>();
    private final List<Consumer<Values>> keyChecks = new ArrayList<>();
    private final List<BiConsumer<R, Values>> checks = new ArrayList<>();
    private final Map<Enum<?>, Section<? extends R>> variants = new LinkedHashMap<>();
    private final Map<Enum<?>, Enum<?>> variantsByAlias = new LinkedHashMap<>();
    private @Nullable Function<Values, @Nullable R> builder;

    private Section(RecordAccess<R> type, List<Key<?>> keys) {
        this.type = type;
        this.keys = keys;
    }

    public static <R> Section<R> of(Class<R> type, Key<?>... keys) {
        return new Section<>(new RecordAccess<>(type), List.of(keys));
    }

    /// Returns a section with a single key and no record, whose value is the value of that key.
    @SuppressWarnings("unchecked") // The class is not used, as there are a builder and a getter.
    public static <T> Section<T> around(Key<T> key) {
        return of((Class<T>) Object.class, key)
                .builtBy(values -> values.find(key))
                .getter(key.name(), value -> value);
    }

    /// Returns a section whose other keys depend on the value of `selector`. Each of its values needs a [#variant].
    public static <R, E extends Enum<E>> Section<R> selectedBy(Class<R> type, Key<E> selector, Function<R, E> getter) {
        return of(type, selector).getter(selector.name(), getter::apply);
    }

    /// Adds the keys that apply when the selector has the value `selected`.
    ///
    /// @param aliases further values that select the same keys, and are written as `selected`
    public Section<R> variant(Enum<?> selected, Section<? extends R> section, Enum<?>... aliases) {
        var copy = copy(keys);
        copy.variants.put(selected, section);
        Stream.of(aliases).forEach(alias -> copy.variantsByAlias.put(alias, selected));
        return copy;
    }

    /// Returns a copy with further keys. A key that has the name of an existing key replaces it.
    public Section<R> with(Key<?>... more) {
        var byName = new LinkedHashMap<String, Key<?>>();
        Stream.concat(keys.stream(), Stream.of(more)).forEach(key -> byName.put(key.name(), key));
        return copy(List.copyOf(byName.values()));
    }

    /// Returns a copy without the named keys, for reading over a base value that supplies them.
    public Section<R> without(String... names) {
        return copy(keys.stream()
                .filter(key -> !List.of(names).contains(key.name()))
                .toList());
    }

    /// Sets a constant value for a record component that has no key.
    public Section<R> fixed(String component, @Nullable Object value) {
        return derive(component, _ -> value);
    }

    /// Sets the function that computes a record component from the values of the keys.
    public Section<R> derive(String component, Function<Values, @Nullable Object> value) {
        var copy = copy(keys);
        copy.derived.put(component, value);
        return copy;
    }

    /// Sets the function that gets a key's value from a record, for a key that no component holds. If the
    /// function returns null, the key has no value.
    public Section<R> getter(String key, Function<R, @Nullable Object> getter) {
        var copy = copy(keys);
        copy.getters.put(key, getter);
        return copy;
    }

    /// Replaces the record's constructor; `ownBuilder` returns null after adding a mistake.
    public Section<R> builtBy(Function<Values, @Nullable R> ownBuilder) {
        var copy = copy(keys);
        copy.builder = ownBuilder;
        return copy;
    }

    /// Adds a check of the built record. It does not run if no record is built, as when a required key without
    /// a default is missing or invalid.
    public Section<R> check(BiConsumer<R, Values> check) {
        var copy = copy(keys);
        copy.checks.add(check);
        return copy;
    }

    /// Adds a check that runs after the last key is read, even if some keys have mistakes.
    public Section<R> checkKeys(Consumer<Values> check) {
        var copy = copy(keys);
        copy.keyChecks.add(check);
        return copy;
    }

    /// Reads all keys and returns the record. Each key of `source` that nobody has read is reported as unknown.
    ///
    /// @param context objects that readers and checks can get from [Values#context]
    public R read(ConfigSection source, Object... context) {
        return readOver(null, source, context);
    }

    /// Like [#read], for a section below the one of `parent`.
    public R readBelow(Values parent, ConfigSection source) {
        return readAll(parent.child(source), null);
    }

    /// Like [#read], but absent and invalid keys, and components without a key, keep their values of `base`.
    public R readOver(@Nullable R base, ConfigSection source, Object... context) {
        return readAll(new Values(source, true, context), base);
    }

    /// Reads like [#readOver], but leaves unknown keys to the caller. Returns null if no record can be built,
    /// as when a required key without a default or base value is missing or invalid.
    public @Nullable R readPart(@Nullable R base, ConfigSection source, Object... context) {
        return readKeys(new Values(source, true, context), base);
    }

    /// Makes this section's keys count as absent in `source`, except those in `names`, and returns `source`. A key
    /// that this section does not know is still a mistake.
    public ConfigSection only(ConfigSection source, String... names) {
        keys().stream()
                .map(Key::name)
                .filter(name -> !List.of(names).contains(name))
                .forEach(source::skip);
        return source;
    }

    /// Returns the record in which every key has its default. No check runs.
    public R defaults() {
        return Objects.requireNonNull(readKeys(new Values(ConfigSection.empty(), false), null), "a key is required");
    }

    /// Returns all keys that a document can have in this section, including those of flat sections and variants. If
    /// several variants have a key, the first declaration counts.
    public List<Key<?>> keys() {
        var byName = new LinkedHashMap<String, Key<?>>();
        keysByVariant().values().forEach(all -> all.forEach(key -> byName.putIfAbsent(key.name(), key)));
        return List.copyOf(byName.values());
    }

    /// Returns the keys for each value of the selector key, with the selector first. A section without variants has
    /// one entry, under the empty string.
    public Map<String, List<Key<?>>> keysByVariant() {
        var own = new ArrayList<Key<?>>();
        keys.forEach(key -> own.addAll(key.shape() instanceof Shape.Flat(var flat) ? flat.keys() : List.of(key)));
        var byVariant = new LinkedHashMap<String, List<Key<?>>>();
        variants.forEach((selected, variant) -> byVariant.put(
                ConfigMistakeWording.lowerCaseName(selected),
                Stream.concat(own.stream(), variant.keys().stream()).toList()));
        return variants.isEmpty() ? Map.of("", own) : byVariant;
    }

    /// Returns the selector values that choose `variant`: its own name, as in [#keysByVariant], and its aliases.
    List<String> wordsFor(String variant) {
        var aliases = variantsByAlias.entrySet().stream()
                .filter(alias ->
                        ConfigMistakeWording.lowerCaseName(alias.getValue()).equals(variant))
                .map(alias -> ConfigMistakeWording.lowerCaseName(alias.getKey()));
        return Stream.concat(Stream.of(variant), aliases).toList();
    }

    R readAll(Values values, @Nullable Object base) {
        var value = readKeys(values, base);
        values.source().rejectUnknownKeys();
        return new ValueOrReportedMistake<>(value).get();
    }

    @Nullable
    R readKeys(Values values, @Nullable Object base) {
        values.setBase(base);
        for (var key : keys) {
            values.put(key, values.noteIfMissing(key, readKey(key, values, base)));
        }
        if (values.isChecked()) {
            keyChecks.forEach(check -> check.accept(values));
        }
        var value = values.isComplete() ? build(values, base) : null;
        if (value != null && values.isChecked()) {
            checks.forEach(check -> check.accept(value, values));
        }
        return value;
    }

    private @Nullable Object readKey(Key<?> key, Values values, @Nullable Object base) {
        var kept = base == null ? null : valueOf(key, base);
        boolean flat = key.shape() instanceof Shape.Flat;
        if (kept != null && !flat && !values.has(key.name())) {
            boolean removed = key.is(Key.Trait.REMOVABLE) && values.source().containsKey(key.name());
            return removed ? key.read(values, key.name()) : kept;
        }
        var shaped = key.shaped(kept);
        if (shaped != null && (flat || key.is(Key.Trait.MERGED))) {
            values.mergedBases().put(key.name(), shaped);
        }
        return kept == null ? key.read(values, key.name()) : key.readOr(kept, values);
    }

    private @Nullable R build(Values values, @Nullable Object base) {
        if (!variants.isEmpty()) {
            var given = (Enum<?>) values.get(keys.getFirst());
            var selected = variantsByAlias.getOrDefault(given, given);
            boolean sameVariant = base != null && selected.equals(valueOf(keys.getFirst(), base));
            return Objects.requireNonNull(variants.get(selected)).readKeys(values, sameVariant ? base : null);
        }
        return builder == null ? type.build(component -> valueFor(component, values, base)) : builder.apply(values);
    }

    private @Nullable Object valueFor(String component, Values values, @Nullable Object base) {
        var derivation = derived.get(component);
        if (derivation != null) {
            return derivation.apply(values);
        }
        for (var key : keys) {
            if (key.isHeldBy(component)) {
                return values.find(key);
            }
        }
        if (base != null) {
            return RecordAccess.get(Objects.requireNonNull(type.find(component::equals)), base);
        }
        throw new IllegalStateException(type + "." + component + " has no key (expected: Key.in or Section.derive)");
    }

    /// Returns each key with its value in the record `owner`, by name, including the keys of flat sections and of
    /// the record's variant.
    public Map<String, Entry> entries(Object owner) {
        var entries = new LinkedHashMap<String, Entry>();
        for (var key : keys) {
            var value = valueOf(key, owner);
            var shaped = key.shaped(value);
            if (!(key.shape() instanceof Shape.Flat(var flat))) {
                entries.put(key.name(), new Entry(key, value));
            } else if (shaped != null) {
                entries.putAll(flat.entries(shaped));
            }
            if (!variants.isEmpty()) {
                entries.putAll(Objects.requireNonNull(variants.get(value)).entries(owner));
            }
        }
        return entries;
    }

    @SuppressWarnings("unchecked") // A section is given only the records that it describes.
    private @Nullable Object valueOf(Key<?> key, Object owner) {
        var getter = getters.get(key.name());
        if (getter != null) {
            return getter.apply((R) owner);
        }
        var component = type.find(key::isHeldBy);
        if (component == null) {
            throw new IllegalStateException(type + " does not hold " + key.name() + " (expected: Key.in or a getter)");
        }
        return RecordAccess.get(component, owner);
    }

    private Section<R> copy(List<Key<?>> newKeys) {
        var copy = new Section<>(type, newKeys);
        copy.getters.putAll(getters);
        copy.derived.putAll(derived);
        copy.keyChecks.addAll(keyChecks);
        copy.checks.addAll(checks);
        copy.variants.putAll(variants);
        copy.variantsByAlias.putAll(variantsByAlias);
        copy.builder = builder;
        return copy;
    }
}
