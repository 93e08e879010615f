package dev.usher.gateway.core.config.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.core.snapshot.ServiceHeaders;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceQueryTest {
    private static final ClusterPolicies POLICIES = SampleSettings.parse("""
            {"services": {
              "teams": {"query": ["extra_label=team={tenant}", "extra_label=env=a b", "f={\\"t\\":\\"{tenant}\\"}"]},
              "devices": {"query": ["extra_label=team=net"]}}}""");

    @Test
    void argumentsAreEncodedAndStoredAsTheyWereWritten() {
        assertThat(headers("teams").query().encode(Map.of("tenant", "7:1")))
                .isEqualTo("extra_label=team%3D7%3A1&extra_label=env%3Da%20b&f=%7B%22t%22%3A%227%3A1%22%7D");
        assertThat(SampleSettings.parse(SampleSettings.stored(POLICIES).encode()))
                .isEqualTo(POLICIES);
    }

    @Test
    void anotherServiceNeedsATenantOfItsOwn() {
        assertThat(headers("devices").tenantProblem()).isNull();
        assertThat(headers("grpc").tenantProblem()).contains("query of service teams", "services.grpc.query");
    }

    @Test
    void aFallbackTakesTheArgumentsThatItDoesNotSet() {
        assertThat(ServiceHeaders.NONE.asFallbackOf(headers("teams")).query())
                .isEqualTo(headers("teams").query());
        assertThat(headers("devices").asFallbackOf(headers("teams")).query().arguments())
                .extracting(Object::toString)
                .containsExactly("extra_label=team=net", "f={\"t\":\"{tenant}\"}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "extra_label",
                "?extra_label=team=a",
                "a=1&b=2",
                "extra_label=team%3D{tenant}",
                "extra_label=team={{.tenant}}",
                "extra_label=team={{tenant}}",
                "extra_label=team={ tenant }",
                "extra_label=team=$tenant",
                "extra_label=team={token_attribute: tenant}",
                "extra_label={a}={b}"
            })
    void whatWouldBecomeAnotherValueThanMeantIsRefused(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> ServiceQuery.Argument.parse(text));
    }

    private static ServiceHeaders headers(String service) {
        return ServiceHeaders.of(ServiceTenant.of(POLICIES, new ServiceName(service)));
    }
}
