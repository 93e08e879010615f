package dev.usher.gateway.app.cli;

import dev.usher.foundation.address.HostSyntax;
import dev.usher.foundation.address.NameSyntax;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The operator's program of `usher rollout run`. It shares the terminal, so `ssh` and `sudo` can ask questions.
///
/// @param output gets the program's standard output where that of the command is JSON or YAML; else null
record DirectorProgram(List<String> words, @Nullable PrintWriter output) {

    /// Neither an option nor anything that a shell interprets, as `ssh` hands its arguments to one.
    private static final Pattern PLAIN_ADDRESS = Pattern.compile("[\\w:][\\w.:%-]*");

    private static final Duration SIGNAL_CHECK_INTERVAL = Duration.ofMillis(100);
    private static final Duration END_WAIT = Duration.ofSeconds(2);

    DirectorProgram {
        words = List.copyOf(words);
        var program = words.getFirst();
        if (program.contains("{name}") || program.contains("{address}") || !exists(program)) {
            throw new IllegalArgumentException(
                    "PROGRAM: " + program + " (expected: an executable file, by its path or"
                            + " in PATH, and then each argument as a word of its own; only those may have {name} or {address})");
        }
    }

    private static boolean exists(String program) {
        var folders = program.contains("/") ? "" : Objects.requireNonNullElse(System.getenv("PATH"), "/bin:/usr/bin");
        return Stream.of(folders.split(":", -1))
                .map(folder -> Path.of(folder).resolve(program))
                .anyMatch(file -> Files.isRegularFile(file) && Files.isExecutable(file));
    }

    /// The words as one would type them in a shell, on one line.
    static String quote(List<String> words) {
        return words.stream()
                .map(word -> word.replaceAll("\\{(name|address)}", "x").matches("[\\w@%+=:,./-]+")
                        ? word
                        : "'" + word.replace("'", "'\\''") + "'")
                .map(word -> word.replace("\n", "'$'\\n''").replace("\t", "'$'\\t''"))
                .collect(Collectors.joining(" "));
    }

    /// The process for one Director. Its name and address may come from DNS, so they are checked here again.
    ProcessBuilder prepare(String name, String address) throws IOException {
        if (!NameSyntax.isValid(name)) {
            throw new IOException("name: " + name + " (expected: " + NameSyntax.EXPECTED + ")");
        }
        if (!PLAIN_ADDRESS.matcher(address).matches()) {
            throw new IOException("address: " + address + " (expected: " + HostSyntax.EXPECTED + ")");
        }
        var builder = new ProcessBuilder(words.stream()
                        .map(word -> word.replace("{name}", name).replace("{address}", address))
                        .toList())
                .inheritIO();
        builder.environment().put("USHER_DIRECTOR", name);
        builder.environment().put("USHER_DIRECTOR_ADDRESS", address);
        return output == null ? builder : builder.redirectOutput(ProcessBuilder.Redirect.PIPE);
    }

    /// Waits for exit code 0, without a time limit. Ends the process if the sleeper is interrupted.
    void await(Process process, CommandEnvironment.Sleeper sleeper, Consumer<String> progress)
            throws IOException, InterruptedException {
        var copier = Thread.ofPlatform().daemon().start(() -> copyOutput(process));
        try {
            boolean ended;
            do {
                ended = process.waitFor(SIGNAL_CHECK_INTERVAL);
                sleeper.sleep(Duration.ZERO);
            } while (!ended);
        } catch (InterruptedException interrupted) {
            if (!end(process)) {
                progress.accept("the program still runs, as process " + process.pid());
            }
            throw interrupted;
        }
        var _ = copier.join(END_WAIT);
        if (process.exitValue() != 0) {
            // Ctrl-C can end the program before this process has noticed it.
            sleeper.sleep(SIGNAL_CHECK_INTERVAL);
            throw new IOException(words.getFirst() + " ended with exit code " + process.exitValue() + " (expected: 0)");
        }
    }

    private void copyOutput(Process process) {
        if (output != null) {
            try (var in = process.inputReader()) {
                var buffer = new char[1024];
                for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                    output.write(buffer, 0, count);
                    output.flush();
                }
            } catch (IOException _) {
                // The process was ended.
            }
        }
    }

    /// A terminal sends Ctrl-C to the program too, so it first gets time to end by itself. Its descendants are left
    /// alone, as the restarted Director may be among them.
    private static boolean end(Process process) throws InterruptedException {
        if (!process.waitFor(END_WAIT)) {
            process.destroy();
        }
        return process.waitFor(END_WAIT);
    }
}
