package dev.usher.gateway.control.cluster;

import static dev.usher.gateway.control.cluster.TestClusterEditing.AUTHOR;
import static dev.usher.gateway.control.cluster.TestClusterEditing.codes;
import static dev.usher.gateway.control.cluster.TestClusterEditing.done;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.control.store.DirectorRow;
import dev.usher.gateway.control.store.RowFormat;
import dev.usher.gateway.control.store.TolerantRowReader;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DirectorDescriptionTest {

    private final TestClusterEditing editors = new TestClusterEditing();

    @BeforeEach
    void createDirectors() {
        editors.createDirectors(3, "self_managed");
    }

    @Test
    void isLoggedAndRemovedByNull() {
        done(describe("Rack 4"));

        assertThat(done(describe(null)).settings().description()).isEmpty();
        assertThat(editors.lastEntry().description()).isEqualTo("description: Rack 4 → none");
    }

    @Test
    void hasALimitAndNoControlCharacters() {
        done(describe("a😀".repeat(512)));

        assertThat(codes(describe("a".repeat(1025)))).containsExactly("invalid_value");
        assertThat(codes(describe("a\033[2J"))).containsExactly("invalid_value");
    }

    @Test
    void goesIntoAClusterWhoseSidecarsIgnoreIt() {
        done(describe("Rack 4"));
        var before = editors.createCluster("eu-west");

        var after = done(describeInCluster());

        assertThat(editors.lastEntry().description()).isEqualTo("directors.d-1.description: Rack 4 → Rack 5");
        assertThat(after.settings().revision()).isEqualTo(before.settings().revision());
    }

    @Test
    void isStoredAsJsonAndReadBesideAKeyOfANewerVersion() {
        var row = done(describe("Rack 4"));
        var columns = RowFormat.DIRECTOR.toColumns().apply(row);
        var reader = new TolerantRowReader();

        var written = columns.put("settings", "{\"description\": \"Rack 4\", \"tenant\": \"a\"}");

        assertThat(written).isEqualTo("{\"description\":\"Rack 4\"}");
        assertThat(reader.read(RowFormat.DIRECTOR, columns::get)).contains(row);
        assertThat(reader.problems()).singleElement().asString().contains("settings.tenant: unknown key");
    }

    private CompletableFuture<ChangeResult<DirectorRow>> describe(@Nullable String text) {
        var json = new JsonObject().put("description", text).encode();
        return editors.directors.update(AUTHOR, new DirectorName("d-1"), null, json, false);
    }

    private CompletableFuture<ChangeResult<ClusterRow>> describeInCluster() {
        return editors.clusters.update(AUTHOR, new ClusterName("eu-west"), null, """
                {"directors": [{"name": "d-1", "description": "Rack 5"}, {"name": "d-2"}, {"name": "d-3"}]}""", false);
    }
}
