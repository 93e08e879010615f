package dev.usher.gateway.reference;

import static dev.usher.gateway.reference.MarkdownPage.code;
import static dev.usher.gateway.reference.MarkdownPage.codes;
import static dev.usher.gateway.reference.MarkdownPage.link;

import dev.usher.foundation.setting.FileSchema;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Section;
import dev.usher.foundation.setting.SettingsWriter;
import dev.usher.foundation.setting.Shape;
import dev.usher.gateway.upgrade.surface.DeclaredKeys;
import java.util.List;
import java.util.stream.Collectors;

/// The page of one configuration file: a table for each section, from the declarations of its keys.
record ConfigPage(Section<?> root, PageNotes notes) {

    String text() {
        var page = new MarkdownPage(notes);
        DeclaredKeys.bySection(root).forEach((section, keys) -> {
            page.heading(section.contains(".") ? 3 : 2, section.isEmpty() ? "Top level" : code(section));
            page.table(
                    List.of("Key", "Value", "Default", "Meaning"),
                    keys.stream()
                            .map(key -> row(DeclaredKeys.path(section, key), key))
                            .toList());
        });
        return page.text();
    }

    private static List<String> row(String path, Key<?> key) {
        var restart = key.is(Key.Trait.NEEDS_RESTART) ? " A change needs a new process." : "";
        return List.of(code(key.name()), value(path, key.shape()), defaultOf(key), key.description() + restart);
    }

    private static String value(String path, Shape shape) {
        return switch (shape) {
            case Shape.Scalar scalar -> scalar(scalar);
            case Shape.ListOf(Shape.Scalar item) -> "list; each item: " + scalar(item);
            case Shape.ListOf _ -> links("list", path, shape);
            case Shape.MapOf(var value) -> "for each name: " + value(path + ".<name>", value);
            case Shape.Nested _, Shape.Flat _ -> links("section", path, shape);
        };
    }

    private static String scalar(Shape.Scalar scalar) {
        var range = scalar.allowed().stream().distinct().map(Object::toString).collect(Collectors.joining(".."));
        return switch (scalar.kind()) {
            case BOOLEAN -> "`true`, `false`";
            case INTEGER -> "number, " + range;
            case DURATION -> "duration, " + range;
            case SIZE -> "size, " + range;
            case CHOICE -> codes(scalar.allowed());
            case TEXT, TEXT_OR_KEY ->
                MarkdownPage.sentence(scalar.expected())
                        .replaceFirst("\\.$", "")
                        .replaceAll("\\$\\{[^}]*}", "`$0`");
        };
    }

    /// Links to the table of the section, or to that of each of its variants.
    private static String links(String word, String path, Shape shape) {
        return DeclaredKeys.sectionsAt(path, shape).keySet().stream()
                .map(section -> link((word + section.substring(path.length()).replaceAll("\\W", " ")).strip(), section))
                .collect(Collectors.joining(", "));
    }

    private static String defaultOf(Key<?> key) {
        if (!key.defaultNote().isEmpty()) {
            return key.defaultNote();
        }
        if (FileSchema.isRequired(key)) {
            return "required";
        }
        var value = SettingsWriter.defaultOf(key);
        if (value != null) {
            return code(value);
        }
        return key.shape() instanceof Shape.ListOf(Shape.Scalar _) ? "`[]`" : "–";
    }
}
