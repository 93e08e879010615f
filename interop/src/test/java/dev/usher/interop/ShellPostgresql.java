package dev.usher.interop;

import java.io.IOException;
import java.nio.file.Path;

/// The system's PostgreSQL on loopback, with the user `usher` and the password `change-me`. It needs no JDBC driver.
public final class ShellPostgresql implements AutoCloseable {

    private final GuideShell shell;

    /// PostgreSQL refuses to run as root.
    public ShellPostgresql(Path folder, int port) throws IOException {
        shell = new GuideShell(folder, folder);
        shell.run("""
                bin=$(ls -d /usr/lib/postgresql/*/bin | tail -1)
                echo change-me > password
                if [ $UID = 0 ]; then
                  chown postgres . password
                  owner='setpriv --reuid=postgres --regid=postgres --init-groups'
                fi
                $owner $bin/initdb -D data -U usher -A scram-sha-256 --pwfile password -E UTF8 --no-locale --no-sync
                $owner $bin/pg_ctl -D data -l log -o "-h 127.0.0.1 -p %d -k '' -F" start
                """.formatted(port));
    }

    @Override
    public void close() throws IOException {
        try (shell) {
            shell.run("$owner $bin/pg_ctl -D data stop -m immediate");
        }
    }
}
