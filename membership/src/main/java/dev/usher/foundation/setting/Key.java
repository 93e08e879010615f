package dev.usher.foundation.setting;

import dev.usher.foundation.configreader.ConfigSection;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The declaration of one key; [Keys] makes them. A key without a default is optional unless it is [#required].
/// *Immutable:* each refinement returns a copy.
public final class Key<T> {

    /// Reads the value of the key `name`.
    public interface Reader<T> {
        /// Returns the key's value, or null if the key is absent or a mistake was added for it.
        @Nullable
        T read(Values values, String name);
    }

    public enum Trait {
        REQUIRED,
        /// The record is not built unless this key has a valid value.
        ESSENTIAL,
        SECRET,
        REMOVABLE,
        NEEDS_RESTART,
        MERGED,
        SHORT_ITEMS,
        SINGLE_ITEM,
        /// A section in whose place `on` or `off` may stand.
        SWITCHABLE
    }

    private final String name;
    private final Shape shape;
    private final Set<Trait> traits = EnumSet.noneOf(Trait.class);
    private final List<Object> tags = new ArrayList<>();
    private final Reader<T> reader;

    /// The token by which [Values] finds this key's value. All refined copies with the same value type share it, so
    /// any of them finds the value.
    private Object identity = new Object();

    private Function<Object, @Nullable Object> toShape = value -> value;
    private @Nullable T fallback;
    private String defaultNote = "";
    private String component;
    private String description = "";
    private String itemName = "";

    public Key(String name, Shape shape, Reader<T> reader) {
        this.name = name;
        this.shape = shape;
        this.reader = reader;
        this.component = name.replace("_", "");
    }

    /// Sets the description, which tells an operator in Markdown what the key means.
    public Key<T> doc(String sentences) {
        var copy = readBy(reader);
        copy.description = sentences;
        return copy;
    }

    /// Sets the record component that holds the value. It is needed only if the component's name is not the key in
    /// camel case.
    public Key<T> in(String recordComponent) {
        var copy = readBy(reader);
        copy.component = recordComponent;
        return copy;
    }

    /// Sets the default, which also stands in for an invalid value.
    public Key<T> orElse(T value) {
        var copy = readBy(reader);
        copy.fallback = value;
        return copy;
    }

    /// Sets a default that is computed from keys that were read before, here or in a section around this one. The
    /// documentation shows `note` in its place.
    public Key<T> orElse(String note, Function<Values, @Nullable T> computed) {
        return defaultNote(note).readBy((values, key) -> {
            var value = reader.read(values, key);
            return value == null ? computed.apply(values) : value;
        });
    }

    /// Sets the text that the documentation shows in place of the default, as in "required for PostgreSQL".
    public Key<T> defaultNote(String note) {
        var copy = readBy(reader);
        copy.defaultNote = note;
        return copy;
    }

    public Key<T> required() {
        return required(shape instanceof Shape.Scalar scalar ? scalar.expected() : "a value");
    }

    /// Makes the key required, so that its absence, or an empty list, is a mistake that names `expected`. A default
    /// then only stands in, so that the record is still built and checked.
    public Key<T> required(String expected) {
        return with(Trait.REQUIRED).with(Trait.ESSENTIAL).readBy((values, key) -> {
            var value = reader.read(values, key);
            if (shape instanceof Shape.ListOf ? values.source().count(key) == 0 : !values.has(key)) {
                values.mistake(key, "missing (expected: " + expected + ")");
            }
            return value;
        });
    }

    public Key<T> secret() {
        return with(Trait.SECRET);
    }

    /// Declares that a reload cannot change this key, nor any key below it.
    public Key<T> needsRestart() {
        return with(Trait.NEEDS_RESTART);
    }

    /// Declares that when this section is read over a base value, the keys that are not given keep their base
    /// values. Without this trait, the section is replaced as a whole.
    public Key<T> merged() {
        return with(Trait.MERGED);
    }

    /// Declares, for the file's schema, that the reader of this list also accepts a text in place of an item's
    /// section.
    public Key<T> withShortItems() {
        return with(Trait.SHORT_ITEMS);
    }

    /// Declares, for the file's schema, that the reader of this list also accepts a single item in place of the
    /// list.
    public Key<T> orSingleItem() {
        return with(Trait.SINGLE_ITEM);
    }

    /// Attaches a fact that only the owner of the key interprets; [#tag] finds it.
    public Key<T> tagged(Object tag) {
        var copy = readBy(reader);
        copy.tags.addFirst(tag);
        return copy;
    }

    /// Declares that when this key is read over a base value, `null` resets it to its default. For other keys,
    /// `null` counts as absent and keeps the base value.
    public Key<T> removable() {
        return with(Trait.REMOVABLE);
    }

    /// Declares that the items of this list are named by their key `key`. A [Difference] then compares items of the
    /// same name, instead of the whole list.
    public Key<T> itemsNamedBy(String key) {
        var copy = readBy(reader);
        copy.itemName = key;
        return copy;
    }

    /// Adds a check that runs as soon as the key is read. It gets the valid value, or the default that has been
    /// declared so far.
    public Key<T> check(BiConsumer<T, Values> check) {
        return readBy((values, key) -> {
            var value = read(values, key);
            if (value != null && values.isChecked()) {
                check.accept(value, values);
            }
            return value;
        });
    }

    /// Reads the key only if `condition` holds; otherwise it has its default, or no value.
    ///
    /// @param problem the mistake if the key is given nevertheless; null to report it as unknown
    public Key<T> onlyIf(Predicate<Values> condition, @Nullable String problem) {
        var copy = readBy((values, key) -> {
            if (condition.test(values)) {
                return values.noteIfMissing(this, read(values, key));
            }
            if (problem != null && values.has(key)) {
                values.mistake(key, problem);
            }
            return null;
        });
        copy.traits.removeAll(List.of(Trait.REQUIRED, Trait.ESSENTIAL));
        return copy;
    }

    /// Converts the value and the default to the type that the record has.
    ///
    /// @param back converts a record's value back for writing; it returns null for a value that is written by
    ///     leaving the key out
    @SuppressWarnings("unchecked") // A key is given only the values that it has read.
    public <U> Key<U> map(Function<T, U> convert, Function<U, @Nullable T> back) {
        Key<U> copy = copy((values, key) -> {
            var value = reader.read(values, key);
            return value == null ? null : convert.apply(value);
        });
        copy.fallback = fallback == null ? null : convert.apply(fallback);
        copy.toShape = value -> shaped(back.apply((U) value));
        return copy;
    }

    /// Replaces the key's reader, which also drops the checks that have been declared so far.
    public Key<T> readBy(Reader<T> ownReader) {
        var copy = copy(ownReader);
        copy.identity = identity;
        copy.fallback = fallback;
        copy.toShape = toShape;
        return copy;
    }

    public String name() {
        return name;
    }

    public Shape shape() {
        return shape;
    }

    public String description() {
        return description;
    }

    public boolean is(Trait trait) {
        return traits.contains(trait);
    }

    public <A> @Nullable A tag(Class<A> type) {
        return tags.stream()
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElse(null);
    }

    /// Returns the fixed default, or null if the key has none or its default depends on other keys.
    public @Nullable T defaultValue() {
        return fallback;
    }

    /// Returns the text that the documentation shows in place of the default, or an empty string if it shows
    /// [#defaultValue].
    public String defaultNote() {
        return defaultNote;
    }

    /// Reads this key alone; null if it has neither a valid value nor a default.
    public @Nullable T read(ConfigSection source, Object... context) {
        return read(new Values(source, true, context), name);
    }

    @Nullable
    T read(Values values, String key) {
        var value = reader.read(values, key);
        return value == null ? fallback : value;
    }

    /// Reads the key's value, and returns `kept` instead of the default if the value is absent or invalid.
    Object readOr(Object kept, Values values) {
        return Objects.requireNonNullElse(reader.read(values, name), kept);
    }

    /// Converts a record's value back to the form that [#shape] describes, by undoing any [#map].
    public @Nullable Object shaped(@Nullable Object value) {
        return value == null ? null : toShape.apply(value);
    }

    boolean isHeldBy(String recordComponent) {
        return recordComponent.equalsIgnoreCase(component);
    }

    Object identity() {
        return identity;
    }

    String itemName() {
        return itemName;
    }

    Key<T> with(Trait trait) {
        var copy = readBy(reader);
        copy.traits.add(trait);
        return copy;
    }

    private <U> Key<U> copy(Reader<U> newReader) {
        var copy = new Key<>(name, shape, newReader);
        copy.traits.addAll(traits);
        copy.tags.addAll(tags);
        copy.defaultNote = defaultNote;
        copy.component = component;
        copy.description = description;
        copy.itemName = itemName;
        return copy;
    }
}
