package dev.usher.gateway.estate.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.app.Usher;
import dev.usher.gateway.testkit.AdminApi;
import dev.usher.gateway.testkit.BreakableTcpProxy;
import dev.usher.gateway.testkit.ExternalProgram;
import dev.usher.gateway.testkit.JavaProcess;
import dev.usher.gateway.testkit.LocalPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// One [VersionedDirector] with its releases and its sidecar, which reaches each gateway through a proxy.
/// *Confined to the test's thread.*
final class DirectorMachine implements AutoCloseable {
    static final String FIRST_VERSION = "2.4.0";

    enum Driver {
        COMMAND,
        RELEASE_DIR
    }

    private static final List<String> JVM_FLAGS =
            List.of("-Xmx48m", "-XX:-UsePerfData", "-Dvertx.disableDnsResolver=true");

    /// The Director holds the lock while it runs. A fault strikes when the old one has stopped.
    private static final String INSTALL = """
            cd "$(dirname "$0")"
            until flock -n lock true; do kill "$(cat pid)"; sleep 0.05; done
            if [ -e "fault-$1" ]; then . "./fault-$1"; fi
            echo "$1" > version
            exec 9> lock
            flock 9
            setsid -f "releases/$1/director" < /dev/null > /dev/null 2>&1
            echo "installed $1"
            """;

    private final Path folder;
    private final int port = new LocalPorts().findFree();
    private final int syslogPort = new LocalPorts().findFree();
    private final Map<RestartableGateway, BreakableTcpProxy> links = new LinkedHashMap<>();
    private @Nullable JavaProcess sidecar;

    DirectorMachine(Path folder, List<RestartableGateway> gateways) {
        this.folder = folder;
        gateways.forEach(gateway -> links.put(gateway, BreakableTcpProxy.to(gateway.controlPort())));
    }

    /// Creates the Director by the API, and starts it and its sidecar.
    void start(AdminApi api, Driver driver) throws IOException {
        var created = api.post(
                "/api/v1/directors", """
                {"name": "%s", "type": "managed", "address": "127.0.0.1", "port": %d,
                 "services": {"http": %d, "syslog": %d}}
                """.formatted(name(), new LocalPorts().findConsecutive(2), port, syslogPort));
        assertThat(created.status()).as(created.body()).isEqualTo(201);
        addRelease(FIRST_VERSION);
        var gateways = links.values().stream()
                .map(link -> "{address: '127.0.0.1:%d', ca_file: ../../control.crt}".formatted(link.port()))
                .toList();
        var update = driver == Driver.COMMAND ? prepareCommand() : prepareReleaseDirectory();
        EstateFiles.write(folder.resolve("sidecar.yaml"), """
                version: 1
                director: %s
                data_dir: data
                gateways: %s
                enrolment_key: %s
                %s""".formatted(
                        name(), gateways, created.json().getString("enrolment_key"), update));
        startSidecar();
    }

    private String prepareCommand() throws IOException {
        EstateFiles.write(folder.resolve("install"), INSTALL);
        install(FIRST_VERSION);
        return """
                version_of_director: {command: [cat, '%1$s/version']}
                update:
                  driver: command
                  command: [sh, '%1$s/install', '{version}']
                  rollback: [sh, '%1$s/install', '{previous_version}']
                  timeout: 8s
                """.formatted(folder);
    }

    private String prepareReleaseDirectory() throws IOException {
        Files.createSymbolicLink(folder.resolve("releases/current"), Path.of(FIRST_VERSION));
        return "update: {driver: release_dir, directory: releases, run: [./director], restart: always}\n";
    }

    private void install(String version) throws IOException {
        var command = new ProcessBuilder("sh", folder.resolve("install").toString(), version).start();
        assertThat(command.onExit().join().exitValue()).isZero();
    }

    String name() {
        return folder.getFileName().toString();
    }

    void addRelease(String version) {
        var command = String.join("' '", JavaProcess.command(JVM_FLAGS, VersionedDirector.class));
        var script = """
                #!/bin/sh
                cd '%s'
                echo $$ > pid
                exec '%s' "$PWD" %d %s %d >> director.log 2>&1
                """.formatted(folder, command, port, version, syslogPort);
        var file = EstateFiles.write(folder.resolve("releases/" + version + "/director"), script);
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    /// Makes [Driver#COMMAND] run these shell commands while it installs this version.
    void addDriverFault(String version, String commands) {
        EstateFiles.write(folder.resolve("fault-" + version), commands);
    }

    void setHealthy(String version, boolean healthy) {
        EstateFiles.setPresent(folder.resolve("unhealthy-" + version), !healthy);
    }

    void refuseEventsAt(String version, int status) {
        EstateFiles.setPresent(folder.resolve("refusing-" + version + "-" + status), true);
    }

    void setHoldsRequests(boolean holds) {
        EstateFiles.setPresent(folder.resolve("hold-requests"), holds);
    }

    List<String> sidecarLog() {
        return EstateFiles.lines(folder.resolve("sidecar.log"));
    }

    List<String> events() {
        return EstateFiles.lines(folder.resolve("events"));
    }

    /// Where the Director's [SyslogSequenceRecorder] writes.
    Path syslogRecords() {
        return folder.resolve(SyslogSequenceRecorder.FILE);
    }

    /// The version by the Director's own record; empty from its stop until it is healthy again.
    String runningVersion() {
        var last = EstateFiles.lines(folder.resolveSibling("lifecycle")).stream()
                .filter(line -> line.startsWith(name() + " "))
                .reduce("", (_, later) -> later);
        return last.contains(" up ") ? last.substring(last.lastIndexOf(' ') + 1) : "";
    }

    /// The proxy for the sidecar's stream to a gateway.
    BreakableTcpProxy link(RestartableGateway gateway) {
        return Objects.requireNonNull(links.get(gateway));
    }

    void cutOff() {
        links.values().forEach(BreakableTcpProxy::stall);
    }

    void reconnect() {
        links.values().forEach(BreakableTcpProxy::resume);
    }

    void startSidecar() {
        if (sidecar == null || !sidecar.alive()) {
            var file = folder.resolve("sidecar.yaml").toString();
            sidecar = JavaProcess.start(
                    folder.resolve("sidecar.log"), JavaProcess.SMALL_JVM_FLAGS, Usher.class, "sidecar", file);
        }
    }

    void killSidecar() {
        if (sidecar != null) {
            sidecar.close();
        }
    }

    void killDirector() {
        EstateFiles.lines(folder.resolve("pid")).stream()
                .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
                .forEach(ProcessHandle::destroyForcibly);
    }

    /// Sends a signal such as `STOP` to the Director.
    void signalDirector(String signal) {
        var pid = EstateFiles.lines(folder.resolve("pid")).getFirst();
        ExternalProgram.run(folder, "kill", "-" + signal, pid);
    }

    /// Starts a killed Director of [Driver#COMMAND] again.
    void restartDirector() throws IOException {
        install(runningVersion());
    }

    @Override
    public void close() {
        killSidecar();
        killDirector();
        links.values().forEach(BreakableTcpProxy::close);
    }
}
