package dev.usher.foundation.address;

import java.net.UnknownHostException;

/// A name server has answered that a name does not exist or has no such record. An error or silence is no such answer.
public final class NoSuchNameException extends UnknownHostException {
    private static final long serialVersionUID = 1;

    NoSuchNameException(String message) {
        super(message);
    }
}
