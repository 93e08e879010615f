package dev.usher.gateway.architecture;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvent;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// ArchUnit rules for imports: the packages that each package may import, and the packages that may import
/// each library.
///
/// @param root prefix of all package names in the tables, with a dot at its end
record PackageRules(String root) {

    private static final String EVENT_LOOPS = "loop listener upstream shared ";
    private static final String BELOW_EVENT_LOOPS = "relay delivery observability count director policy net tls";

    /// An entry covers the package and its subpackages. Each may also import itself and the JDK.
    private static final Map<String, List<String>> ALLOWED_IMPORTS = Map.ofEntries(
            Map.entry("gateway.core.memory", List.of()),
            Map.entry("gateway.core.model", List.of()),
            Map.entry("gateway.core.net", List.of()),
            Map.entry(
                    "gateway.core.snapshot",
                    List.of(
                            "foundation.configreader",
                            "gateway.core.config",
                            "gateway.core.model",
                            "gateway.core.net")),
            Map.entry(
                    "gateway.core.exchange",
                    List.of("gateway.core.config", "gateway.core.model", "gateway.core.net", "gateway.core.snapshot")),
            Map.entry(
                    "gateway.core.explain",
                    List.of("gateway.core.exchange", "gateway.core.model", "gateway.core.net", "gateway.core.status")),
            Map.entry(
                    "gateway.core.lockout",
                    List.of("gateway.core.config", "gateway.core.model", "gateway.core.snapshot")),
            Map.entry("gateway.core.tap", List.of("gateway.core", "foundation.time")),
            Map.entry("gateway.core.verdict", List.of("gateway.core")),
            Map.entry("gateway.core.status", List.of("gateway.core.model", "gateway.core.net")),
            Map.entry(
                    "gateway.core.config",
                    List.of(
                            "gateway.core.model",
                            "gateway.core.net",
                            "membership.protocol",
                            "membership.mesh",
                            "foundation.configreader")),
            Map.entry("gateway.data.net", List.of("gateway.core")),
            Map.entry("gateway.data.tls", List.of("gateway.core")),
            Map.entry("gateway.data.policy", List.of("gateway.core", "foundation.time")),
            Map.entry("gateway.data.director", List.of("gateway.core", "foundation.time")),
            Map.entry(
                    "gateway.data.director.health",
                    List.of("gateway.core", "gateway.data.director", "foundation.probe", "foundation.time")),
            dataPlane("count", "director policy"),
            dataPlane("observability", "count director", "foundation.configreader"),
            dataPlane("delivery.spool", "count"),
            dataPlane("delivery", "count director"),
            Map.entry("gateway.data.relay.exportsplit", List.of()),
            dataPlane("relay", "delivery observability count director", "foundation.probe"),
            dataPlane("shared", BELOW_EVENT_LOOPS),
            dataPlane("listener", "shared " + BELOW_EVENT_LOOPS),
            dataPlane("upstream", "shared " + BELOW_EVENT_LOOPS),
            dataPlane("loop", "listener upstream shared " + BELOW_EVENT_LOOPS),
            dataPlane("access", EVENT_LOOPS + BELOW_EVENT_LOOPS),
            dataPlane("rebalance", EVENT_LOOPS + BELOW_EVENT_LOOPS),
            dataPlane("explain", "access " + EVENT_LOOPS + BELOW_EVENT_LOOPS),
            dataPlane("pipeline", "access " + EVENT_LOOPS + BELOW_EVENT_LOOPS),
            dataPlane("sampling", EVENT_LOOPS + "observability count director"),
            Map.entry("gateway.data.server", List.of("gateway.core", "gateway.data", "foundation.time")),
            Map.entry(
                    "gateway.control.store",
                    List.of("gateway.core", "foundation.files", "foundation.configreader", "foundation.time")),
            Map.entry(
                    "gateway.control.change",
                    List.of("gateway.core", "gateway.control.store", "foundation.configreader", "foundation.time")),
            Map.entry(
                    "gateway.control.cluster",
                    List.of(
                            "gateway.core",
                            "gateway.control.store",
                            "gateway.control.change",
                            "membership.protocol",
                            "membership.mesh",
                            "foundation.configreader",
                            "foundation.time")),
            Map.entry(
                    "gateway.control.token",
                    List.of(
                            "gateway.core",
                            "gateway.control.cluster.rules",
                            "gateway.control.store",
                            "gateway.control.change",
                            "foundation.configreader",
                            "foundation.time")),
            Map.entry(
                    "gateway.control.authentication",
                    List.of(
                            "gateway.control.issuer",
                            "gateway.core",
                            "foundation.configreader",
                            "gateway.control.store",
                            "gateway.control.change",
                            "foundation.files",
                            "foundation.time")),
            Map.entry(
                    "gateway.control.discovery",
                    List.of(
                            "gateway.core",
                            "gateway.control.cluster",
                            "gateway.control.change",
                            "gateway.control.store",
                            "foundation.time")),
            Map.entry(
                    "gateway.control.reconcile",
                    List.of(
                            "gateway.core",
                            "gateway.control.discovery",
                            "gateway.control.channel",
                            "gateway.control.cluster",
                            "gateway.control.publish",
                            "gateway.control.roster",
                            "gateway.control.store",
                            "gateway.control.token",
                            "membership.mesh",
                            "membership.protocol",
                            "membership.discovery",
                            "foundation.time")),
            Map.entry(
                    "gateway.control.roster",
                    List.of(
                            "gateway.core",
                            "foundation.probe",
                            "membership.protocol",
                            "membership.discovery",
                            "membership.mesh",
                            "foundation.time")),
            Map.entry(
                    "gateway.control.certificate",
                    List.of(
                            "gateway.core",
                            "gateway.control.store",
                            "membership.mesh",
                            "membership.protocol",
                            "foundation.time")),
            Map.entry(
                    "gateway.control.channel",
                    List.of(
                            "gateway.core",
                            "gateway.control.cluster",
                            "gateway.control.certificate",
                            "gateway.control.store",
                            "membership.protocol",
                            "membership.mesh",
                            "foundation.time")),
            Map.entry(
                    "gateway.control.condition",
                    List.of("membership.protocol", "gateway.core", "gateway.control.cluster", "gateway.control.store")),
            Map.entry(
                    "gateway.control.monitoring",
                    List.of(
                            "gateway.control.issuer",
                            "gateway.control.report",
                            "gateway.control.incident",
                            "gateway.core",
                            "gateway.control.api",
                            "gateway.control.token",
                            "gateway.control.certificate",
                            "gateway.control.cluster",
                            "gateway.control.condition",
                            "gateway.control.store",
                            "foundation.probe",
                            "foundation.time")),
            Map.entry(
                    "gateway.control.rollout",
                    List.of(
                            "gateway.core",
                            "gateway.control.store",
                            "gateway.control.change",
                            "gateway.control.cluster",
                            "gateway.control.channel",
                            "gateway.control.json",
                            "foundation.probe",
                            "foundation.configreader",
                            "membership.protocol",
                            "foundation.time")),
            Map.entry(
                    "gateway.control.revert",
                    List.of(
                            "gateway.core",
                            "gateway.control.store",
                            "gateway.control.change",
                            "gateway.control.cluster",
                            "gateway.control.token",
                            "gateway.control.rollout")),
            Map.entry(
                    "gateway.control.growth",
                    List.of(
                            "gateway.core",
                            "gateway.control.store",
                            "gateway.control.change",
                            "gateway.control.cluster",
                            "gateway.control.rollout",
                            "membership.protocol",
                            "foundation.probe",
                            "foundation.time")),
            Map.entry(
                    "gateway.control.publish",
                    List.of(
                            "gateway.core",
                            "gateway.control.cluster",
                            "gateway.control.token",
                            "gateway.control.roster",
                            "foundation.time")),
            Map.entry(
                    "gateway.control.api",
                    List.of(
                            "gateway.core",
                            "gateway.control",
                            "membership.mesh",
                            "membership.protocol",
                            "foundation.configreader",
                            "foundation.time")),
            Map.entry("gateway.control.json", List.of("gateway.core")),
            Map.entry(
                    "gateway.control.api.operation",
                    List.of(
                            "gateway.core",
                            "gateway.control.authentication",
                            "gateway.control.change",
                            "gateway.control.store")),
            Map.entry(
                    "gateway.control.report",
                    List.of(
                            "gateway.core",
                            "gateway.control.json",
                            "gateway.control.cluster",
                            "gateway.control.store",
                            "foundation.time")),
            Map.entry(
                    "gateway.control.incident",
                    List.of(
                            "foundation.files",
                            "gateway.core",
                            "gateway.control.json",
                            "gateway.control.store",
                            "foundation.time")),
            Map.entry(
                    "gateway.control.lockout",
                    List.of(
                            "gateway.core",
                            "gateway.control.json",
                            "gateway.control.reconcile",
                            "gateway.control.report",
                            "gateway.control.store",
                            "foundation.time")),
            Map.entry("gateway.control.issuer", List.of("gateway.core", "foundation.configreader", "foundation.time")),
            Map.entry("gateway.control.console", List.of("membership.protocol")),
            Map.entry("gateway.app", List.of("gateway", "membership", "foundation")),
            Map.entry(
                    "gateway.app.process",
                    List.of(
                            "gateway.app.client",
                            "gateway.app.takeover",
                            "gateway.core",
                            "gateway.data",
                            "foundation")),
            Map.entry(
                    "gateway.app.reload",
                    List.of(
                            "gateway.app.process",
                            "gateway.app.takeover",
                            "gateway.control.api",
                            "gateway.control.issuer",
                            "gateway.control.json",
                            "gateway.control.lockout",
                            "gateway.core",
                            "gateway.data",
                            "foundation")),
            Map.entry(
                    "gateway.app.warmup",
                    List.of(
                            "gateway.app.process",
                            "gateway.control.api.server",
                            "gateway.control.publish",
                            "gateway.core",
                            "gateway.data",
                            "foundation")),
            Map.entry(
                    "gateway.app.takeover",
                    List.of("gateway.control.report", "gateway.core", "gateway.data", "foundation")),
            Map.entry("gateway.app.client", List.of("gateway.core", "foundation")),
            Map.entry("foundation.address", List.of("foundation.time")),
            Map.entry("foundation.log", List.of("foundation.time")),
            Map.entry("membership.protocol", List.of()),
            Map.entry("foundation.time", List.of()),
            Map.entry("foundation.configreader", List.of()),
            Map.entry("foundation.setting", List.of("foundation.configreader")),
            Map.entry("foundation.probe", List.of("foundation.configreader", "foundation.time")),
            Map.entry("foundation.files", List.of()),
            Map.entry("foundation.memory", List.of()),
            Map.entry("foundation.pem", List.of("foundation.text")),
            Map.entry("foundation.crypto", List.of()),
            Map.entry("foundation.systemd", List.of()),
            Map.entry("foundation.text", List.of()),
            Map.entry(
                    "membership.config",
                    List.of("membership.protocol", "membership.mesh", "membership.channel", "foundation.configreader")),
            Map.entry("membership.mesh", List.of("membership.protocol", "foundation.time")),
            Map.entry("membership.discovery", List.of("membership.protocol", "membership.mesh", "foundation.time")),
            Map.entry(
                    "membership.channel",
                    List.of("membership.protocol", "foundation.files", "membership.mesh", "foundation.time")),
            Map.entry(
                    "membership.hazelcast",
                    List.of(
                            "membership.protocol",
                            "membership.config",
                            "membership.discovery",
                            "membership.mesh",
                            "foundation.time")),
            Map.entry("membership.statemachine", List.of("membership.protocol")),
            Map.entry(
                    "membership.update",
                    List.of(
                            "foundation.configreader",
                            "membership.config",
                            "foundation.files",
                            "foundation.probe",
                            "membership.protocol",
                            "membership.statemachine",
                            "foundation.time")),
            Map.entry("membership.app", List.of("membership", "foundation")));

