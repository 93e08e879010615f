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
        delivery.otlp.RefusalPolicy.needsSoloRequest,        0, aDeviceWhoseRefusalOthersWouldHideIsNotConfirmed
        delivery.otlp.RefusalSearch.isOverdue,         0, manyBadLinesFarAwayHoldUpNoLaterOnes
        delivery.otlp.RefusalSearch.setsRequestsAside, 0, newMessagesPassABacklogThatIsTooOld 1 10000
        delivery.otlp.RefusalSearch.testsWithNewest,  0, newMessagesPassABacklogThatIsTooOld 1 10000
        delivery.otlp.OtlpTransfers.admitsNext,        1, aRequestSpansMuchLessThanAnHour
        delivery.otlp.RequestSequence.onTimeout,       0, aLineThatGetsNoAnswerIsSetAsideInTheEnd
        delivery.otlp.SyslogExportBudget.onShortage,              0, newDevicesDoNotWaitLongForRequestsOfTheirOwn
        delivery.otlp.RefusalPolicy.waitsForPermit,     0, withASpoolManyDevicesWaitForAnAnswerThatHidesNothing
        delivery.otlp.RefusalPolicy.onUnanswered,      0, aLineThatGetsNoAnswerHoldsUpNoOtherDevice
        delivery.otlp.SyslogExportShare.blocksReplay,  0, aDeviceThatGetsNoAnswerKeepsNothingOfTheOthersInTheSpool TCP 1 3
        delivery.otlp.BacklogDevices.onOvertaken,      0, aDeviceThatGetsNoAnswerKeepsNothingOfTheOthersInTheSpool TCP 1 3
        delivery.otlp.RefusalPolicy.wasUnansweredAlone, 0, fourDevicesThatGetNoAnswerLeaveRoomForTheOthers
        delivery.otlp.DeviceStandings.wasLatelySetAside, 0, aDeviceThatKeepsSendingBadLinesSpoilsNoFurtherSharedRequests
        delivery.otlp.SyslogExportHistory.isTransient,            0, randomRefusalsLoseNothing 400 60 0
        delivery.otlp.SyslogExportBackoff.refusesAllWith,         0, aRetrySearchesAtTheDirectorThatWorks
        delivery.SpoolOverflow.wasMoved, 0, aThrottledDeviceThatFillsTheSpoolNeitherGivesWayNorStopsTheOthers UDP_TO_TCP
        """)
    void eachRuleForRefusalsIsNeeded(String method, long result, String test) throws ReflectiveOperationException {
        assertFails(new BrokenRule(method, result), RefusedMessagesTest.class, test);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        delivery.otlp.SyslogExportBudget.holdsBack,                0, devicesShareTheFewRequests TCP 0 8 0
        delivery.otlp.RefusalPolicy$Refusal.suggestsOverload, 0, mostMessagesArriveWithinAMinute 503 4300
        delivery.otlp.RefusalPolicy$Standing.mayRepeat, 0, mostMessagesArriveWithinAMinute 503 12300
        delivery.otlp.RefusalPolicy$Attempt.goesFirstOnce, 0, mostMessagesArriveWithinAMinute 429 1000
        delivery.otlp.LogExporter$Answer.mayHideRejections, 0, aStoreWhoseAnswerCanHideARejectionStillGetsNewDevicesAlone
        delivery.otlp.RefusalPolicy$Standing.repeatNanos, 999000000000, aLineThatAlwaysGetsTheSameAnswerIsStillFound
        """)
    void eachRuleForOverloadIsNeeded(String method, long result, String test) throws ReflectiveOperationException {
        assertFails(new BrokenRule(method, result), OverloadedDirectorTest.class, test);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        delivery.spool.SourcePositions$Exact.takes, 0, theyKeepTheirOrderThroughARestartAndDelayNoOther TCP
        delivery.spool.DeviceQueues.sharedMessagesBefore, 0, theyKeepTheirOrderThroughARestartAndDelayNoOther TCP
        delivery.replay.SharedQueueRules.isPassDue, 0, devicesThatHaveJoinedThemInAnOutageGetFreeAgain 20
        delivery.replay.SharedQueueRules.isAtEnd,   0, eachPassEndsAlthoughTheDevicesGoOnSending
        delivery.replay.SharedQueueRules.isPassDue, 1, eachPassEndsAlthoughTheDevicesGoOnSending
        delivery.spool.SideQueues.findSources,      0, afterARestartNoOtherDeviceWaitsForAPass
        delivery.spool.DeviceQueues.hasTurn,        1, noPassBeginsWhileAnotherWaitsForAnAnswer
        """)
    void eachRuleForSharedQueuesIsNeeded(String method, long result, String test) throws ReflectiveOperationException {
        assertFails(new BrokenRule(method, result), ManyThrottledDevicesTest.class, test);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        delivery.otlp.SyslogExportBudget.tryAcquire,         1, twoThousandDevicesPassALimitOfFiftyRequestsASecond 429 204 true
        delivery.otlp.SyslogExportBudget.isLimited,          0, twoThousandDevicesPassALimitOfFiftyRequestsASecond 429 204 true
        delivery.otlp.SyslogExportHistory.onThrottledForGood, 0, aBacklogPassesALimitWhoseBurstIsLessThanAFullBatch TCP 200 true 20000
        delivery.otlp.RefusalPolicy$Standing.ignores, 0, aBadLineAtATightLimitDelaysTheOthersLittle UDP_TO_TCP 429 2
        delivery.otlp.SyslogExportHistory.onSizeIrrelevant,  0, oneSchedule 432
        delivery.otlp.SyslogExportBudget.onPushedBackAlone,  0, oneSchedule 88
        delivery.otlp.RefusalPolicy.devicesMax,   1, oneBadLineCausesNoRequestOfEachDevice
        delivery.otlp.RefusalPolicy$Standing.isWorthRepeating, 0, oneRefusalCausesNoRequestOfEachDevice 429 0
        delivery.otlp.RefusalPolicy$Standing.repeatMayHide, 0, aRepeatDoesNotHideAThrottledDeviceAmongFew
        delivery.otlp.RefusalPolicy$Standing.strikesOf, 0, aRepeatDoesNotHideAThrottledDeviceAmongFew
        delivery.otlp.SyslogExportBackoff.lacksTry,          0, aLimitThatCountsRefusedRequestsLocksNothingOut WEIGHTED_WINDOW 20 10 50 429 200 50000
        delivery.otlp.SyslogExportBudget.onBanEnded,     0, theFirstAcceptanceAfterPushBacksBringsNoBurst 503 75
        delivery.otlp.SyslogExportBudget.coolDownGapNanos,  0, theFirstAcceptanceAfterPushBacksBringsNoBurst 429 15
        delivery.otlp.RefusalPolicy$Refusal.followsNoAcceptance, 0, theRateOfAllRequestsFallsWhileADirectorPushesBackOnEverything TCP 1000 true 503 204
        delivery.otlp.SyslogExportHistory.isAnswerOfLimit,   0, aLimitMayAnswerWithAnyStatus 17 403
        delivery.otlp.RefusalPolicy$Refusal.wasMisread, 0, aLimitMayAnswerWithAnyStatus 41 404
        delivery.otlp.RefusalPolicy$Standing.startsAfresh, 0, oneSchedule 123
        delivery.otlp.RefusalPolicy$Standing.waitHasEnded, 0, oneSchedule 123
        """)
    void eachRuleForLimitsIsNeeded(String method, long result, String test) throws ReflectiveOperationException {
        assertFails(new BrokenRule(method, result), LimitedDirectorSim.class, test);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        delivery.otlp.RefusalPolicy$Standing.blocksOthers, 0, throttledSourcesCostTheOthersNothing 1 40
        delivery.otlp.RefusalPolicy$Standing.blocksOthers, 0, sourcesThatGetNoAnswerCostTheOthersNothing 1
        """)
    void eachRuleForSourcesWithoutASpoolIsNeeded(String method, long result, String test)
            throws ReflectiveOperationException {
        assertFails(new BrokenRule(method, result), IsolatedSourcesTest.class, test);
    }

    /// @param test its name and arguments
    private static void assertFails(BrokenRule rule, Class<?> tests, String test) throws ReflectiveOperationException {
        var words = List.of(test.split(" ", -1));
        assertThat(rule.failureOf(tests, words.getFirst(), words.subList(1, words.size())))
                .isInstanceOf(AssertionError.class);
    }
}
