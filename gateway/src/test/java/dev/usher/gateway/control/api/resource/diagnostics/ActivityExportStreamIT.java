package dev.usher.gateway.control.api.resource.diagnostics;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.gateway.control.api.operation.ApiResponse;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@ExtendWith(VertxExtension.class)
class ActivityExportStreamIT {

    @ParameterizedTest
    @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
    void aStoreThatFailsAfterAnEmptyPageFailsTheDownload(HttpClient.Version version, Vertx vertx) throws Exception {
        var server = vertx.createHttpServer()
                .requestHandler(request -> {
                    var stream = new ActivityExportStream(
                            vertx.getOrCreateContext(),
                            ActivityExportFormat.JSONL,
                            id -> id == 1
                                    ? CompletableFuture.failedFuture(new IOException("unreachable"))
                                    : CompletableFuture.completedFuture(new ActivityExportStream.Chunk("", 1L)));
                    ((ApiResponse.StreamResponse)
                                    stream.open().toCompletableFuture().join())
                            .opener()
                            .accept(request);
                })
                .listen(0, "127.0.0.1")
                .await(1, TimeUnit.MINUTES);
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.actualPort()))
                .version(version)
                .build();
        var client = HttpClient.newHttpClient();

        try {
            assertThatThrownBy(() ->
                            client.sendAsync(request, BodyHandlers.ofString()).get(30, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(IOException.class);
        } finally {
            client.shutdownNow();
        }
    }
}
