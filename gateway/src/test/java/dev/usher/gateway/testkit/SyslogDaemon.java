package dev.usher.gateway.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Starts the real syslog daemons.
public enum SyslogDaemon {
    /// `.ci/run` unpacks it, as it cannot be installed beside syslog-ng.
    RSYSLOG("""
            usr=/opt/usher-tests/rsyslog/usr
            libraries=$(echo $usr/lib/*-linux-gnu)
            LD_LIBRARY_PATH=$libraries exec $usr/sbin/rsyslogd -n -i NONE -M $libraries/rsyslog -f "$0"
            """),
    SYSLOG_NG("exec syslog-ng -F --no-caps -f $0 -R $0.persist -p $0.pid -c $0.control");

    private final String script;

    SyslogDaemon(String script) {
        this.script = script;
    }

    /// Starts it with the text of a configuration file, which is kept in `folder`.
    public ExternalProgram start(Path folder, String configuration) {
        var file = folder.resolve(name() + ".conf").toAbsolutePath();
        try {
            Files.writeString(file, configuration);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return ExternalProgram.start(folder, List.of("sh", "-c", script, file.toString()));
    }
}
