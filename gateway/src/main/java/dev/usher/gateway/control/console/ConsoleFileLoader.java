package dev.usher.gateway.control.console;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Reads the files of the console and of lit-html from the class path, be it a jar or a directory. Blocks.
final class ConsoleFileLoader {

    static final String ASSETS = "/assets/";
    static final String INDEX = ASSETS + "index.html";

    private static final String MAIN_MODULE = ASSETS + "main.js";
    private static final String PRELOAD_MARKER = "<!-- modulepreload -->";

    /// With the version that `pom.xml` names.
    private static final String LIT_HTML = "/META-INF/resources/webjars/lit-html/3.3.2/lit-html.js";

    /// The webjar also has builds for Node and for development.
    private static final Pattern LIT_HTML_MODULE = Pattern.compile("(directives/)?[^/]+\\.js");

    /// Matches `import "./a.js"` and `… from "./a.js"`, but not `import("./a.js")`.
    private static final Pattern STATIC_IMPORT = Pattern.compile("\\b(?:import|from)\\s*[\"']([./][-\\w./]+)[\"']");

    private ConsoleFileLoader() {}

    /// All files by the path of their URL.
    static Map<String, ConsoleFile> load() throws IOException, URISyntaxException {
        var texts = new HashMap<>(readFolderOf("index.html", ASSETS, ConsoleFile::isServed));
        texts.putAll(readFolderOf(LIT_HTML, ASSETS + "lit-html/", LIT_HTML_MODULE.asMatchPredicate()));
        texts.put(INDEX, indexWithPreloads(texts));
        var files = new HashMap<String, ConsoleFile>();
        texts.forEach((path, text) -> files.put(path, ConsoleFile.of(path, text)));
        return Map.copyOf(files);
    }

    /// The page with a link for each module that it needs at first. The browser then asks for all of them at once,
    /// and not for one level of imports after the other.
    static String indexWithPreloads(Map<String, String> texts) {
        var modules = new LinkedHashSet<String>();
        addWithImports(MAIN_MODULE, texts, modules);
        var links = modules.stream()
                .map(path -> "<link rel=\"modulepreload\" href=\"" + path + "\">")
                .collect(Collectors.joining("\n"));
        return requireNonNull(texts.get(INDEX)).replace(PRELOAD_MARKER, links);
    }

    private static void addWithImports(String path, Map<String, String> texts, Set<String> modules) {
        var text = texts.get(path);
        if (text != null && modules.add(path)) {
            STATIC_IMPORT
                    .matcher(text)
                    .results()
                    .map(match -> URI.create(path).resolve(match.group(1)).toString())
                    .forEach(imported -> addWithImports(imported, texts, modules));
        }
    }

    /// Reads the files beside and below `resource`. A folder is not looked up itself, as several entries of the
    /// class path may have it.
    private static Map<String, String> readFolderOf(String resource, String prefix, Predicate<String> included)
            throws IOException, URISyntaxException {
        var url = ConsoleFileLoader.class.getResource(resource);
        if (url == null) {
            throw new IOException(resource + ": missing (expected: on the class path)");
        }
        if (url.openConnection() instanceof JarURLConnection entry) {
            try (var jar =
                    FileSystems.newFileSystem(Path.of(entry.getJarFileURL().toURI()))) {
                return readFolderOf(jar.getPath("/", entry.getEntryName()), prefix, included);
            }
        }
        return readFolderOf(Path.of(url.toURI()), prefix, included);
    }

    private static Map<String, String> readFolderOf(Path member, String prefix, Predicate<String> included)
            throws IOException {
        var folder = requireNonNull(member.getParent());
        var texts = new HashMap<String, String>();
        try (var files = Files.walk(folder)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                var name = folder.relativize(file).toString().replace('\\', '/');
                if (included.test(name)) {
                    texts.put(prefix + name, Files.readString(file));
                }
            }
        }
        return texts;
    }
}
