package dev.usher.membership.app;

import com.google.protobuf.MessageLite;
import dev.usher.membership.channel.ControlChannelClient;
import dev.usher.membership.channel.ControlChannelClientListener;
import dev.usher.membership.channel.ControlChannelClientSettings;
import dev.usher.membership.channel.ControlChannelClientSettings.GatewayAddress;
import dev.usher.membership.channel.SidecarIdentity;
import dev.usher.membership.config.DirectorVersionSettings;
import dev.usher.membership.config.ProgramLocator;
import dev.usher.membership.config.SidecarSettings;
import dev.usher.membership.mesh.MeshPem;
import dev.usher.membership.protocol.proto.Ack;
import dev.usher.membership.protocol.proto.Directive;
import dev.usher.membership.protocol.proto.Goodbye;
import dev.usher.membership.protocol.proto.Hello;
import dev.usher.membership.protocol.proto.Welcome;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Main class of a managed sidecar process whose gateway is the test: it reads directives from standard
/// input, and writes its reports and answers to standard output.
///
/// Arguments: `FOLDER DIRECTOR`. The certificate and key of an enrolled sidecar are in
/// `FOLDER/DIRECTOR.crt` and `.key`.
final class SidecarOverPipes implements ControlChannelClient.Opener, ControlChannelClient {

    static final String ESTATE = "estate-a";
    static final int REPORT = 1;
    static final int ANSWER = 2;

    private static final String GATEWAY = "gateway-1:8482";
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

    private final OutputStream out;
    private final SidecarIdentity identity;
    private final CompletableFuture<ControlChannelClientListener> listener = new CompletableFuture<>();

    private SidecarOverPipes(OutputStream out, SidecarIdentity identity) {
        this.out = out;
        this.identity = identity;
    }

    public static void main(String[] args) throws IOException {
        var out = System.out;
        System.setOut(System.err);
        var folder = Path.of(args[0]);
        var director = args[1];
        var settings = new SidecarSettings(
                director,
                null,
                null,
                new DirectorVersionSettings("2.5.0", List.of()),
                List.of(new GatewayAddress("gateway-1", 8482, folder.resolve("ca.crt"))),
                null,
                folder,
                Duration.ZERO,
                null);
        var keys = MeshPem.keys(
                Files.readString(folder.resolve(director + ".crt")),
                Files.readString(folder.resolve(director + ".key")),
                null,
                null);
        var sidecar = new SidecarOverPipes(out, new SidecarIdentity(ESTATE, keys.chain(), keys.key()));
        var runtime = new SidecarRuntime(
                settings,
                ProgramLocator.beside(folder.resolve("sidecar.yaml")),
                director,
                sidecar,
                SidecarDataFolder.open(folder, director));
        runtime.start();
        for (var directive = Directive.parseDelimitedFrom(System.in);
                directive != null;
                directive = Directive.parseDelimitedFrom(System.in)) {
            sidecar.listener.join().onDirective(GATEWAY, directive);
        }
        runtime.stop(SHUTDOWN_TIMEOUT);
        System.exit(0);
    }

    @Override
    public ControlChannelClient open(ControlChannelClientSettings settings, ControlChannelClientListener sidecar) {
        sidecar.onEnrolled(identity);
        sidecar.onConnected(GATEWAY, Welcome.newBuilder().setEstate(ESTATE).build());
        listener.complete(sidecar);
        return this;
    }

    @Override
    public void reportStatus(Hello hello) {
        write(REPORT, hello);
    }

    @Override
    public void sendAck(String gateway, Ack ack) {
        write(ANSWER, ack);
    }

    private synchronized void write(int kind, MessageLite message) {
        try {
            out.write(kind);
            message.writeDelimitedTo(out);
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void announceShutdown(boolean drain) {
        listener.join().onGoodbye(GATEWAY, Goodbye.getDefaultInstance());
    }

    @Override
    public SidecarIdentity identity() {
        return identity;
    }

    @Override
    public void close() {}
}
