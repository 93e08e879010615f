package dev.usher.interop.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.FilePayload;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Imports Devices from tables.
class ConsoleDeviceImportIT extends BrowserTestCase {

    @Test
    void aMistakeAnywhereNamesItsLineAndStopsTheWholeImport() {
        var form = new FormPage(open("/devices"));
        form.click("Import…");

        form.fill("Rows", table(300) + "twin;switch;10.1.0.1;\nlast;switch;<b>nowhere</b>;");
        form.click("Check rows");

        form.assertShows("Line 302: address: 10.1.0.1");
        assertThat(form.dialog()).containsText(Pattern.compile("Line 303: .*<b>nowhere</b>"));
        form.assertAccessibleAndFitsAPhone();
        assertThat(api().items("/devices")).isEmpty();
    }

    @Test
    @Tag("soak")
    void aSpreadsheetsFileIsImportedAfterAPreview() {
        api().post("/devices", "{\"name\": \"fw-0\", \"type\": \"switch\"}");
        var form = new FormPage(open("/devices"));
        form.click("Import…");

        var bytes = ("\uFEFF" + table(300)).getBytes(StandardCharsets.UTF_16LE);
        form.field("Choose a CSV file…").setInputFiles(new FilePayload("devices.csv", "text/csv", bytes));
        assertThat(form.field("Rows")).not().isEmpty();
        form.click("Check rows");
        form.assertShows("299 new, 1 updated, 0 unchanged.");
        form.assertShows("300 Devices from the columns Name, Type, IP address. Ignored columns: Site");
        assertThat(api().items("/devices")).hasSize(1);
        form.confirm("Import");

        assertThat(api().items("/devices?limit=1000")).hasSize(300);
        assertThat(form.row("fw-0")).containsText("Firewall; Zürich");
    }

    @Test
    void aFileInWindows1252IsReadButNoValueIsMisread() {
        var form = new FormPage(open("/devices"));
        form.click("Import…");

        chooseInWindows1252(form, "Name;Type;Site\r\nfw-1;Zähler;Köln\r\n");
        assertThat(form.field("Rows")).hasValue(Pattern.compile("fw-1"));
        form.click("Check rows");
        form.assertShows("has a character that is not UTF-8");

        chooseInWindows1252(form, "Name;Type;Site\r\nfw-2;meter;Köln\r\n");
        assertThat(form.field("Rows")).hasValue(Pattern.compile("fw-2"));
        form.click("Check rows");
        form.assertShows("1 new, 0 updated, 0 unchanged.");
    }

    private static void chooseInWindows1252(FormPage form, String table) {
        var bytes = table.getBytes(Charset.forName("windows-1252"));
        form.field("Choose a CSV file…").setInputFiles(new FilePayload("devices.csv", "text/csv", bytes));
    }

    private static String table(int rows) {
        return IntStream.range(0, rows)
                .mapToObj(i -> "fw-" + i + ";\"Firewall; Zürich\";10.1." + i / 250 + "." + i % 250 + ";north\r\n")
                .collect(Collectors.joining("", "Name;Type;IP address;Site\r\n", ""));
    }
}
