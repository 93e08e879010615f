package dev.usher.interop.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.AriaRole;
import dev.usher.interop.PackagedTree;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Adds, changes and deletes Directors and Devices in the console.
@Tag("soak")
@Tag("peers")
class DirectorAndDeviceFormsIT extends BrowserTestCase {

    @Test
    void theCommandsOfThePageConnectADirector(@TempDir Path machine) throws Exception {
        createDirector("shell-0");
        var form = new FormPage(open("/directors/new"));
        form.fill("Name", "SHELL-0", "Address", "no host", "Services", "http");
        form.click("Add Director");
        form.assertError("Name", "unique name");
        form.assertError("Address", "host name");
        form.assertError("Services", "Expected");
        form.assertAccessibleAndFitsAPhone();
        form.fill("Name", "shell-1", "Address", "127.0.0.1", "Services", "http=4318");
        form.click("Add Director");
        form.assertShows("Waiting for shell-1");
        form.assertAccessibleAndFitsAPhone();

        var output = runInShell(machine, form.copy("Copy commands"));

        long pid = Long.parseLong(output.replaceFirst("(?s).*runs as process (\\d+).*", "$1"));
        var sidecar = ProcessHandle.of(pid).orElseThrow();
        try {
            form.assertShows("shell-1 is connected");
        } finally {
            sidecar.destroyForcibly();
        }
        assertThat(form.button("Copy commands")).hasCount(0);
        form.click("Add another");
        assertThat(form.field("Name")).hasValue("shell-2");
    }

    @Test
    void aNewEnrolmentKeyIsShownOnceAndWorks() {
        createDirector("rekeyed");
        var form = new FormPage(open("/directors/rekeyed"));
        form.choose("Actions", "New enrolment key…");
        form.confirm("Create key");
        var key = form.copy("Copy commands")
                .lines()
                .dropWhile(line -> !line.contains("> enrolment.key"))
                .toList()
                .get(1);
        form.assertAccessibleAndFitsAPhone();

        fleet().enrol("rekeyed", key);
        form.click("I have saved them");

        form.assertShows("Connected");
        form.assertNotStored(key);
        assertThat(form.button("Copy commands")).hasCount(0);
    }

    @Test
    void aStandaloneDirectorIsEditedBesideSomebodyElseAndDeleted() {
        var path = createDirector("alone");
        api().post("/devices", "{\"name\": \"router\", \"type\": \"router\", \"director\": \"alone\"}");
        var form = new FormPage(open(path));
        form.choose("Actions", "Edit…");
        form.fill("Address", "");
        form.click("Save");
        form.assertError("Address", "Expected");
        form.fill("Address", "127.0.0.2", "Services", "otlp=4317");

        api().patch(path, "{\"port\": 9000, \"address\": \"127.0.0.3\"}");
        form.click("Save");
        form.assertShows("somebody has changed address to 127.0.0.3 and port to 9000");
        form.assertAccessibleAndFitsAPhone();
        form.confirm("Save");
        form.assertShows("127.0.0.2:9000");
        form.assertShows("otlp=4317");

        form.choose("Actions", "Disable Director");
        form.assertShows("Disabled");
        form.choose("Actions", "Enable Director");
        form.assertShows("Enabled");
        form.choose("Actions", "Delete Director…");
        assertThat(form.role(AriaRole.LINK, "its 1 Device")).hasAttribute("href", "/devices?director=alone");
        form.confirm("Close");
        api().delete("/devices/router");
        form.choose("Actions", "Delete Director…");
        form.confirm("Delete alone");
        assertThat(api().items("/directors")).isEmpty();
    }

