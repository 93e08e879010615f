package dev.usher.gateway.core.config.listener;

import java.util.Locale;

/// A field in the subject of a client certificate, from which a listener takes an attribute of the sender.
public enum CertificateField {
    CN,
    OU,
    O,
    L,
    ST,
    C,
    DC,
    UID;

    static final String EXPECTED = "a field of the subject: CN, OU, O, L, ST, C, DC or UID";

    static CertificateField parse(String text) {
        return valueOf(text.toUpperCase(Locale.ROOT));
    }
}
