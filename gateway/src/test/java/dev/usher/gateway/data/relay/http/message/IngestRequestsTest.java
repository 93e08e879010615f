package dev.usher.gateway.data.relay.http.message;

import static dev.usher.gateway.testkit.SeededRuns.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.usher.gateway.core.config.listener.IngestProtocol;
import dev.usher.gateway.core.exchange.IngestRequests;
import io.netty.buffer.Unpooled;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class IngestRequestsTest {
    private static final List<IngestProtocol> ALL = List.of(IngestProtocol.values());
    private static final String NAME = "//?[a-z0-9][a-z0-9._-]*";
    private static final List<String> METHODS = List.of("GET", "HEAD", "POST", "PUT", "DELETE", "OPTIONS", "post");
    private static final List<String> INSERTS = List.of(
            "/", "/", "//", ".", "/.", "/..", "/../", ";", ";a=b", "%2f", "%2e", "%5c", "%00", "%", "_", "/_doc", "/x",
            "x", "X", ",", "*", ":", "@");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            POST /v1/traces                                  | otlp_http
            POST //v1/logs                                   | otlp_http
            POST /v1/metrics/                                | otlp_http
            POST http://h/v1/logs?a=b                        | otlp_http
            OPTIONS /v1/logs                                 | otlp_http
            POST /opentelemetry/v1/metrics                   | otlp_http
            POST /insert/opentelemetry/v1/logs               | otlp_http
            POST /insert/opentelemetry/v1/traces             | otlp_http
            POST /api/v1/write?extra_label=method=get        | remote_write
            POST /api/v1/push                                | remote_write
            POST /loki/api/v1/push?_stream_fields=method     | loki_push
            POST /services/collector/raw?channel=1           | splunk_hec
            POST /services/collector/ack                     | splunk_hec
            GET /services/collector/health/1.0               | splunk_hec
            OPTIONS /services/collector/event/1.0            | splunk_hec
            POST /_bulk/?pipeline=p                          | elasticsearch_bulk
            PUT /logs-app_1.2/_bulk                          | elasticsearch_bulk
            HEAD /                                           | elasticsearch_bulk
            GET //                                           | elasticsearch_bulk
            GET /_license?human=false                        | elasticsearch_bulk
            GET /_ingest/pipeline/filebeat-9.1.0-system-auth | elasticsearch_bulk
            GET /_nodes/ingest                               | elasticsearch_bulk
            GET /_xpack                                      | elasticsearch_bulk
            GET /_cat/health                                 | elasticsearch_bulk
            GET /health                                      | influx_write
            HEAD /ping                                       | influx_write
            POST /write?db=a&precision=n                     | influx_write
            POST /api/v2/write?org=a&bucket=b%               | influx_write
            POST /api/v3/write_lp?db=a                       | influx_write
            """)
    void theRequestsOfSendersMatchTheirProtocol(String line, String protocol) {
        assertThat(protocolsOf(head(line, ""))).containsExactly(protocol);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /loki/api/v1/query_range",
                "POST /loki/api/v1/delete",
                "POST /ingester/shutdown",
                "POST /api/v1/query",
                "POST /api/v1/read",
                "POST /api/v1/admin/tsdb/delete_series",
                "POST /query?q=DROP",
                "POST /api/v2/delete",
                "POST /services/search/jobs",
                "POST /logs/_search",
                "POST /logs/_delete_by_query",
                "GET /logs",
                "POST /",
                "PUT /_license",
                "PUT /_ingest/pipeline/a",
                "GET /_ingest/pipeline/",
                "GET /_ingest/pipeline/a*",
                "GET /_ingest/pipeline/a,b",
                "GET /_ingest/pipeline/_simulate",
                "GET /_ingest/pipeline/a/_simulate",
                "GET /_nodes",
                "DELETE /_bulk",
                "GET /v1/logs",
                "OPTIONS *"
            })
    void queriesAndAdministrationMatchNothing(String line) {
        assertThat(protocolsOf(head(line, ""))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/v1/%6cogs",
                "/v1%2flogs",
                "/v1%5clogs",
                "/v1/logs%00",
                "/v1/logs;a=b",
                "/v1;a/logs",
                "/./v1/logs",
                "/v1/logs/.",
                "/v1/logs/../../flush",
                "/flush/../v1/logs",
                "/v1/logs.json",
                "/v1/logs/x",
                "/x/v1/logs",
                "/V1/LOGS",
                "///v1/logs",
                "/_scripts/_bulk",
                "/%5fscripts/_bulk",
                "/.security/_bulk",
                "/../_bulk",
                "/a,b/_bulk",
                "/a;/_bulk",
                "/a%2f_doc/_bulk",
                "/a/_doc/_bulk",
                "/a/b/_bulk",
                "/v1/logs?_method=DELETE",
                "/v1/logs?a=b&.METHOD=GET",
                "/v1/logs?a=b;%5f%6De%74ho%64=GET",
                "/v1/logs?$httpMethod=GET",
                "/v1/logs?_metho%64"
            })
    void aTargetThatServersReadDifferentlyMatchesNothing(String target) {
        assertThat(protocolsOf(head("POST " + target, ""))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "X-HTTP-Method-Override: DELETE",
                "x_http_method: DELETE",
                "X-Method-Override: DELETE",
                "X-Original-URL: /_search",
                "X.Rewrite.URL: /_search",
                "Connection: upgrade\r\nUpgrade: websocket",
                "Content-Length: 2",
                "Transfer-Encoding: chunked"
            })
    void aGetThatItsFieldsMakeAnotherRequestMatchesNothing(String fields) {
        assertThat(protocolsOf(head("GET /", "X-Other: 1\r\n"))).isNotEmpty();
        assertThat(protocolsOf(head("GET /", fields + "\r\n"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /otlp    | POST /otlp/v1/logs          | true
            /otlp/   | POST /otlp//v1/logs         | true
            /a/b     | POST //a/b/v1/logs          | true
            /        | POST /v1/logs               | true
            /v1/logs | POST /v1/logs               | true
            /loki    | POST /loki/api/v1/push      | true
            /loki    | POST /loki/loki/api/v1/push | true
            /es      | GET /es                     | true
            /es      | POST /es/logs/_bulk         | true
            /es      | GET /es/_ingest/pipeline/a  | true
            /_ingest | GET /_ingest/pipeline/a     | true
            /otlp    | POST /otlpx/v1/logs         | false
            /otlp    | POST /otlp/x/v1/logs        | false
            /otlp    | POST /%6ftlp/v1/logs        | false
            /otlp    | POST /otlp/./v1/logs        | false
            /otlp    | POST /otlp                  | false
            /es      | PUT /es_scripts/_bulk       | false
            /es      | PUT /es/_scripts/_bulk      | false
            """)
    void aPathFollowsThePrefixOrBeginsWithIt(String prefix, String line, boolean matches) {
        assertThat(IngestRequests.matches(head(line, ""), ALL, prefix)).isEqualTo(matches);
    }

    @ParameterizedTest
    @EnumSource
    void eachRequestOfTheTableBelongsToOneProtocolAndOneTransport(IngestProtocol protocol) {
        for (var endpoint : protocol.endpoints()) {
            for (var method : endpoint.methods()) {
                var head = head(method + " " + sample(endpoint), "");

                head.isGrpc = protocol.isGrpc();
                assertThat(protocolsOf(head)).containsExactly(protocol.written());
                head.isGrpc = !protocol.isGrpc();
                assertThat(protocolsOf(head)).isEmpty();
            }
        }
    }

    @Test
    void aChangedPathMatchesOnlyIfItDiffersFromTheTableInSlashesOrTheIndex() {
        var patterns = ALL.stream().collect(Collectors.toMap(each -> each, IngestRequestsTest::requestLines));
        int[] outcomes = new int[2];
        forAll(20_000, random -> {
            var protocol = pick(ALL, random);
            var endpoint = pick(protocol.endpoints(), random);
            var method = pick(random.nextInt(4) == 0 ? METHODS : endpoint.methods(), random);
            var line = method + " " + changed(sample(endpoint), random);
            var head = head(line, "");
            head.isGrpc = protocol.isGrpc();

            boolean matches = IngestRequests.matches(head, List.of(protocol), null);

            assertThat(matches)
                    .as(line)
                    .isEqualTo(Objects.requireNonNull(patterns.get(protocol))
                            .matcher(line)
                            .matches());
            assertThat(matches && head.pathHasParentSegment()).as(line).isFalse();
            outcomes[matches ? 1 : 0]++;
        });

        assertThat(Math.min(outcomes[0], outcomes[1])).isGreaterThan(2_000);
    }

    @Test
    void matchingAllocatesNothing() {
        var head = head("POST /in//api/v2/write/?org=a%20b&bucket=c", "User-Agent: Telegraf\r\n");
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        int rounds = 2_000;
        int matched = IngestRequests.matches(head, ALL, "/in") ? 1 : 0;
        long before = threads.getCurrentThreadAllocatedBytes();

        for (int i = 1; i < rounds; i++) {
            matched += IngestRequests.matches(head, ALL, "/in") ? 1 : 0;
        }

        assertThat((threads.getCurrentThreadAllocatedBytes() - before) / rounds).isZero();
        assertThat(matched).isEqualTo(rounds);
    }

    /// The same rules as a regular expression.
    private static Pattern requestLines(IngestProtocol protocol) {
        return Pattern.compile(protocol.endpoints().stream()
                .map(endpoint -> "(" + String.join("|", endpoint.methods()) + ") "
                        + (endpoint.followsIndex() ? NAME : "")
                        + endpoint.path()
                                .replaceAll("/$", "")
                                .replace(".", "\\.")
                                .replace("/", "//?")
                        + (endpoint.precedesId() ? NAME : "") + "/{0,2}")
                .collect(Collectors.joining("|")));
    }

    private static String changed(String path, Random random) {
        var text = new StringBuilder(path);
        for (int edits = random.nextInt(4); edits > 0; edits--) {
            int anywhere = 1 + random.nextInt(text.length());
            int slash = text.indexOf("/", anywhere - 1);
            int at = random.nextBoolean() ? anywhere : slash < 0 ? text.length() : slash + 1;
            if (at < text.length() && random.nextInt(4) == 0) {
                text.replace(at, at + 1, random.nextBoolean() ? "" : "%%%02x".formatted((int) text.charAt(at)));
            } else {
                text.insert(at, pick(INSERTS, random));
            }
        }
        return text.toString();
    }

    private static String sample(IngestProtocol.Endpoint endpoint) {
        return (endpoint.followsIndex() ? "/logs-1" : "") + endpoint.path() + (endpoint.precedesId() ? "/p-1" : "");
    }

    private static <T> T pick(List<T> items, Random random) {
        return items.get(random.nextInt(items.size()));
    }

    private static List<String> protocolsOf(HttpHead head) {
        return Stream.of(IngestProtocol.values())
                .filter(protocol -> IngestRequests.matches(head, List.of(protocol), null))
                .map(IngestProtocol::written)
                .toList();
    }

    private static HttpHead head(String line, String fields) {
        var bytes = HttpCharacters.bytes(line + " HTTP/1.1\r\nHost: h\r\n" + fields + "\r\n");
        var head = new HttpHead(true);
        assertThat(HttpHeadParser.parse(Unpooled.wrappedBuffer(bytes), head, 8192))
                .as(line)
                .isEqualTo(bytes.length);
        return head;
    }
}
