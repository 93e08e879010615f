package dev.usher.gateway.control.authentication;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.usher.gateway.core.model.PasswordHash;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class Argon2Test {

    /// Output of the reference implementation in C for the same password and salt.
    private static final String REFERENCE =
            "$argon2id$v=19$m=65536,t=3,p=1$YWFhYWFhYWFhYWFhYWFhYQ$iJ/eUZorhPBDwV4V46aJZ4BdVZuIZun8DGvYoVOtW+k";

    private final Argon2Memory memory = new Argon2Memory();

    @Test
    void aSecondVerificationReusesTheMemoryOfTheFirst() {
        var hash = Argon2.hash("right", new PasswordHash.Cost(8192, 1, 1), new Random(1));
        var threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        assertThat(Argon2.matches("wrong", hash, memory)).isFalse();
        long before = threads.getCurrentThreadAllocatedBytes();

        assertThat(Argon2.matches("right", hash, memory)).isTrue();

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(1 << 20);
    }

    @Test
    void agreesWithTheReferenceImplementation() {
        var fixedSalt = new Random() {
            @Override
            public void nextBytes(byte[] bytes) {
                Arrays.fill(bytes, (byte) 'a');
            }
        };

        assertThat(Argon2.hash("correct horse battery", fixedSalt).reveal()).isEqualTo(REFERENCE);
    }

    @Test
    void matchesOnlyTheRightPassword() {
        assertThat(Argon2.matches("correct horse battery", PasswordHash.parse(REFERENCE), memory))
                .isTrue();
        assertThat(Argon2.matches("correct horse batterz", PasswordHash.parse(REFERENCE), memory))
                .isFalse();
        assertThat(Argon2.matches("", PasswordHash.parse(REFERENCE), memory)).isFalse();
    }
}
