package dev.usher.gateway.estate.net;

import static dev.usher.gateway.estate.net.ExpectedEffects.HUNG_ROSTER_MILLIS;
import static dev.usher.gateway.estate.net.ExpectedEffects.HUNG_ROTATION_MILLIS;
import static dev.usher.gateway.estate.net.ExpectedEffects.KILLED_ROSTER_MILLIS;
import static dev.usher.gateway.estate.net.ExpectedEffects.KILLED_ROTATION_MILLIS;
import static dev.usher.gateway.estate.net.ExpectedEffects.noEffect;
import static dev.usher.gateway.estate.net.FailureScenario.HOLD;
import static dev.usher.gateway.estate.net.NamespaceNetwork.PacketFilter.ALL;
import static dev.usher.gateway.estate.net.NamespaceNetwork.PacketFilter.COORDINATION;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.testkit.JavaProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/// Defines all failure scenarios in their order. The estate must be healthy before each victim, and become
/// healthy again by itself after the repair.
final class FailureScenarios {

    private static final Duration LONG_HOLD = Duration.ofSeconds(7);

    private static final Duration JOIN_LIMIT = Duration.ofSeconds(90);

    private final NamespaceEstate estate;
    private final NamespaceNetwork network;
    private final List<String> directors;
    private final String victim;
    private final List<String> minority;
    private final List<String> majority;

    FailureScenarios(NamespaceEstate estate) {
        this.estate = estate;
        this.network = estate.network();
        this.directors = estate.directors();
        this.victim = directors.get(1);
        int half = directors.size() / 2;
        this.minority = directors.subList(0, half);
        this.majority = directors.subList(half, directors.size());
    }

    List<FailureScenario> all() {
        return Stream.of(
                        processFailures(),
                        networkFailures(),
                        restarts(),
                        startsWhileOthersHang(),
                        clockJumps(),
                        packetLosses())
                .flatMap(List::stream)
                .toList();
    }

    private List<FailureScenario> processFailures() {
        var victims = List.of(victim);
        return List.of(
                new FailureScenario(
                        "Director and sidecar killed",
                        () -> {
                            estate.director(victim).kill();
                            estate.sidecar(victim).kill();
                        },
                        HOLD,
                        withoutNote(() -> {
                            estate.startDirector(victim);
                            estate.startSidecar(victim);
                        }),
                        noEffect()
                                .outOfRotation(victims, KILLED_ROTATION_MILLIS)
                                .outOfRoster(victims, KILLED_ROSTER_MILLIS)),
                new FailureScenario(
                        "Director killed, sidecar alive",
                        () -> estate.director(victim).kill(),
                        HOLD,
                        withoutNote(() -> estate.startDirector(victim)),
                        noEffect()
                                .outOfRotation(victims, KILLED_ROTATION_MILLIS)
                                .withSidecarState("unhealthy")),
                new FailureScenario(
                        "sidecar killed, Director alive",
                        () -> estate.sidecar(victim).kill(),
                        HOLD,
                        withoutNote(() -> estate.startSidecar(victim)),
                        noEffect().outOfRoster(victims, KILLED_ROSTER_MILLIS)),
                hang(
                        "Director hangs",
                        () -> List.of(estate.director(victim)),
                        noEffect().outOfRotation(victims, HUNG_ROTATION_MILLIS).withSidecarState("unhealthy")),
                hang(
                        "sidecar hangs",
                        () -> List.of(estate.sidecar(victim)),
                        noEffect().outOfRoster(victims, HUNG_ROSTER_MILLIS)),
                hang(
                        "Director and sidecar hang",
                        () -> List.of(estate.director(victim), estate.sidecar(victim)),
                        noEffect()
                                .outOfRotation(victims, HUNG_ROTATION_MILLIS)
                                .outOfRoster(victims, HUNG_ROSTER_MILLIS)));
    }

    private interface Processes {
        List<JavaProcess> get();
    }

    private static FailureScenario hang(String name, Processes processes, ExpectedEffects expected) {
        return new FailureScenario(
                name,
                () -> processes.get().forEach(process -> process.signal("STOP")),
                HOLD,
                withoutNote(() -> processes.get().forEach(process -> process.signal("CONT"))),
                expected);
    }

    private List<FailureScenario> networkFailures() {
        var victims = List.of(victim);
        var disconnected =
                noEffect().outOfRotation(victims, HUNG_ROTATION_MILLIS).outOfRoster(victims, HUNG_ROSTER_MILLIS);
        return List.of(
                new FailureScenario(
                        "network link of a node down",
                        () -> network.setLink(victim, false),
                        HOLD,
                        withoutNote(() -> network.setLink(victim, true)),
                        disconnected),
                networkFailure(
                        "packets from a node are lost",
                        () -> network.drop(ALL, victims, othersThan(victims)),
                        disconnected),
                networkFailure(
                        "packets to a node are lost",
                        () -> network.drop(ALL, othersThan(victims), victims),
                        disconnected),
                networkFailure(
                        "members partitioned, gateways reach all",
                        () -> network.dropBothWays(COORDINATION, minority, majority),
                        noEffect().mayLeaveRoster(directors)),
                networkFailure(
                        "network partition with a gateway on each side",
                        () -> network.dropBothWays(ALL, with(minority, "g2"), with(majority, "g1")),
                        noEffect()
                                .outOfRotation("g1", minority, HUNG_ROTATION_MILLIS)
                                .outOfRoster("g1", minority, HUNG_ROSTER_MILLIS)
                                .outOfRotation("g2", majority, HUNG_ROTATION_MILLIS)
                                .outOfRoster("g2", majority, HUNG_ROSTER_MILLIS)
                                // After the partition, members on its side leave and join again.
                                .mayLeaveRoster("g2", minority)),
                networkFailure(
                        "a gateway reaches no member",
                        () -> network.dropBothWays(COORDINATION, List.of("g1"), directors),
                        noEffect().mayLeaveRoster("g1", directors)));
    }

