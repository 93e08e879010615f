package dev.usher.gateway.app.cli;

import dev.usher.foundation.configreader.TypedText;
import dev.usher.gateway.control.api.json.RecordEncoder;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.status.SpoolBacklog;
import dev.usher.gateway.data.delivery.spool.SpoolFolder;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `usher spool …`: reads the spools of a gateway on this machine, whether or not it runs. It changes no spool.
@Command(
        name = "spool",
        description = "Shows or exports the messages that a gateway on this machine keeps on disk.",
        subcommands = {SpoolCommand.Status.class, SpoolCommand.Export.class})
public final class SpoolCommand extends BaseCommand.Group {

    @Command(name = "status", description = "Lists the spools with their backlog, also those whose listener is gone.")
    static final class Status extends OutputCommand {

        @Parameters(paramLabel = "FILE", description = "The gateway's configuration.")
        private Path file = Path.of("");

        @Override
        public Integer call() throws IOException {
            var items = new JsonArray();
            try {
                for (var spool : sizesByFolder(file).entrySet()) {
                    long size = spool.getValue();
                    items.add(
                            RecordEncoder.encode(SpoolBacklog.of(spool.getKey().status(size == 0), size, null)));
                }
            } catch (AccessDeniedException denied) {
                throw withAdvice(denied);
            }
            long now = context().ticker().epochMillis();
            return print(
                    JsonObject.of("items", items),
                    _ -> items.isEmpty() ? "No listener has a spool.\n" : BacklogPrinter.table(items, now));
        }
    }

    @Command(name = "export", description = "Writes the messages of a spool in their order. They stay in the spool.")
    static final class Export extends BaseCommand {

        @Parameters(index = "0", paramLabel = "FILE", description = "The gateway's configuration.")
        private Path file = Path.of("");

        @Parameters(
                index = "1",
                arity = "0..1",
                paramLabel = "LISTENER",
                description = "Its name, or the spool's folder; needed if there are several spools.")
        private @Nullable String listener;

        @Option(
                names = "--format",
                paramLabel = "FORMAT",
                description = "json (default; a line for each message, with source and time), lf or octet_counted.")
        private SpoolExport.Framing framing = SpoolExport.Framing.JSON;

        @Option(
                names = "--to",
                paramLabel = "PATH",
                description = "A new file, which only you will be able to read; standard output by default.")
        private @Nullable Path to;

        @Override
        public Integer call() throws IOException {
            if (Path.of("-").equals(to)) {
                to = null;
            }
            if (to != null && to.toString().matches("(\\w+:/)?([^/:]+|\\[.*]):\\d{3,5}")) {
                throw wrongUsage(
                        "--to: " + to
                                + " (expected: a file, as an export is not sent anywhere; begin with ./ for a file of this name)");
            }
            if (to == null
                    && framing != SpoolExport.Framing.JSON
                    && context().terminal().console() != null) {
                throw wrongUsage("--to: missing (expected: a file or a pipe, as messages may control a terminal)");
            }
            try {
                return export(choose(sizesByFolder(file).keySet()));
            } catch (AccessDeniedException denied) {
                throw withAdvice(denied);
            }
        }

        private SpoolFolder choose(Set<SpoolFolder> all) throws IOException {
            if (all.isEmpty()) {
                throw new IOException("FILE: " + file + " (expected: a gateway that has or had a spool)");
            }
            var typed = listener == null ? "" : TypedText.strip(listener);
            var path = Path.of(typed).toAbsolutePath().normalize();
            var found = all.stream()
                    .filter(each ->
                            typed.isEmpty() || typed.equals(each.listener().value()) || path.equals(each.path()))
                    .toList();
            if (found.size() == 1) {
                return found.getFirst();
            }
            var choices = typed.isEmpty() || found.isEmpty()
                    ? all.stream().map(each -> each.listener().value())
                    : found.stream().map(each -> each.path().toString());
            throw wrongUsage("LISTENER: %s (expected: one of %s)"
                    .formatted(
                            typed.isEmpty() ? "missing" : typed,
                            choices.distinct().collect(Collectors.joining(", "))));
        }

        private int export(SpoolFolder folder) throws IOException {
            SpoolExport.Counts counts;
            try (var out = new BufferedOutputStream(open())) {
                counts = new SpoolExport(framing, out).write(folder);
            }
            note("Messages exported: " + counts.messages());
            if (counts.changed() > 0) {
                note("Messages whose line feeds became spaces: " + counts.changed() + " (other formats keep them)");
            }
            if (counts.damaged() > 0) {
                note("Messages that are damaged and left out: " + counts.damaged());
            }
            return counts.damaged() > 0 ? FAILED : 0;
        }

        /// Messages need not be text, so they cannot pass [#out].
        private OutputStream open() throws IOException {
            if (to == null) {
                return new FileOutputStream(FileDescriptor.out);
            }
            try {
                return Channels.newOutputStream(Files.newByteChannel(
                        to,
                        Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))));
            } catch (IOException failure) {
                throw new IOException("--to: " + to + " (expected: a new name in a writable folder)", failure);
            }
        }
    }

    /// A spool that no listener has gets the size 0, and is left out if nothing is in it.
    private static Map<SpoolFolder, Long> sizesByFolder(Path file) throws IOException {
        var configuration = GatewayConfiguration.load(file).value();
        var dataDir = configuration.gateway().dataDir();
        var sizes = new LinkedHashMap<SpoolFolder, Long>();
        for (var listener : configuration.listeners()) {
            var spool = listener.protocol().spool();
            if (spool != null) {
                sizes.put(SpoolFolder.of(dataDir, listener), spool.sizeBytes());
            }
        }
        for (var folder : SpoolFolder.findAll(dataDir)) {
            if (!sizes.containsKey(folder) && folder.status(true).bytes() > 0) {
                sizes.put(folder, 0L);
            }
        }
        return sizes;
    }

    private static IOException withAdvice(AccessDeniedException denied) {
        return new IOException(denied.getFile() + ": permission denied (expected: run as the gateway's user)", denied);
    }
}
