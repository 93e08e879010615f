package dev.usher.gateway.core.config.cluster;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.SecretText;
import dev.usher.foundation.configreader.ValueOrReportedMistake;
import dev.usher.foundation.setting.Key;
import dev.usher.foundation.setting.Shape;
import dev.usher.gateway.core.config.shared.HeaderNames;
import dev.usher.gateway.core.model.EncryptedSecret;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads and writes a [HeaderSource]: `text`, `{secret: text}` or `{token_attribute: name}`. Mistakes show no value.
final class HeaderSourceSyntax {
    private static final String SECRET = "secret";
    private static final String ATTRIBUTE = "token_attribute";
    private static final String NOT_SHOWN = "(not shown)";
    private static final String EXPECTED = "a text, {secret: TEXT} or {token_attribute: NAME}";
    private static final String TEXT_EXPECTED = "1 to 4096 printable ASCII characters, on one line";
    private static final Pattern TEXT = Pattern.compile("[ -~]{1,4096}");

    static final Key<HeaderSource> KEY = new Key<HeaderSource>(
                    "",
                    new Shape.Scalar(
                            Shape.Kind.TEXT_OR_KEY,
                            EXPECTED,
                            List.of(SECRET, ATTRIBUTE),
                            value -> write((HeaderSource) value)),
                    (values, header) -> read(values.source(), header))
            .required();

    private HeaderSourceSyntax() {}

    private static Object write(HeaderSource value) {
        return switch (value) {
            case HeaderSource.Literal(var text) -> text;
            case HeaderSource.Attribute(var name) -> Map.of(ATTRIBUTE, name);
            case HeaderSource.Secret _ -> Map.of(SECRET, NOT_SHOWN);
            case HeaderSource.Ciphertext(var encrypted) ->
                Map.of(SECRET, Base64.getEncoder().encodeToString(encrypted.bytes()));
        };
    }

    private static @Nullable HeaderSource read(ConfigSection headers, String header) {
        if (headers.hasSection(header)) {
            return headers.section(header, HeaderSourceSyntax::readSection).orNull();
        }
        return readText(
                headers,
                header,
                !headers.isStored() && (headers.hasReference(header) || HeaderNames.isCredential(header)));
    }

    private static HeaderSource readSection(ConfigSection section) {
        HeaderSource value = null;
        if (section.hasValue(SECRET) == section.hasValue(ATTRIBUTE)) {
            section.addMistake(
                    ATTRIBUTE,
                    (section.hasValue(SECRET) ? "beside secret" : "missing") + " (expected: " + EXPECTED + ")");
        } else if (section.hasValue(ATTRIBUTE)) {
            value = section.optional(
                    ATTRIBUTE, NameSyntax.EXPECTED, name -> new HeaderSource.Attribute(NameSyntax.parse(name)));
        } else if (section.isStored()) {
            value = section.redactedValue(
                            SECRET,
                            "base64",
                            text -> new HeaderSource.SealedSecret(
                                    EncryptedSecret.of(Base64.getDecoder().decode(text))))
                    .orNull();
        } else {
            value = readText(section, SECRET, true);
        }
        section.rejectUnknownKeys();
        return new ValueOrReportedMistake<>(value).get();
    }

    private static @Nullable HeaderSource readText(ConfigSection section, String key, boolean secret) {
        var text = section.freeText(key, TEXT_EXPECTED, Function.identity());
        if (text == null) {
            return null;
        }
        if (!TEXT.matcher(text).matches()) {
            section.addMistake(key, NOT_SHOWN + " (expected: " + TEXT_EXPECTED + ")");
            return null;
        }
        if (text.equals(NOT_SHOWN)) {
            return new HeaderSource.KeptSecret();
        }
        return secret ? new HeaderSource.PlainSecret(new SecretText(text)) : new HeaderSource.Literal(text);
    }
}
