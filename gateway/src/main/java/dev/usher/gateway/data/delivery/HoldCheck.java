package dev.usher.gateway.data.delivery;

import dev.usher.foundation.time.Timers;
import dev.usher.gateway.core.config.listener.SyslogSettings;
import dev.usher.gateway.data.state.HoldStatus;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Keeps an empty connection open to one endpoint without a gap, and reports to its [HoldStatus].
///
/// It works in rounds. A round opens the *candidate*, and then a second connection, the *question*, whose output
/// it ends at once. A proxy without a collector gives up the older connection first, however long it retries. So
/// if the question is closed and the candidate then stays open, a collector is there. The candidate has been held,
/// and is closed once that of the next round has outlived its question. No connection gets old enough for an idle
/// timeout. *Confined to one event loop.*
public final class HoldCheck {
    private static final Duration PERIOD = Duration.ofMillis(100);

    /// How old the candidate must get. HAProxy with `abortonclose` closes the question at once and retries for 3 s, and
    /// idle timeouts of collectors begin at 5 s.
    private static final long HOLD_NANOS = Duration.ofMillis(3500).toNanos();

    /// So many candidates in a row may be rejected by a Director that takes no messages meanwhile.
    private static final int REJECTIONS_MAX = 2;

    /// Just below the shortest time after which Vector can be told to end its output.
    private static final long LEAVE_NANOS_MIN = Duration.ofMillis(800).toNanos();

    /// The least time to wait for the question's close. HAProxy tries for 20 s to reach a machine that is gone.
    private static final long PATIENCE_NANOS_MIN = Duration.ofSeconds(25).toNanos();

    /// A Director that has closed the connection before the candidate, and leaves the question waiting for this long,
    /// is busy with the candidate, or has been paused.
    private static final long SERIAL_NANOS = Duration.ofSeconds(2).toNanos();

    /// Only in the first case does it close the candidate and the follower this soon after the candidate's end. HAProxy
    /// closes the candidate alone while it waits for a collector that hangs.
    private static final long SERIAL_CLOSE_NANOS = Duration.ofMillis(500).toNanos();

    private static final long RETRY_NANOS = Duration.ofSeconds(1).toNanos();

    /// The check goes on for this long after its last use, so that the next messages need not wait for a round.
    private static final long LINGER_NANOS = Duration.ofMinutes(1).toNanos();

    /// An ejected endpoint gets no traffic. After this time it gets some again, and so a check for another Device.
    private static final long FAILING_NANOS_MAX = Duration.ofMinutes(10).toNanos();

    private final HoldStatus status;
    private final Environment environment;
    private final TimeoutClock clock;

    /// With `resend: off` a Director need not close connections.
    private final boolean mustClose;

    private final long patienceNanos;
    private long holdNanos = HOLD_NANOS;
    private @Nullable EmptyConnection held;
    private @Nullable EmptyConnection candidate;
    private @Nullable EmptyConnection question;

    /// A question that is opened before the candidate, while none has been held.
    private @Nullable EmptyConnection forerunner;

    /// A question that is opened right after the candidate, with a forerunner; null once it has ended.
    private @Nullable EmptyConnection follower;

    /// Whether a candidate has outlived its question, which shows that the Director serves several connections.
    private boolean concurrent;

    /// When the forerunner was closed, by the [TimeoutClock].
    private @Nullable Long forerunnerEndNanos;

    private @Nullable Probed probed;
    private Step step = Step.WAITING;

    /// By the [TimeoutClock].
    private long stepNanos;

    private int rejections;
    private boolean wasReplaced;
    private long waitNanos;
    private long lastTickNanos;
    private Timers.@Nullable ScheduledTask ticks;

    private enum Step {
        WAITING,
        OPENING,
        ASKING,
        /// The question could not be opened.
        ASKING_LATER,
        /// The gateway has ended the output of the candidate, to see whether the Director is reading that.
        TESTING_SERIAL,
        HOLDING
    }

    /// A candidate whose Director has ended its output at that age, and may read on.
    private record Probed(EmptyConnection connection, long ageNanos, long sinceNanos) {}

    /// What the check needs of the gateway.
    public interface Environment {
        long nowNanos();

        Timers timers();

        /// A connection as for messages, whose failure is recorded against the endpoint.
        StreamSocket newSocket(StreamSocket.Listener listener);

        /// Takes the endpoint out of rotation.
        void eject(String reason);

        /// Logs a property of the endpoint's Director.
        void warn(String predicate);

        /// Whether the endpoint is gone, or the listener's settings or routes have changed.
        boolean isObsolete();
    }

