package dev.usher.foundation.address;

import static dev.usher.foundation.address.TestHostName.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.address.MemberLookup.Member;
import dev.usher.foundation.address.MemberLookup.Members;
import dev.usher.foundation.time.FreePorts;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Looks names up at a real dnsmasq. It knows the domain `test`, and refuses unknown names elsewhere.
@Tag("full")
class NameServerIT {
    private static final String SERVER = "nameserver 127.0.0.1\n";

    private final int port = FreePorts.reserveConsecutive(1);
    private final Path folder;
    private final MachineAddressSource source;
    private final Process dnsmasq;

    NameServerIT(@TempDir Path folder) throws IOException {
        this.folder = folder;
        source = new MachineAddressSource(folder.resolve("hosts"), write("resolv.conf", SERVER), port, name -> {
            if (!name.equals("mdns.test")) {
                throw new UnknownHostException(name);
            }
            return new InetAddress[] {InetAddress.ofLiteral("127.0.5.5")};
        });
        var many = IntStream.rangeClosed(1, 100)
                .mapToObj(n -> "host-record=many.test,127.0.3." + n + "\n")
                .collect(Collectors.joining());
        var configuration = write("dnsmasq.conf", """
                listen-address=127.0.0.1
                bind-interfaces
                no-resolv
                no-hosts
                local=/test/
                host-record=d.test,127.0.1.1,::1,7
                host-record=six.test,::1
                host-record=d.test.svc.test,127.0.1.2
                host-record=four.example,127.0.1.4
                cname=alias.test,d.test,3
                srv-host=_s._tcp.svc.test,d.test,81,2,5
                srv-host=_s._tcp.svc.test,six.test,82,1,6
                srv-host=_s._tcp.svc.test,gone.test,83,3,7
                """ + many);
        dnsmasq = new ProcessBuilder(
                        "/usr/sbin/dnsmasq", "--no-daemon", "--port=" + port, "--conf-file=" + configuration)
                .redirectErrorStream(true)
                .start();
        assertThat(dnsmasq.inputReader().readLine()).contains("started");
    }

    @AfterEach
    void stop() throws InterruptedException {
        dnsmasq.destroyForcibly().waitFor();
    }

    @Test
    void findsBothFamiliesWithTheLeastTtlOfTheAliases() throws Exception {
        assertThat(find("alias.test")).isEqualTo(parse("127.0.1.1", "::1"));
        assertThat(find("six.test")).isEqualTo(parse("::1"));
        assertThat(source.find("d.test", null).ttl()).hasSeconds(7);
        assertThat(source.find("alias.test", null).ttl()).hasSeconds(3);
    }

    @Test
    void aTruncatedReplyIsFetchedByTcp() throws Exception {
        assertThat(find("many.test")).hasSize(100);
    }

    @Test
    void followsChangesOfTheSearchListAndOfTheHostsFile() throws Exception {
        write("resolv.conf", SERVER + "search refused.example none.test svc.test. .\n");
        assertThat(find("d.test")).startsWith(InetAddress.ofLiteral("127.0.1.1"));

        write("resolv.conf", SERVER + "search refused.example none.test svc.test. .\noptions edns0 ndots:5\n");
        assertThat(find("d.test")).isEqualTo(parse("127.0.1.2"));
        assertThat(find("d.test.")).startsWith(InetAddress.ofLiteral("127.0.1.1"));

        write("hosts", "::1 d.test\n127.0.2.1\tother D.test\r\n127.0.2.2 other # d.test\nnonsense d.test\n");
        assertThat(find("d.test")).isEqualTo(parse("127.0.2.1", "::1"));
    }

    @Test
    void anErrorOfTheServerNeitherLeadsToAnotherHostNorDropsAFamily() throws Exception {
        write("resolv.conf", SERVER + "search example test\n");

        assertThatThrownBy(() -> source.find("d", previous("d.example."))).hasMessageContaining("127.0.0.1: Refused");
        assertThat(source.find("four", previous("four.example.")).addresses()).isEqualTo(parse("127.0.1.4", "::1"));
    }

    @Test
    void theSystemIsAskedOnlyForNamesThatDnsHasNeverKnown() throws Exception {
        assertThat(find("mdns.test")).isEqualTo(parse("127.0.5.5"));
        assertThatThrownBy(() -> find("missing.test")).hasMessage("DNS does not know it");
        assertThatThrownBy(() -> source.find("mdns.test", previous("mdns.test.")))
                .hasMessage("DNS does not know it");
    }

    @Test
    void aSilentServerIsPassedOverAlsoByMoreLookupsThanMayRunAtOnce() throws Exception {
        write("resolv.conf", "nameserver 127.0.0.2\n" + SERVER);
        Callable<List<InetAddress>> lookup = () -> find("six.test");

        try (var _ = new DatagramSocket(port, InetAddress.ofLiteral("127.0.0.2"));
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var found : threads.invokeAll(Collections.nCopies(40, lookup))) {
                assertThat(found.get()).isEqualTo(parse("::1"));
            }
        }
    }

    @Test
    @Tag("soak")
    void aServerThatIsSilentByUdpIsAskedByTcp() throws Exception {
        write("resolv.conf", "nameserver 127.0.0.2\n");
        var address = InetAddress.ofLiteral("127.0.0.2");

        try (var _ = new DatagramSocket(port, address);
                var tcp = new ServerSocket(port, 10, address)) {
            Thread.startVirtualThread(new FutureTask<>(() -> {
                try (var client = tcp.accept();
                        var server = new Socket(InetAddress.getLoopbackAddress(), port)) {
                    Thread.startVirtualThread(
                            new FutureTask<>(() -> server.getInputStream().transferTo(client.getOutputStream())));
                    return client.getInputStream().transferTo(server.getOutputStream());
                }
            }));

            assertThat(find("d.test")).startsWith(InetAddress.ofLiteral("127.0.1.1"));
        }
    }

    @Test
    void membersAreCompleteDespiteTruncationAndNeverThoseOfALaterSearchDomain() throws Exception {
        write("resolv.conf", SERVER + "search svc.test test\n");
        var lookup = new MemberLookup("many", false, List.of(), source);

        var found = lookup.find(null);

        assertThat(found.members()).hasSize(100).extracting(Member::address).startsWith("127.0.3.1", "127.0.3.2");
        assertThatThrownBy(() -> lookup.find(new Members("many.svc.test.", found.members())))
                .hasMessage("DNS has no address");
    }

    @Test
    void anSrvTargetWithoutAnAnswerKeepsItsAddress() throws Exception {
        var gone = new Member("127.0.9.9", 83, 3, 7, "gone.test.");

        var found = new MemberLookup("_s._tcp.svc.test", true, List.of(), source)
                .find(new Members("_s._tcp.svc.test.", List.of(gone)));

        assertThat(found.members())
                .containsExactly(
                        new Member("::1", 82, 1, 6, "six.test."), new Member("127.0.1.1", 81, 2, 5, "d.test."), gone);
        assertThat(found.denied()).containsExactly(gone);
    }

    private List<InetAddress> find(String name) throws Exception {
        return source.find(name, null).addresses();
    }

    private static AddressSource.Answer previous(String fullName) {
        return new AddressSource.Answer(parse("127.0.9.9", "::1"), Duration.ZERO, fullName);
    }

    private Path write(String file, String text) throws IOException {
        return Files.writeString(folder.resolve(file), text);
    }
}
