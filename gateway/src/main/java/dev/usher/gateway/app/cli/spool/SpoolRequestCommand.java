package dev.usher.gateway.app.cli.spool;

import dev.usher.foundation.configreader.TypedText;
import dev.usher.gateway.core.net.IpAddress;
import dev.usher.gateway.core.verdict.TrafficUnit;
import dev.usher.gateway.data.delivery.spool.SpoolFolder;
import dev.usher.gateway.data.delivery.spool.SpoolRequest;
import dev.usher.gateway.data.delivery.spool.SpoolRequest.Action;
import dev.usher.gateway.data.delivery.spool.SpoolRequest.State;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `usher spool retry` and `discard`: they leave a [SpoolRequest] for the running gateway, and wait for its answer.
abstract class SpoolRequestCommand extends OneSpoolCommand {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    @Option(
            names = "--source",
            paramLabel = "ADDRESS",
            description = "Only the messages of the Device with this IP address.")
    private @Nullable String typedSource;

    @Command(name = "retry", description = "Tells the running gateway to retry now the messages that were set aside.")
    static final class Retry extends SpoolRequestCommand {
        @Override
        void run(SpoolFolder folder) throws IOException, InterruptedException {
            long messages = count(folder, true);
            if (messages == 0) {
                out().println("Nothing to retry: " + describe(0, folder, true) + ".");
                return;
            }
            requireGateway(folder, "it tries them by itself within a minute of its start");
            send(folder, Action.RETRY);
            out().println("Retrying " + describe(messages, folder, true)
                    + "; usher spool status FILE shows what stays.");
        }
    }

    @Command(
            name = "discard",
            description = "Tells the running gateway to delete spooled messages, and to count them as lost.")
    static final class Discard extends SpoolRequestCommand {
        @Option(names = "--aside", description = "The messages that were refused and set aside.")
        private boolean aside;

        @Option(names = "--backlog", description = "The messages that wait for a Director, and are not set aside.")
        private boolean backlog;

        @Option(
                names = {"-y", "--yes"},
                description = "Does not ask for confirmation.")
        private boolean confirmed;

        @Override
        void run(SpoolFolder folder) throws IOException, InterruptedException {
            if (aside == backlog) {
                throw wrongUsage("--aside, --backlog: " + (aside ? "both" : "missing") + " (expected: one of them)");
            }
            long messages = count(folder, aside);
            if (messages == 0) {
                out().println("Nothing to discard: " + describe(0, folder, aside) + ".");
                return;
            }
            requireGateway(folder, "or delete the folder, which discards all of the spool uncounted");
            var question =
                    "Discard " + describe(messages, folder, aside) + ", and any that join them until you answer?";
            if (!confirmed && !context().terminal().confirms(question)) {
                throw new IOException("Nothing was discarded (expected: the answer y, or --yes).");
            }
            long discarded = send(folder, aside ? Action.DISCARD_ASIDE : Action.DISCARD_BACKLOG);
            out().println("Messages discarded and counted as lost: " + discarded);
        }
    }

    abstract void run(SpoolFolder folder) throws IOException, InterruptedException;

    @Override
    public final Integer call() throws IOException, InterruptedException {
        try {
            run(chosenSpool());
            return 0;
        } catch (AccessDeniedException denied) {
            throw withAdvice(denied);
        }
    }

    private @Nullable IpAddress source() {
        try {
            return typedSource == null ? null : IpAddress.of(InetAddress.ofLiteral(TypedText.strip(typedSource)));
        } catch (IllegalArgumentException _) {
            throw wrongUsage("--source: " + typedSource + " (expected: an IP address)");
        }
    }

    final long count(SpoolFolder folder, boolean aside) throws IOException {
        var source = source();
        if (source == null) {
            var status = folder.status(false);
            return aside ? status.aside() : status.backlog();
        }
        return SpooledSource.findAll(folder, aside).stream()
                .filter(each -> each.source().equals(source.toString()))
                .mapToLong(SpooledSource::messages)
                .sum();
    }

    final String describe(long messages, SpoolFolder folder, boolean aside) {
        return TrafficUnit.MESSAGES.of(messages)
                + (typedSource == null ? "" : " of " + source())
                + (aside ? " set aside at " : " in the backlog of ")
                + folder.listener();
    }

    static void requireGateway(SpoolFolder folder, String advice) throws IOException {
        if (!folder.isInUse()) {
            throw new IOException("No gateway uses %s (expected: a running one with the listener %s; %s)."
                    .formatted(folder.path(), folder.listener(), advice));
        }
    }

    /// Asks the running gateway to carry out `action` on the spool, waits until it has finished, and returns
    /// how many messages it has discarded.
    final long send(SpoolFolder folder, Action action) throws IOException, InterruptedException {
        var request = new SpoolRequest(
                context().random().nextLong(),
                action,
                source(),
                State.NEW,
                context().ticker().epochMillis(),
                0);
        Files.createFile(request.fileIn(folder.path()));
        var answer = awaitChange(folder, request, SpoolRequest.VALIDITY);
        if (Files.deleteIfExists(request.fileIn(folder.path()))) {
            throw new IOException("The gateway has not taken the request, and nothing was changed"
                    + " (expected: a gateway of this release, with no takeover or other discard under way).");
        }
        answer = awaitEnd(folder, answer);
        Files.deleteIfExists(answer.fileIn(folder.path()));
        if (answer.state() != State.DONE) {
            throw new IOException("The gateway has not finished, after discarding at least " + answer.messages()
                    + " messages; see its log, and run this again. With --source it needs free disk space.");
        }
        return answer.messages();
    }

    private SpoolRequest awaitEnd(SpoolFolder folder, SpoolRequest request) throws IOException, InterruptedException {
        var last = request;
        while (last.state() == State.NEW || last.state() == State.TAKEN) {
            var next = awaitChange(folder, last, SpoolRequest.SILENCE_MAX);
            if (next.equals(last)) {
                break;
            }
            last = next;
        }
        return last;
    }

    /// Waits until the gateway changes the request by renaming its file, and returns the changed request.
    /// Returns `last` if that does not happen within `timeout`.
    private SpoolRequest awaitChange(SpoolFolder folder, SpoolRequest last, Duration timeout)
            throws IOException, InterruptedException {
        for (long polls = timeout.dividedBy(POLL_INTERVAL); polls > 0; polls--) {
            context().sleeper().sleep(POLL_INTERVAL);
            for (var found : SpoolRequest.findAll(folder.path())) {
                if (found.id() == last.id() && !found.equals(last)) {
                    return found;
                }
            }
        }
        return last;
    }
}