    public HoldCheck(HoldStatus status, SyslogSettings settings, Environment environment) {
        this.status = status;
        this.environment = environment;
        this.lastTickNanos = environment.nowNanos();
        this.clock = new TimeoutClock(lastTickNanos);
        this.mustClose = settings.resend();
        this.patienceNanos = Math.max(
                PATIENCE_NANOS_MIN, mustClose ? settings.confirmTimeout().toNanos() : 0);
    }

    /// Does nothing if a check runs that is as good.
    public void start() {
        if (status.tryStart(this, environment.isObsolete())) {
            ticks = environment.timers().every(PERIOD, this::tick);
            beginRound();
        }
    }

    private void tick() {
        long nowNanos = environment.nowNanos();
        clock.tick(nowNanos);
        if (!status.mayGoOn(this, environment.isObsolete())) {
            // The successor's connection is open by the next run.
            runIf(wasReplaced, this::closeAll);
            wasReplaced = true;
            return;
        }
        if (!isNeeded(environment.isObsolete() ? RETRY_NANOS : LINGER_NANOS)) {
            stop();
            return;
        }
        if (held == null && candidate == null) {
            status.onBroken(nowNanos);
        } else {
            // Not this run's time: after a pause of the gateway, the end of a connection may not have been read yet.
            status.onSeen(lastTickNanos);
        }
        long seenNanos = lastTickNanos;
        lastTickNanos = nowNanos;
        if (probed != null && nowNanos - probed.sinceNanos >= 2 * PERIOD.toNanos()) {
            onProbed(probed);
        }
        long elapsedNanos = clock.at(nowNanos) - stepNanos;
        switch (step) {
            case WAITING -> runIf(elapsedNanos >= waitNanos, this::beginRound);
            case OPENING -> runIf(candidate != null && candidate.staysOpen(), this::ask);
            case ASKING -> awaitAnswer(elapsedNanos, clock.at(nowNanos));
            case ASKING_LATER -> runIf(elapsedNanos >= RETRY_NANOS, this::ask);
            case TESTING_SERIAL -> runIf(elapsedNanos >= SERIAL_CLOSE_NANOS, this::onPaused);
            case HOLDING -> hold(elapsedNanos, seenNanos);
        }
    }

    private static void runIf(boolean due, Runnable action) {
        if (due) {
            action.run();
        }
    }

    private boolean isNeeded(long sinceUseNanos) {
        boolean ejects = status.isFailing() && !environment.isObsolete();
        return status.unwantedNanos(environment.nowNanos()) < (ejects ? FAILING_NANOS_MAX : sinceUseNanos);
    }

    private void enter(Step next) {
        step = next;
        stepNanos = clock.at(environment.nowNanos());
    }

    private void beginRound() {
        enter(Step.OPENING);
        close(forerunner);
        close(follower);
        follower = null;
        forerunnerEndNanos = null;
        forerunner = concurrent || status.holds()
                ? null
                : new EmptyConnection(environment.nowNanos(), true, this::onForerunnerEnded, environment::newSocket);
        if (forerunner != null) {
            forerunner.open();
        }
        candidate = new EmptyConnection(environment.nowNanos(), false, this::onEnded, environment::newSocket);
        candidate.open();
        if (forerunner != null) {
            follower = new EmptyConnection(environment.nowNanos(), true, this::onFollowerEnded, environment::newSocket);
            follower.open();
        }
    }

    private void onFollowerEnded(EmptyConnection ended) {
        ended.close();
        follower = null;
        runIf(step == Step.TESTING_SERIAL && candidate == null && ended.wasAccepted(), this::onSerial);
    }

    private void onForerunnerEnded(EmptyConnection ended) {
        ended.close();
        forerunnerEndNanos = ended.wasAccepted() ? clock.at(environment.nowNanos()) : null;
    }

    private void ask() {
        enter(Step.ASKING);
        if (mustClose) {
            status.onAsked(environment.nowNanos());
        }
        question = new EmptyConnection(environment.nowNanos(), true, this::onAnswered, environment::newSocket);
        question.open();
    }

    /// A reset is an answer too: some servers always close with one, and so does a server at its connection limit.
    private void onAnswered(EmptyConnection answered) {
        answered.close();
        question = null;
        if (answered.wasAccepted()) {
            status.onAnswered(answered.openedNanos);
            enter(Step.HOLDING);
        } else {
            enter(Step.ASKING_LATER);
        }
    }

    private void awaitAnswer(long elapsedNanos, long clockNanos) {
        if (forerunnerEndNanos != null
                && follower != null
                && Math.min(elapsedNanos, clockNanos - forerunnerEndNanos) >= SERIAL_NANOS) {
            testSerial();
        } else if (elapsedNanos >= patienceNanos) {
            onUnanswered();
        } else if (status.isHung() && !status.isFailing()) {
            breakOff();
            fail("it hangs (expected: that it reads its messages and closes an empty connection)");
        }
    }

