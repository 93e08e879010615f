package dev.usher.membership.statemachine;

import dev.usher.membership.protocol.proto.ClusterConfiguration;
import dev.usher.membership.protocol.proto.Configure;
import dev.usher.membership.protocol.proto.Directive;
import dev.usher.membership.protocol.proto.DirectorConfiguration;
import dev.usher.membership.protocol.proto.Disable;
import dev.usher.membership.protocol.proto.Drain;
import dev.usher.membership.protocol.proto.Enable;
import dev.usher.membership.protocol.proto.Release;
import dev.usher.membership.protocol.proto.Undrain;
import dev.usher.membership.protocol.proto.Update;
import dev.usher.membership.protocol.proto.Update.Order;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Simulated gateway that sends random directives: with its present epoch, a former or a made-up one, and
/// sometimes the same directive again. *Confined to one thread.*
final class SimulatedGateway {

    private static final List<Integer> VALID_MILLIS = List.of(0, 20, 200, 5_000, 60_000);

    private final String name;
    private final String estate;
    private final RandomFaults faults;
    private final List<Directive> sent = new ArrayList<>();
    private long epoch;
    private long revision = 1;

    SimulatedGateway(String name, String estate, long epoch, RandomFaults faults) {
        this.name = name;
        this.estate = estate;
        this.epoch = epoch;
        this.faults = faults;
    }

    String name() {
        return name;
    }

    long epoch() {
        return epoch;
    }

    /// Sets the epoch, as after taking over the lease or restoring the store from a backup.
    void epoch(long next) {
        epoch = Math.max(1, next);
    }

    Directive nextDirective(int directors) {
        if (!sent.isEmpty() && faults.oneIn(5)) {
            return faults.of(sent);
        }
        var builder = Directive.newBuilder()
                .setId(name + "-" + sent.size())
                .setEstate(estate)
                .setEpoch(epoch)
                .setValidForMillis(faults.of(VALID_MILLIS));
        switch (faults.below(14)) {
            case 0, 1 -> builder.setDrain(Drain.getDefaultInstance());
            case 2 -> builder.setUndrain(Undrain.getDefaultInstance());
            case 3 -> builder.setDisable(Disable.getDefaultInstance());
            case 4 -> builder.setEnable(Enable.getDefaultInstance());
            case 5, 6 -> builder.setConfigure(Configure.newBuilder().setCluster(configuration(directors)));
            case 7, 8, 9, 10, 11, 12 -> builder.setTerm(1 + faults.below(3)).setUpdate(update());
            default -> builder.setRelease(Release.newBuilder().setRevision(faults.oneIn(4) ? 0 : nextRevision()));
        }
        var directive = builder.build();
        sent.add(directive);
        return directive;
    }

    static ClusterConfiguration cluster(String name, long revision, int directors) {
        return ClusterConfiguration.newBuilder()
                .setName(name)
                .setRevision(revision)
                .addAllDirectors(IntStream.range(0, directors)
                        .mapToObj(number -> DirectorConfiguration.newBuilder()
                                .setName("director-" + number)
                                .setAddress("127.0.0.1")
                                .setPort(8081 + 2 * number)
                                .build())
                        .toList())
                .build();
    }

    private Update.Builder update() {
        var step = faults.oneIn(4) ? 2 : 1;
        return Update.newBuilder()
                .setRollout("r")
                .setStep(step)
                .setRollback(step == 2)
                .setOrder(faults.of(List.of(Order.DRAIN, Order.DRAIN, Order.INSTALL, Order.INSTALL, Order.CANCEL)))
                .setVersion("2.1")
                .setPreviousVersion("2.0")
                .setHealthTimeoutMillis(1_000);
    }

    private ClusterConfiguration configuration(int directors) {
        return cluster(faults.oneIn(6) ? "other" : "sim", nextRevision(), directors);
    }

    private long nextRevision() {
        return faults.oneIn(3) ? Math.max(1, revision - faults.below(3)) : ++revision;
    }
}
