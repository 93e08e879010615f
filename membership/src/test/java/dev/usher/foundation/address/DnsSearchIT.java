package dev.usher.foundation.address;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.usher.foundation.address.ScriptedNameServer.Reply;
import dev.usher.foundation.address.ScriptedNameServer.Way;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Name servers that shorten their answers without saying so, as Consul does, or that lack TCP or EDNS.
@Tag("quick")
class DnsSearchIT {
    private final ScriptedNameServer server = new ScriptedNameServer();
    private final MachineAddressSource machine;

    DnsSearchIT(@TempDir Path folder) throws IOException {
        var resolvConf = Files.writeString(folder.resolve("resolv.conf"), "nameserver 127.0.0.1\n");
        machine = new MachineAddressSource(
                folder.resolve("hosts"), resolvConf, server.address().port(), name -> {
                    throw new UnknownHostException(name);
                });
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    @Test
    void aPoolAsksByTcpAndAHostNameWithEdns() throws Exception {
        server.answer(way -> addresses(way == Way.TCP ? 64 : way == Way.EDNS ? 20 : 3));

        assertThat(findMembers().members()).hasSize(64);
        assertThat(machine.find("d.test", null).addresses()).hasSize(20);
    }

    @Test
    void withoutTcpAPoolAsksWithEdns() throws Exception {
        server.answer(way -> way == Way.TCP ? ScriptedNameServer.NONE : addresses(way == Way.EDNS ? 200 : 3));

        assertThat(findMembers().members()).hasSize(200);
    }

    @Test
    void aServerThatRefusesOrIgnoresEdnsIsAskedWithout() throws Exception {
        for (var refusal : List.of(ScriptedNameServer.FORMERR, ScriptedNameServer.NONE)) {
            server.answer(way -> way == Way.PLAIN ? addresses(3) : refusal);

            assertThat(findMembers().members()).hasSize(3);
            assertThat(machine.find("d.test", null).addresses()).hasSize(3);
        }
    }

    @Test
    void onlyAnAnswerDeniesAName() {
        var denials = List.of(ScriptedNameServer.NXDOMAIN, ScriptedNameServer.EMPTY);
        for (var reply : List.of(
                denials.getFirst(), denials.getLast(), ScriptedNameServer.SERVFAIL, ScriptedNameServer.REFERRAL)) {
            server.answer(_ -> reply);

            assertThat(List.of(catchThrowable(this::findMembers), catchThrowable(() -> machine.find("d.test", null))))
                    .as(reply.toString())
                    .allMatch(failure -> failure instanceof NoSuchNameException == denials.contains(reply));
        }
    }

    private MemberLookup.Members findMembers() throws IOException, InterruptedException {
        return new MemberLookup("pool.test", false, List.of(), machine).find(null);
    }

    private static Reply addresses(int count) {
        return new Reply(
                0, IntStream.rangeClosed(1, count).mapToObj(n -> "127.0.3." + n).toList());
    }
}
