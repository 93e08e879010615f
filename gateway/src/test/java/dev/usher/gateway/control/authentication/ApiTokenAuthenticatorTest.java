package dev.usher.gateway.control.authentication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.gateway.core.config.process.ApiTokenSettings;
import dev.usher.gateway.core.model.EnrolmentKeyGenerator;
import dev.usher.gateway.core.model.Permission;
import dev.usher.gateway.core.model.TokenDigest;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ApiTokenAuthenticatorTest {

    private final ApiTokenAuthenticator authenticator =
            new ApiTokenAuthenticator(List.of(apiToken("first"), apiToken("second"), apiToken("third")));

    @Test
    void findsTheUserOfEachToken() {
        assertThat(authenticator.find("first")).map(ApiUser::name).contains("first");
        assertThat(authenticator.find("second")).map(ApiUser::name).contains("second");
        assertThat(authenticator.find("third")).map(ApiUser::name).contains("third");
    }

    @Test
    void findsNobodyForAnUnknownToken() {
        assertThat(authenticator.find("")).isEmpty();
        assertThat(authenticator.find("First")).isEmpty();
        assertThat(authenticator.find("first ")).isEmpty();
        assertThat(new ApiTokenAuthenticator(List.of()).find("first")).isEmpty();
    }

    @Test
    void comparesAllBitsOfADigest() {
        var first = apiToken("first");
        var digest = first.digest();
        var almost = new TokenDigest(digest.first(), digest.second(), digest.third(), digest.fourth() ^ Long.MIN_VALUE);
        var other = new ApiTokenSettings(first.name(), first.email(), almost, first.permissions());

        assertThat(new ApiTokenAuthenticator(List.of(other)).find("first")).isEmpty();
    }

    @Test
    void rejectsTokensThatAreTooLong() {
        var token = "t".repeat(ApiTokenAuthenticator.TOKEN_CHARACTERS_MAX + 1);

        var first = apiToken("first");
        var digest = TokenDigest.parse(EnrolmentKeyGenerator.digest(token));
        var tooLong = new ApiTokenSettings(first.name(), first.email(), digest, first.permissions());

        assertThat(new ApiTokenAuthenticator(List.of(tooLong)).find(token)).isEmpty();
    }

    @Test
    void anApiUserHasOnlyItsOwnPermissions() {
        var apiUser = authenticator.find("first").orElseThrow();

        assertThat(apiUser.hasPermission(Permission.DIRECTOR_READ)).isTrue();
        assertThat(apiUser.hasPermission(Permission.DIRECTOR_UPDATE)).isFalse();
    }

    private static ApiTokenSettings apiToken(String token) {
        return TestOperators.apiToken(token, Set.of(Permission.DIRECTOR_READ));
    }
}
