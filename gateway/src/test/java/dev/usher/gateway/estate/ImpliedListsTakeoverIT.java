package dev.usher.gateway.estate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Takes over from the last release with a file whose lists lack `enabled`.
@Tag("soak")
@Tag("upgrades")
class ImpliedListsTakeoverIT {

    @Test
    void aTakeoverFailsUntilTheListsAdmitThePresentSenders(@TempDir Path folder) throws IOException {
        try (var gateway = new ReplaceableGateway(folder)) {
            Files.writeString(folder.resolve("allowed.txt"), "10.1.0.0/16\n");
            gateway.edit(" {enabled: true, sources: [127.0.0.1]}", "\n        sources_file: allowed.txt");
            gateway.edit("{enabled: true, list:", "{list:");
            var old = gateway.start(Release.LAST);
            assertThat(gateway.post(gateway.http)).isEqualTo(200);

            var validation = gateway.start("validate");
            var refused = gateway.start("gateway", "--takeover");

            assertThat(validation.exitCode(90)).isZero();
            assertThat(validation.output()).contains("note: clusters[main].access.tokens.enabled: missing");
            assertThat(refused.exitCode(90)).isNotZero();
            assertThat(refused.output()).contains("clusters[main].access.restriction.enabled", "acl_denied");
            assertThat(gateway.servingPid()).isEqualTo(old.pid());
            assertThat(gateway.post(gateway.http)).isEqualTo(200);

            Files.writeString(folder.resolve("allowed.txt"), "10.1.0.0/16\n127.0.0.1\n");
            gateway.takeOver();

            assertThat(gateway.post(gateway.http)).isEqualTo(200);
        }
    }
}
