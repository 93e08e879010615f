package dev.usher.foundation.setting;

import static dev.usher.foundation.setting.Keys.choice;
import static dev.usher.foundation.setting.Keys.duration;
import static dev.usher.foundation.setting.Keys.flat;
import static dev.usher.foundation.setting.Keys.integer;
import static dev.usher.foundation.setting.Keys.list;
import static dev.usher.foundation.setting.Keys.map;
import static dev.usher.foundation.setting.Keys.secret;
import static dev.usher.foundation.setting.Keys.section;
import static dev.usher.foundation.setting.Keys.string;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.tuple;

import dev.usher.foundation.address.NameSyntax;
import dev.usher.foundation.configreader.ConfigMistake;
import dev.usher.foundation.configreader.ConfigReader;
import dev.usher.foundation.configreader.ParsedJsonBody;
import dev.usher.foundation.configreader.SecretText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SectionTest {

    record Timeouts(Duration idle, Duration connect) {}

    record Member(String name, int port) {}

    record Login(@Nullable SecretText password) {}

    record Pool(int defaultPort, Timeouts timeouts, Login login, List<Member> members, Map<String, Integer> weights) {}

    enum Transport {
        TCP,
        UDP
    }

    record Socket(Transport transport, int limit) {}

    private static final Key<Integer> PORT = integer("port", 80, 1, 999).removable();
    private static final Section<Timeouts> TIMEOUTS =
            Section.of(Timeouts.class, duration("idle", "5m", "1s", "1d"), duration("connect", "2s", "1s", "1m"));
    private static final Section<Member> MEMBER = Section.of(
            Member.class,
            string("name").required(),
            integer("port", 1, 999).orElse("the pool's", values -> values.get(PORT)));
    private static final Section<Pool> POOL = Section.of(
            Pool.class,
            PORT.in("defaultPort"),
            section("timeouts", TIMEOUTS).needsRestart(),
            flat("login", Section.of(Login.class, secret("password"))),
            list("members", MEMBER).itemsNamedBy("name"),
            map("weights", NameSyntax::parse, "no name", integer("", 0, 9)));

    @Test
    void aDefaultCanComeFromTheSectionAround() {
        assertThat(pool("{'port': 81, 'members': [{'name': 'a'}]}").members()).containsExactly(new Member("a", 81));
    }

    @Test
    void allMistakesAreReportedAtOnce() {
        var read = read(POOL, null, "{'port': 0, 'timeouts': {'idel': 1}, 'members': [{}], 'weights': {'?': 1}}");

        assertThat(read.mistakes())
                .map(mistake -> mistake.path() + ": " + mistake.problem())
                .containsExactly(
                        "port: 0 (expected: 1..999)",
                        "timeouts.idel: unknown key (expected: idle, connect)",
                        "members[0].name: missing (expected: text that is not blank)",
                        "weights.?: no name");
    }

    @Test
    void theValuesInForceHaveDefaultsAndNoSecrets() {
        assertThat(SettingsWriter.IN_FORCE.write(POOL, pool("{'password': 'p'}")))
                .hasToString("{port=80, timeouts={idle=5m, connect=2s}, members=[], weights={}}");
    }

    @Test
    void overABaseAnAbsentKeyStaysNullResetsAndASectionIsReplaced() {
        var base = pool("{'port': 81, 'password': 'p', 'timeouts': {'idle': '1h'}}");

        var patched = read(POOL, base, "{'port': null, 'timeouts': {'connect': '3s'}}");

        assertThat(patched.value()).isEqualTo(pool("{'password': 'p', 'timeouts': {'connect': '3s'}}"));
    }

    @Test
    void differencesNameTheInnermostKeysAndShowNoSecret() {
        var before = pool("{'password': 'p', 'members': [{'name': 'a'}, {'name': 'b'}]}");
        var after = pool("{'password': 'q', 'timeouts': {'idle': '1h'}, 'members': [{'name': 'b', 'port': 9}]}");

        assertThat(Difference.between(POOL, before, after))
                .extracting(Difference::key, Difference::before, Difference::after, Difference::reloadable)
                .containsExactly(
                        tuple("timeouts.idle", "5m", "1h", false),
                        tuple("password", null, null, true),
                        tuple("members.b.port", 80, 9, true),
                        tuple("members.a", Map.of("name", "a", "port", 80), null, true));
    }

    @Test
    void eachVariantHasItsOwnKeys() {
        var sockets = Section.selectedBy(Socket.class, choice("transport", Transport.TCP), Socket::transport)
                .variant(Transport.TCP, socket(Transport.TCP, "connections"))
                .variant(Transport.UDP, socket(Transport.UDP, "sessions"));

        assertThat(read(sockets, null, "{'transport': 'UDP', 'sessions': 2}").value())
                .isEqualTo(new Socket(Transport.UDP, 2));
        assertThat(read(sockets, null, "{'sessions': 2}").mistakes())
                .map(ConfigMistake::path)
                .containsExactly("sessions");
    }

    @Test
    void aComponentWithoutAKeyIsNamed() {
        assertThatIllegalStateException()
                .isThrownBy(() -> read(Section.of(Member.class, PORT), null, "{}"))
                .withMessageContaining("Member.name has no key");
    }

    private static Section<Socket> socket(Transport transport, String key) {
        return Section.of(Socket.class, integer(key, 1, 1, 9).in("limit")).fixed("transport", transport);
    }

    private static Pool pool(String json) {
        var read = read(POOL, null, json);
        assertThat(read.mistakes()).isEmpty();
        return Objects.requireNonNull(read.value());
    }

    private static <R> ParsedJsonBody<R> read(Section<R> section, @Nullable R base, String json) {
        return ConfigReader.parseJson(json.replace('\'', '"'), source -> section.readOver(base, source));
    }
}
