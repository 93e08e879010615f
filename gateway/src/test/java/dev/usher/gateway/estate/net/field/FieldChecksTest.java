package dev.usher.gateway.estate.net.field;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.estate.net.field.FieldEvent.Kind;
import dev.usher.gateway.estate.net.field.FieldMessage.Arrival;
import dev.usher.gateway.estate.net.field.FieldMessage.Attempt;
import dev.usher.gateway.estate.net.field.FieldSender.Right;
import dev.usher.gateway.estate.net.field.FieldSender.Way;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Shows on small histories that the checks of the field run fail, and that an event excuses only its own messages.
class FieldChecksTest {
    private static final FieldSender QUIET = FieldSender.ofNeighbour().getFirst();
    private static final FieldSender FLOODER = FieldSender.ofFlood().getFirst();

    private final FieldHistory history = new FieldHistory();

    @Test
    void aMessageThatArrivesOnceAndIsCountedPasses() {
        send(Way.TCP_TCP, Right.ALLOWED, 100, Attempt.OK, "host1");
        count(200, "tcp-tcp received", 1);

        assertThat(violations()).isEmpty();
    }

    @Test
    void aKilledGatewayExcusesOnlyItsLastMessages() {
        happen(Kind.GATEWAY_KILLED, "one", "MASTER", 100, 130);
        happen(Kind.ADDRESS_MOVE, "one", "to two", 101, 102);
        List.of(95, 99, 102, 110).forEach(second -> send(Way.UDP_TCP, Right.ALLOWED, second, Attempt.OK));

        assertThat(violations()).contains("lost without an excuse", "#95,110");
        assertThat(FieldChecks.judge(history).describeExcuses()).contains("#99,102");
    }

    @Test
    void aKilledDirectorExcusesOnlyRepeatsOfWhatItHadLatelyAndTheyMustBeCounted() {
        happen(Kind.DIRECTOR_KILLED, "host1", "", 100, 130);
        send(Way.TCP_TCP, Right.ALLOWED, 61, Attempt.OK, "host1", "host2");
        send(Way.TCP_TCP, Right.ALLOWED, 95, Attempt.OK, "host1", "host2");
        send(Way.TCP_TCP, Right.ALLOWED, 97, Attempt.OK, "host3", "host2");

        assertThat(violations())
                .contains("repeated without an excuse", "#61,97", "0 as possibly_duplicated (expected: at least 3)");
    }

    @Test
    void aForgottenConnectionExcusesOnlyTheDelayOfWebSocketMessagesOfItsFirstMinute() {
        happen(Kind.CONNECTIONS_FORGOTTEN, "host1", "", 100, 190);
        List.of(105, 170).forEach(second -> send(Way.WEBSOCKET, Right.ALLOWED, second, Attempt.OK));
        send(Way.TCP_TCP, Right.ALLOWED, 106, Attempt.OK);
        history.messages()
                .values()
                .forEach(message -> message.arrivals().add(new Arrival("host1", 300_000, true, false)));

        assertThat(violations()).contains("#170", "#106").doesNotContain("#105");
    }

    @Test
    void aFullDirectorMustGetItsCapacityAndTheStatusMustSayThatTheClusterIsFull() {
        happen(Kind.ALL_DIRECTORS_FULL, "host1", "2000 ms, the status does not say so", 100, 104);
        send(Way.HTTP, Right.ALLOWED, 101, Attempt.OK, "host1");
        assertThat(violations()).contains("has stored 1 requests (expected: 97 % of 2)", "the cluster is full");

        send(Way.HTTP, Right.ALLOWED, 103, Attempt.OK, "host1");

        assertThat(violations()).doesNotContain("has stored");
    }

    @Test
    void aDrainExcusesNoRefusal() {
        happen(Kind.DRAIN, "host1", "", 100, 130);
        send(Way.HTTP, Right.ALLOWED, 101, 503);

        assertThat(violations()).contains("refused without an excuse");
    }

    @Test
    void aRestartExcusesNoRequestThatItsDirectorHadEvenWhileTheOthersAreDown() {
        happen(Kind.DIRECTOR_KILLED, "host2", "", 50, 400);
        happen(Kind.DIRECTOR_KILLED, "host3", "", 50, 400);
        happen(Kind.STOP_CLOSING_PORTS, "host1", "", 120, 125);
        happen(Kind.STOP_FAILING_CHECK, "host1", "", 140, 145);
        happen(Kind.ROLLOUT_RUN, "", "exit code 1", 160, 170);
        happen(Kind.RESTART, "host1", "", 160, 165);
        for (int second : List.of(121, 141, 161)) {
            send(Way.GRPC, Right.ALLOWED, second, 503, "host1");
            send(Way.GRPC, Right.ALLOWED, second + 2, 503);
        }

        assertThat(violations()).contains("refused without an excuse", "#121,141,161\n");
    }

