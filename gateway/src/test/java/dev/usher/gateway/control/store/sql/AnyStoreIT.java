package dev.usher.gateway.control.store.sql;

import static dev.usher.gateway.control.store.sql.SampleRows.cluster;
import static dev.usher.gateway.control.store.sql.SampleRows.created;
import static dev.usher.gateway.control.store.sql.SampleRows.director;
import static dev.usher.gateway.control.store.sql.SampleRows.entry;
import static dev.usher.gateway.control.store.sql.SampleRows.revoked;
import static dev.usher.gateway.control.store.sql.SampleRows.token;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.foundation.time.Eventually;
import dev.usher.gateway.control.store.ActivityLogEntry;
import dev.usher.gateway.control.store.CertificateAuthorityAndEnrolmentRows;
import dev.usher.gateway.control.store.ChangeTransaction;
import dev.usher.gateway.control.store.DeviceRow;
import dev.usher.gateway.control.store.DrainRow;
import dev.usher.gateway.control.store.LoginSessionRow;
import dev.usher.gateway.control.store.ReadTransaction;
import dev.usher.gateway.control.store.SidecarAssignmentRow;
import dev.usher.gateway.control.store.StoreChangeCounters;
import dev.usher.gateway.control.store.StoreConstraintViolationException;
import dev.usher.gateway.control.store.StoreUnavailableException;
import dev.usher.gateway.control.store.TokenRow;
import dev.usher.gateway.control.store.TokenSilence;
import dev.usher.gateway.core.model.ClusterName;
import dev.usher.gateway.core.model.DirectorName;
import dev.usher.gateway.core.model.EncryptedSecret;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import dev.usher.gateway.core.model.TokenTraffic;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Tests of the store that must pass with every database.
abstract class AnyStoreIT extends AnyStoreCopyIT {

    // ---- Reading and writing rows.

    @Test
    void addsUpTheTrafficOfTokens() throws Exception {
        var digest = new TokenDigest(1, 2, 3, 4);
        for (var senders : List.of(Map.of("::1", 5L), Map.of("10.0.0.1", 6L), Map.<String, Long>of())) {
            writeInternalState(state -> state.addTokenTraffic(Map.of(digest, new TokenTraffic(1, 1L << 40, senders))));
        }

        writeInternalState(state -> assertThat(state.tokenTraffic(List.of(digest)))
                .containsEntry(digest, new TokenTraffic(3, 3L << 40, Map.of("::1", 5L, "10.0.0.1", 6L))));
    }

    @Test
    void rowsComeBackAsTheyWerePut() throws Exception {
        var device = new DeviceRow("fw-1", "firewall", "192.0.2.7", null, new ClusterName("west"), 3, 7);
        var valid = token("t2", "west", "ci", 2);
        change(changes -> {
            List.of("a", "B", "c").forEach(name -> changes.put(director(name)));
            changes.put(cluster("west", "c", "a", "B"));
            changes.put(revoked(token("t1", "west", "ci", 1), 50));
            changes.put(valid);
            changes.put(device);
        });

        assertThat(rows(ReadTransaction::directors)).containsExactly(director("B"), director("a"), director("c"));
        assertThat(row(records -> records.director(new DirectorName("a")))).contains(director("a"));
        assertThat(rows(ReadTransaction::clusters)).containsExactly(cluster("west", "c", "a", "B"));
        assertThat(row(records -> records.cluster(new ClusterName("west")))).contains(cluster("west", "c", "a", "B"));
        assertThat(row(records -> records.clusterOf(new DirectorName("B")))).contains(new ClusterName("west"));
        assertThat(rows(ReadTransaction::tokens)).containsExactly(valid);
        assertThat(rows(records -> records.tokens(new ClusterName("west"))))
                .containsExactly(valid, revoked(token("t1", "west", "ci", 1), 50));
        assertThat(row(records -> records.token("t2"))).contains(valid);
        assertThat(rows(ReadTransaction::devices)).containsExactly(device);
        assertThat(row(records -> records.device("fw-1"))).contains(device);
        assertThat(row(records -> records.device("fw-2"))).isEmpty();
    }

