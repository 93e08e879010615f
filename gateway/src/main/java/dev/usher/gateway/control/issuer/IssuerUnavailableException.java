package dev.usher.gateway.control.issuer;

/// An issuer's document or keys cannot be had. The message is one short line without secrets.
public final class IssuerUnavailableException extends RuntimeException {

    private static final long serialVersionUID = 1L;
    private static final int MESSAGE_MAX = 600;

    IssuerUnavailableException(String message) {
        super(message.substring(0, Math.min(message.length(), MESSAGE_MAX)).replaceAll("\\p{C}", "?"));
    }
}