    /// Packages that every other one may import.
    private static final List<String> IMPORTED_EVERYWHERE = List.of(
            "foundation.address",
            "foundation.log",
            "foundation.memory",
            "foundation.pem",
            "foundation.crypto",
            "foundation.text",
            "foundation.setting");

    private static final Map<String, List<String>> LIBRARY_IMPORTERS = Map.ofEntries(
            Map.entry("inet.ipaddr", List.of("gateway.core.net")),
            Map.entry("com.cronutils", List.of("gateway.core.config")),
            Map.entry("com.nimbusds", List.of("gateway.control.issuer", "gateway.control.authentication")),
            Map.entry(
                    "com.hazelcast", List.of("gateway.control.roster", "membership.discovery", "membership.hazelcast")),
            Map.entry("java.sql", List.of("gateway.control.store.sql")),
            Map.entry("javax.sql", List.of("gateway.control.store.sql")),
            Map.entry("org.flywaydb", List.of("gateway.control.store.sql")),
            Map.entry("org.sqlite", List.of("gateway.control.store.sql")),
            Map.entry("org.postgresql", List.of("gateway.control.store.sql")),
            Map.entry("com.fasterxml.jackson", List.of("foundation.configreader", "gateway.data.relay.exportsplit")),
            Map.entry("io.airlift", List.of("gateway.data.relay.exportsplit")),
            Map.entry("org.apache.commons.io", List.of("foundation.text")),
            Map.entry("org.snakeyaml", List.of("foundation.configreader", "gateway.app.cli")),
            Map.entry("io.micrometer", List.of("gateway.data", "gateway.control", "gateway.app")),
            Map.entry("io.micrometer.prometheusmetrics", List.of("gateway.data.observability")),
            Map.entry("io.prometheus", List.of("gateway.data.observability", "gateway.app")),
            Map.entry("io.opentelemetry", List.of("gateway.data.observability")),
            Map.entry("picocli", List.of("gateway.app")));