    @Test
    void putReplacesTheRowOfThatName() throws Exception {
        change(changes -> {
            List.of("a", "b", "c", "d").forEach(name -> changes.put(director(name)));
            changes.put(cluster("west", "a", "b", "c"));
        });

        change(changes -> changes.put(cluster("west", "d", "c", "b")));

        assertThat(rows(ReadTransaction::clusters)).containsExactly(cluster("west", "d", "c", "b"));
    }

    @Test
    void internalStateComesBackAsItWasWritten() throws Exception {
        var session = new LoginSessionRow("5e", "ada@example.com", "csrf", 10, 20);
        var authority = new CertificateAuthorityAndEnrolmentRows.CertificateAuthorityRow(
                "channel", "certificate", EncryptedSecret.of(new byte[] {9}));
        var enrolment = new CertificateAuthorityAndEnrolmentRows.EnrolmentRow("a", "digest", 5, null);
        change(changes -> changes.put(director("a")));

        writeInternalState(state -> {
            state.put(session);
            state.put(new CertificateAuthorityAndEnrolmentRows.EstateRow("estate", 7));
            state.put(authority);
            state.put(enrolment);
            state.assignSidecars(List.of(new DirectorName("a")), new ClusterName("west"), "content");
            state.recordHeartbeat("edge-2", "10.0.0.2:8482");
            state.recordHeartbeat("edge-1", "edge-1:8482");
            state.recordHeartbeat("edge-3", "");
            state.recordClosedConnections("t1", "edge-1", 12);
        });

        assertThat(row(records -> records.session("5e"))).contains(session);
        assertThat(row(ReadTransaction::estate))
                .contains(new CertificateAuthorityAndEnrolmentRows.EstateRow("estate", 7));
        assertThat(row(records -> records.certificateAuthority("channel"))).contains(authority);
        assertThat(row(records -> records.enrolment(new DirectorName("a")))).contains(enrolment);
        var assigned = rows(ReadTransaction::assignments).getFirst();
        assertThat(assigned)
                .isEqualTo(new SidecarAssignmentRow(
                        new DirectorName("a"), new ClusterName("west"), assigned.revision(), "content"));
        assertThat(rows(ReadTransaction::activeGateways)).containsExactly("edge-1", "edge-2", "edge-3");
        assertThat(rows(ReadTransaction::gatewayAddresses)).containsExactly("edge-1:8482", "10.0.0.2:8482");
        assertThat(rows(records -> records.closedConnections("t1")))
                .containsExactly(new ReadTransaction.GatewayClosedConnections("edge-1", 12));
    }

    @Test
    void loginSessionsAreRemovedByAgeAndByLastUse() throws Exception {
        writeInternalState(state -> {
            state.put(new LoginSessionRow("unused", "a@b", "", 100, 10));
            state.put(new LoginSessionRow("old", "a@b", "", 10, 100));
            state.put(new LoginSessionRow("good", "a@b", "", 100, 100));
            state.put(new LoginSessionRow("ended", "a@b", "", 100, 100));
        });

        writeInternalState(state -> {
            state.removeSession("ended");
            state.removeSessions(50, 50);
        });

        var left = List.of("unused", "old", "good", "ended").stream()
                .filter(digest ->
                        get(store().read(records -> records.session(digest))).isPresent());
        assertThat(left).containsExactly("good");
    }

    @Test
    void theLastUseOfATokenNeverMovesBack() throws Exception {
        change(changes -> {
            changes.put(cluster("west"));
            changes.put(token("t1", "west", "ci", 1));
        });

        writeInternalState(state -> state.recordTokenUses(Map.of("t1", 900L)));
        writeInternalState(state -> state.recordTokenUses(Map.of("t1", 800L)));

        assertThat(row(records -> records.token("t1")).orElseThrow().lastUsedEpochMillis())
                .isEqualTo(900);
    }