    private FailureScenario networkFailure(String name, FailureScenario.Step step, ExpectedEffects expected) {
        var hold = expected.outOfRoster().isEmpty() ? LONG_HOLD : HOLD;
        return new FailureScenario(name, step, hold, withoutNote(network::removeDropRules), expected);
    }

    private List<FailureScenario> restarts() {
        return List.of(
                restart("all sidecars shut down, then started", JavaProcess::terminate),
                restart("all sidecars killed, then started", JavaProcess::kill));
    }

    /// A sidecar that starts while others hang joins the remaining ones; if there are none, it waits.
    private List<FailureScenario> startsWhileOthersHang() {
        var restarted = directors.getLast();
        return List.of(
                new FailureScenario(
                        "sidecar started while another hangs",
                        () -> {
                            pauseSidecars(List.of(victim));
                            estate.sidecar(restarted).kill();
                            Eventually.holds(
                                    restarted + " left the roster",
                                    JOIN_LIMIT,
                                    () -> NamespaceEstate.GATEWAYS.stream()
                                            .noneMatch(gateway -> inRoster(gateway, restarted)));
                            estate.startSidecar(restarted);
                            Eventually.holds(
                                    restarted + " is in the roster again",
                                    JOIN_LIMIT,
                                    () -> NamespaceEstate.GATEWAYS.stream()
                                            .allMatch(gateway -> inRoster(gateway, restarted)));
                        },
                        HOLD,
                        withoutNote(() -> continueSidecars(List.of(victim))),
                        noEffect()
                                .outOfRoster(List.of(victim), 2 * HUNG_ROSTER_MILLIS)
                                .mayLeaveRoster(List.of(restarted))),
                new FailureScenario(
                        "sidecar started while all others hang",
                        () -> {
                            pauseSidecars(directorsExcept(restarted));
                            restartSidecar(restarted);
                        },
                        LONG_HOLD,
                        withoutNote(() -> continueSidecars(directorsExcept(restarted))),
                        noEffect().mayLeaveRoster(directors)));
    }

    private void restartSidecar(String director) {
        estate.sidecar(director).kill();
        estate.startSidecar(director);
    }

    private boolean inRoster(String gateway, String director) {
        var status = estate.statusRecorder(gateway).latest();
        return status != null && status.directorsInRoster().contains(director);
    }

    private void pauseSidecars(Collection<String> names) {
        names.forEach(director -> estate.sidecar(director).signal("STOP"));
    }

    private void continueSidecars(Collection<String> names) {
        names.forEach(director -> estate.sidecar(director).signal("CONT"));
    }

    private List<String> directorsExcept(String director) {
        return directors.stream().filter(name -> !name.equals(director)).toList();
    }

    private interface Termination {
        void end(JavaProcess process);
    }

    /// All sidecars end before the first one starts again, as an update of Hazelcast requires.
    private FailureScenario restart(String name, Termination termination) {
        return new FailureScenario(
                name,
                () -> {
                    directors.forEach(director -> termination.end(estate.sidecar(director)));
                    directors.forEach(director -> estate.sidecar(director).exitCode(30));
                },
                HOLD,
                withoutNote(() -> directors.forEach(estate::startSidecar)),
                noEffect().outOfRoster(directors, 2 * HUNG_ROSTER_MILLIS).mayLeaveRoster(directors));
    }

    private List<FailureScenario> clockJumps() {
        return List.of(jump("+3h", "3 h forwards"), jump("-6h", "6 h backwards"));
    }

    private FailureScenario jump(String offset, String description) {
        var sidecar = estate.shiftedClockDirector();
        return new FailureScenario(
                "clock of a sidecar jumps " + description + " and returns",
                () -> estate.shiftClock(sidecar, offset, true),
                Duration.ofSeconds(6),
                withoutNote(() -> estate.shiftClock(sidecar, "+0", false)),
                noEffect());
    }

    /// These are last, as retransmissions may continue after the repair.
    private List<FailureScenario> packetLosses() {
        return List.of(
                packetLoss("5 % packet loss and 50 ms delay between members and to gateways", 50, 5, noEffect()),
                packetLoss(
                        "30 % packet loss and 200 ms delay between members and to gateways",
                        200, 30, noEffect().mayLeaveRoster(directors)));
    }

    private FailureScenario packetLoss(String name, int delayMillis, int lossPercent, ExpectedEffects expected) {
        var links = new ArrayList<LossyLinks>();
        return new FailureScenario(
                name,
                () -> links.add(estate.startLossyLinks(delayMillis, lossPercent, COORDINATION)),
                LONG_HOLD,
                () -> {
                    var dropped = links.getLast().droppedFrames();
                    links.getLast().close();
                    return dropped + " frames lost";
                },
                expected);
    }

    private static FailureScenario.Repair withoutNote(FailureScenario.Step step) {
        return () -> {
            step.run();
            return "";
        };
    }

    private List<String> othersThan(Collection<String> nodes) {
        return network.nodeNames().stream()
                .filter(name -> !nodes.contains(name))
                .toList();
    }

    private static List<String> with(List<String> nodes, String node) {
        return Stream.concat(nodes.stream(), Stream.of(node)).toList();
    }
}
