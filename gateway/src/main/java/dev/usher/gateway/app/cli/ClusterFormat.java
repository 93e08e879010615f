package dev.usher.gateway.app.cli;

import dev.usher.foundation.setting.Section;
import dev.usher.gateway.app.client.AdminApiClient;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// How the command line reads, exports and shows the JSON of a cluster, without sidecars and with them.
enum ClusterFormat {
    POOL {
        @Override
        List<String> unusedKeys() {
            return List.of("port", "plaintext", "tls", "update");
        }

        @Override
        JsonObject memberSettings(JsonObject director) {
            return ResourceSettings.pick(director, DirectorSettings.KEYS)
                    .put("enabled", director.getValue("enabled_itself", director.getValue("enabled")));
        }

        @Override
        Section<DirectorSettings> inheritedKeys() {
            return ResourceSettings.INHERITED.without("port");
        }

        @Override
        List<JsonObject> mayJoin(JsonObject request, JsonObject current) {
            return AdminApiClient.objects(request, "directors");
        }

        @Override
        boolean admits(String directorType, String clusterType) {
            return true;
        }

        @Override
        @Nullable
        String updateCell(JsonObject cluster) {
            return null;
        }

        @Override
        @Nullable
        String quorumCell(JsonObject cluster) {
            return null;
        }

        @Override
        String afterDeletion() {
            return "its Directors remain if they were standalone before";
        }
    },
    WITH_SIDECARS {
        @Override
        List<String> unusedKeys() {
            return List.of();
        }

        @Override
        JsonObject memberSettings(JsonObject director) {
            return ResourceSettings.pick(director, DirectorSettings.KEYS);
        }

        @Override
        Section<DirectorSettings> inheritedKeys() {
            return ResourceSettings.INHERITED;
        }

        @Override
        List<JsonObject> mayJoin(JsonObject request, JsonObject current) {
            return current.isEmpty() ? AdminApiClient.objects(request, "directors") : List.of();
        }

        @Override
        boolean admits(String directorType, String clusterType) {
            return directorType.equals(clusterType);
        }

        @Override
        String updateCell(JsonObject cluster) {
            return Objects.toString(cluster.getValue("cluster_update_status"), "idle");
        }

        @Override
        String quorumCell(JsonObject cluster) {
            var quorum = cluster.getJsonObject("quorum");
            var missing = quorum.getBoolean("forming", false) ? ", forming" : ", lost";
            return quorum.getInteger("have") + " present, " + quorum.getInteger("need") + " needed"
                    + (quorum.getBoolean("ok") ? "" : missing);
        }

        @Override
        String afterDeletion() {
            return "its Directors remain";
        }
    };

    /// The format of a response or a manifest entry, which `discover` or a Director in the short form can imply.
    static ClusterFormat of(JsonObject cluster) {
        boolean implied = cluster.getValue("discover") != null
                || (cluster.getValue("directors") instanceof JsonArray list
                        && list.stream().anyMatch(String.class::isInstance));
        return implied || "pool".equals(cluster.getValue("type")) ? POOL : WITH_SIDECARS;
    }

    /// The format whose texts are true of all `clusters`: the first one here that any of them has.
    static ClusterFormat ofAll(List<JsonObject> clusters) {
        return clusters.stream()
                .map(ClusterFormat::of)
                .min(Comparator.naturalOrder())
                .orElse(WITH_SIDECARS);
    }

    /// The keys that a response has, although a request cannot.
    abstract List<String> unusedKeys();

    /// The settings of a Director that the cluster lists.
    abstract JsonObject memberSettings(JsonObject director);

    /// The keys that a standalone Director takes with it when it joins.
    abstract Section<DirectorSettings> inheritedKeys();

    /// The Directors of `request` that may be joining; `current` is empty for a new cluster.
    abstract List<JsonObject> mayJoin(JsonObject request, JsonObject current);

    /// Whether a standalone Director of that type can join.
    abstract boolean admits(String directorType, String clusterType);

    /// The cell `UPDATE` of a table; null for an empty one.
    abstract @Nullable String updateCell(JsonObject cluster);

    /// The cell `QUORUM` of a table; null for an empty one.
    abstract @Nullable String quorumCell(JsonObject cluster);

    /// What a deletion does to the Directors.
    abstract String afterDeletion();
}