    @Test
    void silentTokensAreValidAndWereUsed() throws Exception {
        change(changes -> {
            changes.put(cluster("west"));
            List.of(1, 2, 3, 4).forEach(number -> changes.put(token("t" + number, "west", "n" + number, number)));
            changes.put(revoked(token("t5", "west", "n5", 5), 50));
        });
        writeInternalState(state -> state.recordTokenUses(Map.of("t1", 900L, "t2", 200L, "t3", 300L, "t5", 10L)));
        var west = new ClusterName("west");

        assertThat(row(records -> Optional.of(records.tokenSilence(1_999, 500, 1))))
                .contains(Map.of(west, new TokenSilence(2, Map.of(new TokenName("n2"), 200L))));
        assertThat(row(records -> Optional.of(records.tokenSilence(2_000, 500, 1))))
                .contains(Map.of(west, new TokenSilence(0, Map.of())));
    }

    @Test
    void removingATokenRemovesItsClosedConnectionCounts() throws Exception {
        var other = token("t2", "west", "other", 2);
        change(changes -> {
            changes.put(cluster("west"));
            changes.put(token("t1", "west", "ci", 1));
            changes.put(other);
        });
        writeInternalState(state -> state.recordClosedConnections("t1", "edge-1", 12));

        change(changes -> changes.removeToken("t1"));

        assertThat(rows(ReadTransaction::tokens)).containsExactly(other);
        assertThat(rows(records -> records.closedConnections("t1"))).isEmpty();
    }

    @Test
    void removingAClusterRemovesItsTokensAndItsDirectorsDrains() throws Exception {
        var drainElsewhere = new DrainRow(new DirectorName("b"), "ops@example.com", 90, false, 1);
        change(changes -> {
            changes.put(director("a"));
            changes.put(cluster("west", "a"));
            changes.put(token("t1", "west", "ci", 1));
            changes.put(new DrainRow(new DirectorName("a"), "ops@example.com", 90, false, 1));
            changes.put(drainElsewhere);
        });

        change(changes -> changes.removeCluster(new ClusterName("west")));

        assertThat(rows(ReadTransaction::drains)).containsExactly(drainElsewhere);
        change(changes -> changes.removeDirector(new DirectorName("a")));
        assertThat(row(records -> records.token("t1"))).isEmpty();
        assertThat(rows(ReadTransaction::directors)).isEmpty();
    }

    // ---- Constraints of the database.

    @Test
    void aTokenMayBelongToAClusterThatTheStoreDoesNotHave() throws Exception {
        var declared = revoked(token("t1", "yaml", "ci", 1), 50);

        change(changes -> changes.put(declared));

        assertThat(rows(records -> records.tokens(new ClusterName("yaml")))).containsExactly(declared);
    }

    @Test
    void aDirectorIsInOneClusterOnly() throws Exception {
        change(changes -> {
            changes.put(director("a"));
            changes.put(cluster("west", "a"));
        });

        assertThatThrownBy(() -> change(changes -> changes.put(cluster("east", "a"))))
                .isInstanceOf(StoreConstraintViolationException.class);
        assertThat(rows(ReadTransaction::clusters)).hasSize(1);
    }

    @Test
    void aDirectorOfAClusterCannotBeRemoved() throws Exception {
        change(changes -> {
            changes.put(director("a"));
            changes.put(cluster("west", "a"));
        });

        assertThatThrownBy(() -> change(changes -> changes.removeDirector(new DirectorName("a"))))
                .isInstanceOf(StoreConstraintViolationException.class);
        assertThat(rows(ReadTransaction::directors)).hasSize(1);
    }

    @Test
    void aClusterCannotHaveAnUnknownDirector() {
        assertThatThrownBy(() -> change(changes -> changes.put(cluster("west", "ghost"))))
                .isInstanceOf(StoreConstraintViolationException.class);
    }

