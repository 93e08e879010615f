package dev.usher.gateway.architecture;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import io.netty.handler.ssl.OpenSsl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks the package rules: imports, libraries, cycles, clocks and sleeping. Each rule is also run on the
/// classes in `bad`, which break it.
@Tag("full")
class ArchitectureTest {

    private static final String ROOT = "dev.usher.";
    private static final String DELIVERY = "dev.usher.gateway.data.delivery";
    private static final String BAD_ROOT = "dev.usher.gateway.architecture.bad.";

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .withImportOption(location -> !location.contains("-tests.jar"))
            .importPackages("dev.usher.foundation", "dev.usher.gateway", "dev.usher.membership");
    private static final JavaClasses BAD_CLASSES =
            new ClassFileImporter().importPackages("dev.usher.gateway.architecture.bad");

    @Test
    void allModulesAreChecked() {
        assertThat(CLASSES.size()).isGreaterThan(100);
        assertThat(CLASSES.containPackage("dev.usher.foundation.time")).isTrue();
        assertThat(CLASSES.containPackage("dev.usher.gateway.architecture")).isFalse();
    }

    @Test
    void packagesImportOnlyWhatTheTableAllows() {
        packageImports(ROOT).check(CLASSES);

        assertThat(violations(packageImports(BAD_ROOT)))
                .anyMatch(violation -> violation.startsWith("gateway.data.policy may not import")
                        && violation.contains("DatabaseApiHandler"))
                .anyMatch(violation -> violation.contains("UnlistedPackageClass is in no package of the table"))
                .noneMatch(violation -> violation.contains("ClockReader"));
    }

    @Test
    void librariesAreImportedOnlyWhereTheTableAllows() {
        libraryImports(ROOT).check(CLASSES);

        assertThat(violations(libraryImports(BAD_ROOT)))
                .anyMatch(violation ->
                        violation.contains("DatabaseApiHandler") && violation.contains("java.sql.Connection"))
                .anyMatch(violation ->
                        violation.contains("AclStageWithSocket") && violation.contains("io.netty.channel.Channel"))
                .noneMatch(violation -> violation.contains("ClockReader"));
    }

    @ParameterizedTest
    @CsvSource({
        "io.vertx.core., gateway.app",
        "io.vertx.ext.web., gateway.control.api",
        "io.vertx.grpc., gateway.control",
        "io.vertx.grpc., membership.channel",
        "io.netty.handler.ssl.OpenSsl, gateway.data.tls",
        "com.hazelcast., membership.hazelcast",
        "org.bouncycastle.cert., gateway.control.certificate",
        "inet.ipaddr.IPAddressString, gateway.core.net",
        "io.micrometer.prometheusmetrics., gateway"
    })
    void aFixedLibraryIsInUse(String library, String user) {
        assertThat(CLASSES.getPackage(ROOT + user).getClassDependenciesFromThisPackageTree())
                .map(dependency -> dependency.getTargetClass().getName())
                .anyMatch(name -> name.startsWith(library));
    }

    /// No class names netty-tcnative-boringssl-static, as Netty loads it.
    @Test
    void nettysOpenSslIsBoringSsl() {
        assertThat(OpenSsl.versionString()).isEqualTo("BoringSSL");
    }

    @ParameterizedTest
    @CsvSource({"io.vertx.junit5., src/test/java", "org.openjdk.jmh., ../benchmarks/src/main/java"})
    void aFixedLibraryOfTestsOrBenchmarksIsInUse(String library, Path sources) throws IOException {
        try (var files = Files.walk(sources)) {
            assertThat(files.filter(Files::isRegularFile))
                    .anyMatch(file -> contentOf(file.toFile()).contains("import " + library));
        }
    }

    @Test
    void packagesHaveNoCyclicDependencies() {
        packageCycles(ROOT).check(CLASSES);

        assertThat(violations(packageCycles(BAD_ROOT)))
                .anyMatch(violation ->
                        violation.contains("gateway.core.model") && violation.contains("gateway.core.net"));
    }

    @Test
    void subPackagesHaveNoCyclicDependenciesEither() {
        slices().matching("dev.usher.(**)").should().beFreeOfCycles().check(CLASSES);
    }

