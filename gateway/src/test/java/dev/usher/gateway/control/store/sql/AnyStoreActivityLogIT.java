package dev.usher.gateway.control.store.sql;

import static dev.usher.gateway.control.store.sql.SampleRows.TYPES;
import static dev.usher.gateway.control.store.sql.SampleRows.cluster;
import static dev.usher.gateway.control.store.sql.SampleRows.created;
import static dev.usher.gateway.control.store.sql.SampleRows.director;
import static dev.usher.gateway.control.store.sql.SampleRows.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.store.ActivityLogEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Tests of the activity log that must pass with every database.
abstract class AnyStoreActivityLogIT extends StoreTestCase {

    @Test
    void theActivityLogIsReadInPagesNewestFirst() throws Exception {
        for (int i = 0; i < 7; i++) {
            var name = "d" + i;
            change(created(name), changes -> changes.put(director(name)));
        }

        var first = page(query(TYPES, "", "", "", Long.MAX_VALUE, 3));
        var second = page(query(TYPES, "", "", "", Objects.requireNonNull(first.nextBeforeId()), 4));

        assertThat(objects(first.entries())).containsExactly("d6", "d5", "d4");
        assertThat(objects(second.entries())).containsExactly("d3", "d2", "d1", "d0");
        assertThat(second.nextBeforeId()).isNull();
        assertThat(first.entries().getFirst().entry()).isEqualTo(created("d6"));
    }

    @Test
    void aPageExaminesALimitedNumberOfEntries() throws Exception {
        assertPagesAreLimited();
    }

    final void assertPagesAreLimited() throws Exception {
        change(entry("Director", "d0", "CreatedDirector", "needle"), changes -> changes.put(director("d0")));
        // PostgreSQL gets slower with each update of the counter within one transaction.
        int batch = 100;
        for (int logged = 0; logged < SqlActivityQuery.SCANNED_ENTRIES_MAX; logged += batch) {
            change(created("d1"), changes -> {
                changes.put(director("d1"));
                for (int i = 1; i < batch; i++) {
                    changes.logActivity(created("d1"));
                }
            });
        }

        var first = page(query(Set.of("Director"), "", "", "needle", Long.MAX_VALUE, 10));

        assertThat(first.entries()).isEmpty();
        var second =
                page(query(Set.of("Director"), "", "", "needle", Objects.requireNonNull(first.nextBeforeId()), 10));
        assertThat(objects(second.entries())).containsExactly("d0");
        assertThat(second.nextBeforeId()).isNull();
        assertThat(allPages("", "", "needle")).containsExactly("d0");
        assertThat(allPages("d1", "UpdatedDirector", "")).isEmpty();
        assertThat(allPages("", "CreatedDirector", "NEEDLE")).containsExactly("d0");
        assertThat(allPages("d1", "CreatedDirector", "d1")).hasSize(SqlActivityQuery.SCANNED_ENTRIES_MAX);
    }

    private List<String> allPages(String object, String action, String text) throws Exception {
        var found = new ArrayList<String>();
        Long beforeId = Long.MAX_VALUE;
        while (beforeId != null) {
            var page = page(query(TYPES, object, action, text, beforeId, 500));
            found.addAll(objects(page.entries()));
            beforeId = page.nextBeforeId();
        }
        return found;
    }

    @Test
    void theActivityLogIsFiltered() throws Exception {
        change(entry("Cluster", "west", "CreatedCluster", "port 8081"), changes -> changes.put(cluster("west")));
        change(entry("Cluster", "west", "UpdatedCluster", "Name_1 % ÄPFEL"), changes -> changes.put(cluster("west")));
        change(entry("Director", "a", "CreatedDirector", "50"), changes -> changes.put(director("a")));

        assertThat(filtered(Set.of("Director"), "", "", "")).containsExactly("CreatedDirector");
        assertThat(filtered(Set.of(), "", "", "")).isEmpty();
        assertThat(filtered(TYPES, "west", "", "")).containsExactly("UpdatedCluster", "CreatedCluster");
        assertThat(filtered(TYPES, "", "CreatedCluster", "")).containsExactly("CreatedCluster");
        assertThat(filtered(TYPES, "west", "UpdatedCluster", "name_1")).containsExactly("UpdatedCluster");
        assertThat(filtered(TYPES, "", "", "äpfel")).containsExactly("UpdatedCluster");
        assertThat(filtered(TYPES, "", "", "%")).containsExactly("UpdatedCluster");
        assertThat(filtered(TYPES, "", "", "name!1")).isEmpty();
        assertThat(filtered(TYPES, "", "", "' or 1=1 --\0")).isEmpty();
        assertThat(filtered(TYPES, "", "", "ADA@example")).hasSize(3);
    }

    @Test
    void theActivityLogIsFilteredByTime() throws Exception {
        change(created("a"), changes -> changes.put(director("a")));
        var at = activity(all()).getFirst().createdEpochMillis();

        assertThat(between(at, at + 1)).hasSize(1);
        assertThat(between(at + 1, Long.MAX_VALUE)).isEmpty();
        assertThat(between(0, at)).isEmpty();
    }

    private List<ActivityLogEntry.SavedEntry> between(long from, long until) throws Exception {
        return activity(new ActivityLogEntry.Query(TYPES, "", "", "", from, until, Long.MAX_VALUE, 10));
    }

    private List<String> filtered(Set<String> types, String object, String action, String text) throws Exception {
        return activity(query(types, object, action, text, Long.MAX_VALUE, 10)).stream()
                .map(saved -> saved.entry().action())
                .toList();
    }

    private static List<String> objects(List<ActivityLogEntry.SavedEntry> page) {
        return page.stream().map(saved -> saved.entry().object()).toList();
    }
}
