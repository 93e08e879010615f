package dev.usher.interop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// One bash with an empty environment, into which a test pastes commands. It ends at the first one that fails.
/// *Confined to one thread.*
public final class GuideShell implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final Pattern SECRET = Pattern.compile("usher_[-\\w]{49}|(?<=shown this once: )\\S+");

    private final Path folder;
    private final Process bash;

    /// @param folder for its home and its output; not in `target`, as both have tokens
    public GuideShell(Path folder, Path workingFolder) throws IOException {
        this.folder = folder;
        var builder = new ProcessBuilder("bash", "-e", "-o", "pipefail")
                .directory(workingFolder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile());
        builder.environment().keySet().retainAll(Set.of("PATH"));
        builder.environment()
                .put("HOME", Files.createDirectories(folder.resolve("home")).toString());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        this.bash = builder.start();
    }

    /// Returns what the commands printed, without secrets.
    public String run(String commands) throws IOException {
        int start = output().length();
        var done = folder.resolve("done");
        Files.deleteIfExists(done);
        bash.outputWriter(UTF_8)
                .append("{\n" + commands + "\n} < /dev/null\n: > ~/../done\n")
                .flush();
        Eventually.holds(commands, TIMEOUT, () -> Files.exists(done) || !bash.isAlive());
        var printed = output().substring(start);
        assertThat(Files.exists(done)).as("%s%nprinted:%n%s", commands, printed).isTrue();
        return printed;
    }

    /// The value of a variable that programs get.
    String variable(String name) throws IOException {
        run("printenv " + name + " > ~/../value");
        return Files.readString(folder.resolve("value")).strip();
    }

    /// All logs in the home folder, without secrets.
    String logs() throws IOException {
        var text = new StringBuilder();
        try (var files = Files.walk(folder)) {
            for (var file :
                    files.filter(each -> each.toString().endsWith(".log")).toList()) {
                text.append(file).append(":\n").append(withoutSecrets(file));
            }
        }
        return text.toString();
    }

    /// What it started and is still running. Detached processes are not its descendants, but have its home folder.
    List<ProcessHandle> started() {
        return ProcessHandle.allProcesses()
                .filter(each -> each.pid() != bash.pid() && hasSameHome(each))
                .toList();
    }

    private boolean hasSameHome(ProcessHandle process) {
        try {
            var environment = Files.readAllBytes(Path.of("/proc/" + process.pid() + "/environ"));
            return new String(environment, UTF_8).contains("HOME=" + folder.resolve("home") + "\0");
        } catch (IOException _) {
            return false;
        }
    }

    private String output() throws IOException {
        return withoutSecrets(folder.resolve("output"));
    }

    private static String withoutSecrets(Path file) throws IOException {
        return SECRET.matcher(new String(Files.readAllBytes(file), UTF_8)).replaceAll("(secret)");
    }

    @Override
    public void close() {
        bash.destroyForcibly();
        Eventually.holds("all processes of the shell have ended", TIMEOUT, () -> {
            var running = started();
            running.forEach(ProcessHandle::destroyForcibly);
            return running.isEmpty();
        });
    }
}
