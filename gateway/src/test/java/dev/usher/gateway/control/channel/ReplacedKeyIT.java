package dev.usher.gateway.control.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.testkit.ConnectionFaults;
import dev.usher.membership.protocol.EnrolledKeys;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("soak")
class ReplacedKeyIT {
    private static final String DIRECTOR = "director-1";

    @TempDir
    private Path folder;

    @Test
    void anOpenStreamEndsWhenASuccessorEnrolsAtAnotherGateway() {
        try (var first = TestControlChannel.open(folder, "edge-1");
                var second = TestControlChannel.openOnSameStore(first, folder, "edge-2");
                var old = enrol(DIRECTOR, "old", first);
                var successor = enrol(DIRECTOR, "new", second)) {
            first.readStore();

            ConnectionFaults.await("the refusal", () -> old.keyRefusals.get() == 1);
            first.awaitNotConnected(DIRECTOR);
            assertThat(successor.connected).isNotEmpty();
        }
    }

    @Test
    void aGatewayWithoutItsStoreRefusesAKeyThatItsCopyShowsAsReplaced() {
        try (var first = TestControlChannel.open(folder, "edge-1");
                var second = TestControlChannel.openOnSameStore(first, folder, "edge-2");
                var log = CapturedWarnings.ofSidecarsAt(first)) {
            enrol(DIRECTOR, "old", first).close();
            first.awaitNotConnected(DIRECTOR);
            enrol(DIRECTOR, "new", second).close();
            first.readStore();
            first.loseStore();

            try (var old = RecordingSidecar.of(DIRECTOR, folder.resolve("old"), null, first)) {
                log.await("rejects this sidecar: this key was unknown when the gateway last reached its store");

                assertThat(old.welcomes).hasValue(0);
            }
        }
    }

    @Test
    void aSidecarThatEnrolsAgainHasANewKeyOfWhichTheOtherMembersLearn() {
        var clusters = TestControlChannel.MANAGED + "    tls: {enabled: true}\n";
        try (var control = TestControlChannel.openWithDatabase(folder, folder.resolve("db"), "edge-1", clusters);
                var member = enrol("director-2", "member", control)) {
            var before = enrol(DIRECTOR, "same", control).readAndClose(ReplacedKeyIT::key);
            var after = enrol(DIRECTOR, "same", control).readAndClose(ReplacedKeyIT::key);
            assertThat(after).isNotEqualTo(before);
            assertThat(member.heartbeats)
                    .as("without a current copy of the store")
                    .noneMatch(each -> each.getMemberKeys().getCurrent());

            var expected = Map.of(DIRECTOR, after, "director-2", key(member));
            ConnectionFaults.await("the keys", () -> {
                // Keys are sent only from a copy that was confirmed just before.
                control.readStore();
                return !member.heartbeats.isEmpty()
                        && member.heartbeats
                                .getLast()
                                .getMemberKeys()
                                .getDigestsMap()
                                .equals(expected);
            });
        }
    }

    private RecordingSidecar enrol(String director, String machine, TestControlChannel control) {
        var sidecar =
                RecordingSidecar.of(director, folder.resolve(machine), control.newEnrolmentKey(director), control);
        sidecar.awaitConnected(control);
        return sidecar;
    }

    private static String key(RecordingSidecar sidecar) {
        return EnrolledKeys.digest(
                sidecar.identities.getLast().chain().getFirst().getPublicKey());
    }
}
