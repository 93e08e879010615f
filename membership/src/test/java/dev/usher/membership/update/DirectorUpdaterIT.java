package dev.usher.membership.update;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.files.DurableFile;
import dev.usher.foundation.probe.ProbeResult;
import dev.usher.foundation.time.Eventually;
import dev.usher.membership.config.ProgramLocator;
import dev.usher.membership.config.UpdateDriverSettings;
import dev.usher.membership.protocol.proto.Update;
import dev.usher.membership.protocol.proto.UpdateStep;
import dev.usher.membership.protocol.proto.UpdateStep.Phase;
import dev.usher.membership.statemachine.SidecarEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Both drivers with real processes: shell scripts that record what they do in files.
class DirectorUpdaterIT {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String INSTALL = "echo \"otelcol version $1 (linux)\" >version";

    private final List<DirectorUpdater> updaters = new ArrayList<>();
    private final Update.Builder update =
            Update.newBuilder().setVersion("2.5.0").setPreviousVersion("2.4.0").setHealthTimeoutMillis(300);
    private volatile ProbeResult.Cause health = ProbeResult.Cause.ANSWERED;

    @TempDir
    private Path folder;

    @AfterEach
    void stopProcesses() {
        updaters.forEach(DirectorUpdater::close);
        running().forEach(ProcessHandle::destroyForcibly);
    }

    @Test
    void aProgramGetsTheVersionAsTypedAndThenInTheSpellingOfTheRunningOne() throws IOException {
        startCommand("echo $1; [ $1 != v2.5.0 ] && " + INSTALL, LIMIT);

        update.setVersion("v2.5.0");
        assertThat(run(Phase.INSTALLING).join())
                .extracting("problem", "version", "output")
                .containsExactly(null, "2.5.0", "v2.5.0\n2.5.0\n");
        update.setVersion("v2.5.1");
        assertThat(run(Phase.INSTALLING).join())
                .extracting("problem", "version", "output")
                .containsExactly(null, "2.5.1", "v2.5.1\n");
    }

    @Test
    void aReleaseFolderIsFoundInTheOtherSpelling() throws IOException {
        startReleases(UpdateDriverSettings.Restart.NEVER);
        update.setVersion("v2.5.0");

        assertThat(run(Phase.INSTALLING).join())
                .extracting("problem", "version")
                .containsExactly(null, "2.5.0");
        awaitDirectorStarts(2);
    }

    @Test
    void aDaemonThatKeepsTheOutputOpenSurvivesThisRunAndTheNext() throws IOException {
        startCommand("sleep 600 & echo $! >>pids; echo $2 $1; " + INSTALL, LIMIT);

        var installed = run(Phase.INSTALLING).join();
        var rolledBack = run(Phase.ROLLING_BACK).join();

        assertThat(installed.problem()).isNull();
        assertThat(installed.output()).isEqualTo("d1 2.5.0\n");
        assertThat(rolledBack.problem()).isNull();
        assertThat(rolledBack.output()).isEqualTo("d1 2.4.0\n");
        assertThat(running()).hasSize(2);
    }

    @Test
    void bothWaysBackUseTheRollbackCommandWithoutAShell() throws IOException {
        start(new UpdateDriverSettings.Command(
                List.of("false"), List.of("echo", "$0 {version} > {previous_version}"), LIMIT));

        assertThat(run(Phase.INSTALLING).join().problem()).isEqualTo("false: exit code 1 (expected: 0)");
        assertThat(run(Phase.ROLLING_BACK).join().output()).isEqualTo("$0 2.5.0 > 2.4.0\n");
        update.setRollback(true).setVersion("2.4.0").setPreviousVersion("2.5.0");
        assertThat(run(Phase.INSTALLING).join().output()).isEqualTo("$0 2.5.0 > 2.4.0\n");
    }

