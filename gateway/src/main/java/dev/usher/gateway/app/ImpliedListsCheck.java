package dev.usher.gateway.app;

import dev.usher.foundation.configreader.ConfigReader;
import dev.usher.foundation.configreader.YamlInsertion;
import dev.usher.gateway.app.cli.printer.LockoutPrinter;
import dev.usher.gateway.app.process.TemporaryFolder;
import dev.usher.gateway.app.takeover.CommandSocket;
import dev.usher.gateway.app.takeover.CommandSocketClient;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.ImpliedSwitch;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/// Fails a takeover that would put lists without `enabled` into force against senders of the running gateway.
///
/// Only the running gateway knows its senders, and it may read such a list as switched off. So it is asked to preview a
/// copy of the file in which `enabled` is written.
record ImpliedListsCheck(Path file, GatewayConfiguration configuration) {

    private static final List<String> LIST_KEYS = List.of("sources", "sources_file", "list", "issuers");

    /// Returns if no gateway runs, or if the lists admit all its senders of the last day. Blocks.
    ///
    /// @throws IOException with the keys to write, if a sender would be refused or the running gateway cannot tell
    void run() throws IOException {
        var gateway = new CommandSocketClient(CommandSocket.pathOf(configuration.gateway()));
        if (configuration.impliedInForce().isEmpty() || !gateway.exists()) {
            return;
        }
        var preview = preview(gateway, true);
        var inForce = preview.getJsonArray("implied_in_force", JsonArray.of());
        var keys = configuration.impliedInForce().stream()
                .map(ImpliedSwitch::key)
                .filter(key -> !inForce.contains(key))
                .toList();
        if (keys.isEmpty() || admitsAll(gateway, preview)) {
            return;
        }
        var detail = preview.containsKey("mistakes")
                ? "The running gateway cannot tell whom that would refuse, as it cannot read the file: "
                        + preview.getJsonArray("mistakes").getString(0)
                : LockoutPrinter.format(preview).stripTrailing();
        throw new IOException("cannot take over: " + String.join(", ", keys)
                + ": missing, so the list would come into force (expected: true to refuse the senders that it lacks,"
                + " or false to admit them as before). " + detail);
    }

    /// Whether all senders were judged, and none is refused but those that other changes of the file refuse.
    private boolean admitsAll(CommandSocketClient gateway, JsonObject preview) throws IOException {
        var lockout = preview.getJsonObject(LockoutPrinter.FIELD);
        if (lockout == null || !lockout.getBoolean("senders_judged")) {
            return false;
        }
        long refused = lockout.getLong("count");
        if (refused == 0) {
            return true;
        }
        var without = preview(gateway, false).getJsonObject(LockoutPrinter.FIELD);
        return without != null && without.getLong("count") >= refused;
    }

    private JsonObject preview(CommandSocketClient gateway, boolean enabled) throws IOException {
        String text;
        try (var in = ConfigReader.decode(Files.newInputStream(file))) {
            text = in.readAllAsString();
        }
        var names = configuration.clusters().stream().map(ClusterSettings::name).toList();
        var sections = configuration.impliedInForce().stream()
                .map(each -> "/clusters/" + names.indexOf(each.cluster()) + "/access/" + each.section())
                .toList();
        // The data folder is one that both processes see, and in which they may write.
        try (var root =
                new TemporaryFolder(Files.createTempDirectory(gateway.socket().getParent(), "preview-"))) {
            var copy = mirror(root.path(), text);
            Files.writeString(copy, YamlInsertion.insert(text, sections, LIST_KEYS, "enabled: " + enabled));
            return gateway.preview(copy);
        }
    }

    /// Repeats the folders of the file's path below `root`, with links to those of their entries that `text` names, and
    /// returns the path for the copy. Its relative paths then lead to the same files as those of the original,
    /// whose own folder may be read-only.
    private Path mirror(Path root, String text) throws IOException {
        var path = file.toAbsolutePath().normalize();
        var original = Objects.requireNonNull(path.getRoot());
        var mirrored = root;
        for (var step : path) {
            Files.createDirectories(mirrored);
            if (Files.isReadable(original)) {
                linkNamedEntries(original, mirrored, text);
            }
            original = original.resolve(step);
            mirrored = mirrored.resolve(step);
            Files.deleteIfExists(mirrored);
        }
        return mirrored;
    }

    private static void linkNamedEntries(Path folder, Path mirrored, String text) throws IOException {
        try (var entries = Files.newDirectoryStream(folder)) {
            for (var entry : entries) {
                if (text.contains(entry.getFileName().toString())) {
                    Files.createSymbolicLink(mirrored.resolve(entry.getFileName()), entry);
                }
            }
        }
    }
}
