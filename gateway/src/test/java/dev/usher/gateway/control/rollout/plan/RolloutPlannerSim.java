package dev.usher.gateway.control.rollout.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.gateway.core.model.ServiceName;
import dev.usher.gateway.testkit.SeededRuns;
import dev.usher.membership.protocol.proto.Status;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs [RolloutSimulation] with many seeds: never two Directors out, never below a majority on purpose, never an
/// update without a finished drain, always an end or a reason for waiting, never a rollout that nobody wished for.
/// No bad version passes, and no good one fails. Then breaks each rule, to show that the simulation would notice.
@Tag("soak")
@Tag("simulations")
class RolloutPlannerSim {
    private static final int SCHEDULES = 30_000;

    @Test
    void aFewSchedulesKeepEveryPromise() {
        simulate(1_000);
    }

    @Test
    void allSchedulesKeepEveryPromise() {
        simulate(SCHEDULES);
    }

    private static void simulate(int schedules) {
        var ends = new TreeMap<String, Integer>();
        var steps = new TreeMap<String, Integer>();

        SeededRuns.forAll(schedules, random -> {
            var simulation = new RolloutSimulation(random, new RolloutGates(), true);
            var rollout = (random.nextInt(10) == 0
                            ? simulation.withSettings(ClusterUpdateRecord::withSettingsOf)
                            : simulation)
                    .run();
            ends.merge(rollout.state().label(), 1, Integer::sum);
            rollout.steps().forEach(step -> steps.merge(step.state().label(), 1, Integer::sum));
        });

        System.out.println(schedules + " simulated rollouts: " + ends + "; steps: " + steps);
        assertThat(ends).containsOnlyKeys("completed", "failed", "aborted", "undone");
        assertThat(steps).containsOnlyKeys("done", "cancelled", "rolled_back", "failed", "skipped");
    }

    @Test
    void findsAMissingMajorityGate() {
        assertFinds("below a majority on purpose", new RolloutGates() {
            @Override
            @Nullable
            String noMajorityWithout(ObservedCluster cluster, ObservedDirector target) {
                return null;
            }
        });
    }

    /// A majority without the target is two at least, so the majority gate alone would hide this one.
    @Test
    void findsAMissingMinimumOfThree() {
        assertFinds("fewer than three healthy", new RolloutGates() {
            @Override
            @Nullable
            String tooFewHealthy(ObservedCluster cluster) {
                return null;
            }

            @Override
            @Nullable
            String noMajorityWithout(ObservedCluster cluster, ObservedDirector target) {
                boolean hidden = target.isAvailable() && super.tooFewHealthy(cluster) != null;
                return hidden ? null : super.noMajorityWithout(cluster, target);
            }
        });
    }

    @Test
    void findsAStepBesideADrain() {
        assertFinds("a step beside a drain", new RolloutGates() {
            @Override
            @Nullable
            String anotherIsOut(ObservedCluster cluster, ObservedDirector target) {
                return null;
            }
        });
    }

    @Test
    void findsADrainThatIgnoresGatewaysWithoutAStream() {
        assertFinds("without a finished drain", new RolloutGates() {
            @Override
            List<String> unconfirmedGateways(Status sidecar, Set<String> liveGateways) {
                return super.unconfirmedGateways(sidecar, Set.of());
            }
        });
    }

    @Test
    void findsADrainThatIgnoresGatewaysWithoutTheStore() {
        assertFinds("without a finished drain", new RolloutGates() {
            @Override
            List<String> unconfirmedGateways(Status sidecar, Set<String> liveGateways) {
                return super.unconfirmedGateways(sidecar, liveGateways).stream()
                        .filter(liveGateways::contains)
                        .toList();
            }
        });
    }

    @Test
    void findsAMissingSoak() {
        assertFinds("done without a soak", new RolloutGates() {
            @Override
            boolean hasSoaked(ObservedDirector target, RolloutStep step, long soakMillis, long now) {
                return super.hasSoaked(target, step, 0, now);
            }
        });
    }

    @Test
    void findsAJudgementByTheCoordinatorsTrafficAlone() {
        assertFinds("done although its requests fail", new RolloutGates() {
            @Override
            SoakFindings findings(ObservedCluster cluster, String stepId) {
                return new SoakFindings(stepId, List.of(cluster.reports().getLast()));
            }
        });
    }

    @Test
    void findsASoakThatDoesNotWaitForLateReports() {
        assertFinds("done although its requests fail", new RolloutGates() {
            @Override
            List<String> awaitedGateways(SoakFindings findings, long endedMillis) {
                return List.of();
            }
        });
    }