    @Test
    void theDirectorMustBeHealthyAndAtTheVersion() throws IOException {
        startCommand("echo 2.4.0 >version", LIMIT);
        assertThat(run(Phase.INSTALLING).join().problem()).endsWith("its version is 2.4.0");

        health = ProbeResult.Cause.REFUSED;
        assertThat(run(Phase.ROLLING_BACK).join().problem())
                .isEqualTo("not healthy at version 2.4.0 within 300ms: REFUSED");
    }

    @Test
    void aFloodKeepsItsHeadAndTail() throws IOException {
        startCommand(
                "printf '\\033[31mfirst\\007'; yes | head -c 50000000; touch flooded; until [ -e go ]; do sleep 0.05; done; echo last",
                LIMIT);
        var result = run(Phase.INSTALLING);
        Eventually.holds(
                "the file is rotated",
                LIMIT,
                () -> Files.exists(folder.resolve("flooded"))
                        && folder.resolve("driver.log").toFile().length() <= ProcessOutputFile.FILE_BYTES_MAX);
        Files.createFile(folder.resolve("go"));

        assertThat(result.join().output())
                .startsWith("first?y")
                .containsOnlyOnce("[...]")
                .endsWith("last\n")
                .hasSizeLessThan(4096);
        assertThat(Files.size(folder.resolve("driver.log"))).isLessThanOrEqualTo(ProcessOutputFile.FILE_BYTES_MAX);
    }

    @Test
    void aHungDriverIsEnded() throws IOException {
        startCommand("sleep 600 & echo $! >>pids; wait", Duration.ofMillis(300));

        assertThat(run(Phase.INSTALLING).join().problem()).contains("still running after 300ms");
        assertThat(running()).isEmpty();
    }

    @Test
    @Tag("full")
    void cancellingKillsADriverThatIgnoresSigtermAndItsOrphans() throws IOException {
        startCommand(
                INSTALL
                        + "; [ $1 = 2.4.0 ] && exit; trap '' TERM; (sleep 600 & echo $! >>pids); echo $$ >>pids; sleep 600",
                LIMIT);
        var installation = run(Phase.INSTALLING);
        awaitStarts(2);

        assertThat(run(Phase.ROLLING_BACK).join().problem()).isNull();

        assertThat(installation.join().problem()).isEqualTo("cancelled");
        assertThat(running()).isEmpty();
    }

    @Test
    void aReleaseReplacesADirectorThatIgnoresSigterm() throws IOException {
        startReleases(UpdateDriverSettings.Restart.ALWAYS);
        var old = running();

        assertThat(run(Phase.INSTALLING).join().problem()).isNull();

        awaitStarts(2);
        assertThat(running()).hasSize(1).isNotEqualTo(old);
        assertThat(read("director.log")).isEqualTo("d1 in 2.4.0\nd1 in 2.5.0\n");
        assertThat(Files.readSymbolicLink(folder.resolve("d1/current"))).hasToString("2.5.0");
    }

    @Test
    void anAdoptedDirectorIsSparedByAMissingReleaseAndRestartedWhenItEnds() throws IOException {
        var settings = startReleases(UpdateDriverSettings.Restart.ALWAYS);
        var old = running();
        updaters.getFirst().close();
        start(settings);
        update.setVersion("9");

        assertThat(run(Phase.INSTALLING).join().problem()).endsWith("d1/9 (expected: a folder)");
        assertThat(run(Phase.ROLLING_BACK).join().problem()).isNull();
        assertThat(running()).isEqualTo(old);

        old.getFirst().destroyForcibly();
        awaitDirectorStarts(2);
    }

    @Test
    void aPidFileNeedsTheRightStartTimeOrElseNoPid() throws Exception {
        var settings = startReleases(UpdateDriverSettings.Restart.NEVER);
        run(Phase.ROLLING_BACK).join();
        var file = new DurableFile(folder.resolve("director.pid"));
        var content = read("director.pid");

        Files.writeString(file.path(), content.replaceFirst("\n.*", "\nearlier"));
        assertThat(DetachedProcess.find(file)).isNull();
        Files.writeString(file.path(), content.replaceFirst(".*\n.*", "\n"));
        var driver =
                new ReleaseDirectoryUpdateDriver(settings, "d1", file, new ProcessOutputFile(folder.resolve("log")));
        assertThat(driver.directorEnded()).isFalse();

        running().getFirst().destroyForcibly();
        Eventually.holds("the Director ends", LIMIT, driver::directorEnded);
        driver.supervise();
        assertThat(driver.directorEnded()).as("restart: never").isTrue();
    }

