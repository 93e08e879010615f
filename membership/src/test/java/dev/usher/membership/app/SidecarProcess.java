package dev.usher.membership.app;

import dev.usher.foundation.time.Eventually;
import dev.usher.membership.mesh.MeshCredentials;
import dev.usher.membership.mesh.TestMeshAuthority;
import dev.usher.membership.protocol.proto.Ack;
import dev.usher.membership.protocol.proto.Directive;
import dev.usher.membership.protocol.proto.Hello;
import dev.usher.membership.protocol.proto.Outcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Starts a [SidecarOverPipes] process and acts as its gateway: sends directives and reads reports.
/// *Thread-safe.*
final class SidecarProcess implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final String director;
    private final Process process;
    private final Path log;
    private final Consumer<Hello> listener;
    private volatile Hello lastReport = Hello.getDefaultInstance();
    private volatile boolean rejected;

    /// @param identity mesh keys, stored as those of an enrolled sidecar
    /// @param listener receives each report, in order
    SidecarProcess(Path folder, String director, MeshCredentials identity, Consumer<Hello> listener)
            throws IOException {
        this.director = director;
        this.listener = listener;
        Files.writeString(
                folder.resolve(director + ".crt"),
                TestMeshAuthority.pem(identity.chain().getFirst()));
        Files.writeString(folder.resolve(director + ".key"), TestMeshAuthority.pem(identity.key()));
        log = folder.resolve(director + ".log");
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "@"
                                + Path.of("../gateway/bin/jvm.options")
                                        .toAbsolutePath()
                                        .normalize(),
                        "-Xmx64m",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        SidecarOverPipes.class.getName(),
                        folder.toString(),
                        director)
                .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        Thread.ofPlatform().daemon().name("reports-" + director).start(this::read);
    }

    private void read() {
        try (var in = process.getInputStream()) {
            for (int kind = in.read(); kind >= 0; kind = in.read()) {
                if (kind == SidecarOverPipes.REPORT) {
                    lastReport = Hello.parseDelimitedFrom(in);
                    listener.accept(lastReport);
                } else if (Ack.parseDelimitedFrom(in).getOutcome() != Outcome.DONE) {
                    rejected = true;
                }
            }
        } catch (IOException _) {
            // The process has ended.
        }
    }

    void send(Directive directive) throws IOException {
        directive.writeDelimitedTo(process.getOutputStream());
        process.getOutputStream().flush();
    }

    void awaitReport(String description, Predicate<Hello> condition) {
        Eventually.holds(director + " reports " + description, TIMEOUT, () -> condition.test(lastReport));
        if (rejected) {
            throw new AssertionError(director + " rejected a directive");
        }
    }

    void awaitLog(String text) {
        Eventually.holds(director + " logs: " + text, TIMEOUT, () -> {
            try {
                return Files.readString(log).contains(text);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /// Ends the process by closing its standard input, which shuts the sidecar down in an orderly way.
    @Override
    public void close() {
        try {
            process.getOutputStream().close();
        } catch (IOException _) {
            // The process has ended.
        }
        Eventually.holds(director + " has ended", TIMEOUT, () -> !process.isAlive());
    }
}
