package dev.usher.gateway.core.net;

import static dev.usher.gateway.testkit.SeededRuns.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Reads random tables, in which every address is unique and has a known line.
@Tag("full")
class GeneratedTablesTest {
    private static final int RUNS = 3_000;
    private static final List<String> HEADINGS = List.of(
            "IP",
            "Network",
            "Subnet",
            "Allow",
            "Deny",
            "Blocked",
            "Start",
            "End",
            "Mask",
            "Gateway",
            "Note",
            "Status",
            "Netz",
            "Réseau",
            "Açıklama",
            "拠点",
            "");
    private static final List<String> LABELS =
            List.of("Rome", "Köln Süd", "東京", "ja", "0,5", "24", "24.0", "#N/A", "a;b", "01.02.2026", "");

    private record Address(IpAddress value, int line, boolean inComment, boolean denied) {}

    private record Table(String text, List<Address> addresses) {}

    @Test
    void aTableIsRefusedOrEachAddressIsInTheListOrInANamedComment() {
        var accepted = new ArrayList<Boolean>();

        forAll(RUNS, random -> accepted.add(isAccepted(table(random), random.nextBoolean())));

        assertThat(Collections.frequency(accepted, true)).isBetween(RUNS / 10, RUNS - RUNS / 10);
    }

    /// Reads the table, checks the result or the mistake, and returns whether there was a result.
    private static boolean isAccepted(Table table, boolean allowList) {
        SourceReading reading;
        try {
            reading = SourceListReader.read(table.text, 100, allowList);
        } catch (IllegalArgumentException mistake) {
            assertThat(mistake).hasMessageMatching("line [1-9]\\d*: .*expected.*");
            return false;
        }
        var list = IpAllowList.of(reading.sources());
        var notes = reading.notes();
        var messages = Stream.concat(
                        notes.warnings().stream(), notes.notes().stream().filter(note -> note.contains("left out")))
                .toList();
        for (var address : table.addresses) {
            var description = address + " in\n" + table.text + "\n" + reading;
            if (!list.contains(address.value)) {
                assertThat(address.inComment)
                        .as("the list lacks %s", description)
                        .isTrue();
                assertThat(messages).as(description).anyMatch(message -> names(message, address));
            } else if (reading.sources().stream()
                    .noneMatch(source -> source.text().contains("-"))) {
                assertThat(address.inComment || (allowList && address.denied))
                        .as("the list has %s", description)
                        .isFalse();
            }
        }
        return true;
    }

    private static boolean names(String message, Address address) {
        return Pattern.compile("lines? (\\d+, )*" + address.line + "\\b")
                .matcher(message)
                .find();
    }

    private static Table table(Random random) {
        var delimiter = pick(random, List.of(",", ";", "\t", "|"));
        int width = 1 + random.nextInt(4);
        int main = random.nextInt(width);
        double strayShare = pick(random, List.of(0.0, 0.0, 0.2, 0.7));
        var headings =
                Stream.generate(() -> pick(random, HEADINGS)).limit(width).toList();
        boolean hasHeader = random.nextInt(5) > 0;
        var lines = new ArrayList<String>();
        if (hasHeader) {
            lines.add(String.join(delimiter, headings));
        }
        var addresses = new ArrayList<Address>();
        for (int rows = 1 + random.nextInt(5); rows > 0; rows--) {
            int line = lines.size() + 1;
            boolean inComment = random.nextInt(7) == 0;
            var cells = new ArrayList<String>();
            for (int column = 0; column < width; column++) {
                if (column != main && random.nextDouble() >= strayShare) {
                    var label = pick(random, LABELS);
                    // A label that begins a comment is written only where the row is one anyway.
                    cells.add(quoted(random, label.startsWith("#") && !inComment ? "x" : label));
                    continue;
                }
                var source = source(random, addresses.size() + 1);
                boolean denied = hasHeader && headings.get(column).equals("Deny");
                addresses.add(new Address(IpRange.parse(source).first(), line, inComment, denied));
                cells.add(quoted(random, column != main && random.nextInt(3) == 0 ? "via " + source : source));
            }
            var row = (inComment ? "#" : "") + String.join(delimiter, cells);
            if (main == width - 1 && random.nextInt(9) == 0) {
                var source = source(random, addresses.size() + 1);
                addresses.add(new Address(IpRange.parse(source).first(), line, true, false));
                row += " # was " + source;
            }
            lines.add(row);
        }
        return new Table(String.join(random.nextBoolean() ? "\n" : "\r\n", lines), addresses);
    }

    private static String source(Random random, int number) {
        return pick(random, List.of("10.%d.0.7", "10.%d.0.0", "10.%d.0.0/24", "2001:db8:%d::1", "2001:db8:%d::/48"))
                .replace("%d", Integer.toString(number));
    }

    private static String quoted(Random random, String cell) {
        return cell.matches(".*[,;].*") || random.nextInt(6) == 0 ? '"' + cell + '"' : cell;
    }

    private static <T> T pick(Random random, List<T> items) {
        return items.get(random.nextInt(items.size()));
    }
}
