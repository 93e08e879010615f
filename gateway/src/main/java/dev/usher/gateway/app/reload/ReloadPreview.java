package dev.usher.gateway.app.reload;

import dev.usher.foundation.configreader.ConfigException;
import dev.usher.foundation.configreader.ConfigReader;
import dev.usher.foundation.setting.Difference;
import dev.usher.gateway.control.api.ConfigurationLoadStatus;
import dev.usher.gateway.control.issuer.IssuerFiles;
import dev.usher.gateway.control.json.RecordEncoder;
import dev.usher.gateway.control.lockout.LockoutPreviews;
import dev.usher.gateway.core.config.GatewayConfiguration;
import dev.usher.gateway.core.config.ImpliedSwitch;
import dev.usher.gateway.core.net.IpRange;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Answers `usher reload --dry-run`: what a file would change, and whom that would lock out. It applies nothing.
///
/// Of changed values it shows only switches, and the sources that one of the two files spells out, so the answer has no
/// secret. A warning about a list's file may quote headings and addresses of that file. *Thread-safe.*
///
/// @param ownFile the configuration file that the gateway runs with
public record ReloadPreview(
        Path ownFile, GatewayConfiguration current, LockoutPreviews lockouts, ReloadWarnings warnings, Instant now) {
    private static final int SOURCES_MAX = 8;
    private static final int LINES_MAX = 200;

    /// Returns the preview of `file` as JSON, which has either `mistakes`, or `changes`, `warnings` and `lockout`.
    /// Both have `implied_in_force`, the keys that are true in this gateway although its file lacks them. Blocks.
    public JsonObject of(Path file) {
        var implied = current.impliedInForce().stream().map(ImpliedSwitch::key).toList();
        return judge(file).put("implied_in_force", new JsonArray(implied));
    }

    private JsonObject judge(Path file) {
        try {
            var loaded = GatewayConfiguration.loadToRun(file, IssuerFiles::problems);
            var emptied = loaded.value().emptiedLists(current);
            if (!emptied.isEmpty()) {
                return JsonObject.of("mistakes", lines(emptied, String::valueOf));
            }
            var spelledOut = textOf(ownFile) + textOf(file);
            var differences = Difference.between(GatewayConfiguration.KEYS, current, loaded.value());
            return JsonObject.of(
                    "changes", lines(differences, each -> describe(each, spelledOut)),
                    "warnings",
                            new JsonArray(warnings.find(current, loaded, now).all()),
                    "lockout", RecordEncoder.encode(lockouts.ofFile(loaded.value())));
        } catch (ConfigException problem) {
            return JsonObject.of("mistakes", lines(problem.mistakes(), String::valueOf));
        }
    }

    private static <T> JsonArray lines(List<T> items, Function<T, String> format) {
        var lines = new JsonArray();
        items.stream().limit(LINES_MAX).map(format).forEach(lines::add);
        return items.size() > LINES_MAX ? lines.add("and " + (items.size() - LINES_MAX) + " more") : lines;
    }

    private static String describe(Difference difference, String spelledOut) {
        var path = difference.path();
        var kind = ConfigurationDifference.KINDS.get(path.getFirst());
        var key = String.join(".", path.subList(kind == null ? 0 : 2, path.size()))
                .replace("access.restriction.sources", "sources");
        var subject = kind == null ? key : kind + " " + path.get(1) + (key.isEmpty() ? "" : ": " + key);
        var next = difference.current();
        var values = next != null && next.value() instanceof Boolean on
                ? on.toString()
                : (onlyIn(difference.old(), next, "-", spelledOut) + " "
                                + onlyIn(next, difference.old(), "+", spelledOut))
                        .strip();
        return (difference.old() == null ? "+ " : next == null ? "- " : "~ ")
                + subject
                + (values.isEmpty() ? "" : ": " + values)
                + (difference.reloadable() ? "" : ConfigurationLoadStatus.NEEDS_NEW_PROCESS);
    }

    private static String onlyIn(
            Difference.@Nullable Side one, Difference.@Nullable Side other, String sign, String spelledOut) {
        var others = sourcesOf(other).collect(Collectors.toSet());
        var own = sourcesOf(one).filter(source -> !others.contains(source)).toList();
        var shown = own.stream()
                .limit(SOURCES_MAX)
                .filter(spelledOut::contains)
                .map(source -> sign + source)
                .toList();
        return (String.join(" ", shown)
                        + (own.size() > shown.size()
                                ? " " + sign + "(" + (own.size() - shown.size()) + " not shown)"
                                : ""))
                .strip();
    }

    private static Stream<String> sourcesOf(Difference.@Nullable Side side) {
        return side != null && side.value() instanceof Collection<?> items
                ? items.stream().filter(IpRange.class::isInstance).map(item -> ((IpRange) item).text())
                : Stream.empty();
    }

    private static String textOf(Path file) {
        try (var in = Files.newInputStream(file)) {
            return new String(in.readNBytes(ConfigReader.FILE_BYTES_MAX), StandardCharsets.ISO_8859_1);
        } catch (IOException _) {
            // The sources that this file spells out are then only counted.
            return "";
        }
    }
}
