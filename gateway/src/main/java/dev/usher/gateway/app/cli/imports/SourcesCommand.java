package dev.usher.gateway.app.cli.imports;

import dev.usher.foundation.configreader.TypedText;
import dev.usher.foundation.text.TextDecoder;
import dev.usher.gateway.app.cli.api.ApiCommand;
import dev.usher.gateway.app.cli.base.BaseCommand;
import dev.usher.gateway.app.cli.printer.LockoutPrinter;
import dev.usher.gateway.app.client.AdminApiClient;
import dev.usher.gateway.app.client.AdminApiException;
import dev.usher.gateway.core.config.shared.IpRangeListReader;
import dev.usher.gateway.core.net.IpAllowList;
import dev.usher.gateway.core.net.IpRange;
import dev.usher.gateway.core.net.SourceListReader;
import dev.usher.gateway.core.net.SourceReading;
import dev.usher.gateway.core.net.TypedIpRange;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `usher sources add|remove|set CLUSTER`: changes the allow-list or the deny list of a stored cluster.
@Command(
        name = "sources",
        description = "Changes the allow-list or the deny list of a cluster.",
        subcommands = {SourcesCommand.Add.class, SourcesCommand.Remove.class, SourcesCommand.Replace.class})
public final class SourcesCommand extends BaseCommand.Group {

    abstract static class Change extends ApiCommand {
        /// The most times that a change is tried when it conflicts with another one. An attempt fails
        /// only if another change has succeeded, so this many commands can run at once.
        private static final int ATTEMPTS_MAX = 200;

        private static final int SHOWN_MAX = 20;
        private static final String DRY_RUN = "?dry_run=true";

        @Parameters(
                index = "0",
                paramLabel = "CLUSTER",
                converter = NameConverter.class,
                description = "The cluster's name.")
        String cluster = "";

        @Parameters(
                index = "1..*",
                arity = "0..*",
                split = ",",
                paramLabel = "SOURCE",
                description = "An address, a range or a CIDR block.")
        List<String> typed = new ArrayList<>();

        @Option(
                names = {"-f", "--file"},
                paramLabel = "FILE",
                description = "A file with a source on each line, or with a table; - for standard input.")
        @Nullable
        Path file;

        @Option(names = "--deny", description = "Changes the deny list, and not the allow-list.")
        boolean deny;

        @Option(names = "--dry-run", description = "Only shows the change, and which senders it would lock out.")
        boolean dryRun;

        @Option(
                names = {"-y", "--yes"},
                description = "Does not ask before a new or shorter allow-list refuses a sender.")
        private boolean confirmed;

        /// Returns the sources that the list shall have after this command, perhaps with duplicates,
        /// from its entries `before` and the `given` ones.
        abstract Stream<IpRange> after(List<IpRange> before, List<IpRange> given) throws IOException;

        /// Whether the given sources will be on an allow-list.
        boolean admits() {
            return !deny;
        }

        final String listName() {
            return "the " + (deny ? "deny list" : "allow-list") + " of " + cluster;
        }

        @Override
        public Integer call() throws IOException {
            var given = given();
            for (int attempt = 1; ; attempt++) {
                try {
                    return change(given);
                } catch (AdminApiException refusal) {
                    if (refusal.status() != 412 || attempt == ATTEMPTS_MAX) {
                        throw refusal;
                    }
                }
            }
        }

        private List<IpRange> given() {
            if (typed.isEmpty() == (file == null)) {
                throw wrongUsage("SOURCE: " + (file == null ? "missing" : "given with --file")
                        + " (expected: either sources or --file)");
            }
            if (file == null) {
                return checked(() -> typed.stream()
                        .map(TypedText::strip)
                        .map(TypedIpRange::parse)
                        .toList());
            }
            try {
                var reading = read(file);
                ImportCommand.printNotes(this, reading.notes());
                var sources = reading.sources();
                if (sources.isEmpty() && !deny) {
                    throw wrongUsage("--file: " + file + " (expected: at least one source)");
                }
                return sources;
            } catch (IOException _) {
                throw wrongUsage("--file: " + file + " (expected: a readable file)");
            } catch (IllegalArgumentException mistake) {
                throw wrongUsage("--file: " + file + ": " + mistake.getMessage());
            }
        }

        /// Reads the sources from the file `list`, or from standard input for `-`. Standard input stays
        /// open, as a question may follow.
        private SourceReading read(Path list) throws IOException {
            if (list.toString().equals("-")) {
                var in = TextDecoder.decode(context().terminal().in());
                return SourceListReader.read(in, IpRangeListReader.COUNT_MAX, admits());
            }
            try (var in = TextDecoder.decode(Files.newInputStream(list))) {
                return SourceListReader.read(in, IpRangeListReader.COUNT_MAX, admits());
            }
        }

