package dev.usher.gateway.core.config.process;

import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.SecretText;
import dev.usher.foundation.pem.Pem;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Where spans are sent by OTLP over HTTP, and how many.
///
/// @param sampleRatio the share of new traces that are recorded; a trace that is continued keeps its own decision
/// @param headers sent with each export, such as for authentication
/// @param authorities PEM, to verify the endpoint with; null for those that Java trusts
public record TracingSettings(
        URI endpoint,
        double sampleRatio,
        Map<String, SecretText> headers,
        @Nullable SecretText authorities) {

    private static final String ENDPOINT_EXPECTED = "an OTLP/HTTP URL such as http://collector:4318/v1/traces";
    private static final Pattern HEADER_NAME = Pattern.compile("[A-Za-z0-9_-]+");
    private static final Pattern HEADER_VALUE = Pattern.compile("[ -~]+");

    public TracingSettings {
        headers = Map.copyOf(headers);
    }

    public static TracingSettings read(ConfigSection section) {
        var endpoint = section.value("endpoint", ENDPOINT_EXPECTED, TracingSettings::parseEndpoint);
        double ratio = section.value("sample_ratio", "0..1, such as 0.01", TracingSettings::parseRatio, 0.01);
        var headers = section.section("headers", TracingSettings::readHeaders);
        var authorities = section.optionalPem("ca");
        if (authorities != null) {
            try {
                Pem.parse(authorities.reveal());
            } catch (IllegalArgumentException _) {
                section.addMistake("ca", "(not shown) (expected: certificates in PEM)");
            }
        }
        section.rejectUnknownKeys();
        return new TracingSettings(endpoint.get(), ratio, headers.get(), authorities);
    }

    /// Without a path, the one of the OTLP specification is meant.
    private static URI parseEndpoint(String text) {
        var url = URI.create(text);
        if (!text.matches("https?://.*") || url.getHost() == null || url.getUserInfo() != null) {
            throw new IllegalArgumentException("not such a URL");
        }
        return url.getPath().length() > 1 ? url : url.resolve("/v1/traces");
    }

    private static double parseRatio(String text) {
        double ratio = text.endsWith("%")
                ? Double.parseDouble(text.substring(0, text.length() - 1)) / 100
                : Double.parseDouble(text);
        if (ratio >= 0 && ratio <= 1) {
            return ratio;
        }
        throw new IllegalArgumentException("out of range");
    }

    private static Map<String, SecretText> readHeaders(ConfigSection section) {
        var headers = new HashMap<String, SecretText>();
        for (var name : section.keys()) {
            var value = section.textWithSecrets(name).orNull();
            if (!HEADER_NAME.matcher(name).matches()) {
                section.addMistake(name, "not a header name (expected: letters, digits, '-' or '_')");
            } else if (value != null && !HEADER_VALUE.matcher(value.reveal()).matches()) {
                section.addMistake(name, "(not shown) (expected: one line of ASCII)");
            } else if (value != null) {
                headers.put(name, value);
            }
        }
        section.rejectUnknownKeys();
        return headers;
    }
}
