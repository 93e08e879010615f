package dev.usher.gateway.reference;

import static dev.usher.gateway.reference.MarkdownPage.code;

import dev.usher.gateway.core.config.process.LogSettings.Format;
import dev.usher.gateway.data.observability.CompleteAccessLogLines;
import dev.usher.gateway.upgrade.surface.SurfaceList;
import java.util.List;

/// The page of the access log's fields, with lines that its formatters have written.
record AccessLogPage(SurfaceList fields, PageNotes notes) {

    String text() {
        var page = new MarkdownPage(notes);
        page.heading(2, "Fields");
        page.table(
                List.of("JSON key", "Type", "In the text format", "Meaning"),
                fields.subjects().stream()
                        .map(key -> List.of(
                                code(key), fields.value(key, "type"), placeInText(key), notes.required("fields", key)))
                        .toList());
        page.heading(2, "Examples");
        page.paragraph(notes.text("examples"));
        page.paragraph("```json\n" + String.join("\n", CompleteAccessLogLines.of(Format.JSON)) + "\n```");
        page.paragraph("```text\n" + String.join("\n", CompleteAccessLogLines.of(Format.TEXT)) + "\n```");
        page.paragraph(notes.text("end"));
        return page.text();
    }

    private String placeInText(String key) {
        var place = fields.value(key, "text");
        return place.contains("=") ? code(place) : place;
    }
}
