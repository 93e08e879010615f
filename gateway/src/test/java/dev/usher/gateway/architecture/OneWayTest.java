package dev.usher.gateway.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.usher.gateway.core.exchange.AccessLogEntry;
import dev.usher.gateway.data.access.Authoriser;
import dev.usher.gateway.data.director.DirectorChoice;
import dev.usher.gateway.data.director.DirectorPicker;
import dev.usher.gateway.data.director.ServiceRotation;
import dev.usher.gateway.data.policy.AclStage;
import dev.usher.gateway.data.policy.ListenerRateLimiters;
import dev.usher.gateway.data.policy.OverloadGuard;
import dev.usher.gateway.data.policy.RouteStage;
import dev.usher.gateway.data.policy.TokenAuthenticationStage;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The order of the stages, the choice of a Director and the entry of the access log each stand in one place, so that
/// no protocol, and not `explain`, can drift from the others.
@Tag("full")
class OneWayTest {

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("dev.usher.gateway.data", "dev.usher.gateway.core.exchange");

    @Test
    void onlyTheAuthoriserRunsTheStages() {
        assertThat(callers(RouteStage.class, "route")).containsOnly("AccessStages", "Authoriser");
        assertThat(callers(AclStage.class, "checkClusterAccess")).containsOnly("AccessStages");
        assertThat(callers(TokenAuthenticationStage.class, "[a-z].*"))
                .containsOnly("Authoriser", "AccessStages", "RememberedRun");
        assertThat(callers(ListenerRateLimiters.class, ".*Request")).containsOnly("Authoriser");
        assertThat(callers(OverloadGuard.class, "wouldAdmitRequest")).containsOnly("Authoriser");
        assertThat(callers(OverloadGuard.EventLoopLag.class, "tryAdmit")).containsOnly("Authoriser");
    }

    /// `ClusterRotationReader` starts a choice only to show which Directors are in rotation, and picks none.
    @Test
    void onlyThePickerChoosesADirector() {
        assertThat(callers(ServiceRotation.class, "startChoice"))
                .containsOnly("DirectorPicker", "ClusterRotationReader");
        assertThat(callers(DirectorChoice.class, "setPicked|exclude.*|prefer"))
                .isNotEmpty()
                .isSubsetOf("DirectorPicker", "ServiceRotation");
    }

    @Test
    void allProtocolsAndExplainUseBoth() {
        assertThat(callers(Authoriser.class, "<init>|ofHypothetical"))
                .containsOnly(
                        "HttpPipeline",
                        "PooledLogExporter",
                        "TcpConnectionSetup",
                        "UdpSocketPipeline",
                        "HypotheticalRun");
        assertThat(callers(DirectorPicker.class, "choose"))
                .containsOnly("UpstreamConnector", "ServiceDirectorSelector", "HypotheticalRun");
    }

    @Test
    void onlyOneClassMakesEntriesOfTheAccessLog() {
        assertThat(callers(AccessLogEntry.class, "<init>")).containsOnly("DecisionRecordBuilder");
    }

    /// Returns the names of the other classes that call, or refer to, the members of `type` that match `pattern`.
    private static List<String> callers(Class<?> type, String pattern) {
        return CLASSES.get(type).getAccessesToSelf().stream()
                .filter(access -> access.getName().matches(pattern))
                .filter(access -> !access.getOriginOwner().isEquivalentTo(type))
                .map(access -> access.getOriginOwner().getSimpleName())
                .toList();
    }
}
