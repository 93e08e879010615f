package dev.usher.gateway.control.cluster;

import static dev.usher.gateway.control.cluster.TestClusterEditing.AUTHOR;
import static dev.usher.gateway.control.cluster.TestClusterEditing.codes;
import static dev.usher.gateway.control.cluster.TestClusterEditing.done;
import static dev.usher.gateway.control.cluster.TestClusterEditing.refused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.control.store.CertificateAuthorityAndEnrolmentRows;
import dev.usher.gateway.control.store.DirectorRow;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.EnrolmentKeyGenerator;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectorEditorTest {

    private static final DirectorName D1 = new DirectorName("d-1");

    private final TestClusterEditing editors = new TestClusterEditing();

    @Test
    void directorsOfBothTypesAreCreatedStandalone() {
        var managed = create("{\"name\": \"one\", \"type\": \"managed\"}");
        var selfManaged = create("{\"name\": \"two\", \"type\": \"self_managed\", \"enabled\": false}");

        assertThat(done(managed).director().enabled()).isTrue();
        assertThat(done(selfManaged).director().enabled()).isFalse();
        assertThat(editors.store.activityLog())
                .extracting(
                        ActivityLogEntry::action,
                        ActivityLogEntry::object,
                        ActivityLogEntry::description,
                        ActivityLogEntry::user,
                        ActivityLogEntry::userIp)
                .containsExactly(
                        tuple("CreatedDirector", "one", "type: managed", "ops@example.com", "192.0.2.7"),
                        tuple(
                                "CreatedDirector",
                                "two",
                                "type: self_managed; disabled",
                                "ops@example.com",
                                "192.0.2.7"));
    }

    @Test
    void directorNamesHave3To64Characters() {
        var longest = "d".repeat(64);

        assertThat(refused(create("{\"name\": \"ab\", \"type\": \"managed\"}")))
                .containsExactly("/name name_too_short: name: ab (expected: 3 to 64 " + NameSyntax.CHARACTERS
                        + ", such as ab-director)");
        assertThat(codes(create("{\"name\": \"" + longest + "d\", \"type\": \"managed\"}")))
                .containsExactly("invalid_value");
        assertThat(done(create("{\"name\": \"abc\", \"type\": \"managed\"}"))).isNotNull();
        assertThat(done(create("{\"name\": \"" + longest + "\", \"type\": \"managed\"}")))
                .isNotNull();
    }

    @Test
    void directorNamesAreUniqueInStoreAndConfigurationFile(@TempDir Path folder) {
        editors.declareCluster(folder);
        editors.createDirectors(1, "managed");

        assertThat(refused(create("{\"name\": \"d-1\", \"type\": \"managed\"}")))
                .containsExactly("/name name_taken: name: d-1 (expected: a unique name, whatever its case;"
                        + " there is a Director d-1)");
        assertThat(refused(create("{\"name\": \"y-2\", \"type\": \"managed\"}")))
                .containsExactly(
                        "/name name_taken: name: y-2 (expected: a unique name, whatever its case; Director y-2 of the"
                                + " configuration has it)");
        assertThat(codes(create("{\"name\": \"D-1\", \"type\": \"managed\"}"))).containsExactly("name_taken");
        assertThat(codes(create("{\"name\": \"Y-2\", \"type\": \"managed\"}"))).containsExactly("name_taken");
    }

    @Test
    void allMistakesOfANewDirectorAreReportedTogether() {
        assertThat(refused(create("""
                        {"name": "ab", "type": "borrowed", "port": 70000, "weigth": 1, "services": {"otlp.grpc": 0}}
                        """)))
                .containsExactly(
                        "/type invalid_value: type: \"borrowed\" (expected: managed, self_managed)",
                        "/port invalid_value: port: 70000 (expected: 1..65534)",
                        "/weigth unknown_key: weigth: unknown key (expected: name, type, address, port, services, description, enabled)",
                        "/services/otlp.grpc invalid_value: services.otlp.grpc: 0 (expected: 1..65535)",
                        "/name name_too_short: name: ab (expected: 3 to 64 " + NameSyntax.CHARACTERS
                                + ", such as ab-director)");
    }

    @Test
    void invalidJsonIsReported() {
        var answer = create("name: one");

        assertThat(refused(answer))
                .containsExactly(" not_json: line 1, column 1: not JSON: syntax error (expected: an object)");
    }

    @Test
    void anEnrolmentKeyIsShownOnceAndOnlyItsDigestIsStored() {
        var created = done(create("{\"name\": \"d-1\", \"type\": \"managed\"}"));

        assertThat(created.enrolmentKey()).startsWith(EnrolmentKeyGenerator.PREFIX);
        assertThat(enrolment().keyDigest())
                .isEqualTo(EnrolmentKeyGenerator.digest(String.valueOf(created.enrolmentKey())));
        assertThat(created.toString() + editors.store.activityLog())
                .doesNotContain(String.valueOf(created.enrolmentKey()));
    }

    @Test
    void aNewEnrolmentKeyInvalidatesTheOldOneInAClusterToo() {
        editors.createDirectors(3, "self_managed");
        editors.createCluster("eu-west");
        var before = enrolment();

        var regenerated = done(editors.directors.regenerateKey(AUTHOR, D1, false));

        assertThat(enrolment().keyDigest())
                .isEqualTo(EnrolmentKeyGenerator.digest(String.valueOf(regenerated.enrolmentKey())))
                .isNotEqualTo(before.keyDigest());
        assertThat(editors.lastEntry().action()).isEqualTo("RegeneratedEnrolmentKey");
        assertThat(editors.lastEntry().description()).isEqualTo("enrolment key: replaced (not shown)");
    }

    @Test
    void theLogShowsOldAndNewValuesOfAChange() {
        editors.createDirectors(1, "managed");

        var after = done(update("{\"address\": \"10.0.0.9\", \"services\": {\"http\": 80, \"otlp\": 4317}}"));

        assertThat(after.revision()).isEqualTo(2);
        assertThat(editors.lastEntry().action()).isEqualTo("UpdatedDirector");
        assertThat(editors.lastEntry().description())
                .isEqualTo("address: 127.0.0.1 → 10.0.0.9; services: {http=8080} → {http=80, otlp=4317}");
    }

    @Test
    void anUpdateCannotChangeNameTypeOrEnabledState() {
        editors.createDirectors(1, "managed");

        assertThat(codes(update("{\"name\": \"other\", \"type\": \"self_managed\", \"enabled\": false}")))
                .containsExactly("name_fixed", "type_fixed", "enabled_elsewhere");
    }

    @Test
    void aStandaloneDirectorIsDisabledAndEnabled() {
        editors.createDirectors(1, "managed");

        assertThat(done(editors.directors.disable(AUTHOR, D1, null, false)).enabled())
                .isFalse();
        assertThat(editors.lastEntry().action()).isEqualTo("DisabledDirector");
        assertThat(editors.lastEntry().description()).isEqualTo("enabled: true → false");
        assertThat(done(editors.directors.enable(AUTHOR, D1, null, false)).enabled())
                .isTrue();
        assertThat(editors.lastEntry().action()).isEqualTo("EnabledDirector");
    }

    @Test
    void aChangeWithoutEffectIsNotLogged() {
        editors.createDirectors(1, "managed");
        int lines = editors.store.activityLog().size();

        var same = update("{\"address\": \"127.0.0.1\"}").join();
        editors.directors.enable(AUTHOR, D1, null, false).join();

        assertThat(same).isEqualTo(new ChangeResult.Done<>(editors.director("d-1"), false, List.of()));
        assertThat(editors.director("d-1").revision()).isEqualTo(1);
        assertThat(editors.store.activityLog()).hasSize(lines);
    }

    @Test
    void aDryRunReturnsTheSameResultAndWritesNothing() {
        var result = editors.directors.create(AUTHOR, "{\"name\": \"one\", \"type\": \"managed\"}", true);

        assertThat(done(result).enrolmentKey()).isNull();
        assertThat(done(result).director().name()).isEqualTo(new DirectorName("one"));
        assertThat(codes(editors.directors.create(AUTHOR, "{\"name\": \"ab\", \"type\": \"managed\"}", true)))
                .containsExactly("name_too_short");
        assertThat(editors.store.activityLog()).isEmpty();
        assertThat(editors.store
                        .<List<DirectorRow>>read(records -> records.directors())
                        .join())
                .isEmpty();
    }

    @Test
    void aChangeOfAnOlderRevisionIsStale() {
        editors.createDirectors(1, "managed");
        done(update("{\"port\": 9000}"));

        assertThat(editors.directors
                        .update(AUTHOR, D1, 1L, "{\"port\": 9001}", false)
                        .join())
                .isEqualTo(new ChangeResult.Stale<>(2));
        assertThat(editors.directors.delete(AUTHOR, D1, 1L, false).join()).isEqualTo(new ChangeResult.Stale<>(2));
        assertThat(editors.directors
                        .disable(AUTHOR, new DirectorName("nobody"), null, false)
                        .join())
                .isEqualTo(new ChangeResult.NotFound<>());
    }

    @Test
    void onceInAClusterADirectorCannotBeModifiedUpdatedOrRemoved() {
        editors.createDirectors(3, "self_managed");
        editors.createCluster("eu-west");
        var expected =
                " director_in_cluster: d-1 is in cluster eu-west (expected: a standalone Director; only deleting the cluster"
                        + " releases it)";

        assertThat(refused(update("{\"port\": 9000}")))
                .singleElement()
                .asString()
                .contains("director_in_cluster", "by editing cluster eu-west");
        assertThat(refused(editors.directors.enable(AUTHOR, D1, null, false))).containsExactly(expected);
        assertThat(refused(editors.directors.disable(AUTHOR, D1, null, false))).containsExactly(expected);
        assertThat(refused(editors.directors.delete(AUTHOR, D1, null, false))).containsExactly(expected);
        assertThat(editors.lastEntry().action()).isEqualTo("CreatedCluster");
    }

    @Test
    void aDeclaredDirectorCannotBeChanged(@TempDir Path folder) {
        editors.declareCluster(folder);

        assertThat(codes(editors.directors.disable(AUTHOR, new DirectorName("y-1"), null, false)))
                .containsExactly("director_in_cluster");
    }

    @Test
    void aDirectorWithDevicesCannotBeDeleted() {
        editors.createDirectors(1, "managed");
        done(editors.devices.create(
                AUTHOR, "{\"name\": \"fw-2\", \"type\": \"firewall\", \"director\": \"d-1\"}", false));
        done(editors.devices.create(
                AUTHOR, "{\"name\": \"fw-1\", \"type\": \"firewall\", \"director\": \"d-1\"}", false));

        assertThat(refused(editors.directors.delete(AUTHOR, D1, null, false)))
                .containsExactly(
                        " devices_assigned: d-1 has Devices fw-1, fw-2 (expected: none; reassign or remove them first)");
    }

    @Test
    void aDirectorWithoutDevicesAndClusterIsDeleted() {
        editors.createDirectors(1, "managed");

        done(editors.directors.delete(AUTHOR, D1, 1L, false));

        assertThat(editors.lastEntry().action()).isEqualTo("DeletedDirector");
        assertThat(editors.directors.delete(AUTHOR, D1, null, false).join()).isEqualTo(new ChangeResult.NotFound<>());
    }

    private CompletableFuture<ChangeResult<DirectorEditor.CreatedDirector>> create(String json) {
        return editors.directors.create(AUTHOR, json, false);
    }

    private CompletableFuture<ChangeResult<DirectorRow>> update(String json) {
        return editors.directors.update(AUTHOR, D1, null, json, false);
    }

    private CertificateAuthorityAndEnrolmentRows.EnrolmentRow enrolment() {
        return editors.store
                .read(records -> records.enrolment(D1).orElseThrow())
                .join();
    }
}
