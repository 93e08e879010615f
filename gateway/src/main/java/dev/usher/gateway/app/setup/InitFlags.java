package dev.usher.gateway.app.setup;

import dev.usher.gateway.app.cli.base.TypedArguments;
import dev.usher.gateway.app.cli.token.AccessTokenCommands;
import dev.usher.gateway.app.command.CertificateCommand;
import dev.usher.gateway.control.token.AccessTokenRequestBody.Validity;
import dev.usher.gateway.core.config.listener.DirectorProtocol;
import dev.usher.gateway.core.config.listener.ListenerKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The flags of `usher init`: those of the one-line start, and those for certificates, the token and the store.
final class InitFlags {
    private static final String SYSLOG_ADDRESS = ":5514";

    @Mixin
    GatewayFlags gateway = new GatewayFlags();

    @Option(
            names = "--host",
            preprocessor = TypedArguments.CommaList.class,
            split = ",",
            paramLabel = "HOST",
            converter = CertificateCommand.HostConverter.class,
            description = "Each host name and IP address by which senders and browsers reach the gateway. Without"
                    + " --tls-certificate, a new private CA signs a certificate for them.")
    List<String> hosts = new ArrayList<>();

    @Option(
            names = "--syslog",
            paramLabel = "ADDRESS",
            description = "Beside HTTP, takes unencrypted syslog by TCP and UDP at this address, and sends it to the"
                    + " Directors as OTLP logs.")
    @Nullable
    String syslogAddress;

    @Option(
            names = "--expires",
            paramLabel = "TIME",
            converter = AccessTokenCommands.ValidityConverter.class,
            description = "How long the token is valid: 1_month, 3_months (default), 1_year or unlimited.")
    private @Nullable Validity expires;

    @Option(
            names = "--store",
            paramLabel = "URL",
            description = "Writes the file for several gateways that share this database, as in"
                    + " postgresql://USER:PASSWORD@HOST/DATABASE. Other users can read a command line, so give a"
                    + " password as $${env:NAME} or $${file:PATH}.")
    @Nullable
    String store;

    @Option(names = "--dir", paramLabel = "FOLDER", description = "Where to write the files. Default: here.")
    Path folder = Path.of("");

    /// The address of the UDP listener that `--protocol syslog` adds.
    String syslogUdpAddress = SYSLOG_ADDRESS;

    /// Fills in the defaults that depend on other flags, and refuses flags that are missing or contradict each other.
    ///
    /// @throws IllegalArgumentException with the flag that is wrong
    void complete() {
        require(gateway.pool.hasDirectors(), "missing: --to (expected: the collectors as HOST:PORT, or --discover)");
        if (gateway.listen != null) {
            syslogUdpAddress = GatewayFlags.withHost(gateway.listen);
        } else {
            gateway.listen = defaultAddress();
        }
        if (usesToken()) {
            gateway.defaultToSendOnly();
        }
        chooseOtlpDefaults();
        gateway.checkCombination(gateway.clientAuthority != null || (store == null && gateway.listensWithTls()));
        checkProtection();
        checkFlagsOfProtocol();
    }

    /// Whether senders speak HTTP or gRPC, and so can present a token.
    boolean usesToken() {
        return gateway.protocol == ListenerKind.HTTP || gateway.protocol == ListenerKind.GRPC;
    }

    Validity tokenValidity() {
        return Objects.requireNonNullElse(expires, Validity.THREE_MONTHS);
    }

    boolean hasOwnCertificate() {
        return gateway.certificate != null || gateway.key != null;
    }

    boolean listenerHasTls() {
        return !gateway.isUdp() && (hasOwnCertificate() || !hosts.isEmpty());
    }

    /// Whether the admin address is meant for other machines, and so needs TLS.
    boolean adminHasTls() {
        var address = gateway.adminAddress();
        return store != null || (address != null && !address.matches("(?i)\\s*(localhost|127\\.[\\d.]+|\\[::1]):.*"));
    }

    boolean needsNewCertificate() {
        return !hasOwnCertificate() && (listenerHasTls() || adminHasTls());
    }

    /// Returns the text by which the configuration file names `path`. It is relative for a file inside the
    /// output folder, so that the folder can be moved and copied, and otherwise absolute.
    String pathInFile(Path path) {
        var base = folder.toAbsolutePath().normalize();
        var target = path.toAbsolutePath().normalize();
        var text = (target.startsWith(base) ? base.relativize(target) : target).toString();
        // The file's reader would expand a leading ~ and each ${, and would drop leading spaces.
        return text.isEmpty() ? "." : (text.matches("(?s)[~\\s].*") ? "./" + text : text).replace("${", "$${");
    }

    private String defaultAddress() {
        return switch (gateway.protocol) {
            case HTTP, GRPC -> ":8443";
            case SYSLOG -> listenerHasTls() ? ":6514" : SYSLOG_ADDRESS;
            case UDP -> SYSLOG_ADDRESS;
            case FLOW -> ":2055";
            case TCP ->
                throw new IllegalArgumentException(
                        "missing: --listen (expected: an address with --protocol tcp, which has no usual port)");
        };
    }

    /// Fills in defaults if the Directors listen at OTLP's HTTP port: they get syslog as OTLP logs, and gRPC
    /// calls at OTLP's gRPC port.
    private void chooseOtlpDefaults() {
        if (gateway.pool.hasOtlpHttpPort() && gateway.mayBeSyslog() && gateway.directorProtocol == null) {
            gateway.directorProtocol = DirectorProtocol.OTLP_HTTP;
        }
        gateway.chooseGrpcPort();
    }

    private void checkProtection() {
        boolean needsCertificate = usesToken() || adminHasTls() || gateway.clientAuthority != null;
        require(
                !needsCertificate || hasOwnCertificate() || !hosts.isEmpty(),
                "missing: --host (expected: the names by which the gateway is reached, for its certificate; or your"
                        + " own certificate as --tls-certificate and --tls-key)");
        require(
                (gateway.certificate == null) == (gateway.key == null),
                "missing: " + (gateway.key == null ? "--tls-key" : "--tls-certificate")
                        + " (expected: both --tls-certificate and --tls-key)");
        require(
                gateway.pool.sources == null || !gateway.pool.sources.isEmpty(),
                "--allow: no address (expected: at least one address, range or CIDR)");
        boolean hasAnonymousSenders = syslogAddress != null || (!usesToken() && gateway.clientAuthority == null);
        require(
                !hasAnonymousSenders || gateway.pool.sources != null,
                "missing: --allow (expected: the addresses of the Devices, which cannot send a token; 0.0.0.0/0,::/0"
                        + " admits everybody)");
    }

    private void checkFlagsOfProtocol() {
        var wrongProtocol = "--protocol: " + gateway.service() + " (expected: ";
        require(expires == null || usesToken(), wrongProtocol + "http or grpc with --expires)");
        require(syslogAddress == null || gateway.protocol == ListenerKind.HTTP, wrongProtocol + "http with --syslog)");
        boolean hasSpool = syslogAddress != null || gateway.isUdp() || gateway.mayBeSyslog();
        require(hasSpool || !gateway.spool.hasPlace(), wrongProtocol + "syslog, udp or flow with --spool)");
        require(hasSpool || !gateway.spool.hasSize(), wrongProtocol + "syslog, udp or flow with --spool-size)");
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
