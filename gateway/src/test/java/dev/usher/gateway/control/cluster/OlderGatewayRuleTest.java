package dev.usher.gateway.control.cluster;

import static dev.usher.gateway.control.cluster.TestClusterEditing.AUTHOR;
import static dev.usher.gateway.control.cluster.TestClusterEditing.codes;
import static dev.usher.gateway.control.cluster.TestClusterEditing.done;
import static dev.usher.gateway.control.cluster.TestClusterEditing.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.setting.SettingsWriter;
import dev.usher.gateway.control.change.ChangeResult;
import dev.usher.gateway.control.store.ClusterRow;
import dev.usher.gateway.control.store.RunningGateway;
import dev.usher.gateway.core.config.cluster.ClusterSettings;
import dev.usher.gateway.core.config.cluster.Since;
import dev.usher.gateway.core.model.ClusterName;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The older gateway of these tests is one level below the keys without a tag. The rule is thus tested also in a
/// release that adds no setting.
class OlderGatewayRuleTest {

    private static final ClusterName EU = new ClusterName("eu-west");
    private static final String HEALTH_PORT = "{\"health\": {\"port\": 9000}}";
    private static final RunningGateway OLD = new RunningGateway("edge-1", Since.PREVIOUS_RELEASE - 1);
    private static final RunningGateway NEW = new RunningGateway("edge-2", Since.THIS_RELEASE);

    private final TestClusterEditing editors = new TestClusterEditing();

    @BeforeEach
    void createCluster() {
        editors.createDirectors(3, "self_managed");
        editors.createCluster("eu-west");
        editors.store.setRunningGateways(OLD, NEW);
    }

    @Test
    void aSettingIsRefusedUntilEveryGatewayReadsIt() {
        assertThat(refused(update(HEALTH_PORT)))
                .containsExactly("/health/port older_gateway: health.port cannot be read by the older"
                        + " version of gateway edge-1 (expected: this setting after the upgrade there)");

        editors.store.setRunningGateways(new RunningGateway("edge-1", Since.PREVIOUS_RELEASE), NEW);

        done(update(HEALTH_PORT));
    }

    @Test
    void aSettingOfAStandaloneDirectorIsRefused() {
        var director =
                "{\"name\": \"alone\", \"type\": \"self_managed\", \"address\": \"10.0.9.9\", \"description\": \"a\"}";

        assertThat(codes(editors.directors.create(AUTHOR, director, true))).containsOnly("older_gateway");
    }

    @Test
    void allValuesInForceCanBeSentBack() {
        var before = editors.cluster("eu-west").orElseThrow();
        var shown = new JsonObject(SettingsWriter.IN_FORCE.write(ClusterSettings.API_KEYS, before.settings()));

        assertThat(done(update(shown.encode()))).isEqualTo(before);
    }

    @Test
    void aNewClusterIsRefusedToo() {
        var names = done(editors.clusters.delete(AUTHOR, EU, null, false)).directors().stream()
                .map(director -> "{\"name\": \"" + director.name() + "\", \"zone\": \"a\"}")
                .toList();

        var creation = editors.clusters.create(AUTHOR, """
                {"name": "eu-north", "type": "self_managed", "plaintext": "accepted", "directors": %s}""".formatted(names), true);

        assertThat(codes(creation)).containsOnly("older_gateway");
    }

    @Test
    void aSettingThatIsStoredAlreadyKeepsNoAccessRuleFromChanging() {
        editors.store.setRunningGateways(NEW);
        done(update(HEALTH_PORT));
        editors.store.setRunningGateways(OLD, NEW);

        var change = editors.clusters.updateRestriction(
                AUTHOR, EU, null, "{\"enabled\": true, \"sources\": [\"192.0.2.7\"]}", false);

        assertThat(((ChangeResult.Done<ClusterRow>) change.join()).warnings())
                .extracting(warning -> warning.code().label())
                .containsOnly("older_gateway");
    }

    private CompletableFuture<ChangeResult<ClusterRow>> update(String json) {
        return editors.clusters.update(AUTHOR, EU, null, json, false);
    }
}
