package dev.usher.gateway.app.cli.imports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.app.cli.CommandFixture;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the commands and the API say of the tables that they read.
class TablesIT extends CommandFixture {
    private static final String INVENTORY = "Hostname,IP Address,Subnet\nfw-1,10.1.2.3,10.1.2.0/24\n";
    private static final String ALLOW_AND_DENY = "Allow,Deny\n10.1.0.0/16,203.0.113.0/24\n";
    private static final String MARKS = "127.1.0.0/16 1;\n127.1.66.0/24 0;\n";
    private static final String COUNT = "ripencc|DE|ipv4|127.1.0.0|1024|20100712|allocated\n";
    private static final String DECIMAL_PREFIX = "network,prefix\n10.1.0.0,24.0\n";
    private static final String GERMAN = "IP-Adresse;Aktiv\n10.0.0.1;ja\n10.0.0.2;nein\n";
    private static final String TICKETS = "Ticket,IP\n#4711,203.0.113.9\n#4712,203.0.113.10\n";
    private static final String BOGONS = "::1/128\n::ffff:0:0/96\n";

    TablesIT(@TempDir Path folder) {
        super(folder);
    }

    @Test
    void aCommandRefusesAnAmbiguousTableWithItsLine() {
        assertThat(List.of(INVENTORY, ALLOW_AND_DENY, MARKS, "\n" + COUNT, DECIMAL_PREFIX, TICKETS))
                .allSatisfy(table -> assertThat(
                                run("sources add made --deny -f -", table).failed(2))
                        .contains("line 2: ", "(expected: "));
    }

    @Test
    void aCommandNamesWhatItLeavesOut() {
        assertThat(run("sources add made -f -", GERMAN).err())
                .contains("2 sources from column 1 (IP-Adresse)", "column 2 (Aktiv)");
        assertThat(run("sources add made --deny -f -", TICKETS + "4713,203.0.113.11")
                        .err())
                .contains("warning: line 2: ", "line 3");
        assertThat(run("sources add made --deny -f -", BOGONS).err()).contains("warning: line 2: ", "all of IPv4");
    }

    @Test
    void aColumnOfDenialsCanLeaveAnAllowListButNotJoinIt() {
        var table = "Blocked IP,Reason\n10.0.0.1,flood\n";
        run("sources add made 10.0.0.1 10.0.0.2").ok();

        assertThat(run("sources set made -f -", table).failed(2)).contains("line 2: ", "Blocked IP");
        run("sources remove made --yes -f -", table).ok();
        run("sources add made --deny -f -", table).ok();
    }

    @Test
    void aTypedEntryThatMeansAllOfIpv4GetsAWarningToo() {
        assertThat(run("sources add made --deny ::ffff:0:0/96").err()).contains("warning: ", "all of IPv4");
    }

    @Test
    void theApiRefusesAndNamesTheSame() throws IOException, InterruptedException {
        assertThat(post("read-sources", INVENTORY)).contains("\"status\":422", "line 2: ");
        assertThat(post("read-sources?list=allow", "Deny\n10.0.0.1")).contains("\"status\":422", "line 2: ");
        assertThat(post("read-sources?list=deny", "Deny\n10.0.0.1")).contains("\"sources\":[\"10.0.0.1\"]");
        assertThat(post("read-sources", GERMAN)).contains("\"notes\":[\"2 sources from column 1", "Aktiv");
        assertThat(post("read-sources", BOGONS)).contains("\"warnings\":[\"line 2: ");
        assertThat(post("read-devices", "site,name,type\n#N/A,a,x\nRome,b,x")).contains("\"warnings\":[\"line 2: ");
    }

