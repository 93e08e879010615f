package dev.usher.gateway.control.lockout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.Eventually;
import dev.usher.foundation.time.Ticker;
import dev.usher.foundation.time.Timers;
import dev.usher.gateway.control.json.RecordEncoder;
import dev.usher.gateway.control.reconcile.SnapshotDraft;
import dev.usher.gateway.control.store.GatewayInstance;
import dev.usher.gateway.control.store.ProposedRows;
import dev.usher.gateway.control.store.Store;
import dev.usher.gateway.control.store.sql.SqlStore;
import dev.usher.gateway.core.config.process.StoreSettings.DatabaseLocation;
import dev.usher.gateway.core.lockout.Lockouts;
import dev.usher.gateway.core.lockout.Lockouts.RefusedSender;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.net.IpAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Previews of several gateways in one process, on one store.
class LockoutPreviewsIT {
    private static final ProposedRows CHANGE = ProposedRows.without(new ClusterName("main"));
    private static final GatewayInstance ASKED = GatewayInstance.parse("asked 1");
    private static final GatewayInstance OTHER = GatewayInstance.parse("other 2");

    private final Ticker ticker = Ticker.system();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Store store;

    LockoutPreviewsIT(@TempDir Path folder) {
        store = SqlStore.open(new DatabaseLocation.Sqlite(folder.resolve("usher.db")), ticker);
    }

    @AfterEach
    void close() {
        thread.shutdownNow();
        store.close();
    }

    @Test
    void anotherGatewayGetsTheRowsAndAllItsSendersAreCounted() {
        respond(rows -> refusing(rows.equals(CHANGE) ? 2_000 : 0));

        var preview = ask();

        assertThat(preview.detail())
                .startsWith("This would refuse 2,000 senders")
                .contains("60 of them");
        assertThat(preview.senders()).hasSize(LockoutPreview.LISTED_MAX);
        assertThat(preview.complete()).isTrue();
    }

    @Test
    void aGatewayThatIsStartingIsNamedAndNotAwaited() {
        var preview = ask();

        assertThat(preview.detail()).startsWith("It is unknown");
        assertThat(preview.unansweredGateways()).containsExactly("other");
        assertThat(preview.notes()).singleElement().asString().contains("is starting");
    }

    @Test
    void aGatewayThatCannotReadTheRowsDoesNotAnswerNobody() {
        respond(rows -> refusing(
                ProposedRows.fromJson(rows.toJson().put("newer", 1)).tokens().size()));

        assertThat(ask().notes()).singleElement().asString().contains("does not understand");
    }

    @Test
    void aSenderOfTwoGatewaysCountsOnceAndIsShownOnlyWithPermission() {
        var answers = new GatewayAnswers(false);
        answers.answered().putAll(Map.of(ASKED, refusing(1), OTHER, refusing(1)));
        var preview = LockoutPreview.of(answers, Map.of("10.0.0.0", "fw-berlin"));

        assertThat(RecordEncoder.encode(preview.visibleWith(Set.of(Permission.CLUSTER_READ)))
                        .encode())
                .contains("\"count\":1,")
                .doesNotContain("10.0.0.0", "fw-berlin", "office");
        assertThat(RecordEncoder.encode(preview.visibleWith(Set.of(Permission.DEVICE_READ)))
                        .encode())
                .contains("10.0.0.0", "fw-berlin", "\"rate\":2.0")
                .doesNotContain("office");
    }

    @Test
    void aFullQueueAnswersAtOnceThatNothingIsKnown() {
        var draft = new CompletableFuture<SnapshotDraft>();
        try (var previews = new LockoutPreviews(ASKED, draft::join, _ -> refusing(0))) {
            var answers = Stream.generate(() -> previews.ofRows(CHANGE))
                    .limit(LockoutPreviews.QUEUED_MAX + 2)
                    .toList();

            assertThat(answers)
                    .anyMatch(each -> each.isDone() && each.resultNow().detail().contains("busy"));
            answers.forEach(each -> each.cancel(false));
        } finally {
            draft.cancel(false);
        }
    }

    @Test
    void aGatewayThatWasStoppedIsNamed() {
        var verdict = "{\"stopped\": true, \"findings\": [], \"listeners\": []}";
        store.writeInternalState(transaction -> {
                    transaction.gatewayReports().putOverview(OTHER, "verdict", verdict, Duration.ofMinutes(1));
                    return true;
                })
                .join();

        var preview = ask();

        assertThat(preview.detail()).doesNotContain("last day");
        assertThat(preview.notes()).singleElement().asString().contains("other has stopped");
    }

    private void respond(Function<ProposedRows, Lockouts> search) {
        new LockoutResponder(store, OTHER, ticker, search).start(Timers.on(thread));
        Eventually.holds(
                "the responder runs",
                Duration.ofMinutes(1),
                () -> store.read(rows -> rows.gatewayReports().overview(OTHER, LockoutResponder.PART))
                        .join()
                        .isPresent());
    }

    private LockoutPreview ask() {
        store.writeInternalState(transaction -> {
                    transaction.recordHeartbeat(OTHER.toString(), "");
                    return true;
                })
                .join();
        return LockoutPreview.of(new LockoutQuestions(store, ASKED, ticker).ask(CHANGE), Map.of());
    }

    private static Lockouts refusing(int count) {
        var senders = IntStream.range(0, count)
                .mapToObj(i -> new RefusedSender(
                        IpAddress.v4((10 << 24) + i).toString(),
                        "agents",
                        "office",
                        1,
                        "requests",
                        i,
                        "acl_denied",
                        null))
                .toList();
        return new Lockouts(senders, count, Map.of(), null, false);
    }
}
