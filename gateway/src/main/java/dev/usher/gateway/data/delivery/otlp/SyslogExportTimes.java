package dev.usher.gateway.data.delivery.otlp;

import java.time.Duration;

/// The durations in the rules for refused OTLP exports of syslog, in nanoseconds.
final class SyslogExportTimes {
    /// The usual wait after a refusal.
    static final long WAIT = seconds(1);

    /// The wait before a smaller request, if the answer has found fault with the data.
    static final long SHORT_WAIT = WAIT / 10;

    /// The limit up to which waits double. It also limits how long most messages wait for a permit or for a
    /// search, and how long the Devices of a refused batch stay divided among smaller requests.
    static final long WAIT_MAX = seconds(30);

    /// The longest `Retry-After` that is obeyed for the request of one Device.
    static final long RETRY_AFTER_MAX = seconds(300);

    /// The longest `Retry-After` that is obeyed for a request of several Devices. It is short, as the wait may be
    /// meant for only one of them.
    static final long SHARED_RETRY_AFTER_MAX = seconds(20);

    /// How long an aside replay waits at a Director that refuses everything.
    static final long ASIDE_WAIT = seconds(10);

    /// The head start that repeats and searches get over new messages after a pause. It spans two periodic runs, so
    /// that each event loop has one in it.
    static final long HEAD_START = WAIT / 5;

    /// How long a refused batch is usually repeated as it is, before its Devices are divided among smaller
    /// requests. It is also how far back an acceptance is looked for, to tell a limit from an outage.
    static final long REPEAT = seconds(2);

    /// How long a batch is repeated before it is divided, if a working Director answers 502, 503 or 504. It is
    /// longer than [#REPEAT], as a message seldom causes those answers.
    static final long REPEAT_UNAVAILABLE = seconds(10);

    /// How long a Director counts as working after an acceptance, and how long other recent signs of a limit
    /// count. It is also how long a batch is repeated at a working Director that has shown a limit.
    static final long WORKING = seconds(15);

    /// How recent a Director's acceptance of other messages must be, to count as evidence against a refused
    /// message.
    static final long EVIDENCE = seconds(10);

    /// How long refusals must last before later messages may pass the refused one.
    static final long LASTING = seconds(3);

    /// How long refusals must last before later messages may pass the refused one, if they throttle or are
    /// transient. It is also the time before a Device's newest message goes as a test message, and after which an
    /// outage of push-backs is a ban.
    static final long LASTING_LONG = seconds(12);

    /// How long a replay waits for a Device whose last request got no answer, once a later request was accepted.
    /// A replay moves a Device that has delayed it for 10 s, so the Device then moves before it is sent again.
    static final long OVERTAKEN = seconds(11);

    /// The longest gap between refusals, or between shortages of permits, at which they still count as continuous.
    /// Without a spool, it is also how long a shortage may keep Devices waiting for a solo request.
    static final long GAP = seconds(5);

    /// How long the gateway remembers that a Director has shown a limit, that a request was too large for it,
    /// or that a Device's message was set aside.
    static final long MEMORY = seconds(60);

    /// The pause between small full batches at the beginning of a cool-down.
    static final long COOL_DOWN_GAP = seconds(2);

    /// The length of a cool-down, during which the pause between full batches shrinks from [#COOL_DOWN_GAP]
    /// to nothing. It is also how long an answer counts as a push-back once a limit was seen to give it.
    static final long COOL_DOWN = seconds(300);

    /// The longest time between the messages of one replayed request. Loki refuses for good what is an hour behind
    /// a message that it has.
    static final long SPAN_MAX = seconds(20 * 60);

    private SyslogExportTimes() {}

    private static long seconds(int seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }
}
