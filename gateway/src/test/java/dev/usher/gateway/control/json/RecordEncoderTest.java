package dev.usher.gateway.control.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.usher.gateway.control.api.ConfigurationLoadStatus;
import dev.usher.gateway.control.change.RuleViolation;
import dev.usher.gateway.control.condition.Condition;
import dev.usher.gateway.control.json.RecordEncoder.Flattened;
import dev.usher.gateway.control.json.RecordEncoder.NullIfEmpty;
import dev.usher.gateway.control.json.RecordEncoder.OmittedIfNull;
import dev.usher.gateway.control.report.TrafficSum;
import dev.usher.gateway.control.store.DeviceRow;
import dev.usher.gateway.core.explain.Explanation;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ManagementMode;
import dev.usher.gateway.core.status.DirectorRotationStatus;
import dev.usher.gateway.core.status.TrafficLedger;
import dev.usher.gateway.testkit.FixedOverview;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RecordEncoderTest {

    @Test
    void keysAreInSnakeCaseAndTimesAreText() {
        record Sample(long latencyP50Millis, long lastSeenEpochMillis, long sinceEpochMillis, Instant notAfter) {}

        assertJson(new Sample(7, 1500, 0, Instant.EPOCH), """
                {"latency_p50_ms": 7, "last_seen_at": "1970-01-01T00:00:01.500Z",
                 "since": "1970-01-01T00:00:00Z", "not_after": "1970-01-01T00:00:00Z"}""");
    }

    @Test
    void namesAndEnumsAreTextAlsoInCollections() {
        record Sample(List<ClusterName> clusters, Map<DirectorName, ManagementMode> types) {}
        var types = Map.of(new DirectorName("North"), ManagementMode.SELF_MANAGED);

        assertJson(new Sample(List.of(new ClusterName("EU")), types), """
                {"clusters": ["EU"], "types": {"North": "self_managed"}}""");
    }

    @Test
    void nullEmptyAndAbsentDiffer() {
        record Sample(
                @Nullable String a,
                @OmittedIfNull @Nullable String b,
                String c,
                @NullIfEmpty String d) {}

        assertJson(new Sample(null, null, "", ""), """
                {"a": null, "c": "", "d": null}""");
        assertJson(new Sample("1", "2", "3", "4"), """
                {"a": "1", "b": "2", "c": "3", "d": "4"}""");
    }

    @Test
    void flattenedFieldsStandInPlaceOfTheirComponent() {
        record Inner(@Nullable String a) {}
        record Sample(
                @Flattened Inner first,
                Inner nested,
                @Flattened Map<String, Integer> last) {}

        assertJson(new Sample(new Inner(null), new Inner("x"), Map.of("b", 1)), """
                {"a": null, "nested": {"a": "x"}, "b": 1}""");
    }

    @Test
    void typesWithoutAJsonFormAreRejected() {
        record Sample(Duration timeout) {}

        assertThatIllegalArgumentException()
                .isThrownBy(() -> RecordEncoder.encode(new Sample(Duration.ZERO)))
                .withMessageContaining("Duration");
    }

    /// A new or renamed component of one of these records changes the API.
    @Test
    void recordsOfOtherPackagesKeepTheFieldsThatTheApiShows() {
        assertKeys(
                new DeviceRow("a", "b", null, null, null, 1, 0),
                "name type address director cluster attributes revision created_at");
        assertKeys(
                new Condition(Condition.State.DOWN, Condition.Severity.ERROR, null, null),
                "state severity reason since");
        assertKeys(
                new Explanation.StageVerdict(Explanation.Stage.TLS, Explanation.Verdict.PASSED, null, ""),
                "stage verdict cause detail");
        assertKeys(DirectorRotationStatus.NOT_CHECKED, "weight reason detail until");
        assertKeys(TrafficLedger.Messages.NONE, "received handed_over failed possibly_duplicated");
        assertKeys(new RuleViolation("", RuleViolation.Code.MISSING, ""), "pointer code detail");
        assertKeys(new ConfigurationLoadStatus(0, null), "loaded_at reload_problem");
        assertKeys(
                FixedOverview.emptyReport(""),
                "version started_at failed_checks reload_problem listeners spools verdict");
        assertKeys(new TrafficSum.Coverage(List.of(), List.of(), false), "gateways missing_gateways store_unavailable");
    }

    private static void assertKeys(Record record, String keys) {
        assertThat(String.join(" ", RecordEncoder.encode(record).fieldNames())).isEqualTo(keys);
    }

    private static void assertJson(Record record, String expected) {
        assertThat(RecordEncoder.encode(record).encode()).isEqualToIgnoringWhitespace(expected);
    }
}
