package dev.usher.gateway.control.authentication;

import static dev.usher.gateway.control.authentication.TestOperators.ADA;
import static dev.usher.gateway.control.authentication.TestOperators.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.foundation.time.FakeTicker;
import dev.usher.gateway.core.config.process.LoginSessionSettings;
import dev.usher.gateway.core.model.Permission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LoginAuthenticatorTest {

    private static final String IP = "192.0.2.1";

    private final FakeTicker time = new FakeTicker();
    private final LoginSessionSettings timeouts =
            new LoginSessionSettings(Duration.ofMinutes(30), Duration.ofHours(12));
    private final LoginSessions sessions = new InMemoryLoginSessions(timeouts, time);
    private final LoginAuthenticator logins = authenticator(TestOperators.accounts());

    @AfterEach
    void close() {
        logins.close();
    }

    @Test
    void theRightPasswordOpensASession() throws Exception {
        var opened = open(logins);

        var session = find(logins, opened.cookie());
        assertThat(session).contains(opened.session());
        assertThat(session.orElseThrow().user().email()).isEqualTo(ADA);
        assertThat(session.orElseThrow().user().hasPermission(Permission.DEVICE_DELETE))
                .isTrue();
    }

    @Test
    void theCaseOfTheEmailAddressDoesNotMatter() throws Exception {
        assertThat(get(logins.login("Ada@Example.com", PASSWORD, IP))).isInstanceOf(LoginResult.LoggedIn.class);
    }

    @Test
    void aWrongPasswordAndAnUnknownAddressHaveTheSameResult() throws Exception {
        assertThat(get(logins.login(ADA, "wrong", IP))).isEqualTo(new LoginResult.WrongCredentials());
        assertThat(get(logins.login("eve@example.com", PASSWORD, IP))).isEqualTo(new LoginResult.WrongCredentials());
        assertThat(get(logins.login("eve@example.com", "", IP))).isEqualTo(new LoginResult.WrongCredentials());
    }

    @Test
    void anUnknownAddressCostsAsMuchAsAKnownOne() {
        var users = TestOperators.accounts();

        assertThat(users.dummyHash("eve@example.com").cost())
                .isEqualTo(users.find(ADA).orElseThrow().hash().cost());
        assertThat(users.dummyHash("eve@example.com")).isEqualTo(users.dummyHash("Eve@example.com"));
    }

    @Test
    void eachSessionHasItsOwnCookieAndCsrfToken() throws Exception {
        var cookies = new HashSet<String>();
        for (int i = 0; i < 20; i++) {
            var opened = open(logins);
            cookies.add(opened.cookie());
            cookies.add(opened.session().csrf());
            cookies.add(opened.session().digest());
        }

        assertThat(cookies).hasSize(60).allMatch(cookie -> cookie.length() >= 43);
    }

    @Test
    void findsNoSessionForAnotherCookie() throws Exception {
        var cookie = open(logins).cookie();

        assertThat(find(logins, "")).isEmpty();
        assertThat(find(logins, cookie + "A")).isEmpty();
        assertThat(find(logins, "A".repeat(43))).isEmpty();
    }

    @Test
    void aSessionEndsAfterHalfAnHourWithoutUse() throws Exception {
        var cookie = open(logins).cookie();

        time.advance(Duration.ofMinutes(29));
        assertThat(find(logins, cookie)).isPresent();
        time.advance(Duration.ofMinutes(29));
        assertThat(find(logins, cookie)).isPresent();
        time.advance(Duration.ofMinutes(30));
        assertThat(find(logins, cookie)).isEmpty();
    }

    @Test
    void aSessionEndsAfterTwelveHours() throws Exception {
        var cookie = open(logins).cookie();
        for (int i = 0; i < 71; i++) {
            time.advance(Duration.ofMinutes(10));
            assertThat(find(logins, cookie)).isPresent();
        }

        time.advance(Duration.ofMinutes(10));

        assertThat(find(logins, cookie)).isEmpty();
    }

    @Test
    void aLogoutEndsTheSession() throws Exception {
        var opened = open(logins);

        get(logins.logout(opened.session(), IP));

        assertThat(find(logins, opened.cookie())).isEmpty();
    }

    @Test
    void aNewPasswordOrTheUsersRemovalEndsItsSessions() throws Exception {
        var cookie = open(logins).cookie();
        var changed = new OperatorAccounts(List.of(TestOperators.user(ADA, "another " + PASSWORD, Set.of())));

        try (var withNewPassword = authenticator(changed);
                var withoutUser = authenticator(new OperatorAccounts(List.of()));
                var unchanged = authenticator(TestOperators.accounts())) {
            assertThat(find(withNewPassword, cookie)).isEmpty();
            assertThat(find(withoutUser, cookie)).isEmpty();
            assertThat(find(unchanged, cookie)).isPresent();
        }
    }

    @Test
    void failedLoginsDelayTheirEmailAddressAndIpAddress() throws Exception {
        failLogins(ADA, IP, FailedLoginThrottle.FREE_ATTEMPTS);

        assertThat(get(logins.login(ADA, PASSWORD, "198.51.100.7")))
                .isEqualTo(new LoginResult.TooManyFailures(Duration.ofSeconds(1)));
        assertThat(get(logins.login(TestOperators.BOB, "bob's " + PASSWORD, IP)))
                .isEqualTo(new LoginResult.TooManyFailures(Duration.ofSeconds(1)));

        time.advance(Duration.ofSeconds(1));
        assertThat(get(logins.login(ADA, PASSWORD, IP))).isInstanceOf(LoginResult.LoggedIn.class);
        assertThat(get(logins.login(ADA, "wrong", IP))).isEqualTo(new LoginResult.WrongCredentials());
    }

    @Test
    void strangersDoNotDelayAnAddressThatHasLoggedInToTheAccount() throws Exception {
        open(logins);
        get(logins.login(TestOperators.BOB, "bob's " + PASSWORD, "198.51.100.8"));
        failLogins(ADA, "198.51.100.7", FailedLoginThrottle.FREE_ATTEMPTS);

        assertThat(get(logins.login(ADA, PASSWORD, IP))).isInstanceOf(LoginResult.LoggedIn.class);
        assertThat(get(logins.login(ADA, PASSWORD, "198.51.100.8"))).isInstanceOf(LoginResult.TooManyFailures.class);
    }

    @Test
    void aKnownAddressIsDelayedByItsOwnFailuresDespiteLoginsToAnotherAccount() throws Exception {
        open(logins);
        failLogins(ADA, IP, FailedLoginThrottle.FREE_ATTEMPTS - 1);
        get(logins.login(TestOperators.BOB, "bob's " + PASSWORD, IP));
        failLogins(ADA, IP, 1);

        assertThat(get(logins.login(ADA, PASSWORD, IP))).isInstanceOf(LoginResult.TooManyFailures.class);
    }

    @Test
    void aLoginDoesNotForgiveGuessesAtOtherAccounts() throws Exception {
        for (int i = 0; i < FailedLoginThrottle.FREE_ATTEMPTS; i++) {
            open(logins);
            failLogins("user-" + i + "@example.com", IP, 1);
        }

        assertThat(get(logins.login("next@example.com", "guess", IP))).isInstanceOf(LoginResult.TooManyFailures.class);
    }

    @Test
    void failedLoginsDelayUnknownEmailAddressesToo() throws Exception {
        failLogins("eve@example.com", IP, FailedLoginThrottle.FREE_ATTEMPTS);

        assertThat(get(logins.login("Eve@example.com", PASSWORD, "198.51.100.7")))
                .isEqualTo(new LoginResult.TooManyFailures(Duration.ofSeconds(1)));
    }

    @Test
    void attemptsThatAreStillBeingVerifiedCount() {
        var attempts = new ArrayList<CompletableFuture<LoginResult>>();
        for (int i = 0; i < 10; i++) {
            attempts.add(logins.login(ADA, "wrong " + i, IP));
        }

        var results = attempts.stream().map(CompletableFuture::join).toList();

        assertThat(results.subList(FailedLoginThrottle.FREE_ATTEMPTS, 10))
                .allMatch(LoginResult.TooManyFailures.class::isInstance);
    }

    @Test
    void anIpv6NetworkCountsAsOneAddress() {
        assertThat(LoginAuthenticator.rateLimitKey("2001:db8::1"))
                .isEqualTo(LoginAuthenticator.rateLimitKey("2001:db8:0:0:ffff::2"));
        assertThat(LoginAuthenticator.rateLimitKey("2001:db8::1"))
                .isNotEqualTo(LoginAuthenticator.rateLimitKey("2001:db8:0:1::1"));
        assertThat(LoginAuthenticator.rateLimitKey("192.0.2.1"))
                .isNotEqualTo(LoginAuthenticator.rateLimitKey("192.0.2.2"));
    }

    private void failLogins(String email, String ip, int times) throws Exception {
        for (int i = 0; i < times; i++) {
            assertThat(get(logins.login(email, "wrong", ip))).isEqualTo(new LoginResult.WrongCredentials());
        }
    }

    private LoginAuthenticator authenticator(OperatorAccounts users) {
        return new LoginAuthenticator(users, sessions);
    }

    private static LoginResult.LoggedIn open(LoginAuthenticator logins) throws Exception {
        return (LoginResult.LoggedIn) get(logins.login(ADA, PASSWORD, IP));
    }

    private static Optional<LoginSession> find(LoginAuthenticator logins, String cookie) throws Exception {
        return get(logins.findAndRenew(cookie));
    }

    private static <T> T get(CompletableFuture<T> future) throws Exception {
        return future.get(60, TimeUnit.SECONDS);
    }
}
