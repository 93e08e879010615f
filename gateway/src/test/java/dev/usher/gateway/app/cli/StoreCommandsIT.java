package dev.usher.gateway.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.core.model.TokenValue;
import io.vertx.core.json.JsonObject;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Commands for clusters, Devices and tokens in the store, against a management API with a store.
@Tag("full")
class StoreCommandsIT extends CommandFixture {

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    StoreCommandsIT(@TempDir Path folder) {
        super(folder);
    }

    @Test
    void printsDirectorsWithoutACluster() {
        assertThat(usher("get", "directors", "alone")).isZero();

        assertThat(out.toString()).containsPattern("alone +- +never_connected .* Its sidecar has never connected");
        assertThat(usher("get", "directors", "-o", "json")).isZero();
    }

    @Test
    void printsDevices() {
        device("fw-2", "made");
        device("fw-1", null);

        assertThat(usher("get", "devices")).isZero();

        assertThat(out).hasToString("""
                NAME  TYPE      ADDRESS  STATE     LISTENER  CLUSTER  DIRECTOR  MESSAGES  BYTES  LAST SEEN  MESSAGES/S  BYTES/S  FRAMING
                fw-1  firewall  -        not_seen  -         -        -         -         -      -          -           -        -
                fw-2  firewall  -        not_seen  -         made     -         -         -      -          -           -        -
                """);
    }

    @Test
    void readsAllPagesOfAList() {
        IntStream.range(0, 501).forEach(number -> device("fw-" + number, null));

        assertThat(usher("get", "devices", "-o", "json")).isZero();

        var list = new JsonObject(out.toString());
        assertThat(list.getJsonArray("items")).hasSize(501);
        assertThat(list.getMap()).containsEntry("next_cursor", null);
    }

    @Test
    void stopsAtTheLimit() {
        assertThat(usher("get", "directors", "--limit", "2", "-o", "json")).isZero();

        var list = new JsonObject(out.toString());
        assertThat(list.getJsonArray("items")).hasSize(2);
        assertThat(list.getString("next_cursor")).isNotNull();
        assertThat(usher("get", "directors", "--limit", "0")).isEqualTo(2);
    }

    @Test
    void printsTheActivityLog() {
        usher("disable", "cluster", "made");
        out.getBuffer().setLength(0);

        assertThat(usher("get", "activity", "--limit", "1")).isZero();

        assertThat(out.toString().lines().toList())
                .hasSize(2)
                .first()
                .asString()
                .matches("WHEN +WHO +FROM +WHAT +OBJECT +ID +DESCRIPTION");
        assertThat(out.toString().lines().toList().getLast())
                .contains("secret@example.com  127.0.0.1  DisabledCluster  made ");
        assertThat(usher("get", "activity", "made")).isEqualTo(2);
    }

    @Test
    void enablesAndDisablesClustersAndDirectors() {
        assertThat(usher("disable", "cluster", "made")).isZero();
        assertThat(usher("enable", "cluster", "made")).isZero();
        assertThat(usher("disable", "director", "alone")).isZero();

        assertThat(out).hasToString("""
                Cluster made is disabled.
                Cluster made is enabled.
                Director alone is disabled.
                """);
        assertThat(usher("enable", "director", "alone", "-o", "json")).isZero();
        assertThat(out.toString()).contains("\"enabled\" : true");
    }

    @Test
    void printsWhyItCannotEnableOrDisable() {
        assertThat(usher("disable", "director", "d-1")).isOne();
        assertThat(err.toString()).endsWith("[409 director_in_cluster]\n");
        assertThat(usher("enable", "cluster", "none")).isOne();
        assertThat(err.toString()).contains("There is no cluster named none. [404 cluster_not_found]\nThese exist: ");
        assertThat(usher("enable", "roof", "none")).isEqualTo(2);
        assertThat(usher("enable", "cluster", "a/b")).isEqualTo(2);
    }

    @Test
    void createsATokenAndPrintsItsValueOnce() {
        assertThat(usher(
                        "create",
                        "token",
                        "branch",
                        "--cluster",
                        "made",
                        "--expires",
                        "unlimited",
                        "--listener",
                        "agents",
                        "--source",
                        "10.0.0.0/8",
                        "--source",
                        "192.0.2.7"))
                .isZero();

        assertThat(TokenValue.wellFormed(out.toString().strip())).isTrue();
        out.getBuffer().setLength(0);
        assertThat(usher("token", "list", "made")).isZero();
        assertThat(out.toString().lines().toList().getLast())
                .matches("[0-9a-f]{32}  branch  api +never +- +- +0 +agents +10.0.0.0/8, 192.0.2.7");
    }

    @Test
    void revokesAToken() {
        usher("create", "token", "branch", "--cluster", "made", "-o", "json");
        var id = new JsonObject(out.toString()).getString("id");
        out.getBuffer().setLength(0);

        assertThat(usher("token", "revoke", "made", id)).isZero();

        assertThat(out).hasToString(id + " is revoked: 0 connections closed.\n");
        out.getBuffer().setLength(0);
        assertThat(usher("token", "list", "made", "-o", "yaml")).isZero();
        assertThat(out.toString()).contains("revoked_at: \"20");
    }

    @Test
    @Tag("soak")
    void printsGatewaysThatDidNotConfirmARevocation() {
        estate.storeDependencies()
                .store()
                .writeInternalState(notes -> {
                    notes.recordHeartbeat("edge-2", "");
                    return 0;
                })
                .join();

        assertThat(usher("token", "revoke", "eu-west", "ab".repeat(16))).isZero();

        assertThat(out.toString())
                .endsWith(
                        " is revoked: 0 connections closed.\nNot confirmed by: edge-2, which may accept the token until it reaches the store.\n");
    }

    @Test
    void printsWhyATokenCannotBeCreatedOrRevoked() {
        assertThat(usher("create", "token", "branch", "--cluster", "eu-west")).isOne();
        assertThat(err.toString()).endsWith("[409 declared_in_yaml]\n");
        assertThat(usher(
                        "create", "token", "branch", "--cluster", "made", "--source", "nowhere", "--listener", "doors"))
                .isOne();
        assertThat(err.toString())
                .contains("--source: nowhere", "--listener: doors")
                .endsWith("[422 invalid_body]\n");
        assertThat(usher("token", "revoke", "made", "0")).isOne();
        assertThat(err.toString()).endsWith("[404 token_not_found]\n");
        assertThat(usher("create", "token", "branch")).isEqualTo(2);
        assertThat(usher("token", "revoke", "made", "../x")).isEqualTo(2);
    }

    private void device(String name, @Nullable String cluster) {
        var body = new JsonObject().put("name", name).put("type", "firewall").put("cluster", cluster);
        estate.storeDependencies()
                .devices()
                .create(new ChangeAuthor("ops@example.com", ""), body.encode(), false)
                .join();
    }

    private int usher(String... arguments) {
        var result = run(String.join(" ", arguments));
        out.write(result.out());
        err.write(result.err());
        return result.code();
    }
}