    @Test
    void atMostSixClassesOfAPackageFormACycle() {
        assertThat(new ClassCycles(CLASSES.that(resideOutsideOfPackage("..proto"))).largerThan(6))
                .isEmpty();

        var model = BAD_ROOT + "gateway.core.model.";
        assertThat(new ClassCycles(BAD_CLASSES).largerThan(1))
                .containsExactly(List.of(model + "CyclePartner", model + "CycleStart"));
    }

    @Test
    void theDeliveryCoreHasNoSocketsFilesOrThreads() {
        assertThat(CLASSES.getPackage(DELIVERY).getClassDependenciesFromThisPackageTree())
                .filteredOn(dependency ->
                        !dependency.getOriginClass().getPackageName().endsWith(".spool"))
                .map(dependency -> dependency.getTargetClass().getName())
                .isNotEmpty()
                .noneMatch(name -> name.matches(
                        "(io.netty.(channel|handler|util.concurrent)|java.net|java.nio.(channels|file)).*"))
                .noneMatch(name -> name.matches("java.*(Thread|Executors|ExecutorService|Future).*"));
    }

    @Test
    void noPartOfDeliveryKnowsAnotherWayOfDelivery() {
        for (var way : List.of(".tcp", ".otlp", ".udp")) {
            noClasses()
                    .that()
                    .resideInAPackage(DELIVERY + "..")
                    .and()
                    .resideOutsideOfPackage(DELIVERY + way)
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage(DELIVERY + way)
                    .check(CLASSES);
        }
        noClasses()
                .that()
                .resideInAPackage(DELIVERY + "..")
                .should()
                .accessTargetWhere(target(name("exportsOtlp")))
                .check(CLASSES);
    }

    /// Most counters can be changed from nowhere else. These are the ones that other packages read.
    @Test
    void onlyOnePackageCountsTraffic() {
        var callers = CLASSES.stream()
                .flatMap(type -> type.getMethodCallsFromSelf().stream())
                .filter(
                        call -> call.getTarget()
                                .getFullName()
                                .matches(
                                        ".*\\.(DirectorRuntimeState\\.count|EndpointHealth\\.count|DeviceAccount\\.add|ExchangeMeters\\.(finished|grpcFinished|retried)).*"))
                .map(call -> call.getOriginOwner().getPackageName());

        assertThat(callers).containsOnly("dev.usher.gateway.data.count");
    }

    @Test
    void onlyOnePackageReadsClocks() {
        clockAccess().check(CLASSES);

        assertThat(violations(clockAccess()))
                .anyMatch(violation -> violation.contains("nanoTime"))
                .anyMatch(violation -> violation.contains("Instant.now"))
                .anyMatch(violation -> violation.contains("java.util.Date.<init>()"))
                .anyMatch(violation -> violation.contains("Clock.systemUTC"))
                .noneMatch(violation -> violation.contains("java.util.Date.<init>(long)"));
    }

    @Test
    void onlyTheCommandLineSleeps() {
        sleepCalls().check(CLASSES);

        assertThat(violations(sleepCalls())).anyMatch(violation -> violation.contains("ClockReader.pause"));
    }

    private static ArchRule packageImports(String root) {
        return classes().should(new PackageRules(root).importOnlyAllowedPackages());
    }

    private static ArchRule libraryImports(String root) {
        return classes().should(new PackageRules(root).importOnlyAllowedLibraries());
    }

    private static ArchRule packageCycles(String root) {
        return slices().assignedFrom(new PackageRules(root).packageSlices())
                .should()
                .beFreeOfCycles();
    }

    private static ArchRule clockAccess() {
        return noClasses()
                .that()
                .resideOutsideOfPackage("dev.usher.foundation.time..")
                .should()
                .accessTargetWhere(new ClockAccessRule());
    }

    private static ArchRule sleepCalls() {
        return noClasses()
                .that()
                .resideOutsideOfPackages("dev.usher.gateway.app..", "dev.usher.membership.app..")
                .should()
                .accessTargetWhere(target(name("sleep")).and(targetOwner(type(Thread.class))));
    }

    private static List<String> violations(ArchRule rule) {
        return rule.evaluate(BAD_CLASSES).getFailureReport().getDetails();
    }
}
