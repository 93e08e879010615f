package dev.usher.gateway.reference;

import static dev.usher.gateway.reference.MarkdownPage.code;
import static dev.usher.gateway.reference.MarkdownPage.link;

import dev.usher.gateway.core.exchange.GrpcStatus;
import dev.usher.gateway.upgrade.surface.SurfaceList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The page of all cause codes: what the relays send for each, what it means, and what to do.
record CausesPage(SurfaceList causes, PageNotes notes) {
    private static final List<String> PROTOCOLS = List.of("HTTP", "gRPC", "WebSocket", "TCP", "UDP");

    String text() {
        var page = new MarkdownPage(notes);
        var codes = new TreeSet<>(causes.subjects());
        page.heading(2, "What clients see");
        page.paragraph(notes.text("columns"));
        page.table(
                Stream.concat(Stream.of("Code"), PROTOCOLS.stream()).toList(),
                codes.stream().map(this::row).toList());
        page.heading(2, "What each code means");
        for (var cause : codes) {
            page.heading(3, code(cause));
            page.paragraph(notes.required("meanings", cause));
            page.paragraph("**What to do:** " + notes.required("remedies", cause));
        }
        return page.text();
    }

    private List<String> row(String cause) {
        var never = List.of(notes.optional("never with", cause).split(", ", -1));
        return Stream.concat(
                        Stream.of(link(code(cause), cause)),
                        PROTOCOLS.stream().map(protocol -> never.contains(protocol) ? "–" : seen(cause, protocol)))
                .toList();
    }

    private String seen(String cause, String protocol) {
        var status = causes.value(cause, "http");
        return switch (protocol) {
            case "HTTP" -> status.equals("0") ? "closed" : status + withHint(cause, "retry_after", ", Retry-After");
            case "gRPC" -> {
                var number = causes.value(cause, "grpc");
                yield number + " " + GrpcStatus.of(Integer.parseInt(number))
                        + withHint(cause, "retry_info", ", RetryInfo");
            }
            case "WebSocket" -> causes.value(cause, "websocket");
            case "TCP" -> "closed";
            default -> "not relayed";
        };
    }

    private String withHint(String cause, String aspect, String hint) {
        return Boolean.parseBoolean(causes.value(cause, aspect)) ? hint : "";
    }
}
