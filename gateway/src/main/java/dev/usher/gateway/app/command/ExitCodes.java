package dev.usher.gateway.app.command;

/// The exit codes of `usher` besides 0, and picocli's 2 for wrong usage.
public final class ExitCodes {
    public static final int FAILED = 1;
    public static final int BAD_CONFIGURATION = 78;

    private ExitCodes() {}
}
