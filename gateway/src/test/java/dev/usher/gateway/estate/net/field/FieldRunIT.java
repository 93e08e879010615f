package dev.usher.gateway.estate.net.field;

import static dev.usher.gateway.estate.net.field.FieldInstallation.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/// Runs a whole installation under random events, and checks its history. `docs/develop/field-run.md` has the
/// properties.
@Isolated("asserts times")
@Tag("soak")
@Tag("field")
class FieldRunIT {
    private final long seed = Long.getLong("field.seed", new SecureRandom().nextInt(1_000_000));
    private final Duration length = Duration.ofMinutes(Long.getLong("field.minutes", 15));
    private final Path launcher =
            Path.of(System.getProperty("field.usher", "bin/usher")).toAbsolutePath();
    private final List<FieldEvent.Kind> kinds =
            FieldSchedule.kinds(Stream.ofNullable(System.getProperty("field.events"))
                    .flatMap(names -> Stream.of(names.split(",", -1)))
                    .toList());

    /// Neighbouring seeds would otherwise begin with almost the same numbers.
    private final Random random = new Random(new SplittableRandom(seed).nextLong());

    @Test
    void aRandomDayKeepsTheGuarantees() throws Exception {
        var saved = System.getProperty("field.history");
        var folder = saved == null ? record() : Path.of(saved);
        var history = FieldHistory.read(folder.resolve("history"));

        var verdict = FieldChecks.judge(history);

        var timeline = history.events().stream()
                .sorted(Comparator.comparingLong(FieldEvent::from))
                .map(FieldEvent::toString)
                .collect(Collectors.joining("\n"));
        var report = "%s\n%d messages; the logs are in %s\n\n%s\n\nViolations:\n%s"
                .formatted(
                        Files.readString(folder.resolve("layout.txt")),
                        history.messages().size(),
                        folder,
                        timeline,
                        verdict.describeViolations());
        Files.writeString(folder.resolve("report.txt"), report + "\nExcuses:\n" + verdict.describeExcuses());
        Files.writeString(
                folder.resolve(System.getProperty("field.figures", "figures.json")),
                FieldFigures.count(history, verdict).encodePrettily());
        assertThat(verdict.violations()).withFailMessage(() -> report).isEmpty();
        assertThat(history.sent().stream()
                        .filter(message -> !message.copies().isEmpty())
                        .map(FieldMessage::way)
                        .distinct())
                .containsOnly(FieldSender.Way.values());
    }

    /// Returns the run's folder, whose path must be short enough for the gateways' Unix sockets.
    private Path record() throws Exception {
        var folder = Files.createTempDirectory("usher-field-" + seed + "-");
        var layout = FieldInstallation.Layout.draw(random);
        var title = "-Dfield.seed=%d -Dfield.minutes=%d: %s".formatted(seed, length.toMinutes(), layout);
        Files.writeString(folder.resolve("layout.txt"), title);
        System.out.println(title + " in " + folder);
        // A checkout whose jar is newer than its start-up caches would start slowly, and train them under traffic.
        try (var prepare = JavaProcess.startCommand(
                folder.resolve("prepare.log"), List.of("env", "-u", "USHER_WARM_UP", launcher.toString(), "prepare"))) {
            assertThat(prepare.exitCode(600)).as(prepare::output).isZero();
        }
        var history = new FieldHistory();
        try (var installation = new FieldInstallation(folder, launcher, layout)) {
            installation.start(history);
            try (var traffic = new FieldTraffic(installation, history)) {
                FieldClock.await(LIMIT, () -> installation.complaints().isEmpty());
                assertThat(installation.complaints()).isEmpty();
                if (installation.gateways.stream()
                        .anyMatch(gateway -> gateway.keepalived.states().contains("FAULT"))) {
                    history.addProblem("a gateway was not ready while the cluster was created");
                }
                run(installation, traffic, history);
            }
        }
        history.save(folder.resolve("history"));
        return folder;
    }

    private void run(FieldInstallation installation, FieldTraffic traffic, FieldHistory history)
            throws IOException, InterruptedException {
        try (var observer = new FieldObserver(installation, history)) {
            long start = FieldClock.now();
            traffic.start(random);
            var actions = new FieldActions(installation, traffic, history);
            if (installation.layout.upgrade()) {
                actions.upgrade();
            }
            traffic.startCrowd(new Random(seed));
            // The last release may lack a setting of this cluster, and could then not read it from the store.
            traffic.startNeighbour(new FieldNeighbour(installation), new Random(seed));
            actions.run(FieldSchedule.draw(random, length, kinds));
            FieldClock.pass(Math.max(30_000, start + length.toMillis() - FieldClock.now()));
            traffic.finish();
            awaitRecovery(installation, observer, history);
            observer.finish();
        }
    }

    /// What is set aside gets its next try after up to an hour, so the run asks for that try.
    private void awaitRecovery(FieldInstallation installation, FieldObserver observer, FieldHistory history) {
        installation.gateways.stream()
                .filter(gateway -> FieldObserver.spooled(gateway, "spool_aside_messages") > 0)
                .forEach(gateway -> gateway.retrySetAside(launcher));
        Supplier<List<String>> complaints = () -> {
            FieldClock.pass(3000);
            var all = new ArrayList<>(installation.complaints());
            all.addAll(observer.warnings());
            installation.gateways.stream()
                    .filter(gateway -> FieldObserver.spooled(gateway, "spool_messages") > 0)
                    .forEach(gateway -> all.add("a spool of " + gateway.name + " is not empty"));
            return all;
        };
        if (!FieldClock.await(Duration.ofMinutes(3), () -> complaints.get().isEmpty())) {
            history.addProblem("not healthy after the last event: " + complaints.get());
        }
    }
}
