package dev.usher.gateway.control.cluster;

import dev.usher.foundation.time.Ticker;
import dev.usher.gateway.control.change.ChangeAuthor;
import dev.usher.gateway.control.store.ChangeTransaction;
import dev.usher.gateway.control.store.DrainRow;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Writes drains and undrains within a transaction, unless the store has a later command for the same Director.
///
/// The time of a command is the database's time less the command's age by the monotonic clock, so the wall clocks of
/// gateways do not matter. *Thread-safe:* it has no mutable state.
final class DrainCommandWriter {

    /// A command that reaches the store so soon, at its first attempt, is the latest whatever the stored times say.
    /// A clock that was set back thus locks no operator out.
    private static final long PROMPT_MILLIS = 250;

    private final String process = UUID.randomUUID().toString();
    private final ClusterStateTracker states;
    private final Ticker ticker;

    /// @param refusal why the command is not allowed; null if it is
    /// @param superseded whether the store has a later command
    record Verdict(@Nullable DrainResult refusal, boolean superseded) {}

    DrainCommandWriter(ClusterStateTracker states, Ticker ticker) {
        this.states = states;
        this.ticker = ticker;
    }

    /// @param late whether this gateway accepted the command while the store was unreachable
    Verdict write(ChangeTransaction changes, OperatorDrainCommand command, boolean late) {
        var director = command.director();
        if (states.previewUndrain(director) instanceof DrainResult.UnknownDirector unknown) {
            return new Verdict(unknown, false);
        }
        long now = changes.databaseEpochMillis();
        long ageMillis = TimeUnit.NANOSECONDS.toMillis(ticker.nanos() - command.givenNanos());
        long given = now - ageMillis;
        if ((late || ageMillis > PROMPT_MILLIS) && changes.hasDrainCommandAfter(director, given, process)) {
            return new Verdict(null, true);
        }
        var drain = command.drain();
        if (drain != null
                && !late
                && !drain.force()
                && states.previewDrainGiven(StoredDrains.read(changes, ticker), director, drain)
                        instanceof DrainResult.TooFewRemaining tooFew) {
            return new Verdict(tooFew, false);
        }
        var note = late
                ? "at " + Instant.ofEpochMilli(command.givenEpochMillis()) + ", while the store was unreachable"
                : "";
        if (drain != null) {
            var author = command.author();
            put(
                    changes,
                    author,
                    new DrainRow(director, author.user(), drain.deadline().untilEpochMillis(), drain.force(), given),
                    note);
        } else if (changes.drain(director).isPresent()) {
            changes.removeDrain(director);
            changes.logActivity(
                    command.author().activityEntry("Director", director.value(), "UndrainedDirector", note));
        }
        changes.recordDrainCommand(director, given, process);
        return new Verdict(null, false);
    }

    /// Stores a drain, unless the store has one of that Director with the same or an earlier deadline.
    private static void put(ChangeTransaction changes, ChangeAuthor author, DrainRow row, String note) {
        var before = changes.drain(row.director()).orElse(null);
        if (before == null || before.deadlineEpochMillis() > row.deadlineEpochMillis()) {
            changes.put(row);
            changes.logActivity(author.activityEntry(
                    "Director",
                    row.director().value(),
                    "DrainedDirector",
                    "deadline for requests in flight: " + Instant.ofEpochMilli(row.deadlineEpochMillis())
                            + (row.forced() ? "; forced" : "") + (note.isEmpty() ? "" : "; " + note)));
        }
    }
}
