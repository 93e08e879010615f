package dev.usher.gateway.core.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.configreader.ConfigException;
import dev.usher.foundation.configreader.ConfigReader;
import dev.usher.foundation.configreader.ParsedJsonBody;
import dev.usher.gateway.control.cluster.rules.ClusterRequestBody;
import dev.usher.gateway.control.cluster.rules.ClusterRules;
import dev.usher.gateway.control.cluster.rules.DeclaredClustersAndListeners;
import dev.usher.gateway.control.cluster.rules.ValidationContext;
import dev.usher.gateway.core.config.cluster.SampleSettings;
import dev.usher.gateway.core.net.IpRange;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TypedInputTest {

    private static final String KEY = "5e".repeat(32);
    private static final Map<String, String> ENVIRONMENT = Map.of(
            "HOME",
            "/home/ada",
            "STATE",
            "/state",
            "PORT",
            "9000\r\n",
            "KEY",
            KEY,
            "SECRET",
            "hunter2\u00e9",
            "WORD",
            "hunter2",
            "NESTED",
            "a${env:STATE}");

    /// Each `<name=value>` is a place that a test can fill.
    private static final String FILE = """
            version: 1
            gateway:
              data_dir: <data_dir=data>
              zone: <zone=a>
            store:
              url: <url=sqlite:usher.db>
              secret_key: <key=${env:KEY}>
              password: <password=null>
            log: {access: {format: <format=text>, file: <log=stdout>}}
            tracing: {endpoint: "http://localhost", sample_ratio: <ratio=1>, headers: {a: <header=b>}}
            listeners:
              - name: agents
                protocol: <protocol=http>
                address: <listen=127.0.0.1:8080>
                forward_credentials: <switch=false>
                trusted_proxies: [<source=10.0.0.1>]
                timeouts: {idle: <idle=1m>}
                limits: {body_size: <size=1MiB>, connections: <number=1>}
                routes: [{match: {path_prefix: <prefix=/>, header: {a: <match=b>}}, target: {cluster: local, service: http}}]
            clusters:
              - name: local
                balancing: {policy: <policy=weighted>}
                health: {path: <health=/>}
                update: <update=null>
                access: {tokens: {list: [{name: t, sources: [<sources=>], listeners: [<listeners=agents>], digest: "sha256:%s", expires: <expires=unlimited>}]}}
                directors:
                  - {name: a, address: <host=127.0.0.1>, services: {http: 1}}
                  - {name: b, address: 127.0.0.2, services: {http: 1}}
                  - {name: c, address: 127.0.0.3, services: {http: 1}}
            """.formatted(KEY);

    @TempDir
    static Path folder = Path.of("");

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            data_dir | ${env:STATE} | /state
            data_dir | ${env:STATE}/usher | /state/usher
            data_dir | ${env:NESTED} | a$${env:STATE}
            data_dir | ~/usher | /home/ada/usher
            zone | ~ | null
            zone | "\\u00a0west\\u200b\\n" | west
            url | sqlite:~/usher.db | sqlite:/home/ada/usher.db
            url | SQLite:${env:STATE}/u.db | sqlite:///state/u.db
            url | postgres://u@h/d?sslmode=Verify_Full | postgres://u@h/d?sslmode=verify-full
            format | false | off
            log | STDOUT | stdout
            ratio | 5% | 0.05
            header | "Bearer ${env:PORT}" | Bearer 9000
            protocol | HTTP | http
            policy | Round-Robin | round_robin
            listen | "*:8080" | 0.0.0.0:8080
            listen | :${env:PORT} | 0.0.0.0:9000
            switch | True | true
            switch | yes | true
            switch | "OFF" | false
            source | 10.0.0.1 - 10.0.0.9 | 10.0.0.1-10.0.0.9
            source | 10.0.0.1–10.0.0.9 | 10.0.0.1-10.0.0.9
            source | 192.0.2.10-20 | 192.0.2.10-192.0.2.20
            source | 192.0.2.10 – 20 | 192.0.2.10-192.0.2.20
            source | 192.0.2.10..192.0.2.20 | 192.0.2.10-192.0.2.20
            source | 192.0.2.10 to 192.0.2.20 | 192.0.2.10-192.0.2.20
            source | "2001:db8::10-2f" | "2001:db8::10-2001:db8::2f"
            expires | Never | unlimited
            source | 10.0.0.0/255.0.0.0 | 10.0.0.0/8
            source | 10.0.0.0 255.255.254.0 | 10.0.0.0/23
            source | 0.0.0.0 / 0.0.0.0 | 0.0.0.0/0
            source | "[2001:db8::]/32" | "2001:db8::/32"
            idle | 1h30m | 90m
            idle | 1.5H | 90m
            idle | 1 hour 30 min | 90m
            idle | PT1H30M | 90m
            size | 1.5GiB | 1536MiB
            size | 64 Mi | 64MiB
            size | Unlimited | unlimited
            number | 10_000 | 10000
            number | 0514 | 514
            number | "${env:PORT}" | 9000
            prefix | /v1/* | /v1/
            prefix | /v1/** | /v1/
            expires | 2027-02-22 00:00 UTC | 2027-02-22T00:00:00Z
            expires | 2027-02-22 01:00:00 +0100 | 2027-02-22T00:00:00Z
            """)
    void anOrdinaryFormActsLikeTheCleanOne(String place, String typed, String clean) {
        assertThat(parse(place, typed)).isEqualTo(parse(place, clean));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            data_dir | ${env:UNSET} | an environment variable that is set
            data_dir | ${STATE} | an unknown reference
            data_dir | $HOME/usher | a variable is written as
            data_dir | ~ada/usher | only ~/ stands for
            data_dir | ~ | means no value
            data_dir | !env STATE | an unknown tag
            url | sqlite://no-such-folder/usher.db | relative or absolute
            url | sqlite://no-such.db | relative or absolute
            url | "sqlite::memory:" | not supported
            url | postgres://u@h/d?sslmode=true | sslmode is none of
            key | 5e5e5e5e | store.secret_key: 8 hexadecimal digits
            log | stderr | ./stderr for a file
            listen | *:8080 | quotes around a value that begins with *
            listen | [::1]:8080 | quotes around an IPv6 address
            listen | [::]:8080 | quotes around an IPv6 address
            listen | 127.0.0.010:80 | leading zero
            host | 127.0.0.010 | leading zero
            host | "::ffff:127.0.0.010" | leading zero
            host | 0x7f000001 | hexadecimal
            source | 10.0.0.0/0.255.255.255 | a wildcard mask
            source | 0.0.0.0 255.255.255.255 | a wildcard mask
            source | 10.0.0.0/255.0.255.0 | a mask with gaps
            source | 10.0.0.1/255.0.0.0 | host bits are set
            source | 192.0.2.20-10 | the lower one first
            source | 192.0.2.10-3.20 | 192.0.2.10-192.0.2.20
            source | 192.0.2-3.0 | 192.0.2.10-192.0.2.20
            idle | 1M | minutes or months
            size | 64MB | 1000 or of 1024
            number | ${env:PORT} | quotes around a reference
            number | "${env:KEY}" | ${env:KEY} (expected: 1..
            prefix | /v1/*/logs | plain text
            prefix | /v1/.* | plain text
            expires | 2027-02-22 12:00 | the time zone is missing
            """)
    void anUnclearFormIsRefusedWithItsCause(String place, String typed, String cause) {
        assertThatThrownBy(() -> parse(place, typed))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(cause)
                .hasMessageNotContaining(KEY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void filesMayBeSavedAsOnWindows(String charset) throws IOException {
        Files.writeString(folder.resolve(charset), "\uFEFF" + KEY + "\r\n", Charset.forName(charset));
        var text = "\uFEFF" + text("key", "${file:" + charset + "}").replace("\n", "\r\n");
        var file = Files.writeString(folder.resolve(charset + ".yaml"), text, Charset.forName(charset));

        assertThat(GatewayConfiguration.load(file).value()).isEqualTo(parse("key", KEY));
    }

    @ParameterizedTest
    @CsvSource({
        "host, 127.168.001.005",
        "host, 127.0.0.009",
        "prefix, /a$",
        "prefix, /a[1]|{b}",
        "prefix, /${a}",
        "match, ${a}$${b}",
        "health, /${a}"
    })
    void anUnusualValueWithOneMeaningIsKept(String place, String value) {
        assertThat(parse(place, '"' + value + '"').toString()).contains(value);
    }

    @ParameterizedTest
    @CsvSource({"number, 010, decimal", "prefix, /a|b, plain text"})
    void aValueThatOtherProgramsReadDifferentlyGetsAWarning(String place, String value, String warning) {
        assertThat(GatewayConfiguration.parse("gateway.yaml", text(place, value), folder, ENVIRONMENT::get)
                        .warnings()
                        .toString())
                .contains(warning);
    }

    @Test
    void twoSlashesBeginAnAbsolutePathWhoseFolderExists() {
        assertThat(parse("url", "sqlite:/" + folder + "/u.db")).isEqualTo(parse("url", "sqlite:u.db"));
    }

    @ParameterizedTest
    @CsvSource({"${env:PORT}, 9000", "${file:password}, a"})
    void aPasswordLosesItsByteOrderMarkAndItsLineEnd(String reference, String clean) throws IOException {
        Files.writeString(folder.resolve("password"), "\uFEFFa\n");
        Function<String, GatewayConfiguration> withPassword = password -> GatewayConfiguration.parse(
                        "gateway.yaml",
                        text("password", password).replace("sqlite:usher.db", "postgres://u@h/d"),
                        folder,
                        ENVIRONMENT::get)
                .value();

        assertThat(withPassword.apply(reference)).isEqualTo(withPassword.apply('"' + clean + '"'));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sources | "${env:SECRET}"
            match | "${env:SECRET}"
            zone | ${env:SECRET}
            listeners | "${env:WORD}"
            update | {mode: auto, method: schedule, version: a, cron: "${env:SECRET}"}
            """)
    void aMistakeShowsTheReferenceAndNotItsValue(String place, String value) {
        assertThatThrownBy(() -> parse(place, value))
                .hasMessageContainingAll(": ${env:", "} (expected: ")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void aRequestIsStoredInTheCleanForm() {
        var typed = request("""
                {"name": "a ", "access": {"restriction": {"enabled": "True", "sources": ["10.0.0.0/255.0.0.0"]}},
                 "update": {"mode": "AUTO", "method": "Schedule", "version": "v2.5.0", "cron": "@daily",
                            "soak": "1h30m", "time_zone": "europe/berlin"}}""");

        assertThat(typed.mistakes()).isEmpty();
        var body = Objects.requireNonNull(typed.value()).settings();
        assertThat(body.access().restriction().sources())
                .extracting(IpRange::text)
                .containsExactly("10.0.0.0/8");
        assertThat(SampleSettings.stored(body.policies())
                        .getJsonObject("update")
                        .getMap())
                .containsAllEntriesOf(
                        Map.of("version", "v2.5.0", "cron", "0 0 * * *", "soak", "90m", "time_zone", "Europe/Berlin"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/${env:PATH}", "/${file:pom.xml}"})
    void aReferenceIsRefusedInARequestAndStaysTextInTheStore(String path) {
        var health = "\"health\": {\"path\": \"" + path + "\"}}";

        assertThat(request("{\"name\": \"a\", " + health).mistakes())
                .singleElement()
                .asString()
                .contains("the value itself");
        assertThat(SampleSettings.parse("{" + health).health().path()).isEqualTo(path);
    }

    @Test
    void aScheduleNeedsCronOrAnInterval() {
        var json = """
                {"name": "a", "update": {"mode": "auto", "method": "schedule", "version": "2.5.0", "interval": "1h"}}""";

        assertThat(request(json).mistakes()).isEmpty();
        assertThat(request(json.replace("interval", "soak")).mistakes())
                .singleElement()
                .asString()
                .contains("update.cron: missing", "or interval");
    }

    private static ParsedJsonBody<ClusterRequestBody> request(String json) {
        return ConfigReader.parseJson(
                json,
                section -> ClusterRules.readNew(
                        section,
                        new ValidationContext(
                                List.of(), List.of(), List.of(), DeclaredClustersAndListeners.NONE, _ -> false)));
    }

    private static GatewayConfiguration parse(String place, String value) {
        return GatewayConfiguration.parse("gateway.yaml", text(place, value), folder, ENVIRONMENT::get)
                .value();
    }

    private static String text(String place, String value) {
        assertThat(FILE).contains("<" + place + "=");
        return FILE.replaceFirst("<" + place + "=.*?>", Matcher.quoteReplacement(value))
                .replaceAll("<\\w+=(.*?)>", "$1");
    }
}