    private void testSerial() {
        close(question);
        question = null;
        enter(Step.TESTING_SERIAL);
        Objects.requireNonNull(candidate).endOutput();
    }

    private void onSerial() {
        closeAll();
        status.onSerial();
        environment.warn("serves one connection at a time, so a close that is no confirmation cannot be noticed");
    }

    private void onPaused() {
        breakOff();
        beginRound();
    }

    private void onUnanswered() {
        if (mustClose) {
            breakOff();
            fail("it did not close an empty connection within messages.confirm_timeout (expected: a collector that"
                    + " reads to the end and closes; if it never closes, set resend: off)");
        } else {
            close(question);
            question = null;
            enter(Step.HOLDING);
        }
    }

    private void hold(long answeredNanos, long seenNanos) {
        var current = Objects.requireNonNull(candidate);
        if (answeredNanos < PERIOD.toNanos()) {
            return;
        }
        // The candidate has outlived the question, so a Director at its connection limit has not rejected it.
        close(held);
        held = null;
        rejections = 0;
        if (seenNanos - current.openedNanos >= holdNanos && answeredNanos >= holdNanos / 7) {
            held = current;
            concurrent = true;
            status.onHeld(current.openedNanos);
            beginRound();
        }
    }

    /// Whether the Director is paused or at its connection limit, and holds what it has.
    private boolean mayKeepHeld(EmptyConnection rejected, long nowNanos) {
        boolean works = status.isBusy(nowNanos) || status.hasTakenSince(nowNanos - holdNanos);
        rejections = works || !rejected.wasAccepted() ? 0 : rejections + 1;
        return rejections <= REJECTIONS_MAX;
    }

    private void onEnded(EmptyConnection ended) {
        long nowNanos = environment.nowNanos();
        if (!status.mayGoOn(this, environment.isObsolete())) {
            status.onBroken(nowNanos);
            closeAll();
            return;
        }
        if (step == Step.TESTING_SERIAL) {
            ended.close();
            candidate = null;
            runIf(follower == null, this::onSerial);
            return;
        }
        boolean accepted = ended.wasAccepted();
        if (held != null && ended.equals(candidate) && mayKeepHeld(ended, nowNanos)) {
            ended.close();
            close(question);
            candidate = null;
            question = null;
            beginRoundAfter(RETRY_NANOS);
            return;
        }
        boolean young = !status.holds() || held != null && ended.equals(candidate);
        long ageNanos = nowNanos - ended.openedNanos;
        boolean mayReadOn = young && step == Step.HOLDING && ageNanos >= LEAVE_NANOS_MIN && ended.probe();
        candidate = mayReadOn ? null : candidate;
        breakOff();
        probed = mayReadOn ? new Probed(ended, ageNanos, nowNanos) : null;
        if (!accepted || !isNeeded(RETRY_NANOS)) {
            stop();
        } else if (young && !mayReadOn) {
            failAfter(ageNanos);
        } else {
            beginRound();
        }
    }

    /// A Director that ends its output and reads on asks its senders to leave, so the rounds have to be shorter.
    private void onProbed(Probed last) {
        if (last.connection.isHalfOpen()) {
            holdNanos = Math.min(holdNanos, last.ageNanos / 4);
            last.connection.close();
            probed = null;
        } else {
            breakOff();
            failAfter(last.ageNanos);
        }
    }

    private void failAfter(long ageNanos) {
        fail(String.format(
                Locale.ROOT,
                "it closed an empty connection after %.1f s (expected: that it stays open; either it is a proxy"
                        + " whose collector is down, or its idle timeout is below 5 s)",
                ageNanos / 1e9));
    }

    private void fail(String detail) {
        status.onFailing();
        environment.eject("cannot hold a connection: " + detail);
        beginRoundAfter(RETRY_NANOS);
    }

    private void beginRoundAfter(long nanos) {
        enter(Step.WAITING);
        waitNanos = nanos;
    }

    private void breakOff() {
        status.onBroken(environment.nowNanos());
        closeConnections();
    }

    private void closeConnections() {
        close(held);
        close(candidate);
        close(question);
        close(forerunner);
        close(follower);
        close(probed == null ? null : probed.connection);
        held = null;
        candidate = null;
        question = null;
        probed = null;
    }

    private void stop() {
        closeAll();
        status.onCheckEnded(this, environment.nowNanos());
    }

    private void closeAll() {
        closeConnections();
        Objects.requireNonNull(ticks).cancel();
    }

    private static void close(@Nullable EmptyConnection connection) {
        if (connection != null) {
            connection.close();
        }
    }
}
