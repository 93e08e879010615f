package dev.usher.gateway.app.cli;

import dev.usher.gateway.control.api.SampleDeviceAccounts;
import dev.usher.gateway.control.cluster.ClusterFixtures;
import dev.usher.gateway.upgrade.surface.CommandResults;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Runs every command that has `--output` against a management API with a fake clock, so that each run gives the same
/// fields. The lines name the results in the lists of a release: add lines, and change none. *Confined to one thread.*
public final class CommandTour extends CommandFixture {
    private static final String OBJECTS = """
            create director n-1 --address 10.0.0.1 --port 8081 --service http=80
            create director n-2 --address 10.0.0.2 --service http=80
            create director n-3 --address 10.0.0.3 --service http=80
            create cluster north --directors n-1,n-2,n-3 --allow 10.0.0.0/8 --require-tokens
            create device fw --type firewall --address 10.1.0.7 --cluster north
            create token branch --cluster north --source 10.0.0.0/8 --listener agents
            create token office --cluster north
            token list north
            token new --name branch
            token new --name ci --api ci@example.com
            get directors
            get director n-1
            get clusters
            get cluster north
            get devices
            get device fw
            get tokens --cluster north
            get token branch --cluster north
            get activity
            get gateway
            get gateways
            get listeners
            status
            top
            tap --for 1s
            describe director n-1
            describe cluster north
            describe device fw
            describe token branch --cluster north
            export
            edit device fw
            download-config made
            create director n-4 --address 10.0.0.4 --service http=80
            create director n-5 --address 10.0.0.5 --service http=80
            grow north --directors n-4,n-5
            grow north
            grow north --cancel
            disable cluster north
            enable cluster north
            disable director alone
            enable director alone
            drain director-1 --force
            undrain director-1
            rollout status made
            rollout start made 2.5.0 --dry-run
            rollout start made 2.5.0
            rollout pause made
            rollout skip made d-2
            rollout resume made
            rollout status made
            rollout abort made
            rollout undo made
            rollout history made
            delete token branch --cluster north --yes
            delete device fw --yes
            delete cluster north --yes
            delete director n-1 --yes
            create pool spare --directors 127.0.0.1:81
            pool add spare 127.0.0.1:82
            pool remove spare 127.0.0.1:81
            sources add spare --deny 10.0.0.0/8
            sources set spare 10.0.0.0/8
            sources add spare --deny 10.1.2.3
            sources remove spare --deny 10.1.2.3
            """;

    private static final String MANIFEST = "devices: [{name: router, type: router, cluster: made}]\n";

    private final CommandResults results;

    private CommandTour(Path folder, CommandResults results) {
        super(folder);
        this.results = results;
    }

    public static void addResults(Path folder, CommandResults results) throws Exception {
        var tour = new CommandTour(folder, results);
        var vertx = Vertx.vertx();
        try {
            tour.serve(vertx);
            tour.changeObjects();
            tour.applyManifest();
            tour.makeMistakes();
            tour.changeContexts();
        } finally {
            vertx.close().await();
            tour.stop();
        }
    }

    private void changeObjects() {
        devices = SampleDeviceAccounts.all();
        environment.put("EDITOR", "sed -i.orig s/firewall/switch/");
        OBJECTS.lines().forEach(line -> record(line, line, "").ok());
        var id = new JsonObject(run("create token old --cluster made -o json").ok()).getString("id");
        record("token revoke made ID", "token revoke made " + id, "").ok();
        var importLine = "import tokens --cluster made -f -";
        record(importLine, importLine, "kept " + "5e".repeat(32) + " tenant=acme\n")
                .ok();
        var devicesLine = "import devices -f -";
        record(devicesLine, devicesLine, "name,type\nsw,switch\n").ok();
        run(devicesLine, "name,type\nsw,router\n").ok();
        record("revert ENTRY --yes", "revert " + newestEntry().getLong("id") + " --yes", "")
                .ok();
        var extendLine = "extend token kept --cluster made --expires 1_year";
        record(extendLine, extendLine, "").ok();
        var rotateLine = "rotate token kept --cluster made";
        record(rotateLine, rotateLine, "").ok();
        var stopped = run("rollout run " + ClusterFixtures.CLUSTER + " -o json -- true");
        results.add("rollout run CLUSTER -- true (without a healthy Director)", stopped.code(), stopped.out());
        var endLine = "end-sessions secret@example.com";
        record(endLine, endLine, "").ok();
    }

    private void applyManifest() {
        record("diff -f - (with a difference)", "diff -f -", MANIFEST);
        record("apply -f -", "apply -f -", MANIFEST).ok();
        record("diff -f - (without a difference)", "diff -f -", MANIFEST);
        record("apply -f - (with a mistake)", "apply -f -", "roofs: []");
    }

    private void makeMistakes() throws IOException {
        for (var line : List.of("get director nobody", "get roofs", "wait director d-1 --timeout 1s")) {
            record(line, line, "");
        }
        var file = Files.writeString(folder.resolve("mistake.yaml"), "version: 1\nroofs: []\n");
        results.add("validate FILE (with a mistake)", run("validate " + file).code(), "");
        results.add("validate FILE", run("validate ../config/minimal.yaml").code(), "");
        environment.put("USHER_API_TOKEN", "unknown");
        record("diff -f - (with an unknown token)", "diff -f -", MANIFEST);
    }

    private void changeContexts() {
        environment.remove("USHER_API_TOKEN");
        record("login --token-stdin --context test", "login --token-stdin --context test", "secret\n")
                .ok();
        for (var line : List.of("context list", "context use test", "logout", "context delete test")) {
            record(line, line, "").ok();
        }
    }

    private Result record(String name, String line, String input) {
        var result = run(line + " -o json", input);
        results.add(name, result.code(), result.out());
        return new Result(result.code(), result.out(), line + ": " + result.err());
    }
}
