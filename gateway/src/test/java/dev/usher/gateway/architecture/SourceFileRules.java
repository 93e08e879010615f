package dev.usher.gateway.architecture;

import static java.util.stream.Collectors.toList;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds violations of the rules for source files. Forbidden words are concatenated here, so that this file
/// does not match its own patterns.
final class SourceFileRules {

    /// The most lines of code in one file. Comments, blank lines and imports do not count, so that an explanation
    /// never makes a file too long.
    private static final int CODE_LINES_MAX = 450;

    private static final Pattern NOT_CODE = Pattern.compile("\\s*((//|/?\\*|import ).*)?");

    /// The one file that may be longer, because a split would scatter its states. It may not grow: decision 0058
    /// says when it gets a further rule.
    private static final String REFUSAL_POLICY = "data/delivery/otlp/RefusalPolicy.java";

    private static final int REFUSAL_POLICY_LINES_MAX = 692;

    private static final int COLUMNS_MAX = 120;
    private static final Pattern COMMENT = Pattern.compile("^\\s*(//|\\*|/\\*).*|\\s//.*");
    private static final Pattern OPEN_TASK = Pattern.compile("\\b(TO" + "DO|FIX" + "ME|XX" + "X)\\b");
    private static final Pattern SLEEP =
            Pattern.compile("Thread" + "(\\.|::)sleep\\b|TimeUnit\\.[A-Z]+" + "\\.sleep\\b");
    private static final Pattern SKIPPED_TEST = Pattern.compile("@Dis" + "abled|\\bassume" + "(True|False|That)\\b");
    private static final Pattern ONLY_A_STRING = Pattern.compile("^\\s*(\\+ )?\".*");
    private static final Pattern TEXT_BLOCK = Pattern.compile("\"\"\"");
    private static final Pattern TYPE = Pattern.compile("\\b(?:class|record|interface|enum) ([A-Z]\\w*)");
    private static final Pattern BANNED_TYPE_NAME =
            Pattern.compile(".*(Manager|Helper|Utils?|Impl|Base|Common|Handler2)");
    private static final Pattern TEST_ANNOTATION = Pattern.compile("^\\s*@(Test|ParameterizedTest|RepeatedTest)\\b");
    private static final Pattern TEST_FILE = Pattern.compile(".*(Test|IT|Sim)\\.java");

    private SourceFileRules() {}

    /// All Java files of all modules, except those in `architecture/bad`.
    static List<Path> sources(Path projectDirectory) {
        return Stream.of("membership", "gateway", "benchmarks", "interop")
                .map(module -> projectDirectory.resolve(module).resolve("src"))
                .filter(Files::isDirectory)
                .flatMap(SourceFileRules::javaFiles)
                .toList();
    }

    private static Stream<Path> javaFiles(Path directory) {
        try (var files = Files.walk(directory)) {
            return files
                    .filter(file -> file.toString().endsWith(".java"))
                    .filter(file -> !file.toString().contains("architecture/bad/"))
                    .sorted()
                    .toList()
                    .stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The project's root directory, found upwards from the working directory.
    static Path projectDirectory() {
        var directory = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(directory.resolve("membership").resolve("src"))) {
            var parent = directory.getParent();
            if (parent == null) {
                throw new IllegalStateException(
                        "working directory: " + Path.of("").toAbsolutePath() + " (expected: within the project)");
            }
            directory = parent;
        }
        return directory;
    }

    /// All violations in a file, each with its position.
    static List<String> violations(Path file, List<String> lines) {
        var violations = new ArrayList<String>();
        long codeLines =
                lines.stream().filter(line -> !NOT_CODE.matcher(line).matches()).count();
        int linesMax = file.endsWith(REFUSAL_POLICY) ? REFUSAL_POLICY_LINES_MAX : CODE_LINES_MAX;
        if (codeLines > linesMax) {
            violations.add(file + ": " + codeLines + " lines of code (expected: at most " + linesMax + ")");
        }
        boolean isTest = file.toString().replace('\\', '/').contains("src/test/");
        boolean inTextBlock = false;
        for (int i = 0; i < lines.size(); i++) {
            var line = lines.get(i);
            if (line.isEmpty()) {
                continue;
            }
            var position = file + ":" + (i + 1) + ": ";
            if (!inTextBlock && tooLong(line)) {
                violations.add(position + "longer than " + COLUMNS_MAX + " columns");
            }
            lineViolations(isTest, file, line.stripLeading())
                    .forEach(violation -> violations.add(position + violation));
            inTextBlock ^= line.contains(TEXT_BLOCK.pattern())
                    && TEXT_BLOCK.matcher(line).results().count() % 2 == 1;
        }
        return violations;
    }

    /// A line with only a string may be longer: splitting a string does not make it more readable.
    private static boolean tooLong(String line) {
        return line.codePointCount(0, line.length()) > COLUMNS_MAX
                && !ONLY_A_STRING.matcher(line).matches();
    }

    private static List<String> lineViolations(boolean isTest, Path file, String line) {
        var violations = new ArrayList<String>();
        var code =
                line.contains("/") || line.contains("*") ? COMMENT.matcher(line).replaceAll("") : line;
        if (OPEN_TASK.matcher(line).find()) {
            violations.add("an open task (expected: done, or an issue in the tracker)");
        }
        if (isTest && SLEEP.matcher(code).find()) {
            violations.add("a test that sleeps (expected: waits for a condition with a time limit)");
        }
        if (isTest && SKIPPED_TEST.matcher(code).find()) {
            violations.add("a test that may be skipped (expected: a tag)");
        }
        if (isTest
                && TEST_ANNOTATION.matcher(code).find()
                && !TEST_FILE.matcher(file.getFileName().toString()).matches()) {
            violations.add("a test that Maven does not run (expected: a file named *Test, *IT or *Sim)");
        }
        var type = TYPE.matcher(code);
        if (type.find() && BANNED_TYPE_NAME.matcher(type.group(1)).matches()) {
            violations.add("type " + type.group(1) + " (expected: a name that says what the type does)");
        }
        return violations;
    }

    /// Packages under `src/main` without a package-info.java.
    static List<String> packagesWithoutInfo(List<Path> sources) {
        return sources.stream()
                .filter(file -> file.toString().replace('\\', '/').contains("src/main/"))
                .map(Path::getParent)
                .distinct()
                .filter(directory -> directory != null && !sources.contains(directory.resolve("package-info.java")))
                .map(directory -> directory + ": no package-info.java")
                .toList();
    }

    /// Names that more than one top-level class has. A package-info.java is no class.
    static List<String> duplicateClassNames(List<Path> sources) {
        return sources.stream()
                .filter(file -> !file.endsWith("package-info.java"))
                .collect(Collectors.groupingBy(file -> String.valueOf(file.getFileName()), TreeMap::new, toList()))
                .values()
                .stream()
                .filter(files -> files.size() > 1)
                .map(files -> files + ": same class name (expected: unique in the project)")
                .toList();
    }
}
