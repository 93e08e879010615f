package dev.usher.gateway.control.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.model.DirectorName;
import dev.usher.membership.protocol.proto.Hello;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.server.GrpcServerRequest;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A write can end a stream while the gateway accepts it. No peer can time that, so the stream here has no connection.
class EndedControlStreamIT {

    @Test
    @SuppressWarnings("unchecked") // A proxy has no type arguments.
    void aStatusAfterTheEndDoesNotShowTheSidecarAsConnected(@TempDir Path folder) {
        try (var control = TestControlChannel.open(folder, "edge-1")) {
            var handler = control.server().streamHandler();
            var director = new DirectorName("director-1");
            var stream = new SidecarControlStream(inert(GrpcServerRequest.class), handler, 1);
            stream.onAuthorised(
                    director,
                    Hello.getDefaultInstance(),
                    new SidecarDrainReconciler(
                            director, control.drainTargets, Runnable::run, _ -> new CompletableFuture<>()));
            stream.closeConnection();

            handler.onStatus(stream);

            assertThat(control.view("director-1").connected()).isFalse();
        }
    }

    /// An object whose methods do nothing, and which has no peer certificate.
    private static <T> T inert(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (_, method, _) -> switch (method.getName()) {
                    case "remoteAddress", "localAddress" -> SocketAddress.inetSocketAddress(0, "127.0.0.1");
                    case "peerCertificates", "getPeerCertificates" -> throw new SSLPeerUnverifiedException("none");
                    default -> inert(method.getReturnType());
                }));
    }
}
