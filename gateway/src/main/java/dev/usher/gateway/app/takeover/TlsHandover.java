package dev.usher.gateway.app.takeover;

import dev.usher.foundation.pem.ValidCertificates;
import dev.usher.gateway.data.tls.TicketSecrets;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// What a process tells its successor about TLS, on the command socket. *Immutable.*
///
/// @param certificates the valid certificates in use, which the successor must not replace by certificates that are not
///     valid
public record TlsHandover(ValidCertificates certificates, List<TicketSecrets.Secret> ticketSecrets) {
    public static final TlsHandover NONE = new TlsHandover(new ValidCertificates(Map.of()), List.of());

    public TlsHandover {
        ticketSecrets = List.copyOf(ticketSecrets);
    }

    /// Encodes the ticket secrets, and as many entries of the valid certificates as fit into `bytesMax`. The
    /// entries with short keys come first, as they include the default certificate of each listener or server.
    JsonObject toJson(int bytesMax) {
        var secrets = new JsonArray();
        ticketSecrets.forEach(
                each -> secrets.add(JsonObject.of("created", each.created().toEpochMilli(), "value", each.value())));
        var valid = new JsonObject();
        var json = JsonObject.of("secrets", secrets, "valid", valid);
        int bytes = json.toBuffer().length();
        var ends = new ArrayList<>(certificates.ends().entrySet());
        ends.sort(Comparator.comparingInt(end -> end.getKey().length()));
        for (var end : ends) {
            var entry = JsonObject.of(end.getKey(), end.getValue().toEpochMilli());
            bytes += entry.toBuffer().length();
            if (bytes < bytesMax) {
                valid.mergeIn(entry);
            }
        }
        return json;
    }

    /// Decodes the result of [#toJson].
    static TlsHandover of(JsonObject json) {
        var valid = json.getJsonObject("valid");
        var ends = valid.fieldNames().stream()
                .collect(Collectors.toMap(purpose -> purpose, purpose -> Instant.ofEpochMilli(valid.getLong(purpose))));
        var secrets = json.getJsonArray("secrets").stream()
                .map(JsonObject.class::cast)
                .map(each -> new TicketSecrets.Secret(
                        Instant.ofEpochMilli(each.getLong("created")), each.getString("value")));
        return new TlsHandover(new ValidCertificates(ends), secrets.toList());
    }
}
