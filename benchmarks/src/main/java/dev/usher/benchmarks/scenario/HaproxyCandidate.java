package dev.usher.benchmarks.scenario;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/// Starts HAProxy with the same checks and the same changes to the head as Usher, with one thread and no
/// logging.
///
/// Like Usher, it takes a Director out only after ten failed checks: on a busy machine single checks time out.
final class HaproxyCandidate {

    private HaproxyCandidate() {}

    static Candidate start(SharedInputs inputs) throws IOException {
        var ports = HeldPorts.reserve(2);
        var folder = inputs.folder();
        var configuration = new StringBuilder(configuration(inputs, ports));
        for (var port : inputs.directorPorts()) {
            configuration.append("  server director-%d 127.0.0.1:%d\n".formatted(port, port));
        }
        Files.writeString(folder.resolve("haproxy.cfg"), configuration);
        Files.write(folder.resolve("sources.acl"), SharedInputs.ALLOWED_SOURCES);
        Files.write(
                folder.resolve("tokens.acl"),
                inputs.tokens().stream().map("Bearer "::concat).toList());
        // -db: one process in the foreground, so that its pid is the one to measure.
        var child = ChildProcess.start(
                folder, Candidate.HAPROXY, CoreAssignment.PROXY, List.of("haproxy", "-db", "-f", "haproxy.cfg"));
        return new Candidate(Candidate.HAPROXY, child, ports.getFirst(), ports.getLast());
    }

    private static String configuration(SharedInputs inputs, List<Integer> ports) {
        var http2 = inputs.protocol() == HttpProtocol.HTTP2;
        return """
                global
                  maxconn %d
                  nbthread 1
                  ssl-default-bind-options ssl-min-ver TLSv1.3 prefer-client-ciphers
                  ssl-default-bind-curves X25519
                  tune.ssl.cachesize 0
                defaults
                  mode http
                  option http-keep-alive
                  timeout client 5m
                  timeout http-keep-alive 5m
                  timeout http-request 10s
                  timeout connect 2s
                  timeout server 60s
                frontend agents
                  bind 127.0.0.1:%d%s
                  bind 127.0.0.1:%d ssl crt %s alpn %s
                  tcp-request connection reject unless { src -f sources.acl }
                  http-request deny deny_status 401 unless { req.hdr(authorization) -m str -f tokens.acl }
                  http-request del-header authorization
                  option forwardfor
                  http-request set-header X-Forwarded-Proto https if { ssl_fc }
                  http-request set-header X-Forwarded-Proto http unless { ssl_fc }
                  http-request set-header X-Forwarded-Host %%[req.hdr(host)]
                  http-request set-header X-Request-Id %%[uuid()] unless { req.hdr(x-request-id) -m found }
                  default_backend directors
                backend directors
                  balance leastconn
                  http-reuse always
                  option httpchk GET /health
                  default-server check inter 500ms fall 10 rise 1%s
                """.formatted(
                        ConnectionLimit.proxied(),
                        ports.getFirst(),
                        http2 ? " proto h2" : "",
                        ports.getLast(),
                        inputs.folder().resolve(Certificate.COMBINED_FILE),
                        http2 ? "h2" : "h2,http/1.1",
                        http2 ? " proto h2" : "");
    }
}
