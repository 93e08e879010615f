package dev.usher.gateway.app.cli.imports;

import dev.usher.foundation.configreader.YamlDocument;
import dev.usher.foundation.text.TextDecoder;
import dev.usher.gateway.app.cli.api.ChangeWarnings;
import dev.usher.gateway.app.cli.api.KnownNames;
import dev.usher.gateway.app.cli.base.BaseCommand;
import dev.usher.gateway.app.cli.manifest.ManifestEntry;
import dev.usher.gateway.app.cli.token.AccessTokenCommands;
import dev.usher.gateway.app.cli.token.TokenListReader;
import dev.usher.gateway.control.token.TokenImport;
import dev.usher.gateway.core.net.TableNotes;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `usher import tokens|devices`: stores the tokens that senders already have, or the Devices of a table.
@Command(
        name = "import",
        description = "Imports access tokens by their digests, or Devices.",
        synopsisSubcommandLabel = "KIND",
        subcommands = {ImportCommand.ImportTokens.class, ImportDevicesCommand.class})
public final class ImportCommand extends BaseCommand.Group {

    @Command(name = "tokens", description = "Imports tokens that senders already have. It is safe to run again.")
    static final class ImportTokens extends AccessTokenCommands.TokenCreation {

        @Option(
                names = "--cluster",
                required = true,
                paramLabel = "CLUSTER",
                converter = NameConverter.class,
                description = "The cluster of the tokens.")
        private String cluster = "";

        @Option(
                names = {"-f", "--file"},
                required = true,
                paramLabel = "FILE",
                description = "Lines of NAME DIGEST [ATTRIBUTE=VALUE...], or CSV with a header such as"
                        + " name,digest,tenant; - for standard input.")
        private Path file = Path.of("-");

        @Override
        public Integer call() throws IOException {
            var tokens = read();
            int imported = 0;
            int done = 0;
            var warned = new HashSet<String>();
            for (var batch : tokens.stream()
                    .gather(Gatherers.windowFixed(TokenImport.TOKENS_MAX))
                    .toList()) {
                if (done > 0) {
                    note(done + " tokens are stored; going on with "
                            + batch.getFirst().getString("name"));
                }
                var answer = apiClient()
                        .post("/clusters/" + cluster + "/import-tokens", JsonObject.of("tokens", new JsonArray(batch)));
                ChangeWarnings.lines(answer).stream().filter(warned::add).forEach(this::note);
                imported += answer.getInteger("imported");
                done += batch.size();
            }
            var sentence = imported + " imported, " + (done - imported) + " unchanged; expires: "
                    + tokens.getFirst().getString("expires") + "\n";
            return print(JsonObject.of("imported", imported, "unchanged", done - imported), _ -> sentence);
        }

        private List<JsonObject> read() {
            var table = checked(() -> TokenListReader.read(text(this, file)));
            printNotes(this, table.notes());
            var entries = table.entries();
            var tokens = entries.stream()
                    .map(entry -> body(entry.name(), entry.attributes()).put("digest", entry.digest()))
                    .toList();
            if (tokens.isEmpty()) {
                throw wrongUsage("--file: " + file + " (expected: at least one token)");
            }
            var counts = new TreeMap<String, Integer>();
            entries.forEach(entry -> entry.attributes().keySet().forEach(name -> counts.merge(name, 1, Integer::sum)));
            var attributes = new ArrayList<String>();
            counts.forEach((name, count) -> attributes.add(
                    count == tokens.size() ? name : name + " (only " + count + " of " + tokens.size() + " tokens)"));
            if (!attributes.isEmpty()) {
                note("Attributes in the file: " + KnownNames.list(attributes));
            }
            return tokens;
        }
    }

    static void printNotes(BaseCommand command, TableNotes notes) {
        notes.notes().forEach(note -> command.note("note: " + note));
        notes.warnings().forEach(warning -> command.note("warning: " + warning));
    }

    static String text(BaseCommand command, Path file) {
        try (var in = TextDecoder.decode(
                file.toString().equals("-") ? command.context().terminal().in() : Files.newInputStream(file))) {
            var text = ManifestEntry.readText(in);
            TextDecoder.checkLines(text);
            if (text.length() > YamlDocument.CHARACTERS_MAX) {
                throw command.wrongUsage(
                        "--file: " + file + " (expected: at most " + YamlDocument.CHARACTERS_MAX + " characters)");
            }
            return text;
        } catch (IOException _) {
            throw command.wrongUsage("--file: " + file + " (expected: a readable file)");
        } catch (IllegalArgumentException mistake) {
            throw command.wrongUsage("--file: " + file + ": " + mistake.getMessage());
        }
    }
}
