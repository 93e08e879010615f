package dev.usher.gateway.app.quickstart;

import dev.usher.gateway.app.cli.base.ShellQuoting;
import dev.usher.gateway.core.config.listener.IngestProtocol;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.model.TokenValue;
import io.netty.channel.epoll.Epoll;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Renders the quickstart's configuration files for the gateway and the sidecars, the API requests that create
/// its Directors and cluster, and the texts for the user. *Immutable.*
///
/// @param ipv6Enabled whether the gateway also listens on `::1`
/// @param apiToken the token for the management API
record QuickstartConfigRenderer(
        QuickstartDirectory directory,
        QuickstartPorts ports,
        boolean ipv6Enabled,
        TokenValue apiToken,
        QuickstartUser user) {

    static final String CLUSTER_NAME = "quickstart";

    /// The gateway's configuration file. It declares no cluster, as that is created through the API.
    String gatewayYaml() {
        var permissions =
                Arrays.stream(Permission.values()).map(Permission::name).collect(Collectors.joining(", "));
        return """
                # Written by `usher quickstart`, for one run. The tokens and the password are in quickstart.env.
                version: 1
                gateway:
                  name: quickstart
                  data_dir: %s
                  warm_up: false
                  shutdown: {ready_delay: 0s, drain_timeout: 3s}
                store: {url: %s}
                admin:
                  address: 127.0.0.1:%d
                  api_tokens:
                    - name: quickstart
                      email: quickstart@localhost
                      digest: "%s"
                      permissions: [%s]
                  users:
                    - email: %s
                      password_hash: "%s"
                      permissions: [%s]
                control:
                  address: 127.0.0.1:%d
                  tls: {cert_file: %s, key_file: %s}
                metrics: {address: "127.0.0.1:%d"}
                log:
                  access: {format: json, file: %s}
                # A sender's token or Device chooses its cluster. The cluster quickstart gets all other senders.
                listeners:
                %s""".formatted(
                        quoted(directory.stateDirectory()),
                        quoted("sqlite:" + directory.databaseFile()),
                        ports.admin(),
                        apiToken.digest(),
                        permissions,
                        QuickstartUser.EMAIL,
                        user.hash().reveal(),
                        permissions,
                        ports.control(),
                        quoted(directory.certificateFile()),
                        quoted(directory.keyFile()),
                        ports.metrics(),
                        quoted(directory.accessLogFile()),
                        listeners());
    }

    /// Configuration file of a managed sidecar, which gets all other settings from the gateway.
    String sidecarYaml(int number, String enrolmentKey) {
        var installation = directory.installationDirectory("director-" + number);
        return """
                # Written by `usher quickstart`, for one run.
                version: 1
                director: director-%d
                data_dir: %s
                gateways: [{address: "127.0.0.1:%d", ca_file: %s}]
                enrolment_key: %s
                version_of_director: {command: [cat, %s]}
                update: {driver: command, command: [%s, "{version}"], timeout: 30s}
                """.formatted(
                        number,
                        quoted(directory.sidecarStateDirectory()),
                        ports.control(),
                        quoted(directory.authorityCertificateFile()),
                        enrolmentKey,
                        quoted(installation.resolve("version")),
                        quoted(installation.resolve("update")));
    }

    /// Returns the body of the API request that creates Director `number`. It includes the service
    /// `syslog_udp`, which no listener here uses, but scripts may.
    JsonObject directorJson(int number) {
        int syslog = ports.directorSyslog(number);
        return new JsonObject()
                .put("name", "director-" + number)
                .put("type", "managed")
                .put("address", "127.0.0.1")
                .put("port", ports.coordination(number))
                .put("services", JsonObject.of("http", ports.director(number), "syslog", syslog, "syslog_udp", syslog));
    }

    /// API request body that creates the cluster.
    JsonObject clusterJson() {
        var directors = IntStream.rangeClosed(1, QuickstartPorts.DIRECTOR_COUNT)
                .mapToObj(number -> new JsonObject().put("name", "director-" + number))
                .toList();
        var update = new JsonObject()
                .put("mode", "auto")
                .put("method", "immediate")
                .put("version", SampleDirectorReleases.INITIAL)
                .put("drain_timeout", "10s")
                .put("health_timeout", "20s")
                .put("soak", "3s");
        var restriction = JsonObject.of("enabled", true, "sources", JsonArray.of("127.0.0.1", "::1"));
        return new JsonObject()
                .put("name", CLUSTER_NAME)
                .put("type", "managed")
                .put("tls", new JsonObject().put("enabled", true))
                .put("directors", new JsonArray(directors))
                .put("update", update)
                .put("access", JsonObject.of("restriction", restriction, "tokens", JsonObject.of("enabled", true)));
    }

    /// Returns the text that is printed once the quickstart is ready. Its commands work as printed.
    String welcomeMessage(String token, double seconds) {
        return String.format(
                Locale.ROOT,
                """

                Usher is ready after %1$.1f s, in front of three sample collectors (Directors).

                  Console           http://127.0.0.1:%2$d/login?email=%3$s
                  Console password  %4$s
                  Send requests to  https://127.0.0.1:%5$d (without TLS: http://127.0.0.1:%6$d)

                In a second terminal, send a request and a syslog message, and see the status:

                  curl --cacert %7$s -H 'Authorization: Bearer %8$s' -d '{"event":1}' https://127.0.0.1:%5$d/v1/logs
                  %9$s
                  source %10$s && %11$s status

                More examples (gRPC, WebSocket, a failing Director, rolling updates) are in
                %12$s

                To stop everything, press Ctrl-C here.""",
                seconds,
                ports.admin(),
                QuickstartUser.EMAIL,
                user.password(),
                ports.https(),
                ports.http(),
                ShellQuoting.quote(directory.authorityCertificateFile().toString()),
                token,
                syslogCommand("tcp"),
                ShellQuoting.quote(directory.environmentFile().toString()),
                launcher(),
                directory.examplesFile());
    }

    /// Renders `examples.txt`, whose commands work as written.
    String examples(String token) {
        return String.format(
                Locale.ROOT,
                """
                Management API  http://127.0.0.1:%1$d  (API token: %2$s)
                Metrics         http://127.0.0.1:%3$d/metrics

                Send a request by HTTP/2:

                  curl -i --http2 --cacert %4$s -H 'Authorization: Bearer %5$s' -d hello https://127.0.0.1:%6$d/v1/logs

                By gRPC, a log record of OpenTelemetry. "grpc-status: 0" means success:

                  printf '\\0\\0\\0\\0\\6\\n\\4\\22\\2\\22\\0' | curl -sSo /dev/null -D - --cacert %4$s -H 'Authorization: Bearer %5$s' -H 'Content-Type: application/grpc' --data-binary @- https://127.0.0.1:%6$d/opentelemetry.proto.collector.logs.v1.LogsService/Export

                By WebSocket. The last line is a message from the Director:

                  curl -isS --http1.1 --cacert %4$s -H 'Authorization: Bearer %5$s' -H 'Connection: Upgrade' -H 'Upgrade: websocket' -H 'Sec-WebSocket-Version: 13' -H 'Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==' https://127.0.0.1:%6$d/hello | LC_ALL=C tr -cd ' -~\\n'

                Send a syslog message by UDP. See who has sent messages, and where they arrived:

                  %7$s
                  source %8$s && %9$s get devices
                  grep -h received: %10$s/director-?.log

                See what happens when a Director fails. Open a second terminal and keep sending requests:

                  source %8$s
                  while sleep 0.3; do curl -s --cacert "$USHER_CA" -H "Authorization: Bearer $USHER_TOKEN" -d hello $USHER_AGENT_URL/v1/logs; done

                Open a third terminal, and kill the first Director. The other two answer all requests:

                  source %8$s
                  kill -9 $USHER_DIRECTOR_1_PID

                Start it again, and it answers again:

                  eval "$USHER_DIRECTOR_1_RESTART"

                Update the Directors from version 1.0.0, one at a time, while all requests are answered:

                  %9$s rollout start quickstart 1.1.0 --watch

                Version 1.2.0 never becomes healthy. After 20 s its first Director is rolled back:

                  %9$s rollout start quickstart 1.2.0 --watch

                A Director that was restarted or updated has a new PID: run the source command again to get it.
                """,
                ports.admin(),
                apiToken.reveal(),
                ports.metrics(),
                ShellQuoting.quote(directory.authorityCertificateFile().toString()),
                token,
                ports.https(),
                syslogCommand("udp"),
                ShellQuoting.quote(directory.environmentFile().toString()),
                launcher(),
                ShellQuoting.quote(directory.root().toString()));
    }

    private static String launcher() {
        return ShellQuoting.quote(System.getProperty("usher.launcher", "usher"));
    }

    /// Returns a shell command that sends one syslog message to the gateway by `tcp` or `udp`. It uses `logger`
    /// on Linux, and bash elsewhere, as only the `logger` of Linux has the needed options.
    private String syslogCommand(String protocol) {
        var text = "Hello by " + protocol.toUpperCase(Locale.ROOT);
        return Epoll.isAvailable()
                ? "logger --" + protocol + " --server 127.0.0.1 --port " + ports.syslog() + " '" + text + "'"
                : "bash -c 'echo \"<13>" + text + "\" >/dev/" + protocol + "/127.0.0.1/" + ports.syslog() + "'";
    }

    /// Renders `quickstart.env`: addresses, tokens and PIDs as shell variables. Scripts use their names.
    String environmentFile(String token, Map<QuickstartProcessDefinition, Process> processes) {
        var text = new StringBuilder("""
                # Addresses, tokens and process IDs of a running Usher quickstart. Load them with: source quickstart.env
                USHER_AGENT_URL=https://127.0.0.1:%d
                USHER_TOKEN=%s
                USHER_CA=%s
                USHER_ADMIN_URL=http://127.0.0.1:%d
                USHER_API_TOKEN=%s
                USHER_ACCESS_LOG=%s
                USHER_CONSOLE_EMAIL=%s
                USHER_CONSOLE_PASSWORD=%s
                """.formatted(
                        ports.https(),
                        token,
                        ShellQuoting.quote(directory.authorityCertificateFile().toString()),
                        ports.admin(),
                        apiToken.reveal(),
                        ShellQuoting.quote(directory.accessLogFile().toString()),
                        QuickstartUser.EMAIL,
                        user.password()));
        processes.forEach((definition, process) -> text.append(definition.variables(process.pid(), directory)));
        var names = text.toString()
                .lines()
                .filter(line -> line.startsWith("USHER_"))
                .map(line -> line.substring(0, line.indexOf('=')))
                .collect(Collectors.joining(" "));
        return text + "export " + names + "\n";
    }

    private String listeners() {
        return listener("https", "127.0.0.1", ports.https(), true)
                + listener("http", "127.0.0.1", ports.http(), false)
                + (ipv6Enabled
                        ? listener("https-v6", "[::1]", ports.https(), true)
                                + listener("http-v6", "[::1]", ports.http(), false)
                        : "")
                + syslogListeners();
    }

    private String syslogListeners() {
        return """
                  # Syslog has no place for a token. The cluster's allow-list applies.
                  - name: syslog-tcp
                    protocol: tcp
                    address: "127.0.0.1:%1$d"
                    framing: auto
                    token: not_required
                    spool: {size: 1GiB}
                    routes:
                      - target: {cluster_of: device, service: syslog}
                      - target: {cluster: quickstart, service: syslog}
                  - name: syslog-udp
                    protocol: udp
                    director_protocol: tcp
                    address: "127.0.0.1:%1$d"
                    token: not_required
                    spool: {size: 1GiB}
                    routes:
                      - target: {cluster_of: device, service: syslog}
                      - target: {cluster: quickstart, service: syslog}
                """.formatted(ports.syslog());
    }

    private String listener(String name, String host, int port, boolean tls) {
        var tlsSection = "    tls: {certificates: [{cert_file: " + quoted(directory.certificateFile()) + ", key_file: "
                + quoted(directory.keyFile()) + "}]}\n";
        var protocols =
                IngestProtocol.SEND_ONLY.stream().map(IngestProtocol::written).collect(Collectors.joining(", "));
        return """
                  - name: %s
                    protocol: http
                    address: "%s:%d"
                %s    routes:
                      - {match: {ingest: [%5$s]}, target: {cluster_of: token, service: http}}
                      - {match: {ingest: [%5$s]}, target: {cluster: quickstart, service: http}}
                      # The sample Directors take WebSockets here.
                      - {match: {path_prefix: /hello}, target: {cluster_of: token, service: http}}
                      - {match: {path_prefix: /hello}, target: {cluster: quickstart, service: http}}
                """.formatted(name, host, port, tls ? tlsSection : "", protocols);
    }

    private static String quoted(Object value) {
        return '"' + value.toString().replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