        private Integer change(List<IpRange> given) throws IOException {
            var path = "/clusters/" + cluster;
            var current = apiClient().get(path);
            var before = listOf(current, deny);
            // The gateway says why a cluster of its file cannot be changed.
            var after = "yaml".equals(current.getValue("source"))
                    ? before
                    : IpRange.distinct(after(before, given).toList());
            var texts = after.stream().map(IpRange::text).toList();
            boolean wasEnabled =
                    current.getJsonObject("access").getJsonObject("restriction").getBoolean("enabled");
            boolean enables = !deny && !wasEnabled && before.isEmpty() && !after.isEmpty();
            var restriction = JsonObject.of("enabled", wasEnabled || enables, "sources", texts);
            var access = deny ? JsonObject.of("deny", texts) : JsonObject.of("restriction", restriction);
            var body = JsonObject.of("access", access);
            var revision = current.getLong("revision");
            var removed = without(before, after);
            var difference = signed("-", removed) + signed("+", without(after, before));
            var line = difference.isEmpty()
                    ? listName() + " is unchanged\n"
                    : "~ cluster " + cluster + ": " + (deny ? "deny:" : "sources:") + difference + "\n";
            // A denial may be too urgent to wait for the preview.
            if (!dryRun && !confirmed && !deny && (enables || !removed.isEmpty())) {
                confirm(line, apiClient().send("PATCH", path + DRY_RUN, body, revision));
            }
            var changed = apiClient().send("PATCH", path + (dryRun ? DRY_RUN : ""), body, revision);
            AdminApiClient.objects(changed, "warnings").stream()
                    .filter(warning -> warning.getString("pointer", "").startsWith("/access"))
                    .forEach(warning -> note("warning: " + warning.getString("detail")));
            if (enables) {
                note("note: the first sources set access.restriction.enabled, so the list refuses all other addresses");
            }
            noteStillCovered(without(given, after), after, listName());
            if (!deny) {
                noteStillCovered(without(after, before), listOf(current, true), "the deny list");
            }
            return print(changed, _ -> line + LockoutPrinter.format(changed));
        }

        private void confirm(String difference, JsonObject preview) throws IOException {
            if (LockoutPrinter.needsAttention(preview)) {
                (difference + LockoutPrinter.format(preview)).lines().forEach(this::note);
            }
            if (LockoutPrinter.refusesSomebody(preview)
                    && !context().terminal().confirms("Change " + listName() + "?")) {
                throw new IOException("Nothing was changed (expected: the answer y, or --yes).");
            }
        }

        private static List<IpRange> listOf(JsonObject current, boolean deny) {
            var access = current.getJsonObject("access");
            var texts = deny
                    ? access.getJsonArray("deny", JsonArray.of())
                    : access.getJsonObject("restriction").getJsonArray("sources");
            return texts.stream().map(String::valueOf).map(IpRange::parse).toList();
        }

        private void noteStillCovered(List<IpRange> sources, List<IpRange> entries, String name) {
            var list = IpAllowList.of(entries);
            sources.stream()
                    .map(IpRange::first)
                    .filter(list::contains)
                    .limit(SHOWN_MAX)
                    .forEach(address -> note(
                            "warning: " + address + " stays on " + name + ", within " + list.describeEntry(address)));
        }

        private static String signed(String sign, List<IpRange> sources) {
            return sources.stream()
                            .limit(SHOWN_MAX)
                            .map(source -> " " + sign + source.text())
                            .collect(Collectors.joining())
                    + (sources.size() > SHOWN_MAX ? " (and " + (sources.size() - SHOWN_MAX) + " more)" : "");
        }
    }

    /// Returns the `sources` that are not among `others`. Ranges are compared by their bounds, however they are
    /// written.
    private static List<IpRange> without(List<IpRange> sources, List<IpRange> others) {
        var known = others.stream().map(IpRange::bounds).collect(Collectors.toSet());
        return sources.stream()
                .filter(source -> !known.contains(source.bounds()))
                .toList();
    }

    @Command(name = "add", description = "Adds sources to a list.")
    static final class Add extends Change {
        @Override
        Stream<IpRange> after(List<IpRange> before, List<IpRange> given) {
            return Stream.concat(before.stream(), given.stream());
        }
    }

    @Command(name = "remove", description = "Removes entries from a list.")
    static final class Remove extends Change {
        @Override
        boolean admits() {
            return false;
        }

        @Override
        Stream<IpRange> after(List<IpRange> before, List<IpRange> given) throws IOException {
            var unknown = without(given, before);
            if (unknown.isEmpty()) {
                return without(before, given).stream();
            }
            var source = unknown.getFirst();
            var covering = IpAllowList.of(before).describeEntry(source.first());
            var advice = deny ? "" : "; to refuse it, run usher sources add " + cluster + " --deny " + source.text();
            throw new IOException(source.text() + " (expected: an entry of " + listName() + ")"
                    + (covering == null ? "" : ". It overlaps " + covering + advice));
        }
    }

    @Command(name = "set", description = "Replaces a list.")
    static final class Replace extends Change {
        @Override
        Stream<IpRange> after(List<IpRange> before, List<IpRange> given) {
            return given.stream();
        }
    }
}
