package dev.usher.foundation.configreader;

/// Thrown by a parser for a value that could be misread. A mistake shows the message between the value and what was
/// expected, so it names only the cause.
public final class UnclearValueException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    public UnclearValueException(String cause) {
        super(cause);
    }
}
