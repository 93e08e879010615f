package dev.usher.gateway.reference;

import static dev.usher.gateway.reference.MarkdownPage.code;
import static dev.usher.gateway.reference.MarkdownPage.codes;

import dev.usher.gateway.core.config.listener.IngestProtocol;
import java.util.List;

/// The page of the protocols that `match.ingest` can name: their requests, and who needs each.
record IngestPage(PageNotes notes) {

    String text() {
        var page = new MarkdownPage(notes);
        for (var protocol : IngestProtocol.values()) {
            page.heading(2, code(protocol.written()));
            page.table(
                    List.of("Path", "Methods", "For"),
                    protocol.endpoints().stream().map(this::row).toList());
            page.paragraph(notes.required("protocols", protocol.written()));
        }
        return page.text();
    }

    private List<String> row(IngestProtocol.Endpoint endpoint) {
        var path = (endpoint.followsIndex() ? "/INDEX" : "") + endpoint.path() + (endpoint.precedesId() ? "/ID" : "");
        return List.of(code(path), codes(endpoint.methods()), notes.required("paths", path));
    }
}
