package dev.usher.gateway.reference;

import static dev.usher.gateway.reference.MarkdownPage.code;
import static dev.usher.gateway.reference.MarkdownPage.codes;
import static dev.usher.gateway.reference.MarkdownPage.link;

import dev.usher.gateway.upgrade.surface.ConfigFormat;
import dev.usher.gateway.upgrade.surface.ConfigKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The page of one configuration file: a table for each section, with what the reader accepts and the comments of the
/// reference file.
record ConfigPage(ConfigFormat format, PageNotes notes) {
    /// Sentences of a comment that the other columns say, or that only point to another comment.
    private static final Pattern REPEATED =
            Pattern.compile("Required\\.|Default: \\S+\\.|As for HTTP.*|Required for this kind\\."
                    + "|\\d+\\w*\\.\\.\\d+\\w*(, or unlimited)?\\.");

    private static final Pattern SENTENCE_END = Pattern.compile("(?<=[^.]\\.) (?=\\S)");

    String text() {
        var page = new MarkdownPage(notes);
        format.keys().stream()
                .collect(Collectors.groupingBy(ConfigKey::section, LinkedHashMap::new, Collectors.toList()))
                .forEach((section, keys) -> {
                    page.heading(section.contains(".") ? 3 : 2, section.isEmpty() ? "Top level" : code(section));
                    page.paragraph(notes.optional("sections", section));
                    page.table(
                            List.of("Key", "Value", "Default", "Meaning"),
                            keys.stream()
                                    .map(key -> List.of(code(key.name()), value(key), defaultOf(key), meaning(key)))
                                    .toList());
                });
        return page.text();
    }

    private String value(ConfigKey key) {
        return switch (key.type()) {
            case BOOLEAN -> "`true`, `false`";
            case INTEGER -> "number, " + key.expected();
            case DURATION -> "duration, " + key.range();
            case SIZE -> "size, " + key.range();
            case CHOICE -> codes(key.choices());
            case TEXT -> plain(key.expected());
            case LIST -> "list; each item: " + plain(key.expected());
            case SECTION -> sections(key, "section");
            case SECTION_LIST -> sections(key, "list");
        };
    }

    private static String plain(String text) {
        return MarkdownPage.sentence(text).replaceFirst("\\.$", "").replaceAll("\\$\\{[^}]*}", "`$0`");
    }

    /// Links to the table of the section, or to that of each of its kinds.
    private String sections(ConfigKey key, String word) {
        var kind = Pattern.compile(Pattern.quote(key.path()) + "(?:\\[(\\w*)])?");
        return format.keys().stream()
                .map(ConfigKey::section)
                .distinct()
                .filter(section -> kind.matcher(section).matches())
                .map(section -> link((word + " " + kind.matcher(section).replaceFirst("$1")).strip(), section))
                .collect(Collectors.joining(", "));
    }

    private String defaultOf(ConfigKey key) {
        var found = switch (key.defaultValue()) {
            case ConfigKey.REQUIRED -> "required";
            case ConfigKey.NO_DEFAULT -> "–";
            default -> code(key.defaultValue());
        };
        return note("defaults", key, found);
    }

    private String meaning(ConfigKey key) {
        var comment = format.comments().ofAllKinds(key.path()).stream()
                .map(text -> SENTENCE_END
                        .splitAsStream(text)
                        .filter(sentence -> !REPEATED.matcher(sentence).matches())
                        .collect(Collectors.joining(" ")))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
        var markdown = MarkdownPage.sentence(comment)
                .replaceAll("(?<!`)\\$\\{[^}]*}", "`$0`")
                .replaceAll("\\bdocs/([\\w/-]+\\.md(#[\\w-]+)?)", "[docs/$1](../$1)");
        return note("keys", key, markdown);
    }

    /// A note is for one path, or with `[]` for the sections of all kinds.
    private String note(String group, ConfigKey key, String fromCode) {
        var own = notes.optional(group, key.path());
        return own.isEmpty() ? notes.required(group, key.path().replaceAll("\\[\\w+]", "[]"), fromCode) : own;
    }
}