    /// Packages without input and output; they import no library that does any.
    private static final List<String> PURE_PACKAGES = List.of("gateway.core", "gateway.data.policy");

    private static final List<String> PURE_LIBRARIES =
            List.of("java", "javax.net.ssl", "org.jspecify", "inet.ipaddr", "com.cronutils");

    /// A package of the data plane that may import `core`, the clock, the named packages of that plane, and
    /// `others`.
    private static Map.Entry<String, List<String>> dataPlane(String name, String imports, String... others) {
        var siblings = Stream.of(imports.split(" ")).map(each -> "gateway.data." + each);
        return Map.entry(
                "gateway.data." + name,
                Stream.concat(Stream.of("gateway.core", "foundation.time"), Stream.concat(siblings, Stream.of(others)))
                        .toList());
    }

    /// A class must be in a package of the table, and import only what that package may.
    ArchCondition<JavaClass> importOnlyAllowedPackages() {
        return condition("import only allowed packages", (type, events) -> {
            var importer = listedPackage(type.getPackageName());
            if (importer == null) {
                events.add(violated(type, type.getName() + " is in no package of the table"));
                return;
            }
            for (var dependency : type.getDirectDependenciesFromSelf()) {
                var target = target(dependency).getPackageName();
                if (target.startsWith(root) && !mayImport(importer, target.substring(root.length()))) {
                    events.add(violated(type, importer + " may not import " + dependency.getDescription()));
                }
            }
        });
    }

