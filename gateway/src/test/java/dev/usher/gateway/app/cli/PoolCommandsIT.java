package dev.usher.gateway.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
        assertThat(run("rollout start main 2.5.0").failed(1)).contains("rolling updates need sidecars");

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
        for (var protocol : List.of("http --to-tls", "grpc", "tcp", "syslog", "udp", "flow --health-port 22")) {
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

    private JsonObject director(String name) {
        return new JsonObject(run("get director " + name + " -o json").ok());
    }
}