    @Test
    void directorsOfAClusterGetItsChangesAndCanOnlyBeDrained() {
        fleet().cluster("busy");
        var form = new FormPage(open("/clusters/busy"));
        form.click("Actions for busy-1");
        assertThat(form.page().getByRole(AriaRole.MENUITEM)).hasText(new String[] {"Drain…"});
        form.page().keyboard().press("Enter");
        form.fill("Timeout", "soon");
        form.click("Drain busy-1");
        form.assertError("Timeout", "Write a duration");
        assertThat(form.field("Force")).hasCount(0);
        form.fill("Timeout", "5s");
        form.confirm("Drain busy-1");
        assertThat(form.row("busy-1")).containsText("Drained");

        form.choose("Actions for busy-2", "Drain…");
        form.click("Drain busy-2");
        form.assertShows("only 1 of the 3 Directors");
        form.field("Force").check();
        form.confirm("Drain busy-2");
        assertThat(form.row("busy-2")).containsText("Drained");
        form.choose("Actions for busy-2", "End drain");
        assertThat(form.row("busy-2")).containsText("Healthy");

        form.role(AriaRole.LINK, "Cluster Configuration").click();
        form.fill("Path", "/ready");
        long before = api().get("/clusters/busy").getLong("config_revision");
        form.save(1);
        api().await("/clusters/busy", cluster -> cluster.getLong("config_revision") > before);
        form.assertShows("Revision " + api().get("/clusters/busy").getLong("config_revision") + " on all Directors");

        form.role(AriaRole.LINK, "Devices").click();
        form.click("Add Device");
        form.fill("Name", "router", "Type", "router", "Director", "busy-1");
        form.click("Add Device");
        form.assertError("Director", "connect to a cluster as a whole");
        form.fill("Director", "", "Cluster", "busy");
        form.confirm("Add Device");
        assertThat(form.row("router")).containsText("Cluster busy");
    }

    @Test
    void aDeviceIsAddedEditedBesideSomebodyElseAndDeleted() {
        createDirector("target");
        var form = new FormPage(open("/devices"));
        form.click("Add Device");
        form.fill("Name", "fw-1", "Type", "firewall", "Cluster", "unknown", "Director", "target");
        form.click("Add Device");
        form.assertError("Cluster", "the name of a cluster");
        form.assertShows("only one of them");
        form.fill("Cluster", "", "Attributes", "tenant=net");
        form.confirm("Add Device");
        assertThat(form.row("fw-1")).containsText("tenant=net");
        assertThat(form.row("fw-1")).containsText("Director target");
        form.assertAccessibleAndFitsAPhone();

        form.choose("Actions for fw-1", "Edit…");
        form.fill("Director", "");
        api().patch("/devices/fw-1", "{\"type\": \"router\"}");
        form.click("Save");
        form.assertShows("somebody has changed type to router");
        form.confirm("Save");
        assertThat(form.row("fw-1")).containsText(Pattern.compile("router[\\s–]*Nothing"));
        assertThat(form.row("fw-1")).containsText("tenant=net");

        form.choose("Actions for fw-1", "Delete Device…");
        form.confirm("Delete fw-1");
        form.assertShows("There is no Device yet");
    }

    private String createDirector(String name) {
        api().post(
                        "/directors",
                        JsonObject.of("name", name, "type", "managed", "address", "127.0.0.1")
                                .encode());
        return "/directors/" + name;
    }

    private static String runInShell(Path folder, String commands) throws IOException, InterruptedException {
        var output = folder.resolve("output");
        var builder = new ProcessBuilder("sh")
                .directory(folder.toFile())
                .redirectInput(
                        Files.writeString(folder.resolve("input"), commands).toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().put("PATH", PackagedTree.launcher().getParent() + ":" + System.getenv("PATH"));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        var shell = builder.start();
        try {
            assertThat(shell.waitFor(ConsoleApi.TIMEOUT) && shell.exitValue() == 0)
                    .as(Files.readString(output))
                    .isTrue();
            return Files.readString(output);
        } finally {
            shell.descendants().forEach(ProcessHandle::destroyForcibly);
            shell.destroyForcibly();
        }
    }
}