    @Test
    void validateRefusesAnAmbiguousFileWithItsLineAndTheRemedy() throws IOException {
        assertThat(validate("IP,Subnet\n10.1.2.3,10.1.0.0/16\n", "").failed(78))
                .contains("sources_file: ", "allowed.csv: line 2: column 2 (Subnet)", "delete the others");
        assertThat(validate(MARKS, COUNT).failed(78)).contains("allowed.csv: line 2: ", "denied.csv: line 1: ");
        assertThat(validate(DECIMAL_PREFIX, TICKETS).failed(78))
                .contains("allowed.csv: line 2: ", "denied.csv: line 2: ");
        assertThat(validate(ALLOW_AND_DENY, ALLOW_AND_DENY).failed(78))
                .contains("allowed.csv: line 2: column 2 (Deny)", "denied.csv: line 2: column 2 (Deny)");
    }

    @Test
    void aColumnOfDenialsIsAMistakeOnlyInTheFileOfAnAllowList() throws IOException {
        var table = "Deny\n10.0.0.1\n";
        validate("127.0.0.1\n", table).ok();

        assertThat(validate(table, table).failed(78))
                .contains("allowed.csv: line 2: ")
                .doesNotContain("denied.csv");
    }

    @Test
    void validateNamesWhatAFileLeavesOutAndWhatMeansAllOfIpv4() throws IOException {
        var result = validate(GERMAN, BOGONS);

        assertThat(result.ok()).contains("valid");
        assertThat(result.err())
                .contains("allowed.csv: 2 sources from column 1 (IP-Adresse)", "column 2 (Aktiv)")
                .contains("denied.csv: line 2: ", "all of IPv4");
        assertThat(validate("# offices\n127.0.0.1\n", "").err()).isEmpty();
    }

    @Test
    void anImportOfDevicesNamesWhatItLeavesOut() {
        var result = run("import devices -f -", """
                Our Devices
                Site,Name,Type,Address,,Backup
                #N/A,fw-1,firewall,10.0.0.1,,
                Rome,fw-2,firewall,10.0.0.2,spare,10.0.0.3
                """);

        assertThat(result.ok()).startsWith("1 imported");
        assertThat(result.err())
                .contains("warning: line 3: ", "warning: line 4: ", "10.0.0.3", "left out: line 1")
                .contains("1 Device from the columns Name, Type, Address", "Ignored columns: Backup, Site, column 5");
    }

