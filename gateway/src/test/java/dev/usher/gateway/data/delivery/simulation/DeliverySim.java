package dev.usher.gateway.data.delivery.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs [DeliverySimulation] with many seeds. Then breaks each rule, to show that the simulation would notice.
@Tag("soak")
@Tag("simulations")
class DeliverySim {
    @Test
    void twoThousandSchedulesKeepEveryPromise() {
        simulate(2_000);
    }

    @Test
    void manySchedulesKeepEveryPromise() {
        simulate(Integer.getInteger("delivery.schedules", 50_000));
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource({
        "24163, an acceptance before a long outage",
        "25114, the newest message of a Device moves before older ones",
        "26350, giving up what is unwritten",
        "30668, a new message behind a full window of refused ones",
        "50705, a search after a long throttling of three Devices",
        "52991, a test message after another answer and then throttling",
        "60336, a spool that takes some returned batches",
        "78503, a retry at a Director that only gets one bad line",
        "93401, a drain during the last replay with resend off",
        "95381, a line with 429 before others that are aside",
        "107161, refused messages in an export that holds them back",
        "153925, a listener that ends while its replay repeats",
        "159694, an old refusal at another Director",
        "183532, repeats that go to another Director in its long outage"
    })
    void aRareScheduleKeepsEveryPromise(long seed, String situation) {
        assertThatCode(() -> DeliverySimulation.run(seed, null)).as(situation).doesNotThrowAnyException();
    }

    @Test
    void aSeedReplaysExactly() {
        for (int seed = 0; seed < 100; seed++) {
            assertThat(trace(seed)).isEqualTo(trace(seed));
        }
    }

    @Test
    void eachExceptionIsARowOfTheGuarantees() throws IOException {
        var page = Files.readString(Path.of("../docs/guarantees.md"));

        assertThat(GuaranteeException.values())
                .allSatisfy(each -> assertThat(page).contains("\n| " + each.row + " |"));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            count.TrafficCounter.onSettled,           0, does not drain
            delivery.udp.DatagramBacklogs.countReceived,   0, the ledger does not balance
            delivery.udp.DatagramBacklogs.countDropped,    0, does not drain
            delivery.udp.DatagramBacklogs.hasRoom,         1, too much memory
            delivery.Receipt$ByHealthyTime.hasFailed,  0, lost uncounted
            delivery.UnreadLedger$Entry.countLost,     0, lost uncounted
            delivery.UnreadLedger.recallUnlessHealthy, 0, lost uncounted
            delivery.SpoolOverflow.isBehind,           0, overtaken
            delivery.SpoolOverflow.mustSpool,          0, given up without a reason
            delivery.SpoolOverflow.forceSpool,         0, given up without a reason
            delivery.tcp.DirectorConnection.addToWindow,   0, too many duplicates
            delivery.udp.SourceBacklogs$Outlet.followsAnother, 0, overtaken
            delivery.queue.SyslogBacklog.isHeldUp,           0, waits only in memory
            delivery.queue.MessageShape.hasPriority,         1, shares a connection
            delivery.tcp.CloseMachine.resetsNormally,      0, sent again without a reason
            delivery.replay.Replay.deleteSettled,             0, does not drain
            delivery.replay.Replay.rewind,                    0, lost uncounted
            delivery.spool.SpoolBatch.sentBefore,      0, duplicates are not counted
            delivery.queue.MessageQueue.onRefused,     0, duplicates are not counted
            delivery.otlp.BacklogDevices.trySetAside,  0, delayed by
            delivery.otlp.SyslogExportBackoff.delay,              0, too many requests in an outage
            delivery.otlp.RefusalSearch.hasEvidence,   1, set aside in an outage
            delivery.otlp.LogExporter$Answer.throttles, 0, set aside although only throttled
            delivery.replay.SyslogReplay.canAbort,     1, given up without a reason
            delivery.otlp.RefusalSearch.hasLasted,     1, overtaken
            delivery.replay.MessageMoves.isDue,        0, delayed by another Device
            delivery.replay.QueueRules.isBehind,       0, overtaken
            delivery.replay.MessageMoves.lacksRoom,    1, given up without a reason
            delivery.otlp.SyslogExportBackoff.isPaused,           0, too many requests in an outage
            delivery.spool.SpoolSync.start,            0, lost uncounted
            """)
    void findsABrokenRule(String method, long result, String violation) throws ReflectiveOperationException {
        assertFinds(method, result, violation);
    }

    @Test
    void findsThatTheCloseOfAProxyWithoutItsCollectorIsBelieved() throws ReflectiveOperationException {
        assertFinds("delivery.tcp.CloseMachine.lacksMonitor", 0, "lost uncounted");
    }

    @Test
    void findsThatTheUnreadDatagramsOfAFailedDirectorAreNotSpooled() throws ReflectiveOperationException {
        assertFinds("delivery.udp.SentDatagrams$OfDirector.sendAgain", 0, "given up without a reason");
    }

    @Test
    void findsThatADirectorWhichLeftAConnectionOpenDiesUncounted() throws ReflectiveOperationException {
        assertFinds("delivery.UnreadLedger.add", 0, "lost uncounted");
    }

    private static void assertFinds(String method, long result, String violation) throws ReflectiveOperationException {
        var seed = new BrokenRule(method, result).firstSeedWith(violation, 30_000);

        System.out.println("without " + method + ": " + violation + " with seed " + seed);
        assertThat(seed).isPresent();
    }

    private static void simulate(int count) {
        var exceptions = new TreeMap<String, Integer>();
        for (int seed = 0; seed < count; seed++) {
            try {
                DeliverySimulation.run(seed, null).forEach(each -> exceptions.merge(each, 1, Integer::sum));
            } catch (AssertionError | RuntimeException broken) {
                throw new AssertionError("with seed " + seed + ":\n" + String.join("\n", trace(seed)), broken);
            }
        }
        System.out.println(count + " simulated deliveries; exceptions: " + exceptions);
    }

    private static List<String> trace(long seed) {
        var lines = new ArrayList<String>();
        try {
            DeliverySimulation.run(seed, lines::add);
        } catch (AssertionError | RuntimeException broken) {
            lines.add(broken.toString());
        }
        return lines;
    }
}
