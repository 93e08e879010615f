package dev.usher.gateway.control.store;

/// A change would overwrite values of a row that this version of Usher does not understand. Nothing was written.
public final class RowNotUnderstoodException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public RowNotUnderstoodException(String row, String problem) {
        super(row + " has settings that this version of Usher cannot read: " + problem
                + " (expected: a change through a gateway of the newer version)");
    }
}
