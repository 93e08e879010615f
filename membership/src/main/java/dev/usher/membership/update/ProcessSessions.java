package dev.usher.membership.update;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Gives a process a session of its own, where it gets no Ctrl-C from its parent's terminal.
public final class ProcessSessions {
    private ProcessSessions() {}

    /// The command behind `setsid`; unchanged on a system without that program.
    public static List<String> inNewSession(List<String> command) {
        var setsid = Stream.of("/usr/bin/setsid", "/bin/setsid")
                .filter(program -> Files.isExecutable(Path.of(program)))
                .limit(1);
        return Stream.concat(setsid, command.stream()).toList();
    }
}
