package dev.usher.gateway.control.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.pem.ValidityPeriod;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.snapshot.Token;
import dev.usher.gateway.core.verdict.Finding;
import dev.usher.gateway.testkit.TestGatewayOptions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpkeepFindingsTest {
    private static final long HOUR = 3_600_000;
    private static final long NOW = 10_000 * HOUR;

    @ParameterizedTest
    @CsvSource({"5, 0, its senders will be refused in 5 h", "169, 0,", "5, 2,", "5, ,", "-1, 0,"})
    void onlyATokenThatIsInUseAndExpiresSoonIsNoted(
            int hoursLeft, @Nullable Integer hoursUnused, @Nullable String effect) {
        var token = new Token(
                new TokenName("agents"), TestGatewayOptions.digest("a"), NOW + hoursLeft * HOUR, Set.of(), null);

        var note = UpkeepFindings.ofTokens(
                new ClusterName("logs"),
                List.of(token),
                _ -> hoursUnused == null ? null : NOW - hoursUnused * HOUR,
                NOW);

        assertThat(note.map(each -> each.words().effect())).isEqualTo(Optional.ofNullable(effect));
    }

    @Test
    void aCertificateIsNotedNearItsEndAndAfterIt() {
        var certificates = Map.of("new", validFor(1000), "old", validFor(72), "gone", validFor(-1));

        assertThat(UpkeepFindings.ofCertificates(certificates, NOW))
                .map(Finding::text)
                .containsExactlyInAnyOrder(
                        "the certificate old expires soon: peers will reject it in 3 days",
                        "the certificate gone has expired: peers reject it");
    }

    @Test
    void aRejectedReloadShortensALongProblemAndChangesNoExitCode() {
        var note = UpkeepFindings.ofReload("weight: " + "9".repeat(5000) + "\nport: 0");

        assertThat(note.words().nextStep())
                .contains("weight: 99", "shows the rest")
                .hasSizeLessThan(450);
        assertThat(note.needsAttention()).isFalse();
    }

    @Test
    void aRejectedReloadNamesThreeProblemsAndPointsToTheRest() {
        assertThat(UpkeepFindings.ofReload("list\ncertificate").words().nextStep())
                .isEqualTo("Correct the file: list | certificate");
        assertThat(UpkeepFindings.ofReload("a\nb\nc\nd").words().nextStep())
                .isEqualTo("Correct the file: a | b | c ... usher get gateways shows the rest.");
    }

    @Test
    void aReplacementIsAdvisedOnlyForAChangeThatNeedsIt() {
        var mistake = UpkeepFindings.ofReload("spool: unknown key");
        var change = UpkeepFindings.ofReload("log: changed (needs a new process)");

        assertThat(mistake.words().nextStep()).isEqualTo("Correct the file: spool: unknown key");
        assertThat(change.words().nextStep()).contains("--or-replace").doesNotContain("Correct");
    }

    private static ValidityPeriod validFor(int hours) {
        return new ValidityPeriod(Instant.EPOCH, Instant.ofEpochMilli(NOW + hours * HOUR));
    }
}
