package dev.usher.gateway.app.tools;

import dev.usher.foundation.log.ProcessOutput;
import dev.usher.gateway.app.Usher;
import dev.usher.gateway.app.quickstart.QuickstartProcessDefinition;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Trains the sidecar's AOT cache: a second process that runs the sidecars of [ServiceCacheTraining]. Java links
/// all classes of a cache, so a common one would cost each program the memory of the other's classes.
///
/// The process reads the names of the sidecars' files from its input, up to an empty one. It exits if the input ends
/// before that, as when its parent is killed. *Confined to one thread.*
public final class SidecarCacheTraining implements AutoCloseable {

    private static final String CACHE_FLAG = "-XX:AOTCacheOutput=";

    /// The launcher looks for this line.
    private static final String COMPLETE = "the training is complete";

    private final DataOutputStream files;

    private SidecarCacheTraining(Process process) {
        this.files = new DataOutputStream(process.getOutputStream());
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        var joined = SidecarProgress.watch("cluster: 3 of 3 present.*");
        try (var files = new DataInputStream(System.in)) {
            for (var file = files.readUTF(); !file.isEmpty(); file = files.readUTF()) {
                var command = new String[] {"sidecar", file};
                Thread.ofPlatform().daemon().start(() -> Usher.main(command));
            }
            System.out.println(joined.await() ? COMPLETE : "the sidecars have not formed a cluster in time");
        } catch (EOFException _) {
            System.out.println("the gateway has not configured the sidecars");
        } finally {
            // Sidecars that all leave at once would wait for each other for seconds.
            ProcessOutput.halt(0);
        }
    }

    /// Starts the process with the flags of this one. It writes the cache that `usher.sidecar.cache` names, if any.
    static SidecarCacheTraining launch() throws IOException {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.removeIf(flag -> flag.startsWith(CACHE_FLAG));
        var cache = System.getProperty("usher.sidecar.cache");
        if (cache != null) {
            command.add(CACHE_FLAG + cache);
        }
        // With recorded profiles, a sidecar would compile at its start what it hardly runs afterwards.
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTRecordTraining"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), SidecarCacheTraining.class.getName()));
        return new SidecarCacheTraining(new ProcessBuilder(command)
                .inheritIO()
                .redirectInput(ProcessBuilder.Redirect.PIPE)
                .start());
    }

    void start(QuickstartProcessDefinition sidecar) throws IOException {
        files.writeUTF(sidecar.arguments().getLast());
        files.flush();
    }

    /// Lets the sidecars go on without the gateway, until they have formed their cluster.
    void formCluster() throws IOException {
        files.writeUTF("");
    }

    /// Does not wait for the process, so that the gateway's cache is written meanwhile.
    @Override
    public void close() throws IOException {
        files.close();
    }
}
