package dev.usher.membership.protocol;

/// Present and configured Directors of a cluster, and whether the present ones are a majority. *Immutable.*
public record DirectorQuorum(int present, int configured) {

    /// Describes a valid number of Directors in a cluster, for error messages.
    public static final String EXPECTED_SIZE = "an odd number, 3..15";

    public static boolean isValidSize(int directors) {
        return directors >= 3 && directors <= 15 && directors % 2 == 1;
    }

    public static int majorityOf(int directors) {
        return directors / 2 + 1;
    }

    public int required() {
        return majorityOf(configured);
    }

    public boolean reached() {
        return present >= required();
    }

    /// Whether the others are still a majority after one leaves.
    public boolean reachedWithoutOne() {
        return present - 1 >= required();
    }

    @Override
    public String toString() {
        return present + " of " + configured + " present, " + required() + " needed";
    }
}
