package dev.usher.gateway.app.process;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads the `-XX` flags of this JVM. Each version of Java removes some flags, so no caller may rely on one to exist.
public final class JavaFlags {

    private static final List<String> VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    /// Matches a flag's name. It leaves out the four that Java reads itself and does not list among its flags.
    private static final Pattern NAME =
            Pattern.compile("-XX:[+-]?(?!(?:VMOptionsFile|Flags|PrintVMOptions|PrintFlagsInitial)\\b)(\\w+)");

    private JavaFlags() {}

    /// Returns the number that the launcher or the operator has set for a flag. It is empty if the flag has its
    /// default, or if this Java lacks the flag.
    static OptionalLong givenNumber(String name) {
        var flag = find(name);
        return flag == null || flag.getOrigin() == VMOption.Origin.DEFAULT
                ? OptionalLong.empty()
                : OptionalLong.of(Long.parseLong(flag.getValue()));
    }

    /// Logs a warning for each flag of the operator that this Java lacks. The launcher lets Java ignore such flags, so
    /// a misspelt one would otherwise go unnoticed.
    public static void warnOfIgnoredFlags() {
        for (var variable : VARIABLES) {
            NAME.matcher(System.getenv().getOrDefault(variable, ""))
                    .results()
                    .filter(flag -> find(flag.group(1)) == null)
                    .forEach(flag -> System.getLogger(JavaFlags.class.getName())
                            .log(
                                    System.Logger.Level.WARNING,
                                    "{0}: {1} has no effect (expected: a flag that Java {2} knows)",
                                    variable,
                                    flag.group(),
                                    Runtime.version().feature()));
        }
    }

    private static @Nullable VMOption find(String name) {
        try {
            return ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                    .getVMOption(name);
        } catch (IllegalArgumentException _) {
            return null;
        }
    }
}
