package dev.usher.gateway.architecture;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The Markdown files of a project, and the relative links between them. *Immutable.*
final class MarkdownPages {

    private static final Set<String> GENERATED_FOLDERS = Set.of(".git", "target", "node_modules");
    private static final Pattern FENCED_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```$");
    private static final Pattern CODE_SPAN = Pattern.compile("`[^`\n]*`");
    private static final Pattern RELATIVE_LINK = Pattern.compile("]\\((?![a-z]+:)([^)#]*)(?:#([^)]*))?\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

    private final Path root;

    /// The text of each page, without its code blocks.
    private final Map<Path, String> pages = new TreeMap<>();

    /// @param anchor empty for a link to the whole file
    private record Link(String text, Path target, String anchor) {}

    MarkdownPages(Path root) throws IOException {
        this.root = root;
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                return GENERATED_FOLDERS.contains(String.valueOf(folder.getFileName()))
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (file.toString().endsWith(".md")) {
                    pages.put(file, FENCED_BLOCK.matcher(Files.readString(file)).replaceAll(""));
                }
                return FileVisitResult.CONTINUE;
            }
        });
    }

    /// Each link to a file or heading that does not exist, as in `README.md: docs/gone.md#top`.
    List<String> brokenLinks() {
        var broken = new ArrayList<String>();
        pages.forEach((page, text) -> links(page, text).stream()
                .filter(link -> !resolves(link))
                .forEach(link -> broken.add(root.relativize(page) + ": " + link.text())));
        return broken;
    }

    /// The pages below `docs` that neither `docs/README.md` nor the `README.md` of their own folder links to.
    List<String> unindexedPages() {
        var docs = root.resolve("docs");
        var index = docs.resolve("README.md");
        return pages.keySet().stream()
                .filter(page -> page.startsWith(docs) && !page.equals(index))
                .filter(page -> !linksTo(index, page) && !linksTo(page.resolveSibling("README.md"), page))
                .map(page -> root.relativize(page).toString())
                .toList();
    }

    private boolean linksTo(Path from, Path to) {
        return !from.equals(to)
                && links(from, text(from)).stream().map(Link::target).anyMatch(to::equals);
    }

    private String text(Path page) {
        return pages.getOrDefault(page, "");
    }

    private static List<Link> links(Path page, String text) {
        return RELATIVE_LINK
                .matcher(CODE_SPAN.matcher(text).replaceAll(""))
                .results()
                .map(link -> new Link(
                        link.group().substring(2, link.group().length() - 1),
                        link.group(1).isEmpty()
                                ? page
                                : page.resolveSibling(link.group(1)).normalize(),
                        link.group(2) == null ? "" : link.group(2)))
                .toList();
    }

    private boolean resolves(Link link) {
        return link.target().startsWith(root)
                && Files.exists(link.target())
                && (link.anchor().isEmpty() || anchors(text(link.target())).contains(link.anchor()));
    }

    /// As GitHub makes them: lower case, without punctuation, and numbered when a heading repeats.
    private static List<String> anchors(String text) {
        var anchors = new ArrayList<String>();
        var uses = new HashMap<String, Integer>();
        for (var heading : HEADING.matcher(text).results().toList()) {
            var anchor = heading.group(1)
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                    .replace(' ', '-');
            int earlier = uses.merge(anchor, 1, Integer::sum) - 1;
            anchors.add(earlier == 0 ? anchor : anchor + "-" + earlier);
        }
        return anchors;
    }
}