    @Test
    void aGracefulStopExcusesRepeatsOfSyslogButRolloutRunDoesNot() {
        happen(Kind.STOP_CLOSING_PORTS, "host1", "", 100, 110);
        happen(Kind.RESTART, "host1", "", 200, 210);
        List.of(99, 199).forEach(second -> send(Way.TCP_TCP, Right.ALLOWED, second, Attempt.OK, "host1", "host2"));

        assertThat(violations()).contains("#199").doesNotContain("#99");
    }

    @Test
    void rolloutRunRestartsEachDirectorUnlessAFaultStopsIt() {
        happen(Kind.ROLLOUT_RUN, "", "completed", 100, 130);
        happen(Kind.RESTART, "host1", "", 105, 110);
        happen(Kind.ROLLOUT_RUN, "", "exit code 1 at one", 200, 230);
        happen(Kind.ROLLOUT_RUN, "", "exit code 1 at two", 300, 330);
        happen(Kind.DIRECTOR_KILLED, "host2", "", 320, 340);

        assertThat(violations())
                .contains("completed has restarted [host1]", "at one")
                .doesNotContain("at two");
    }

    @Test
    void aCountedLossNeedsAFindingAndAnIncident() {
        happen(Kind.SPOOL_FULL, "", "", 100, 130);
        send(Way.UDP_TCP, Right.ALLOWED, 110, Attempt.OK);
        count(111, "udp-tcp dropped", 1);
        count(200, "udp-tcp dropped", 1);

        assertThat(FieldChecks.judge(history).violations()).hasSize(2);
        assertThat(violations()).contains("the status does not show a loss", "no incident has a loss");
    }

    @Test
    void nothingMayArriveWithoutARight() {
        happen(Kind.REVOCATION, "", "", 100, 130);
        send(Way.WEBSOCKET, Right.REVOCABLE, 100, Attempt.OK, "host1");
        send(Way.WEBSOCKET, Right.REVOCABLE, 105, Attempt.OK, "host1");
        send(Way.UDP_TCP, Right.WRONG_ADDRESS, 7, Attempt.OK, "host1");

        assertThat(violations()).contains("admitted without a right (2)", "#7 ", "#105");
    }

    @Test
    void aRolloutTakesOneDirectorAtATimeAndStopsAtABadVersion() {
        for (var host : List.of("host1", "host2")) {
            happen(Kind.INSTALLATION, host, "2.4.12", 100, 105);
            happen(Kind.BAD_VERSION, host, "2.4.12", 100, 130);
        }

        assertThat(violations()).contains("two Directors are out", "the bad version 2.4.12 has reached");
    }

    @Test
    void aFaultExcusesOnlyTheSendersOfItsOwnCluster() {
        happen(Kind.NEIGHBOUR_DISABLED, "host4", "", 100, 130);
        FieldInstallation.HOSTS.forEach(host -> happen(Kind.DIRECTOR_KILLED, host, "", 200, 230));
        for (int second : List.of(110, 210)) {
            send(Way.HTTP, Right.ALLOWED, second, 503);
            send(QUIET, second, 503);
        }
        send(QUIET, 300, Attempt.OK, "host1");

        assertThat(violations())
                .contains("http-steady-near#110\n", "http-steady-east#210\n")
                .contains("sent to the other cluster (1): http-steady-east#300")
                .doesNotContain("http-steady-near#210", "http-steady-east#110");
    }

    @Test
    void aClusterIsMarkedOnlyForRecentTroubleOfItsOwnSenders() {
        happen(Kind.NEIGHBOUR_DISABLED, "host4", "", 100, 130);
        send(QUIET, 110, 503);
        send(Way.HTTP, Right.ALLOWED, 110, Attempt.OK, "host1");
        mark(115, FieldCluster.EAST, "refusing", "cluster_disabled");
        mark(115, FieldCluster.WEST, "refusing", null);
        mark(115, FieldCluster.WEST, "degraded", null);
        mark(300, FieldCluster.EAST, "spooling", null);

        assertThat(violations())
                .contains("the condition refusing of west at one", "the condition spooling of east at one")
                .doesNotContain("cluster_disabled", "degraded");
    }

    @Test
    void aShortDelayExplainsSpoolingOnlyIfItWasLongEnoughForSyslogToEnterTheSpool() {
        sendLate(Way.TCP_TCP, 110, 500);
        mark(115, FieldCluster.WEST, "spooling", null);
        assertThat(violations()).doesNotContain("spooling");

        mark(115, FieldCluster.WEST, "holding", null);
        sendLate(Way.TCP_TCP, 310, 250);
        sendLate(Way.HTTP, 310, 500);
        mark(315, FieldCluster.WEST, "spooling", null);
        assertThat(violations()).contains("the condition holding of west", "the condition spooling of west");
    }