    @Test
    void aRevokedTokenOfTheConfigurationIsFoundEvenIfTheStoreHasAClusterWithTheNameOfItsCluster() throws Exception {
        var declared = revoked(token("00000000000000010000000000000002", "west", "ci", 1), 50);
        change(changes -> {
            changes.put(director("a"));
            changes.put(cluster("west", "a"));
            changes.put(revoked(token("t1", "west", "ci", 2), 50));
            changes.put(declared);
        });

        assertThat(rows(ReadTransaction::revokedTokens))
                .hasSize(2)
                .filteredOn(TokenRow::revokesDeclaredToken)
                .containsExactly(declared);
    }

    @Test
    void drainCommandsOfOtherProcessesAreFoundByTheirTime() throws Exception {
        var name = new DirectorName("a");
        var entry = new ActivityLogEntry("a@b", "", "Director", "a", "DrainedDirector", "");
        change(changes -> {
            changes.put(new DrainRow(name, "a@b", 1, false, 1));
            changes.logActivity(entry);
            changes.recordDrainCommand(name, 100, "one");

            assertThat(changes.hasDrainCommandAfter(name, 99, "other")).isTrue();
            assertThat(changes.hasDrainCommandAfter(name, 99, "one")).isFalse();
            assertThat(changes.hasDrainCommandAfter(name, 100, "other")).isFalse();

            changes.removeDirector(name);
            assertThat(changes.drainCommandTimes()).isEmpty();
        });
    }

    @Test
    void theNameOfARevokedTokenCanBeUsedAgain() throws Exception {
        var first = token("t1", "west", "ci", 1);
        change(changes -> {
            changes.put(cluster("west"));
            changes.put(first);
        });

        assertThatThrownBy(() -> change(changes -> changes.put(token("t2", "west", "ci", 2))))
                .isInstanceOf(StoreConstraintViolationException.class);
        change(changes -> changes.put(revoked(first, 5)));
        change(changes -> changes.put(token("t2", "west", "ci", 2)));

        assertThat(rows(ReadTransaction::tokens)).hasSize(1);
    }

    @Test
    void twoTokensCannotHaveTheSameDigest() throws Exception {
        change(changes -> {
            changes.put(cluster("west"));
            changes.put(token("t1", "west", "one", 1));
        });

        assertThatThrownBy(() -> change(changes -> changes.put(token("t2", "west", "two", 1))))
                .isInstanceOf(StoreConstraintViolationException.class);
    }

    @Test
    void namesMustDifferByMoreThanCase() throws Exception {
        change(changes -> {
            changes.put(director("a"));
            changes.put(cluster("west", "a"));
        });

        assertThatThrownBy(() -> change(changes -> changes.put(cluster("West"))))
                .isInstanceOf(StoreConstraintViolationException.class);
        assertThatThrownBy(() -> change(changes -> changes.put(director("A"))))
                .isInstanceOf(StoreConstraintViolationException.class);
    }

    @Test
    void aCaughtConflictStillRollsBackTheTransaction() throws Exception {
        change(changes -> {
            changes.put(cluster("west"));
            changes.put(token("t1", "west", "one", 1));
        });

        assertThatThrownBy(() -> change(changes -> {
                    changes.put(director("a"));
                    assertThatThrownBy(() -> changes.put(token("t2", "west", "two", 1)))
                            .isInstanceOf(StoreConstraintViolationException.class);
                }))
                .isInstanceOf(StoreConstraintViolationException.class);
        assertThat(rows(ReadTransaction::directors)).isEmpty();
    }

    // ---- Transactions.

    @Test
    void anExceptionRollsBackTheTransaction() throws Exception {
        var bug = new IllegalArgumentException("no");

        assertThatThrownBy(() -> change(changes -> {
                    changes.put(director("a"));
                    throw bug;
                }))
                .isSameAs(bug);

        assertThat(rows(ReadTransaction::directors)).isEmpty();
        assertThat(activity(all())).isEmpty();
        assertThat(changeCounts()).isEqualTo(StoreChangeCounters.NONE);
    }

