package dev.usher.gateway.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.data.director.DirectorChoice;
import dev.usher.gateway.data.director.DirectorPicker;
import dev.usher.gateway.data.director.ServiceRotation;
import dev.usher.gateway.data.pipeline.Authoriser;
import dev.usher.gateway.data.policy.AclStage;
import dev.usher.gateway.data.policy.ListenerRateLimiters;
import dev.usher.gateway.data.policy.OverloadGuard;
import dev.usher.gateway.data.policy.RouteStage;
import dev.usher.gateway.data.policy.TokenAuthenticationStage;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The order of the stages, the choice of a Director and the entry of the access log each stand in one place, so that
/// no protocol, and not `explain`, can drift from the others.
class OneWayTest {

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("dev.usher.gateway.data", "dev.usher.gateway.core.exchange");

    @Test
    void onlyTheAuthoriserRunsTheStages() {
        assertThat(callers(RouteStage.class, "route"))
                .containsOnly("AccessStages.runStages", "Authoriser.routeSpooled");
        assertThat(callers(AclStage.class, "checkClusterAccess")).containsOnly("AccessStages.checkAccess");
        assertThat(callers(TokenAuthenticationStage.class, "[a-z].*"))
                .containsOnly(
                        "Authoriser.authenticate",
                        "Authoriser.authenticateSent",
                        "Authoriser.expiry",
                        "AccessStages.runStages",
                        "Authoriser.digestsOf",
                        "Authoriser.ownerOfSent",
                        "RememberedRun.authenticate",
                        "Authoriser.canSetHeaders");
        assertThat(callers(ListenerRateLimiters.class, ".*Request")).containsOnly("Authoriser.checkRate");
        assertThat(callers(OverloadGuard.class, "wouldAdmitRequest")).containsOnly("Authoriser.isShed");
        assertThat(callers(OverloadGuard.EventLoopLag.class, "tryAdmit")).containsOnly("Authoriser.isShed");
    }

    /// The status of a cluster shows who is in rotation, and picks nobody.
    @Test
    void onlyOneFunctionChoosesADirector() {
        assertThat(callers(ServiceRotation.class, "startChoice"))
                .containsOnly("DirectorPicker.chooseAmong", "ClusterRotationReader.read");
        assertThat(callers(DirectorChoice.class, "setPicked|exclude.*|prefer"))
                .isNotEmpty()
                .allMatch(caller -> caller.startsWith("DirectorPicker.") || caller.startsWith("ServiceRotation."));
    }

    @Test
    void allProtocolsAndExplainUseBoth() {
        assertThat(callers(Authoriser.class, "<init>"))
                .containsOnly(
                        "HttpPipeline.serve",
                        "PooledLogExporter.sendHere",
                        "TcpConnectionSetup.<init>",
                        "UdpSocketPipeline.<init>",
                        "HypotheticalRun.authorise");
        assertThat(callers(DirectorPicker.class, "choose"))
                .containsOnly(
                        "UpstreamConnector.choose", "ServiceDirectorSelector.pick", "HypotheticalRun.chooseDirector");
    }

    @Test
    void onlyOneFunctionMakesEntriesOfTheAccessLog() {
        assertThat(callers(AccessLogEntry.class, "<init>")).containsOnly("DecisionRecordBuilder.build");
    }

    /// The methods of other classes that call, or refer to, the members whose names match `pattern`.
    private static List<String> callers(Class<?> type, String pattern) {
        return CLASSES.get(type).getAccessesToSelf().stream()
                .filter(access -> access.getName().matches(pattern))
                .filter(access -> !access.getOriginOwner().isEquivalentTo(type))
                .map(access -> access.getOriginOwner().getSimpleName() + "."
                        + access.getOrigin().getName())
                .toList();
    }
}
