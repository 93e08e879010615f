package dev.usher.gateway.core.config.listener;

import dev.usher.gateway.core.config.cluster.TokenAttributes;
import java.util.ArrayList;
import java.util.Locale;
import javax.naming.NamingException;
import javax.naming.ldap.LdapName;
import org.jspecify.annotations.Nullable;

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

    /// Returns this field's value in `subject`, which has the form of RFC 2253. Returns null unless the subject has
    /// the field exactly once, with a valid attribute value: a choice among several could be the wrong tenant.
    public @Nullable String valueIn(String subject) {
        var values = new ArrayList<Object>();
        try {
            for (var part : new LdapName(subject).getRdns()) {
                var field = part.toAttributes().get(name());
                for (int i = 0; field != null && i < field.size(); i++) {
                    values.add(field.get(i));
                }
            }
        } catch (NamingException _) {
            return null;
        }
        return values.size() == 1 && values.getFirst() instanceof String text && TokenAttributes.isExactValue(text)
                ? text
                : null;
    }
}