    @Test
    void aChangeWithoutAnActivityLogEntryIsRejected() throws Exception {
        assertThatThrownBy(() -> get(store().change(changes -> {
                    changes.put(director("a"));
                    return 1;
                })))
                .isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> get(store().change(changes -> {
                    changes.logActivity(created("a"));
                    return 1;
                })))
                .isInstanceOf(IllegalStateException.class);

        assertThat(rows(ReadTransaction::directors)).isEmpty();
        assertThat(activity(all())).isEmpty();
    }

    @Test
    void aCallThatChangesNothingIncrementsNoCounter() throws Exception {
        int directors = get(store().change(changes -> changes.directors().size()));

        assertThat(directors).isZero();
        assertThat(changeCounts()).isEqualTo(StoreChangeCounters.NONE);
    }

    @Test
    void ofConcurrentEditsOfOneRevisionExactlyOneSucceeds() throws Exception {
        change(changes -> changes.put(director("a")));

        var successes = IntStream.range(0, 40).mapToObj(_ -> store().change(this::editRevisionOne)).toList().stream()
                .map(StoreTestCase::get)
                .filter(succeeded -> succeeded)
                .count();

        assertThat(successes).isEqualTo(1);
        assertThat(rows(ReadTransaction::directors).getFirst().revision()).isEqualTo(2);
        assertThat(activity(all())).hasSize(2);
    }

    private boolean editRevisionOne(ChangeTransaction changes) {
        var found = changes.director(new DirectorName("a")).orElseThrow();
        if (found.revision() != 1) {
            return false;
        }
        changes.put(SampleRows.withRevision(found, 2));
        changes.logActivity(entry("Director", "a", "UpdatedDirector", "edited"));
        return true;
    }

    @Test
    void callsBeyondTheQueueLimitFailAtOnce() throws Exception {
        var release = new CountDownLatch(1);
        var started = new CountDownLatch(1);
        var first = store().writeInternalState(_ -> {
            started.countDown();
            await(release);
            return 0;
        });
        await(started);
        var later = IntStream.range(0, 300)
                .mapToObj(_ -> store().writeInternalState(_ -> 0))
                .toList();
        var calls = Stream.concat(Stream.of(first), later.stream())
                .collect(Collectors.partitioningBy(CompletableFuture::isCompletedExceptionally));
        var rejected = Objects.requireNonNull(calls.get(true));
        var accepted = Objects.requireNonNull(calls.get(false));
        release.countDown();

        assertThat(rejected).hasSizeGreaterThan(100);
        assertThatThrownBy(() -> get(rejected.getFirst()))
                .isInstanceOfSatisfying(
                        StoreUnavailableException.class,
                        busy -> assertThat(busy.reason()).isEqualTo(StoreUnavailableException.Reason.STORE_BUSY));
        assertThat(accepted.stream().map(StoreTestCase::get)).isNotEmpty().allMatch(answer -> answer == 0);
    }

    @Test
    void callsFailAfterTheStoreWasClosed() {
        store().close();

        assertThatThrownBy(() -> rows(ReadTransaction::directors)).isInstanceOf(StoreUnavailableException.class);
    }

    // ---- Change notifications and availability.

    @Test
    void listenersAreNotifiedOfOwnChanges() throws Exception {
        var received = new CopyOnWriteArrayList<StoreChangeCounters>();
        store().addChangeListener((before, now) -> received.add(now));

        change(changes -> changes.put(director("a")));
        change(changes -> {
            changes.put(cluster("west"));
            changes.put(token("t1", "west", "ci", 1));
        });
        writeInternalState(state -> state.recordClosedConnections("t1", "edge-1", 1));

        var last = new StoreChangeCounters(
                1, 1, 1, 0, 1, 0, store().changeCounters().storeId());
        assertThat(store().changeCounters()).isEqualTo(last);
        assertThat(read(ReadTransaction::changeCounters)).isEqualTo(last);
        Eventually.holds("the listener is notified of the last change", LIMIT, () -> received.contains(last));
    }

    @Test
    void anOpenStoreIsAvailable() {
        assertThat(store().availability().reachable()).isTrue();
        assertThat(store().availability().problem()).isEmpty();
    }
}
