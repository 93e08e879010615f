package dev.usher.gateway.upgrade;

import static dev.usher.gateway.upgrade.RecordedInstallation.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.AdminApi;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.regex.Pattern;

/// The incidents of a recorded installation. A gateway forgets incidents after 30 days, so the test's copy of them is
/// moved by whole days into the last three. All else stays as the release wrote it. *Immutable.*
final class RecordedIncidents {

    private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d(?=T)");

    private final Duration shift;
    private final JsonObject answer;

    /// Moves the incidents in the files of `folder`, which is the copy of an installation.
    RecordedIncidents(Path folder) throws IOException {
        var incidents = folder.resolve("data/edge.incidents");
        var since = Instant.ofEpochMilli(Long.parseLong(Files.readString(incidents.resolve("since"))));
        this.shift = Duration.ofDays(Duration.between(since, Instant.now()).toDays() - 2);
        this.answer = new JsonObject(moved(Files.readString(folder.resolve("incidents.json"))));
        Files.writeString(
                incidents.resolve("since"), Long.toString(since.plus(shift).toEpochMilli()));
        try (var files = Files.list(incidents)) {
            for (var file : files.toList()) {
                Files.writeString(file, moved(Files.readString(file)));
            }
        }
    }

    /// Moves those in the installation's store too, which must have all that the release listed.
    void moveRows(Connection database) throws SQLException {
        var contents = new HashMap<String, String>();
        try (var select = database.createStatement();
                var rows = select.executeQuery("select id, content from incident")) {
            while (rows.next()) {
                contents.put(rows.getString("id"), rows.getString("content"));
            }
        }
        assertThat(contents.keySet()).containsAll(ids(answer));
        try (var update =
                database.prepareStatement("update incident set ended = ended + ?, content = ? where id = ?")) {
            for (var row : contents.entrySet()) {
                update.setLong(1, shift.toMillis());
                update.setString(2, moved(row.getValue()));
                update.setString(3, row.getKey());
                update.executeUpdate();
            }
        }
    }

    /// The gateway lists each incident with all that the release showed of it, and covers the same time.
    void assertListedBy(AdminApi api) {
        assertThat(items(answer)).isNotEmpty();
        Eventually.holds("the incidents are read", LIMIT, () -> {
            var today = api.get("/api/v1/incidents").json();
            return ids(today).containsAll(ids(answer))
                    && answer.getString("since").equals(today.getString("since"));
        });

        var listed = listedBy(api);
        for (var recorded : items(answer)) {
            var expected = recorded.copy().put("ongoing", false).encode();
            assertThat(listed)
                    .filteredOn(each -> each.getString("id").equals(recorded.getString("id")))
                    .singleElement()
                    .satisfies(found ->
                            assertThat(found.getMap()).containsAllEntriesOf(new JsonObject(expected).getMap()));
        }
    }

    static List<JsonObject> listedBy(AdminApi api) {
        return items(api.get("/api/v1/incidents").json());
    }

    private String moved(String text) {
        return DATE.matcher(text)
                .replaceAll(date ->
                        LocalDate.parse(date.group()).plusDays(shift.toDays()).toString());
    }

    private static List<String> ids(JsonObject list) {
        return items(list).stream().map(each -> each.getString("id")).toList();
    }

    private static List<JsonObject> items(JsonObject list) {
        return list.getJsonArray("items").stream().map(JsonObject.class::cast).toList();
    }
}