    @Test
    void relativeProgramsAreFoundBesideTheFileAndKeepTheWorkingFolder() throws IOException {
        Files.createSymbolicLink(folder.resolve("install-2.5.0"), Path.of("/bin/sh"));
        Files.createSymbolicLink(folder.resolve("undo-d1"), Path.of("/bin/sh"));
        var script = "pwd -P >\"$0/folder\"; echo $1 >\"$0/version\"";
        start(new UpdateDriverSettings.Command(
                List.of("./install-{version}", "-c", script, folder.toString(), "{version}"),
                List.of("undo-{director}", "-c", script, folder.toString(), "{previous_version}"),
                LIMIT));

        run(Phase.INSTALLING).join();
        assertThat(read("version")).isEqualTo("2.5.0\n");

        run(Phase.ROLLING_BACK).join();
        assertThat(read("version")).isEqualTo("2.4.0\n");
        assertThat(read("folder")).isEqualTo(Path.of("").toRealPath() + "\n");
    }

    private UpdateDriverSettings.ReleaseDirectory startReleases(UpdateDriverSettings.Restart restart)
            throws IOException {
        for (var version : List.of("2.4.0", "2.5.0")) {
            Files.createSymbolicLink(
                    Files.createDirectories(folder.resolve("d1/" + version + "/bin"))
                            .resolve("sh"),
                    Path.of("/bin/sh"));
        }
        Files.createSymbolicLink(folder.resolve("d1/current"), Path.of("2.4.0"));
        var script = "trap '' TERM; echo {director} in ${PWD##*/}; echo $$ >>../../pids; exec sleep 600";
        var settings = new UpdateDriverSettings.ReleaseDirectory(
                folder.resolve("{director}"), List.of("bin/sh", "-c", script), Duration.ofMillis(100), restart);
        start(settings);
        awaitDirectorStarts(1);
        return settings;
    }

    private void startCommand(String script, Duration timeout) throws IOException {
        var command = List.of("sh", "-c", "cd \"$0\"; " + script, folder.toString(), "{version}", "{director}");
        start(new UpdateDriverSettings.Command(command, List.of(), timeout));
    }

    private void start(UpdateDriverSettings settings) throws IOException {
        updaters.add(new DirectorUpdater(
                settings,
                ProgramLocator.beside(folder.resolve("sidecar.yaml")),
                "d1",
                folder,
                () -> read("version").strip()));
        updaters.getLast().start();
    }

    private CompletableFuture<SidecarEvent.UpdatePhaseEnded> run(Phase phase) {
        var result = new CompletableFuture<SidecarEvent.UpdatePhaseEnded>();
        var check = new DirectorUpdater.HealthCheck(() -> new ProbeResult(health, health.name(), 0), 2);
        var step = UpdateStep.newBuilder().setUpdate(update).setPhase(phase).build();
        updaters.getLast().run(step, () -> check, result::complete);
        return result.orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    /// The updater writes the PID file after the start; that must not coincide with the deletion of the folder.
    private void awaitDirectorStarts(int count) {
        awaitStarts(count);
        var pid = read("pids").lines().toList().getLast();
        Eventually.holds(
                "the PID file has " + pid, LIMIT, () -> read("director.pid").startsWith(pid + "\n"));
    }

    private void awaitStarts(int count) {
        Eventually.holds(
                count + " processes have started",
                LIMIT,
                () -> read("pids").lines().count() == count);
    }

    private List<ProcessHandle> running() {
        return read("pids")
                .lines()
                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
                .filter(ProcessTable::isRunning)
                .toList();
    }

    private String read(String file) {
        try {
            return Files.readString(folder.resolve(file));
        } catch (IOException _) {
            return "";
        }
    }
}
