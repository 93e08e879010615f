package dev.usher.gateway.data.tls;

import dev.usher.gateway.core.config.cluster.TokenAttributes;
import dev.usher.gateway.core.config.listener.CertificateField;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import javax.naming.NamingException;
import javax.naming.ldap.LdapName;
import org.jspecify.annotations.Nullable;

/// Reads the attributes of a sender from the subject of its client certificate. *Stateless.*
public final class CertificateAttributes {

    private CertificateAttributes() {}

    /// Returns the attributes for which `subject`, in the form of RFC 2253, has a value in their `fields`.
    public static Map<String, String> of(String subject, Map<String, CertificateField> fields) {
        var found = new HashMap<String, String>();
        fields.forEach((name, field) -> found.compute(name, (_, _) -> valueOf(field, subject)));
        return Map.copyOf(found);
    }

    /// Returns null unless the subject has `field` exactly once, with a valid attribute value. A choice among
    /// several values could be the wrong tenant.
    private static @Nullable String valueOf(CertificateField field, String subject) {
        var values = new ArrayList<Object>();
        try {
            for (var part : new LdapName(subject).getRdns()) {
                var found = part.toAttributes().get(field.name());
                for (int i = 0; found != null && i < found.size(); i++) {
                    values.add(found.get(i));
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
