package dev.usher.gateway.control.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.api.server.TestAdminServer;
import dev.usher.gateway.control.cluster.ClusterFixtures;
import dev.usher.gateway.control.cluster.SidecarStatusReport;
import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.control.store.CertificateAuthorityAndEnrolmentRows;
import dev.usher.gateway.control.store.DeviceRow;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.status.DirectorRosterEntry;
import dev.usher.membership.protocol.proto.Status;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class ListsIT {
    private static final DirectorName ALONE = new DirectorName("alone");
    private static final SidecarStatusReport REPORT = new SidecarStatusReport(
            DirectorRosterEntry.State.UNKNOWN, "2.5.0", 0, 0, 0, Status.getDefaultInstance(), 0);
    private final StoredTestEstate estate;
    private final TestAdminServer server;

    ListsIT(@TempDir Path folder) throws Exception {
        estate = new StoredTestEstate(folder).withSampleCluster();
        server = new TestAdminServer(estate);
        server.clusterStates().channelOpened();
        // The rows were created by the system's clock.
        server.time.advance(Duration.ofMillis(Math.max(0, Ticker.system().epochMillis() - server.time.epochMillis()))
                .plusHours(2));
    }

    @AfterEach
    void close() throws Exception {
        server.close();
        estate.close();
    }

    @Test
    void aStandaloneDirectorNeedsAttentionOnceItHadASidecar() throws Exception {
        assertThat(condition("/directors/alone")).startsWith("never_connected inactive");

        var enrolment = new CertificateAuthorityAndEnrolmentRows.EnrolmentRow(
                "alone", "key", server.time.epochMillis(), "public");
        estate.storeDependencies()
                .store()
                .writeInternalState(rows -> {
                    rows.put(enrolment);
                    return true;
                })
                .join();
        assertThat(condition("/directors/alone")).isEqualTo("starting active null");
        server.time.advance(Duration.ofMinutes(1));
        assertThat(condition("/directors/alone")).isEqualTo("not_connected error null");
        server.clusterStates().putSidecarReport(ALONE, REPORT);
        assertThat(condition("/directors/alone")).isEqualTo("connected ok null");

        server.clusterStates().removeSidecarReport(ALONE);
        var lost = Instant.ofEpochMilli(server.time.epochMillis());
        server.time.advance(Duration.ofMinutes(5));
        assertThat(condition("/directors/alone")).isEqualTo("not_connected error " + lost);
        assertThat(names("/directors?attention=true")).containsExactly("alone");
        assertThat(get("/directors").getInteger("attention")).isOne();
        var status = new JsonObject(
                server.call("GET", "/status", "only-DIRECTOR_READ", null).body());
        assertThat(status.getJsonObject("attention"))
                .isEqualTo(new JsonObject().putNull("clusters").put("directors", 1));
        assertThat(status.encode()).doesNotContain("eu-west");
    }

    @Test
    void aDeclaredClusterNeedsAQuorumOnlyWithSidecars() throws Exception {
        var states = server.clusterStates();
        assertThat(condition("/clusters/eu-west")).isEqualTo("healthy ok null");

        states.updateClusters(List.of());
        states.updateClusters(estate.declarations().clusters());
        states.updateRoster(ClusterFixtures.roster(1, DirectorRosterEntry.State.HEALTHY, 0));
        assertThat(condition("/clusters/eu-west")).isEqualTo("forming active null");
        assertThat(names("/directors?attention=true")).isEmpty();
        server.time.advance(Duration.ofMinutes(1));
        assertThat(condition("/clusters/eu-west")).isEqualTo("no_quorum error null");

        states.updateRoster(ClusterFixtures.roster(3, DirectorRosterEntry.State.HEALTHY, 0));
        states.updateRoster(ClusterFixtures.roster(1, DirectorRosterEntry.State.HEALTHY, 0));
        var lost = Instant.ofEpochMilli(server.time.epochMillis());
        server.time.advance(Duration.ofMinutes(5));
        assertThat(condition("/clusters/eu-west")).isEqualTo("no_quorum error " + lost);
    }

    @Test
    void aStateWithoutATimeOfItsOwnGetsThatOfItsChange() throws Exception {
        server.events().start(server.time);
        server.call("POST", "/directors/director-1/drain", "all", "{}");
        var drained = Instant.ofEpochMilli(server.time.epochMillis());
        server.time.advance(Duration.ofSeconds(20));

        var condition = get("/directors/director-1").getJsonObject("condition");
        assertThat(condition.getString("state")).startsWith("drain");
        assertThat(condition.getInstant("since")).isBetween(drained, drained.plusSeconds(1));
    }

    @Test
    void revokingTheLastTokenShowsAtOnce() throws Exception {
        server.call("DELETE", "/clusters/eu-west/tokens/" + "ab".repeat(16), "all", null);

        assertThat(condition("/clusters/eu-west")).startsWith("no_valid_token error");
        assertThat(get("/status").getJsonObject("attention").getInteger("clusters"))
                .isOne();
    }

    @Test
    void listsAreFilteredSortedAndCounted() throws Exception {
        var page = "/directors?sort=attention&limit=5";
        assertThat(names(page + "&cursor=" + get(page).getString("next_cursor")))
                .containsExactly("director-3", "alone");
        assertThat(get("/directors?cluster=made&limit=1").getMap())
                .containsEntry("total", 3)
                .containsEntry("total_unfiltered", 7);
        assertThat(names("/directors?installation_type=standalone")).containsExactly("alone");
        assertThat(names("/directors?type=managed&search=alone")).isEmpty();
        assertThat(names("/clusters?type=managed&search=made")).isEmpty();
        assertThat(names("/clusters?state=forming")).containsExactly("made");
        assertThat(names("/clusters?sort=attention")).containsExactly("made", "eu-west");
        assertThat(first("/clusters?view=summary").fieldNames()).hasSize(10).contains("condition");
        assertThat(get("/status").getJsonArray("listeners").getJsonObject(0).getJsonArray("clusters"))
                .containsExactly("eu-west");
        for (var path : List.of("/clusters?state=x", "/clusters?view=x", "/directors?sort=x", "/events?ticks=x")) {
            assertThat(get(path).getString("code")).isEqualTo("bad_query");
        }
    }

    @Test
    void candidatesDevicesAndActivityAreFiltered() throws Exception {
        estate.director("spare", 5);
        server.clusterStates().putSidecarReport(new DirectorName("spare"), REPORT);
        estate.storeDependencies()
                .store()
                .change(rows -> {
                    rows.put(new DeviceRow("at-made", "switch", null, null, StoredTestEstate.MADE, 1, 1));
                    rows.put(new DeviceRow("at-d-1", "switch", null, new DirectorName("d-1"), null, 1, 1));
                    rows.put(new DeviceRow("at-alone", "switch", null, ALONE, null, 1, 1));
                    rows.logActivity(
                            new ActivityLogEntry("ada@example.com", "", "Device", "at-made", "CreatedDevice", ""));
                    return true;
                })
                .join();

        assertThat(first("/director-candidates?sort=selectable").getString("version"))
                .isEqualTo("2.5.0");
        assertThat(names("/director-candidates?sort=selectable")).startsWith("spare", "alone");
        assertThat(get("/director-candidates?search=D-").getInteger("total")).isEqualTo(3);
        assertThat(names("/devices?cluster=made")).containsExactly("at-d-1", "at-made");
        assertThat(names("/devices?director=alone")).containsExactly("at-alone");
        assertThat(get("/activity?user=ADA@example.com").getJsonArray("items")).hasSize(1);
        assertThat(get("/activity?user=ops").getJsonArray("items")).isEmpty();
    }

    @Test
    @Timeout(60)
    void ticksAndConditionsThatChangeByTimeAloneAreSent() throws Exception {
        var states = server.clusterStates();
        states.updateClusters(List.of());
        states.updateClusters(estate.declarations().clusters());
        states.putSidecarReport(ClusterFixtures.director(1), REPORT);
        server.time.advance(Duration.ofSeconds(59));
        server.events().start(server.time);

        try (var body = server.open(server.request("GET", "/events?ticks=true", null)
                        .header("Authorization", "Bearer only-CLUSTER_READ"))
                .body()) {
            var events = body.filter(line -> line.startsWith("event:")).iterator();
            assertThat(events.next()).isEqualTo("event: tick");
            server.time.advance(Duration.ofSeconds(1));
            assertThat(List.of(events.next(), events.next()))
                    .containsExactlyInAnyOrder("event: tick", "event: cluster.changed");
        }
    }

    private String condition(String path) throws Exception {
        var condition = get(path).getJsonObject("condition");
        return condition.getString("state") + " " + condition.getString("severity") + " "
                + condition.getString("since");
    }

    private List<String> names(String path) throws Exception {
        return get(path).getJsonArray("items").stream()
                .map(item -> ((JsonObject) item).getString("name"))
                .toList();
    }

    private JsonObject first(String path) throws Exception {
        return get(path).getJsonArray("items").getJsonObject(0);
    }

    private JsonObject get(String path) throws Exception {
        return new JsonObject(server.call("GET", path, "all", null).body());
    }
}