    @Test
    void aSenderWithoutARightExplainsOnlyItsOwnRefusal() {
        send(Way.HTTP, Right.WRONG_ADDRESS, 110, 403);
        mark(115, FieldCluster.WEST, "refusing", "acl_denied");
        mark(115, FieldCluster.WEST, "refusing", "cluster_disabled");

        assertThat(violations())
                .contains("the finding refusing cluster_disabled of west")
                .doesNotContain("acl_denied");
    }

    @Test
    void aClusterWhoseSendersFailIsNotHealthy() {
        happen(Kind.DIRECTOR_KILLED, "host4", "", 100, 130);
        IntStream.range(100, 120).forEach(second -> send(QUIET, second, 503));
        mark(125, FieldCluster.WEST, "degraded", null);
        assertThat(violations()).contains("east is healthy although 20 of its 20 messages");

        mark(125, FieldCluster.EAST, "down", null);

        assertThat(violations()).doesNotContain("is healthy");
    }

    @Test
    void aFloodHoldsBackOnlyItsTenantWhichTheStatusNamesAndUsesTheCapacity() {
        happen(Kind.TENANT_FLOOD, "host4", "the status does not name the tenant", 100, 104);
        holdBack(FLOODER, 101);
        holdBack(QUIET, 101);
        send(QUIET, 102, Attempt.OK, "host4");

        assertThat(violations())
                .contains("refused without an excuse", "http-steady-east#101", "the quiet tenant 1 of 2 requests")
                .contains("has stored 1 requests (expected: 90 % of 100)", "the flooding tenant is held back")
                .doesNotContain("http-flood-east");
    }

    @Test
    void aLongRunMustNotGrow() {
        for (int minute = 0; minute < 90; minute++) {
            history.usages().add(new FieldHistory.Usage("threads", minute * 60_000L, 100 + minute));
            history.usages().add(new FieldHistory.Usage("memory", minute * 60_000L, Math.min(minute, 20)));
        }

        assertThat(violations()).contains("threads").doesNotContain("memory");
    }

    @Test
    void theFiguresCountWithAndWithoutAnExcuseButOnlyForAllowedSenders() {
        happen(Kind.DIRECTOR_KILLED, "host1", "", 100, 130);
        List.of(10, 95, 96).forEach(second -> send(Way.TCP_TCP, Right.ALLOWED, second, Attempt.OK, "host1", "host2"));
        List.of(20, 21).forEach(second -> send(Way.UDP_TCP, Right.ALLOWED, second, Attempt.OK));
        send(Way.TLS_TCP, Right.ALLOWED, 30, Attempt.BROKEN);
        send(Way.HTTP, Right.REVOCABLE, 40, 401);

        assertThat(FieldFigures.count(history, FieldChecks.judge(history)).encode())
                .isEqualToIgnoringWhitespace("""
                {"rows": [{"traffic": "syslog to TCP", "usher": {"sent": 6, "failed": 1, "lost": 2, "duplicated": 3}}]}
                """);
    }

    /// The message's number is its second.
    private void send(Way way, Right right, int second, int status, String... hosts) {
        send(new FieldSender(way, FieldSender.Rhythm.STEADY, right, "near", "10.77.0.100"), second, status, hosts);
    }

    private void send(FieldSender sender, int second, int status, String... hosts) {
        var message = new FieldMessage(sender, second, false);
        message.attempts().add(new Attempt(0, second * 1000L, second * 1000L, status, ""));
        Stream.of(hosts).forEach(host -> message.arrivals().add(new Arrival(host, second * 1000L, true, false)));
        history.messages().put(message.id(), message);
    }

    private void holdBack(FieldSender sender, int second) {
        var message = new FieldMessage(sender, second, false);
        message.attempts().add(new Attempt(0, second * 1000L, second * 1000L, 503, "over_fair_share"));
        history.messages().put(message.id(), message);
    }

    private void sendLate(Way way, int second, long delayMillis) {
        var sender = new FieldSender(way, FieldSender.Rhythm.STEADY, Right.ALLOWED, "near", "10.77.0.100");
        send(sender, second, Attempt.OK);
        history.messages().values().stream()
                .filter(message -> message.sender().equals(sender) && message.number() == second)
                .forEach(message ->
                        message.arrivals().add(new Arrival("host1", second * 1000L + delayMillis, true, false)));
    }

    private void happen(Kind kind, String target, String detail, long fromSecond, long toSecond) {
        history.events().add(new FieldEvent(kind, target, detail, fromSecond * 1000, toSecond * 1000));
    }

    private void count(long second, String figure, long value) {
        history.samples()
                .add(new FieldHistory.Sample("one", "first", second * 1000, Map.of(figure, value), Set.of(), Set.of()));
    }

    private void mark(long second, FieldCluster cluster, String state, @Nullable String code) {
        var marks = Set.of(new FieldHistory.Mark(cluster.label(), state, code));
        history.samples().add(new FieldHistory.Sample("one", "first", second * 1000, Map.of(), Set.of(), marks));
    }

    private String violations() {
        return FieldChecks.judge(history).describeViolations();
    }
}
