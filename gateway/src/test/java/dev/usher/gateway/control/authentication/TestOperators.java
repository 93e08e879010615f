package dev.usher.gateway.control.authentication;

import dev.usher.gateway.core.config.process.ApiTokenSettings;
import dev.usher.gateway.core.config.process.UserSettings;
import dev.usher.gateway.core.model.EnrolmentKeyGenerator;
import dev.usher.gateway.core.model.PasswordHash;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.model.TokenDigest;
import dev.usher.gateway.core.model.TokenName;
import java.util.List;
import java.util.Random;
import java.util.Set;

/// Operator accounts with password hashes that are fast to verify.
public final class TestOperators {

    public static final String ADA = "ada@example.com";
    public static final String BOB = "bob@example.com";
    public static final String PASSWORD = "correct horse battery";

    private TestOperators() {}

    /// Ada has all permissions, Bob may read clusters.
    public static OperatorAccounts accounts() {
        return new OperatorAccounts(List.of(
                user(ADA, PASSWORD, Set.of(Permission.values())),
                user(BOB, "bob's " + PASSWORD, Set.of(Permission.CLUSTER_READ))));
    }

    /// The settings of an API token whose text and name are `token`.
    public static ApiTokenSettings apiToken(String token, Set<Permission> permissions) {
        return new ApiTokenSettings(
                new TokenName(token),
                token + "@example.com",
                TokenDigest.parse(EnrolmentKeyGenerator.digest(token)),
                permissions);
    }

    public static UserSettings user(String email, String password, Set<Permission> permissions) {
        var lowCost = new PasswordHash.Cost(8, 1, 1);
        return new UserSettings(email, Argon2.hash(password, lowCost, new Random(7)), permissions);
    }
}
