package dev.usher.membership.probe;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;

/// A client socket whose reads all end at one deadline, also those of a TLS layer over
/// it. So a peer that sends single bytes slowly gains no time. *Confined to one thread.*
final class DeadlineSocket extends Socket {

    private Deadline deadline;

    DeadlineSocket(Deadline deadline) {
        this.deadline = deadline;
    }

    /// Applies to reads from now on.
    void changeDeadline(Deadline newDeadline) {
        deadline = newDeadline;
    }

    @Override
    public InputStream getInputStream() throws IOException {
        return new FilterInputStream(super.getInputStream()) {
            @Override
            public int read() throws IOException {
                setSoTimeout(deadline.leftMillis());
                return super.read();
            }

            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                setSoTimeout(deadline.leftMillis());
                return super.read(buffer, offset, length);
            }
        };
    }
}
