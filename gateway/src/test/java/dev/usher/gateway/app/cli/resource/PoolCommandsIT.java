package dev.usher.gateway.app.cli.resource;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.app.cli.CommandFixture;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PoolCommandsIT extends CommandFixture {
    PoolCommandsIT(@TempDir Path folder) {
        super(folder);
    }

    @Test
    void directorsJoinAndLeave() {
        run("create director spare --address 127.0.0.3 --port 8081 --service http=80")
                .ok();
        run("create pool main --directors 127.0.0.1:80 --health-service http").ok();

        run("pool add main 127.0.0.1:80,127.0.0.2:80 spare").ok();
        assertThat(run("describe pool main").ok())
                .contains("main-127.0.0.2-80", "spare", "UpdatedCluster")
                .doesNotContain("QUORUM", "not_connected", "8081");
        assertThat(run("delete director spare --yes").failed(1)).contains("remove it from the pool");
        assertThat(run("pool add main d-1").failed(1)).contains("is in cluster made");
        assertThat(run("pool add main nobody").failed(1)).contains("the name of a Director");
        assertThat(run("pool add made 127.0.0.1:80").failed(1)).contains("expected: a pool");
        assertThat(run("rollout start main 2.5.0").failed(1)).contains("update a pool with usher rollout run");

        run("disable pool main").ok();
        run("pool add main 127.0.0.4:80").ok();
        assertThat(director("main-127.0.0.4-80").getBoolean("enabled")).isFalse();
        run("pool remove main spare 127.0.0.1:80 main-127.0.0.2-80").ok();
        run("enable pool main").ok();
        assertThat(director("main-127.0.0.4-80").getMap())
                .containsEntry("enabled", true)
                .containsEntry("type", "pool");
        assertThat(director("spare").getMap()).containsEntry("enabled", true).containsEntry("cluster", null);
        assertThat(run("pool remove main 127.0.0.4:80").failed(1)).contains("0 (expected: 1..64)");

        run("delete pool main --yes").ok();
        assertThat(run("get directors").ok()).contains("spare").doesNotContain("main-");
    }

    @Test
    void anExportRestoresThePool() {
        run("apply -f -", "clusters: [{name: main, directors: [127.0.0.1:80]}]").ok();
        var manifest = """
                directors: [{name: spare, type: managed, address: 127.0.0.3, port: 8081, services: {default: 80}}]
                clusters: [{name: main, directors: [127.0.0.1:80, {name: spare, weight: 7}]}]
                """;
        run("apply -f -", manifest).ok();
        assertThat(run("diff -f -", manifest).ok()).isEmpty();
        run("disable director main-127.0.0.1-80").ok();
        environment.put("EDITOR", "sed -i.orig s/500ms/2s/");
        run("edit pool main").ok();
        var exported = run("export").ok();
        run("delete pool main --yes").ok();
        run("delete director spare --yes").ok();

        run("apply -f -", exported).ok();

        assertThat(run("export").ok()).isEqualTo(exported).contains("weight: 7", "2s");
        assertThat(director("main-127.0.0.1-80").getBoolean("enabled")).isFalse();
    }

    @Test
    void theFlagsOfAGatewayStandForAFile() throws IOException {
        var flags = "gateway --print --listen :0 --to a:1,[::1]:2 ";
        for (var protocol : List.of(
                "http --to-tls", "grpc", "tcp", "syslog", "udp", "flow --source-address none --health-port 22")) {
            var yaml = run(flags + "--allow 10.0.0.0/8 --protocol " + protocol).ok();

            assertThat(yaml).contains("check: tcp", "10.0.0.0/8");
            run("validate " + Files.writeString(folder.resolve("printed.yaml"), yaml))
                    .ok();
        }
        assertThat(run(flags + "--to c").failed(2)).contains("--to: c (expected: host:port");
        assertThat(run(flags + "--allow all").failed(2)).contains("--allow: ");
        assertThat(run(flags + "--tls-key none").failed(2)).contains("--tls-certificate: missing", "--tls-key: ");
        assertThat(run(flags + "--protocol udp --to-tls").failed(2)).contains("no TLS with datagrams");
        assertThat(run(flags + "usher.yaml").failed(2)).contains("with FILE");
        assertThat(run("gateway").failed(2)).contains("missing: FILE");
    }

    /// The gateway reads the equivalent file from a temporary folder, where a relative path would lead nowhere.
    @Test
    void theFileOfASecretHeaderIsRelativeToTheWorkingDirectory(@TempDir Path secrets) throws IOException {
        var flags = "gateway --print --listen :0 --to a:1 --to-header X-Key=";
        var here = Path.of("").toAbsolutePath();
        var file = Files.writeString(secrets.resolve("key"), "k");
        var relative = here.relativize(file);

        assertThat(run(flags + "a${file:" + relative + "}").ok()).contains("a${file:" + here + "/" + relative + "}");
        assertThat(run(flags + "${file:" + file + "}").ok()).contains("${file:" + file + "}");
        assertThat(run(flags + "$${file:text}").ok()).contains("$${file:text}");
    }

    @Test
    void aHealthPortIsStoredAndNeedsNoFurtherService() {
        assertThat(run("create pool checked --directors 127.0.0.1:81 --health-port 0")
                        .err())
                .contains("--health-port: 0");

        run("create pool checked --directors 127.0.0.1:81 --health-port 9000").ok();

        assertThat(run("export").ok()).contains("port: 9000");
    }

    @Test
    void aFlagSendsDatagramsOnByTcp() {
        var flags = "gateway --print --listen :0 --to a:1 --director-protocol tcp --protocol ";

        assertThat(run(flags + "udp --to-tls").ok()).contains("director_protocol: tcp", "tls:");
        assertThat(run(flags + "udp --tls-key none").failed(2)).contains("no TLS with datagrams");
        assertThat(run(flags + "flow").failed(2))
                .contains("--protocol: flow (expected: syslog or udp with --director-protocol)");
    }

    @Test
    void flagsGiveASpoolDiscoveryATimeoutAndNoCheck() {
        var flags = "gateway --print --listen :0 ";

        assertThat(run(flags + "--discover a.test:1 --response-timeout 5m").ok())
                .contains("dns: a.test", "response: \"5m\"");
        assertThat(run(flags + "--discover _a._tcp.test --health-port 22").ok()).contains("srv: ", "port: 22");
        assertThat(run(flags + "--to a:1 --protocol flow").failed(2)).contains("--source-address: missing");
        assertThat(run(flags + "--to a:1 --protocol flow --source-address none --health-check none --spool " + folder)
                        .ok())
                .contains("check: none", "spool:", folder.toString());
        Map.of(
                        "--discover a.test",
                        "--discover: a.test (expected: NAME:PORT",
                        "--discover 127.0.0.1:1",
                        "--discover: ",
                        "--discover a:1 --to a:1",
                        "only one of them",
                        "--discover a:1 --health-port 0",
                        "--health-port: 0",
                        "--to a:1 --spool x",
                        "syslog, udp or flow with --spool",
                        "--to a:1 --response-timeout 2d",
                        "--response-timeout: \"2d\"",
                        "--to a:1 --response-timeout 1s --protocol udp",
                        "http or grpc with",
                        "--to a:1 --health-check none --health-port 22",
                        "--health-check: none")
                .forEach((more, message) ->
                        assertThat(run(flags + more).failed(2)).contains(message));
    }

    @Test
    void theWordPoolMeansNoOtherCluster() {
        run("create pool main --directors 127.0.0.1:80").ok();

        for (var command : List.of("get pools", "get Pools --search ma", "export pools", "describe pool main")) {
            assertThat(run(command).ok()).contains("main").doesNotContain("made");
        }
        for (var verb : List.of("get", "describe", "edit", "export", "disable", "delete --yes")) {
            assertThat(run(verb + " pool made").failed(1)).contains("(expected: a pool)");
        }
        assertThat(run("get pools --type managed").failed(2)).contains("--type");
    }

    @Test
    void theExportOfADisabledPoolKeepsItsDisabledMembers() {
        run("create pool main --directors 127.0.0.1:80,127.0.0.2:80").ok();
        run("disable director main-127.0.0.1-80").ok();
        run("disable pool main").ok();
        var exported = run("export").ok();
        run("delete pool main --yes").ok();

        run("apply -f -", exported).ok();

        assertThat(run("diff -f -", exported).ok()).isEmpty();
        run("enable pool main").ok();
        assertThat(director("main-127.0.0.1-80").getBoolean("enabled")).isFalse();
        assertThat(director("main-127.0.0.2-80").getBoolean("enabled")).isTrue();
    }

    @Test
    void flagsCreateAPoolThatDiscovers() {
        run("create pool main --dns localhost --service otlp=4318").ok();

        var exported = run("export pool main").ok();
        assertThat(exported).contains("dns: localhost", "otlp: 4318");
        assertThat(run("diff -f -", exported).ok()).isEmpty();
        assertThat(run("create pool other").failed(2)).contains("--directors, --dns or --srv");
        assertThat(run("create pool other --directors a:1 --service b=2").failed(2))
                .contains("--service");
    }

    @Test
    void theFlagsOfAGatewayTakeOrdinarySpellings() {
        var flags = "gateway --print --listen 4318 --to ";
        var clean = run("gateway --print --listen :4318 --to a:1,b:80").ok();

        for (var directors : List.of("a:1, b:80", "a:1,b:80,", "http://a:1/,HTTP://b")) {
            assertThat(run(flags + directors).ok()).isEqualTo(clean);
        }
        assertThat(run(flags + "https://a").ok())
                .isEqualTo(run(flags + "a:443 --to-tls").ok());
        assertThat(run(flags + "a.test.:1").ok()).contains("a.test.:1");
        assertThat(run(flags + "https://a,http://b").failed(2)).contains("TLS to all Directors or to none");
        assertThat(run(flags + "http://a:1/v1?key=secret").failed(2))
                .contains("only host, port and path")
                .doesNotContain("secret");
        assertThat(run(flags + "http://me:secret@a:1").failed(2)).doesNotContain("secret");
        assertThat(run(flags + "http://a:1/otlp/,b:2/otlp").ok()).contains("path_prefix: \"/otlp\"", "host: director");
        assertThat(run(flags + "http://a:1/otlp,http://b:2").failed(2))
                .contains("--to: URLs with the paths /otlp and /");
        assertThat(run(flags + "http://a:1/otlp --protocol syslog").failed(2)).contains("with a path in --to");
        assertThat(run(flags + "http://a:1/insert/{tenant}").failed(2)).contains("need a file");
        assertThat(run(flags + "a:1 --to-host x.test --to-server-name y.test --to-header X-Org=a:b")
                        .ok())
                .contains("host: x.test", "server_name: y.test", "enabled: true", "X-Org: ", "a:b");
        assertThat(run(flags + "a:1 --ingest otlp_http,otlp_grpc").ok()).contains("ingest:", "otlp_grpc");
        assertThat(run(flags + "a:1 --ingest otel").failed(2)).contains("--ingest: otel", "otlp_http");
        for (var key : List.of(
                "source", "token", "header:x-tenant", "trace_id", "resource", "resource:service.name,k8s.pod.UID")) {
            assertThat(run(flags + "a:1 --hash-on " + key).ok()).contains("consistent_hash", key);
        }
        assertThat(run(flags + "a:1 --hash-on span").failed(2)).contains("--hash-on: span", "trace_id");
        assertThat(run(flags + "a:1 --hash-on trace_id --protocol tcp").failed(2))
                .contains("expected: http or grpc");
        assertThat(run(flags + "a:1 --to-host x/y").failed(2)).contains("--to-host: ", "x/y");
        assertThat(run(flags + "a:1 --to-header Host:x").failed(2)).contains("--to-header: cannot be set");
        assertThat(run(flags + "a:1 --to-header secret").failed(2)).doesNotContain("secret");
    }

    private JsonObject director(String name) {
        return new JsonObject(run("get director " + name + " -o json").ok());
    }
}