    @Test
    void findsASoakThatDoesNotWaitForAnswers() {
        assertFinds("done although a service hangs", new RolloutGates() {
            @Override
            List<ServiceName> servicesInDoubt(TrafficSinceReturn traffic) {
                return List.of();
            }
        });
    }

    @Test
    void findsASoakThatIgnoresPorts() {
        assertFinds("done with a closed port", new RolloutGates() {
            @Override
            List<ServiceName> requiredServices(Map<ServiceName, Boolean> ports) {
                return List.of();
            }
        });
    }

    @Test
    void findsPortsThatOnlyTheCoordinatorHasTried() {
        assertFinds("done with a closed port", new RolloutGates() {
            @Override
            SoakFindings drainFindings(ObservedCluster cluster, String stepId) {
                return new SoakFindings(stepId, List.of());
            }
        });
    }

    @Test
    void findsASoakThatNeverBlamesClosedPorts() {
        assertFinds("no end after all was repaired", new RolloutGates() {
            @Override
            boolean findsOpenPort(ObservedCluster cluster) {
                return false;
            }
        });
    }

    @Test
    void findsAJudgementByAnEjectionOfTheOldVersion() {
        assertFinds("a good version has failed", new RolloutGates() {
            @Override
            boolean ejectsOldVersion(ObservedDirector target, VersionChange change) {
                return false;
            }
        });
    }

    @Test
    void findsADrainThatDoesNotWaitForLatePorts() {
        assertFinds("done with a closed port", new RolloutGates() {
            @Override
            boolean awaitsPorts(SoakFindings findings, ObservedCluster cluster) {
                return false;
            }
        });
    }

    @Test
    void findsASoakThatRequiresPortsWhichWereNeverOpen() {
        assertFinds("a good version has failed", new RolloutGates() {
            @Override
            List<ServiceName> requiredServices(Map<ServiceName, Boolean> ports) {
                return List.copyOf(ports.keySet());
            }
        });
    }

    @Test
    void findsAJudgementByTheChecksOfAnIsolatedGateway() {
        assertFinds("a good version has failed", new RolloutGates() {
            @Override
            boolean failsAlone(ObservedCluster cluster, ObservedDirector target) {
                return target.health() == ObservedDirector.Health.UNHEALTHY;
            }
        });
    }

    @Test
    void findsAJudgementByTheTrafficOfAnIsolatedGateway() {
        assertFinds("a good version has failed", new RolloutGates() {
            @Override
            boolean disregardsTraffic(ObservedCluster cluster) {
                return false;
            }
        });
    }

    @Test
    void findsAnIsolatedCoordinatorThatTakesADirectorForDead() {
        assertFinds("below a majority on purpose", new RolloutGates() {
            @Override
            boolean isDown(ObservedCluster cluster, ObservedDirector target) {
                return target.health() == ObservedDirector.Health.UNHEALTHY;
            }
        });
    }

    @Test
    void findsSidecarsThatObeyADeposedCoordinator() {
        assertFinds("two Directors are out", new RolloutGates(), false);
    }

    @Test
    void findsAnEditThatCountsAsAWishForItsVersion() {
        assertFindsUnwishedRollout((state, gateway, update, now) -> {
            var next = state.withSettingsOf(gateway, update, now);
            return next.equals(state)
                    ? state
                    : next.withAutomatic(next.automatic().suspended(""));
        });
    }

    @Test
    void findsAnOutdatedFileThatCountsAsAWishForItsVersion() {
        assertFindsUnwishedRollout((state, _, update, now) -> state.withSettingsOf("any gateway", update, now));
    }

    private static void assertFindsUnwishedRollout(SimulatedUpdateSettings.Rule broken) {
        assertThatThrownBy(() -> SeededRuns.forAll(
                        300,
                        random -> new RolloutSimulation(random, new RolloutGates(), true)
                                .withSettings(broken)
                                .run()))
                .hasMessageContaining("a rollout that nobody wished for");
    }

    private static void assertFinds(String violation, RolloutGates gates) {
        assertFinds(violation, gates, true);
    }

    /// A broken gate may break other promises first; those schedules are passed over.
    private static void assertFinds(String violation, RolloutGates gates, boolean sidecarsCheckTerms) {
        assertThatThrownBy(() -> SeededRuns.forAll(SCHEDULES, random -> {
                    try {
                        new RolloutSimulation(random, gates, sidecarsCheckTerms).run();
                    } catch (AssertionError found) {
                        if (String.valueOf(found.getMessage()).contains(violation)) {
                            throw found;
                        }
                    }
                }))
                .hasMessageContaining(violation);
    }
}
