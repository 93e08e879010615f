package dev.usher.gateway.control.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.address.MemberLookup.Member;
import dev.usher.foundation.address.MemberLookup.Members;
import dev.usher.gateway.core.config.cluster.ClusterPolicies;
import dev.usher.gateway.core.config.cluster.DirectorSettings;
import dev.usher.gateway.core.config.cluster.DiscoverSettings;
import dev.usher.gateway.core.config.cluster.SampleSettings;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.ServiceName;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiscoveredDirectorsTest {
    private static final ClusterName POOL = new ClusterName("edge");

    @Test
    void srvRecordsGivePortsAndWeightsAndLaterPrioritiesAreStandbys() {
        var settings = settings("{'srv': '_otlp._tcp.C.test', 'service': 'grpc', 'services': {'health': 13133}}");
        var members = List.of(
                new Member("10.0.0.1", 1, 5, 60_000, "a."),
                new Member("10.0.0.1", 2, 5, 0, "a."),
                new Member("fd00::1", 3, 6, 9, "b."));

        var directors =
                DiscoveredDirectors.of(POOL, settings, members, Set.of()).directors();

        assertThat(directors).extracting(DirectorSettings::weight).containsExactly(100, 1, 0);
        assertThat(directors.getLast().services())
                .containsEntry(new ServiceName("grpc"), 3)
                .hasSize(2);
        assertThat(settings.serverName()).isEqualTo("c.test");
    }

    @Test
    void takenNamesAndAddressesBeyond64AreIgnored() {
        var members = IntStream.rangeClosed(1, 100)
                .mapToObj(n -> new Member("10.0.0." + n, 0, 0, 0, ""))
                .toList();

        var found = DiscoveredDirectors.of(
                POOL,
                settings("{'dns': 'c', 'services': {'http': 80}}"),
                members,
                Set.of(new DirectorName("edge-10.0.0.1-80")));

        assertThat(found.addresses()).hasSize(64).startsWith("10.0.0.2");
        assertThat(found.ignored()).isEqualTo(36);
    }

    @Test
    void anAnswerIsPassedToAnotherProcessAsText() {
        var answer = new DnsWatch.Answer(new Members("c.test.", List.of(new Member("::1", 0, 0, 0, ""))), 7);

        assertThat(answer.toText()).isEqualTo("7,c.test.,::1 0 0 0 ");
        assertThat(DnsWatch.Answer.parse(answer.toText())).isEqualTo(answer);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {'refresh': '1s'}                        | either dns or srv
            {'dns': 'a', 'srv': 'b'}                 | either dns or srv
            {'dns': 'a'}                             | at least one with dns
            {'dns': 'a:4318'}                        | a DNS name without a port
            {'srv': '10.0.0.1'}                      | a DNS name without a port
            {'srv': 'a', 'services': {'default': 1}} | the SRV records give its port
            {'srv': 'a', 'resolvers': ['dns.test']}  | an IP address
            """)
    void mistakesSayWhatIsExpected(String discover, String expected) {
        assertThat(ClusterPolicies.parseWithMistakes(json(discover)).mistakes().toString())
                .contains(expected);
    }

    private static DiscoverSettings settings(String discover) {
        return Objects.requireNonNull(SampleSettings.parse(json(discover)).discover());
    }

    private static String json(String discover) {
        return ("{'discover': " + discover + "}").replace('\'', '"');
    }
}
