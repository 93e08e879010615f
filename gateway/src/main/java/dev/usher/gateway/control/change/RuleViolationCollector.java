package dev.usher.gateway.control.change;

import dev.usher.foundation.configreader.ConfigMistake;
import dev.usher.foundation.configreader.ConfigReader;
import dev.usher.foundation.configreader.ConfigSection;
import dev.usher.foundation.configreader.ParsedJsonBody;
import dev.usher.gateway.control.change.RuleViolation.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Collects all errors and warnings about one requested change. *Confined to one thread.*
public final class RuleViolationCollector {

    private static final Pattern INDEX = Pattern.compile("\\[(\\d+)]");
    private static final String SERVICES_KEY = "services.";

    /// Matches the end of a key path after the name of a cluster's service, which is a key of that service's
    /// settings.
    private static final Pattern SERVICE_SETTING =
            Pattern.compile("\\.(protocol|path_prefix|query|headers(\\..+)?|tls(\\.[^.]+)?)$");

    private final List<RuleViolation> errors = new ArrayList<>();
    private final List<RuleViolation> warnings = new ArrayList<>();

    /// Adds an error about one key of the request body.
    ///
    /// @param path the key's path, such as `directors[2].port`; empty for the whole body
    public void add(String path, Code code, String detail) {
        errors.add(new RuleViolation(pointer(path), code, detail));
    }

    /// Adds an error about the key `path`, with the detail `path: problem`.
    public void addAt(String path, Code code, String problem) {
        add(path, code, path + ": " + problem);
    }

    public void addAll(List<RuleViolation> violations) {
        errors.addAll(violations);
    }

    public void addWarning(String path, Code code, String detail) {
        warnings.add(new RuleViolation(pointer(path), code, detail));
    }

    /// Reads a JSON request body, and adds its mistakes and warnings; null if the mistakes leave no value.
    public <T> @Nullable T read(String json, Function<ConfigSection, T> reader) {
        var body = ConfigReader.parseJson(json, reader);
        addMistakes(body);
        body.warnings()
                .forEach(each -> addWarning(each.path(), Code.DOUBTFUL_POLICY, each.path() + ": " + each.problem()));
        return body.value();
    }

    /// Adds the mistakes found while reading a JSON request body.
    public void addMistakes(ParsedJsonBody<?> body) {
        body.mistakes().forEach(mistake -> errors.add(violation(mistake, body.isJson())));
    }

    public boolean hasNoErrors() {
        return errors.isEmpty();
    }

    public List<RuleViolation> errors() {
        return List.copyOf(errors);
    }

    public List<RuleViolation> warnings() {
        return List.copyOf(warnings);
    }

    private static RuleViolation violation(ConfigMistake mistake, boolean isJson) {
        var problem = mistake.problem();
        if (!isJson) {
            return new RuleViolation(
                    "", Code.NOT_JSON, "line " + mistake.line() + ", column " + mistake.column() + ": " + problem);
        }
        var code = problem.startsWith("unknown key")
                ? Code.UNKNOWN_KEY
                : problem.startsWith("missing") ? Code.MISSING : Code.INVALID_VALUE;
        var detail = mistake.path().isEmpty() ? problem : mistake.path() + ": " + problem;
        return new RuleViolation(pointer(mistake.path()), code, detail);
    }

    /// Converts a key path to a JSON pointer. Dots separate keys, except within a service's name.
    static String pointer(String path) {
        if (path.isEmpty()) {
            return "";
        }
        var keys = INDEX.matcher(path.replace("~", "~0").replace("/", "~1")).replaceAll(".$1");
        int servicesStart = keys.startsWith(SERVICES_KEY) ? 0 : keys.indexOf("." + SERVICES_KEY) + 1;
        if (servicesStart == 0 && !keys.startsWith(SERVICES_KEY)) {
            return "/" + keys.replace('.', '/');
        }
        int nameStart = servicesStart + SERVICES_KEY.length();
        var setting = SERVICE_SETTING.matcher(keys).region(nameStart, keys.length());
        int nameEnd = servicesStart == 0 && setting.find() ? setting.start() : keys.length();
        return "/" + keys.substring(0, nameStart).replace('.', '/') + keys.substring(nameStart, nameEnd)
                + keys.substring(nameEnd).replace('.', '/');
    }
}
