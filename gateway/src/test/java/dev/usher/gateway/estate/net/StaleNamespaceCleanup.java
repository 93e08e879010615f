package dev.usher.gateway.estate.net;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// Removes the network namespaces of killed tests, with all processes in them. Their names have our prefix
/// and the PID of the test.
final class StaleNamespaceCleanup {

    /// First part of each namespace's name, before the test's PID, the network's number and the node's name.
    static final String PREFIX = "usher-";

    private static final Pattern NAME = Pattern.compile(PREFIX + "(\\d+)-\\w+");

    private StaleNamespaceCleanup() {}

    static synchronized void removeStale() {
        SystemCommand.run("ip", "netns", "list").lines().forEach(line -> {
            var name = NAME.matcher(line.split(" ", 2)[0]);
            if (name.matches() && !Files.exists(Path.of("/proc", name.group(1)))) {
                remove(name.group());
            }
        });
    }

    /// Kills all processes in a namespace, and removes it with its devices.
    static void remove(String namespace) {
        SystemCommand.run("ip", "netns", "pids", namespace)
                .lines()
                .forEach(pid -> ProcessHandle.of(Long.parseLong(pid.strip())).ifPresent(StaleNamespaceCleanup::kill));
        SystemCommand.run("ip", "netns", "del", namespace);
    }

    /// Never kills this process itself, which may have threads in the namespace.
    private static void kill(ProcessHandle process) {
        if (process.pid() != ProcessHandle.current().pid()) {
            process.destroyForcibly();
            process.onExit().join();
        }
    }
}
