package dev.usher.gateway.app.client;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// A response of the management API that is an error or cannot be read. The message is for the operator.
public final class AdminApiException extends IOException {

    private static final long serialVersionUID = 1;

    private final int status;

    AdminApiException(int status, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.status = status;
    }

    /// Whether the same request may succeed later.
    public boolean isTemporary() {
        return status >= 500 || status == 429;
    }
}
