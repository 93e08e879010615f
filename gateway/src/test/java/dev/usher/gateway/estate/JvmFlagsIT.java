package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What Java makes of the launcher's flags and the operator's.
@Tag("soak")
class JvmFlagsIT {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({
        "reload, JAVA_TOOL_OPTIONS=-Xms2g -Xmx2g -XX:+UseG1GC, Serial, 1024",
        "drain, JDK_JAVA_OPTIONS=-Xmn512m -XX:SoftMaxHeapSize=1g -XX:+UseZGC, Serial, 128",
        "sidecar, JAVA_TOOL_OPTIONS=-Xms96m -Xmx96m -XX:+UseParallelGC, Parallel, 96",
        "sidecar, JAVA_TOOL_OPTIONS=-XX:ActiveProcessorCount=128 -XX:MaxRAM=256g, Serial, 48",
        "gateway, JDK_JAVA_OPTIONS=-Xms16m -Xmx1g -XX:+UseG1GC, G1, 1024",
        "gateway, JAVA_TOOL_OPTIONS=-XX:+UseShenandoahGC -Xmx256m, Shenandoah, 256",
        "gateway, JAVA_TOOL_OPTIONS=-XX:+UseZGC -XX:SoftMaxHeapSize=128m -Xmx1g, Z, 1024",
        "gateway, JAVA_TOOL_OPTIONS=-XX:ActiveProcessorCount=128 -XX:MaxRAM=512m, Serial, 128",
        "gateway, JAVA_TOOL_OPTIONS=-XX:ActiveProcessorCount=128 -XX:MaxRAM=256g, G1, 28672",
        "gateway, JAVA_TOOL_OPTIONS=-XX:ActiveProcessorCount=1 -XX:MaxRAM=256g, Serial, 28672"
    })
    void choosesCollectorAndHeap(String verb, String variable, String collector, long heapMib) throws IOException {
        try (var process = new LauncherCopy(folder)
                .start(variable + " -XX:FreqInlineSize=77 -XX:+PrintFlagsFinal", verb, "--help")) {
            assertThat(finalFlags(process))
                    .contains(" Use" + collector + "GC = true", " MaxHeapSize = " + (heapMib << 20))
                    .contains(" FreqInlineSize = 77")
                    .doesNotContain("[warning][gc");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "-XX:MaxRAM=16g, MaxNewSize = 33554432",
        "-Xmx48m, MaxHeapSize = 50331648",
        "-Xms200m, InitialHeapSize = 209715200",
        "-Xmn100m, MaxNewSize = 104857600",
        "-Xmx400m -XX:NewRatio=3, MaxNewSize = 104857600",
        "-XX:TrimNativeHeapInterval=0, TrimNativeHeapInterval = 0"
    })
    void aGatewayKeepsItsHeapSmallUnlessTheOperatorSizesIt(String flags, String expected) throws IOException {
        try (var process = new LauncherCopy(folder)
                .start("JDK_JAVA_OPTIONS=" + flags + " -XX:+PrintFlagsFinal", "gateway", "--help")) {
            assertThat(finalFlags(process)).contains(" " + expected + " ").doesNotContain("[warning][gc");
        }
    }

    @Test
    void aFlagThatJavaLacksIsNamedAndStopsNoStart() throws IOException {
        try (var gateway = new ReplaceableGateway(folder);
                var process = new LauncherCopy(folder)
                        .start(
                                "JAVA_TOOL_OPTIONS=-XX:MaxRAMPercentage=10 -XX:+RemovedTuning",
                                "gateway",
                                gateway.file.toString())) {
            gateway.awaitServing(process);

            assertThat(process.awaitOutput("has no effect").lines().filter(line -> line.contains("has no effect")))
                    .singleElement()
                    .asString()
                    .contains("JAVA_TOOL_OPTIONS: -XX:+RemovedTuning has no effect");
        }
    }

    @Test
    @Tag("soak")
    void aTrainingThatEndsEarlyIsReported() throws IOException {
        var launcher = new LauncherCopy(folder);
        var jar = folder.resolve("gateway/target/usher.jar");
        Files.delete(jar);
        Files.writeString(jar, "damaged");

        try (var prepare = launcher.start("JAVA_TOOL_OPTIONS=", "prepare")) {
            assertThat(prepare.exitCode(120)).isZero();
            assertThat(prepare.output()).contains("the training ended early", ".aot.log");
        }
    }

    /// The jars are damaged, so each training ends at once.
    @ParameterizedTest
    @CsvSource({"1000, 1000, false", "2000, 2000, false", "3000, 1000, true", "1000, 3000, true"})
    void cachesThatAreOlderThanAModuleAreTrainedAgain(long gatewayMillis, long membershipMillis, boolean trains)
            throws IOException {
        var launcher = new LauncherCopy(folder);
        writeBuiltFile("usher.jar", gatewayMillis);
        writeBuiltFile("lib/usher-membership-1.0.jar", membershipMillis);
        var caches = List.of("commands-", "usher-", "usher-sidecar-");
        for (var cache : caches) {
            writeBuiltFile(cache + Runtime.version() + ".aot", 2000);
        }

        try (var prepare = launcher.start("JAVA_TOOL_OPTIONS=", "prepare")) {
            assertThat(prepare.exitCode(120)).isZero();
        }

        for (var cache : caches) {
            var written =
                    Files.getLastModifiedTime(folder.resolve("gateway/target/" + cache + Runtime.version() + ".aot"));
            assertThat(written.toMillis() > 2000).as(cache).isEqualTo(trains);
        }
    }

    private void writeBuiltFile(String name, long millis) throws IOException {
        var file = folder.resolve("gateway/target").resolve(name);
        Files.createDirectories(folder.resolve("gateway/target/lib"));
        Files.deleteIfExists(file);
        Files.setLastModifiedTime(Files.writeString(file, "damaged"), FileTime.fromMillis(millis));
    }

    @Test
    @Tag("soak")
    void aSuccessorGetsChangedFlags() throws IOException {
        var launcher = new LauncherCopy(folder);
        try (var gateway = new ReplaceableGateway(folder)) {
            var first = gateway.takeOver();
            var flags = "JDK_JAVA_OPTIONS=-Xms2g -Xmx2g -XX:+UseG1GC";
            try (var reload = launcher.start(flags, "reload", "--or-replace", gateway.file.toString())) {
                assertThat(reload.exitCode(120)).as(reload::output).isZero();
                assertThat(gateway.post(gateway.http)).isEqualTo(200);
                assertThat(reload.output()).contains("JDK_JAVA_OPTIONS has changed", "has taken over");
                assertThat(first.exitCode(90)).isZero();
                assertThat(gateway.api.metrics()).anySatisfy((name, value) -> {
                    assertThat(name).contains("jvm_memory_max_bytes", "G1 Old Gen");
                    assertThat(value).isEqualTo((double) (2L << 30));
                });
            } finally {
                ProcessHandle.of(gateway.servingPid())
                        .filter(process -> process.pid() > 0)
                        .ifPresent(process -> {
                            process.destroyForcibly();
                            process.onExit().join();
                        });
            }
        }
    }

    private static String finalFlags(JavaProcess process) {
        Eventually.holds(
                "Java has printed its flags",
                ReplaceableGateway.LIMIT,
                () -> !process.alive() || process.output().contains("ZeroTLAB"));
        return process.output().replaceAll(" +", " ");
    }
}