    /// A library is imported only where the table allows it; the pure packages import none.
    ArchCondition<JavaClass> importOnlyAllowedLibraries() {
        return condition("import only allowed libraries", (type, events) -> {
            var importer = String.valueOf(listedPackage(type.getPackageName()));
            var packageName = type.getPackageName().substring(root.length());
            for (var dependency : type.getDirectDependenciesFromSelf()) {
                var target = target(dependency);
                if (!libraryAllowed(packageName, importer, target)) {
                    events.add(violated(type, importer + " may not import " + dependency.getDescription()));
                }
            }
        });
    }

    /// The packages of the table as slices, for the rule against cycles.
    SliceAssignment packageSlices() {
        return new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(JavaClass type) {
                var listed = listedPackage(type.getPackageName());
                return listed == null ? SliceIdentifier.ignore() : SliceIdentifier.of(listed);
            }

            @Override
            public String getDescription() {
                return "packages of the table";
            }
        };
    }

    private static boolean mayImport(String importer, String target) {
        return within(target, importer)
                || !importer.equals("foundation.time") && IMPORTED_EVERYWHERE.contains(target)
                || ALLOWED_IMPORTS.getOrDefault(importer, List.of()).stream()
                        .anyMatch(allowed -> within(target, allowed));
    }

    private boolean libraryAllowed(String packageName, String importer, JavaClass target) {
        var name = target.getPackageName();
        boolean listed = LIBRARY_IMPORTERS.entrySet().stream()
                .filter(library -> within(name, library.getKey()))
                .allMatch(library -> library.getValue().stream().anyMatch(allowed -> within(packageName, allowed)));
        boolean pure = PURE_PACKAGES.stream().anyMatch(entry -> within(importer, entry));
        boolean external = !name.isEmpty() && !name.startsWith(root) && !name.startsWith("dev.usher.");
        return listed && (!pure || !external || PURE_LIBRARIES.stream().anyMatch(allowed -> within(name, allowed)));
    }

    /// The longest entry of the table that covers a package, or null.
    private @Nullable String listedPackage(String packageName) {
        if (!packageName.startsWith(root)) {
            return null;
        }
        var name = packageName.substring(root.length());
        String found = null;
        for (var entry : ALLOWED_IMPORTS.keySet()) {
            if (within(name, entry) && (found == null || entry.length() > found.length())) {
                found = entry;
            }
        }
        return found;
    }

    private static boolean within(String packageName, String entry) {
        return packageName.equals(entry) || packageName.startsWith(entry + ".");
    }

    private static JavaClass target(Dependency dependency) {
        return dependency.getTargetClass().getBaseComponentType();
    }

    private static ConditionEvent violated(JavaClass type, String message) {
        return SimpleConditionEvent.violated(type, message);
    }

    private static ArchCondition<JavaClass> condition(String description, DependencyCheck check) {
        return new ArchCondition<>(description) {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                check.check(type, events);
            }
        };
    }

    private interface DependencyCheck {
        void check(JavaClass type, ConditionEvents events);
    }
}
