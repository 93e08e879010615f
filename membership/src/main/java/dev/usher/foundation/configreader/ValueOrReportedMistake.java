package dev.usher.foundation.configreader;

import org.jspecify.annotations.Nullable;

/// A required value. If it is missing or invalid, the mistake is already in the list, and [#get] ends the
/// reading of the record that needs it.
///
/// A reader therefore first reads all its keys, then calls [ConfigSection#rejectUnknownKeys], then gets the
/// values, so that no mistake is overlooked.
///
/// @param orNull the value, or null, for checks that need a valid one
public record ValueOrReportedMistake<T>(@Nullable T orNull) {

    /// The value. If there is none, the surrounding record is not built; that adds no further mistake.
    public T get() {
        if (orNull == null) {
            throw new IncompleteRecordException();
        }
        return orNull;
    }

    /// Ends the reading of one record whose mistakes are already in the list. Never leaves this package.
    static final class IncompleteRecordException extends RuntimeException {

        IncompleteRecordException() {
            super("the mistake is already in the list", null, false, false);
        }
    }
}
