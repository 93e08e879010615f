package dev.usher.gateway.data.delivery.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Switches off the rules for exports that random schedules seldom need, and shows that a scenario notices.
@Tag("soak")
@Tag("simulations")
class ExportRulesTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
        delivery.spool.SideQueues.isSynced,            1, theOriginalStaysUntilItsCopyIsSynced
        delivery.spool.AsideSchedule.isDue,            0, whatIsAsideOutlastsAKillAndIsTriedEverMoreRarely
        delivery.spool.AsideSchedule.lacksRoom,        0, theOldestThatIsAsideGivesWayToWaitingMessages true
        delivery.replay.Replay.freesNoRoom,            0, theOldestThatIsAsideGivesWayToWaitingMessages false
        delivery.queue.MessageQueue.takeBack,          0, aDeviceWithoutAnAnswerKeepsNoRefusedOneFromTheSpool
        delivery.otlp.BacklogDevices.mayShare,         1, aDeviceWhoseRefusalOthersWouldHideIsNotConfirmed
        delivery.otlp.RefusalSearch.isOverdue,         0, manyBadLinesFarAwayHoldUpNoLaterOnes
        delivery.otlp.RefusalSearch.setsRequestsAside, 0, newMessagesPassABacklogThatIsTooOld 1 10000
        delivery.otlp.RefusalSearch.probesWithNewest,  0, newMessagesPassABacklogThatIsTooOld 1 10000
        delivery.otlp.OtlpTransfers.admitsNext,        1, aRequestSpansMuchLessThanAnHour
        delivery.otlp.RequestSequence.onTimeout,       0, aLineThatGetsNoAnswerIsSetAsideInTheEnd
        delivery.otlp.LogExport.canWait,               1, newDevicesDoNotWaitLongForRequestsOfTheirOwn
        director.ExportHistory.isTransient,            0, randomRefusalsLoseNothing 400 60 0
        director.ExportBackoff.refusesAllWith,         0, aRetrySearchesAtTheDirectorThatWorks
        delivery.SpoolOverflow.wasMoved, 0, aThrottledDeviceThatFillsTheSpoolNeitherGivesWayNorStopsTheOthers UDP_TO_TCP
        """)
    void eachRuleForRefusalsIsNeeded(String method, long result, String test) throws ReflectiveOperationException {
        assertFails(new BrokenRule(method, result), RefusedMessagesTest.class, test);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        delivery.otlp.BacklogDevices.needsSharing,      0, devicesShareTheFewRequests TCP 0 8 0
        director.ExportOverload.isPaused,               0, devicesShareTheFewRequests TCP 0 8 0
        director.ExportHistory.isTransient,             0, mostMessagesArriveWithinAMinute 503 12300
        delivery.otlp.LogExporter$Answer.mayHideRejections, 0, aStoreWhoseAnswerCanHideARejectionStillGetsNewDevicesAlone
        delivery.otlp.AcceptedDevices$Entry.goesAlone,  0, aLineThatAlwaysGetsTheSameAnswerIsStillFound
        """)
    void eachRuleForOverloadIsNeeded(String method, long result, String test) throws ReflectiveOperationException {
        assertFails(new BrokenRule(method, result), OverloadedDirectorTest.class, test);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        delivery.spool.SourcePositions$Exact.takes, 0, theyKeepTheirOrderThroughARestartAndDelayNoOther TCP
        delivery.spool.DeviceQueues.sharedMessagesBefore, 0, theyKeepTheirOrderThroughARestartAndDelayNoOther TCP
        delivery.replay.SharedQueueRules.isPassDue, 0, devicesThatHaveJoinedThemInAnOutageGetFreeAgain
        delivery.replay.SharedQueueRules.isAtEnd,   0, eachPassEndsAlthoughTheDevicesGoOnSending
        delivery.replay.SharedQueueRules.isPassDue, 1, eachPassEndsAlthoughTheDevicesGoOnSending
        delivery.spool.SideQueues.findSources,      0, afterARestartNoOtherDeviceWaitsForAPass
        delivery.otlp.OtlpTransfers.awaitsTry,      0, devicesThatHaveJoinedThemInAnOutageGetFreeAgain
        delivery.spool.DeviceQueues.hasTurn,        1, noPassBeginsWhileAnotherWaitsForAnAnswer
        """)
    void eachRuleForSharedQueuesIsNeeded(String method, long result, String test) throws ReflectiveOperationException {
        assertFails(new BrokenRule(method, result), ManyThrottledDevicesTest.class, test);
    }

    /// @param test its name and arguments
    private static void assertFails(BrokenRule rule, Class<?> tests, String test) throws ReflectiveOperationException {
        var words = List.of(test.split(" ", -1));
        assertThat(rule.failureOf(tests, words.getFirst(), words.subList(1, words.size())))
                .isInstanceOf(AssertionError.class);
    }
}