    @Test
    void anImportOfTokensNamesWhatItLeavesOutWithoutShowingIt() {
        var table = "Our tokens\nsite,name,digest\n#N/A,a,%s\nRome,b,%s\n".formatted("1".repeat(64), "2".repeat(64));

        var result = run("import tokens --cluster made -f -", table);

        assertThat(result.ok()).startsWith("1 imported");
        assertThat(result.err())
                .contains("warning: line 3: ", "left out: line 1")
                .doesNotContain("1111");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,false", "UTF-8,true", "UTF-16LE,true", "UTF-16BE,true", "windows-1252,false"})
    void everyTableIsReadInEachEncodingFromAFileAndFromStandardInput(String encoding, boolean marked)
            throws IOException {
        var tables = Map.of(
                "sources add made", "Straße;IP\r\nKönigsallee;10.0.0.1\r\n",
                "import devices", "Name;Café;Type\r\nfw;René;firewall\r\n",
                "import tokens --cluster made", "# für Köln\r\nhec " + "1".repeat(64) + " tenant=red # José\r\n");

        for (var table : tables.entrySet()) {
            var bytes = ((marked ? "\uFEFF" : "") + table.getValue()).getBytes(Charset.forName(encoding));
            var file = Files.write(folder.resolve("table.csv"), bytes);

            assertThat(run(table.getKey() + " -f " + file).ok()).containsAnyOf("+10.0.0.1", "1 imported");
            assertThat(run(table.getKey() + " -f -", bytes).ok()).containsAnyOf("is unchanged", "1 unchanged");
        }
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,false", "UTF-8,true", "UTF-16LE,true", "UTF-16BE,true"})
    void theTypeOfADeviceKeepsItsLetters(String encoding, boolean marked) {
        var table = (marked ? "\uFEFF" : "") + "name,type\nfw,Zähler 東京\n";

        run("import devices -f -", table.getBytes(Charset.forName(encoding))).ok();

        assertThat(run("get devices -o json").ok()).contains("Zähler 東京");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            import devices | name,type~fw,Zähler
            sources add made | ~10.0.0.1–10.0.0.9
            sources add made | ~10.0.0.1 – 10.0.0.9
            sources add made | ~10.0.0.1 – 9
            sources add made | site,ip~Rome,\u00A010.0.0.1
            """)
    void aValueOfWindows1252ThatIsNotAsciiIsRefusedWithTheCause(String command, String table) {
        var bytes = table.replace('~', '\n').replace("@", "1".repeat(64)).getBytes(Charset.forName("windows-1252"));

        assertThat(run(command + " -f -", bytes).failed(2)).contains("line 2", "not UTF-8", "saved as UTF-8");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            import tokens --cluster made | name,digest,tenant~a,@,Köln
            import tokens --cluster made | ~a @ tenant=“red”
            import devices | name,type~Zähler,meter
            """)
    void savingAsUtf8IsNotAdvisedForAValueThatMustBeAscii(String command, String table) {
        var bytes = table.replace('~', '\n').replace("@", "1".repeat(64)).getBytes(Charset.forName("windows-1252"));

        assertThat(run(command + " -f -", bytes).failed(2))
                .contains("line 2", "only ASCII")
                .doesNotContain("UTF-8");
    }

    /// Each character of these files stands for one byte.
    @ParameterizedTest
    @CsvSource({"sources add made", "import devices", "import tokens --cluster made"})
    void aFileThatIsNotTextInOneEncodingIsRefusedWithItsLineAndTheCause(String command) {
        var causes = Map.of(
                inUtf16("# ours\r\n"),
                "line 1: a NUL character, as in UTF-16 without a byte order mark",
                "#\r\n# ours" + inUtf16("\r\n10.0.0.1\r\n"),
                "line 3: a NUL character",
                "PK\3\4\24\0\0\0\b\0",
                "saved as CSV",
                "# ours\r\n\32",
                "line 2: the character Ctrl-Z",
                inUtf16("\uFEFF#\r\n# Köln") + "\r\n10.0.0.1\tBonn\r\n",
                "line 2: text in another encoding was appended to UTF-16");

        assertThat(causes)
                .allSatisfy((file, cause) -> assertThat(
                                run(command + " -f -", file.getBytes(StandardCharsets.ISO_8859_1))
                                        .failed(2))
                        .contains(cause));
    }

    @Test
    void theApiNamesANulCharacterToo() throws IOException, InterruptedException {
        assertThat(post("read-devices", inUtf16("name,type\n"))).contains("line 1: a NUL character");
    }

    @Test
    void commentsInUtf16MayHaveAnyScript() {
        var list = "\uFEFF10.0.0.1 # 北京办公室 ㄊ ഊ ਵ\r\n".getBytes(StandardCharsets.UTF_16LE);

        assertThat(run("sources add made -f -", list).ok()).contains("+10.0.0.1");
    }

    /// Returns the bytes of `text` in UTF-16 as Windows writes it, with one character for each byte.
    private static String inUtf16(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_16LE), StandardCharsets.ISO_8859_1);
    }

    /// Runs `usher validate` for a cluster with these lists.
    private Result validate(String allowed, String denied) throws IOException {
        Files.writeString(folder.resolve("allowed.csv"), allowed);
        Files.writeString(folder.resolve("denied.csv"), denied);
        var file = Files.writeString(folder.resolve("lists.yaml"), """
                version: 1
                listeners: [{name: in, address: "127.0.0.1:0", target: {cluster: main}}]
                clusters:
                  - name: main
                    directors: ["127.0.0.1:1"]
                    access: {restriction: {enabled: true, sources_file: allowed.csv}, deny_file: denied.csv}
                """);
        return run("validate " + file);
    }

    private String post(String operation, String text) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(url + "/api/v1/" + operation))
                .headers("Authorization", "Bearer secret", "Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(
                        JsonObject.of("text", text).encode()))
                .build();
        try (var client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            var response = client.send(request, HttpResponse.BodyHandlers.ofString());
            return new JsonObject(response.body()).encode();
        }
    }
}
