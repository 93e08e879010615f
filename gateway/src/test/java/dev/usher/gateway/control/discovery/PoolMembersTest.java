package dev.usher.gateway.control.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.address.MemberLookup.Member;
import dev.usher.foundation.address.MemberLookup.Members;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Members are numbers here, and a look-up happens every 5 s.
@Tag("full")
class PoolMembersTest {
    private static final Duration REFRESH = Duration.ofSeconds(5);

    private final PoolMembers pool = new PoolMembers(List.of());
    private final Random random = new Random(1);
    private long nowNanos;
    private String origin = "p.";
    private Duration ttl = Duration.ZERO;

    @ParameterizedTest
    @CsvSource({
        "scale-down, 1234 12",
        "rolling update, 12 13 34 45 56",
        "restarts at the same addresses, 123 23 13 12 123",
        "switch and rollback, 12 34 12 34"
    })
    void completeAnswersAreFollowedAtOnce(String change, String answers) {
        for (var digits : answers.split(" ", -1)) {
            var answer = digits.chars().mapToObj(digit -> digit - '0').toList();

            assertThat(lookUp(() -> answer)).as(change).isEqualTo(answer);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "2, 3", "3, 8", "8, 9", "8, 16", "3, 64"})
    void randomSubsetsLoseNobodyAndAMemberThatIsGoneLeaves(int size, int all) {
        int count = 0;
        for (int i = 0; i < 200; i++) {
            int next = lookUp(() -> draw(size, all)).size();
            assertThat(next).isGreaterThanOrEqualTo(count);
            count = next;
        }
        assertThat(count).isEqualTo(all);

        for (int i = 0; i <= all / size; i++) {
            lookUp(() -> draw(size, all - 1));
        }
        assertThat(numbers()).isEqualTo(range(all - 1));
    }

    @Test
    void cachedSubsetsAreRecognisedAndAShorterAnswerIsComplete() {
        for (int minute = 0; minute < 60; minute++) {
            var cached = draw(8, 12);
            for (int i = 0; i < 12; i++) {
                var found = lookUp(() -> cached);
                assertThat(found).hasSizeGreaterThanOrEqualTo(minute < 10 ? 8 : 12);
            }
        }

        assertThat(lookUp(() -> range(7))).isEqualTo(range(7));
    }

    @ParameterizedTest
    @CsvSource({"3, 8, 5", "8, 9, 10", "8, 16, 60"})
    void cachedSubsetsLoseNobodyFromTheFirstChangeOn(int size, int all, int ttlSeconds) {
        for (int i = 0; i < 20; i++) {
            var cached = draw(size, all);
            for (int left = ttlSeconds; left > 0; left -= 5) {
                ttl = Duration.ofSeconds(left);
                var before = numbers();

                assertThat(lookUp(() -> cached)).containsAll(before).containsAll(cached);
            }
        }
    }

    @Test
    void aReplacementIsBelievedAfterThreeTtlsAndAShorterAnswerAtOnce() {
        ttl = REFRESH;
        lookUp(() -> List.of(1, 2));
        for (int i = 0; i < 3; i++) {
            assertThat(lookUp(() -> List.of(2, 3))).containsExactly(1, 2, 3);
        }

        assertThat(lookUp(() -> List.of(2, 3))).containsExactly(2, 3);
        assertThat(lookUp(() -> List.of(4))).containsExactly(4);
    }

    @Test
    void aPodThatIsReplacedLeavesAtOnce() {
        origin = "collectors.monitoring.svc.cluster.local.";
        ttl = Duration.ofSeconds(30);
        lookUp(() -> List.of(1, 2));

        assertThat(lookUp(() -> List.of(2, 3))).containsExactly(2, 3);
    }

    @Test
    void aFullAnswerThatOutlastsAnyCacheIsComplete() {
        lookUp(() -> List.of(1, 2));
        lookUp(() -> List.of(2, 3));
        assertThat(lookUp(() -> List.of(1, 3))).containsExactly(1, 2, 3);

        nowNanos += PoolMembers.CACHED_SUBSET_TIME.toNanos();

        assertThat(lookUp(() -> List.of(1, 3))).containsExactly(1, 3);
    }

    @Test
    void aMemberThatIsDownLeavesOnlyWhileAnAnswerLacksIt() {
        var all = answer(range(3));
        pool.onAnswers(List.of(all), 0);
        assertThat(pool.forgetMissing(_ -> true)).isFalse();

        pool.onNoSuchName();
        pool.onNoAnswer();
        assertThat(pool.forgetMissing(_ -> true)).isFalse();

        pool.onAnswers(List.of(new Members("p.", all.members(), all.members().subList(2, 3), ttl)), 0);
        pool.forgetMissing(_ -> true);
        assertThat(numbers()).containsExactly(1, 2);

        pool.onNoSuchName();
        pool.forgetMissing(member -> member.port() == 1);
        assertThat(numbers()).containsExactly(2);
    }

    @Test
    void answersThatNeverRepeatKeepALimitedNumberOfMembers() {
        for (int i = 0; i < 100; i++) {
            lookUp(() -> List.of(1 + random.nextInt(60_000)));
        }

        assertThat(numbers()).hasSize(PoolMembers.MISSING_MAX + 16);
    }

    private List<Integer> lookUp(Supplier<List<Integer>> server) {
        var answers = new ArrayList<Members>();
        do {
            answers.add(answer(server.get()));
        } while (!pool.areAllIn(answers) && answers.size() < 16);
        nowNanos += REFRESH.toNanos();
        pool.onAnswers(answers, nowNanos);
        return numbers();
    }

    private List<Integer> numbers() {
        return pool.members().stream().map(Member::port).sorted().toList();
    }

    private List<Integer> draw(int size, int all) {
        var shuffled = new ArrayList<>(range(all));
        Collections.shuffle(shuffled, random);
        return shuffled.subList(0, size);
    }

    private static List<Integer> range(int last) {
        return IntStream.rangeClosed(1, last).boxed().toList();
    }

    private Members answer(List<Integer> numbers) {
        return new Members(
                origin,
                numbers.stream()
                        .map(n -> new Member("127.0.0.1", n, 0, 0, "t."))
                        .toList(),
                List.of(),
                ttl);
    }
}
