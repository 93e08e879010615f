package dev.usher.gateway.data.delivery.simulation;

/// Where the simulation lets a promise go. Each is a row of `docs/guarantees.md`, by this name.
enum GuaranteeException {
    KILLED("Killed gateway"),
    POWER_FAILURE("Power failure"),
    UNNOTICED_FAILURE("Unnoticed failure"),
    FAILURE_AFTER_A_DRAIN("Failure after a drain"),
    FAILURE_AFTER_A_STOP("Failure after a stop"),
    CLOSE_BY_CHANCE("Close by chance"),
    SERIAL_DIRECTOR("One connection at a time"),

    LATE_FAILURE("Late failure"),
    SUSPECT_MESSAGES("Suspect messages"),
    SLOW_CLOSES("Slow closes"),
    TWO_PATHS("Two paths"),
    NEW_ROUTE("New route"),
    SPREAD("Spread");

    final String row;

    GuaranteeException(String row) {
        this.row = row;
    }
}
