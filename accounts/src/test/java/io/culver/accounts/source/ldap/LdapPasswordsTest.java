package io.culver.accounts.source.ldap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.unboundid.ldap.sdk.LDAPException;
import io.culver.accounts.directory.NameForms;
import io.culver.accounts.source.ExternalUser;
import io.culver.accounts.source.IdentitySources.Entry;
import io.culver.model.GroupName;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.testkit.ManualClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Passwords that an LDAP directory knows, and what its users may be called. */
@Tag("slow")
class LdapPasswordsTest {
    private static final Secret RIGHT = Secret.of("secret");

    private final ManualClock clock = new ManualClock();
    private final TestDirectory directory = new TestDirectory("localhost");
    private List<String> idAttributes = List.of();
    private LdapPasswords passwords = connect("(uid={user})", directory.address("ldap"));

    private LdapPasswords connect(String filter, String... servers) {
        return connect(filter, "", false, directory.trust(), servers);
    }

    private LdapPasswords connect(
            String filter,
            String groupsAttribute,
            boolean startTls,
            SSLContext trust,
            String... servers) {
        return new LdapPasswords(
                new LdapConfig(
                        List.of(servers),
                        startTls,
                        trust,
                        TestDirectory.READER,
                        Secret.of("reading"),
                        TestDirectory.BASE,
                        filter,
                        "uid",
                        groupsAttribute,
                        idAttributes,
                        true,
                        new NameForms("example.org")),
                clock,
                clock::advance);
    }

    @AfterEach
    void stop() {
        passwords.close();
        directory.close();
    }

    private void reconnect(LdapPasswords others) {
        passwords.close();
        passwords = others;
    }

    private Optional<ExternalUser> logIn(String name) {
        return passwords.verify(new LoginName(name), RIGHT);
    }

    private static Optional<ExternalUser> user(String name) {
        return Optional.of(new ExternalUser(new LoginName(name), true));
    }

    private void assertFails(MailError error, String reason, String name) {
        var refusal = assertThrows(MailException.class, () -> logIn(name));
        assertEquals(reason, refusal.getMessage());
        assertEquals(error, refusal.error());
    }

    private void assertUnavailable() {
        assertFails(MailError.UNAVAILABLE, "The LDAP directory is unavailable", "ada");
    }

    @Test
    void acceptsOnlyTheRightPassword() {
        directory.add("1", "ada");
        var ada = new LoginName("ada");

        assertEquals(user("ada"), logIn("ada"));
        assertEquals(Optional.empty(), logIn("grace"));
        assertEquals(Optional.empty(), passwords.verify(ada, Secret.of("Secret")));
        assertEquals(Optional.empty(), passwords.verify(ada, Secret.of("")));
        assertEquals(Optional.empty(), passwords.verify(ada, Secret.of("x".repeat(1025))));
        assertEquals(user("ada"), logIn("ada"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "a*", "ada)(uid=*", "a\\2a", "(ada)", "ünal", "o'neil", "a,b=c"})
    void takesSpecialCharactersLiterally(String name) {
        directory.add("1", "ada");
        assertEquals(Optional.empty(), logIn(name));

        directory.add("2", name);
        assertEquals(user(name), logIn(name));
    }

    @Test
    void namesTheAccountByOneAttribute() {
        directory.add("1", "ada");
        directory.add("2", "grace", "hopper");
        reconnect(connect("(|(uid={user})(employeeNumber={user}))", directory.address("ldap")));

        assertEquals(user("ada"), logIn("1"));
        assertFails(
                MailError.AUTHENTICATION_FAILED,
                "The user's LDAP entry needs one value of uid",
                "grace");

        directory.add("ada", "lovelace");
        assertFails(
                MailError.AUTHENTICATION_FAILED,
                "The LDAP filter finds several entries for this user",
                "ada");
    }

    /** Those of which the name cannot be an identifier are left out. */
    @Test
    void returnsTheGroupsOfAUserIfConfigured() {
        directory.addMember("ada", "cn=Staff,ou=groups,dc=example,dc=org", "choir", "cn=two words");
        directory.add("2", "grace");
        assertEquals(user("ada"), logIn("ada"));
        reconnect(
                connect(
                        "(uid={user})",
                        "memberOf",
                        false,
                        directory.trust(),
                        directory.address("ldap")));
        assertEquals(
                Optional.of(Set.of(new GroupName("staff"), new GroupName("choir"))),
                logIn("ada").orElseThrow().groups());
        assertEquals(Optional.of(Set.of()), logIn("grace").orElseThrow().groups());
        directory.addMemberOfMany("edsger");
        assertEquals(
                Optional.of(Set.of(GroupName.UNKNOWN)), logIn("edsger").orElseThrow().groups());
    }

    @Test
    void isUnavailableWhileNoServerResponds() {
        directory.add("1", "ada");
        assertEquals(user("ada"), logIn("ada"));
        try (TestDirectory other = new TestDirectory("localhost")) {
            other.add("1", "ada");
            String[] both = {directory.address("ldap"), other.address("ldap")};
            reconnect(connect("(uid={user})", both));
            assertEquals(user("ada"), logIn("ada"));
            assertEquals(user("ada"), logIn("ada"));

            directory.stop();
            assertEquals(user("ada"), logIn("ada"));
            other.stop();
            assertUnavailable();
            directory.start();
            assertEquals(user("ada"), logIn("ada"));
        }
    }

    @Test
    void encryptsAndChecksTheCertificate() {
        directory.add("1", "ada");
        String ldaps = directory.address("ldaps");
        String ldap = directory.address("ldap");

        reconnect(connect("(uid={user})", ldaps));
        assertEquals(user("ada"), logIn("ada"));
        reconnect(connect("(uid={user})", "", true, directory.trust(), ldap));
        assertEquals(user("ada"), logIn("ada"));

        try (TestDirectory other = new TestDirectory("ldap.example.org")) {
            reconnect(connect("(uid={user})", "", true, other.trust(), ldap));
            assertUnavailable();
            reconnect(connect("(uid={user})", "", true, other.trust(), other.address("ldap")));
            assertUnavailable();
            reconnect(connect("(uid={user})", "", false, other.trust(), other.address("ldaps")));
            assertUnavailable();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "(uid={user}, parenthes",
        "(uid=%u), has no {user}",
        "(objectClass=user), has no {user}"
    })
    void refusesAWrongFilterAtTheStart(String filter, String reason) {
        var refusal =
                assertThrows(
                        IllegalArgumentException.class,
                        () -> connect(filter, directory.address("ldap")));
        assertTrue(String.valueOf(refusal.getMessage()).contains(reason), refusal.getMessage());
    }

    @ParameterizedTest
    @CsvSource({
        "ada, ada@example.org",
        "ada@example.org, ada",
        "ada@xn--bcher-kva.example, ada@bücher.example",
        "ada@bücher.example, ada@xn--bcher-kva.example"
    })
    void findsUsersByAllFormsOfTheirName(String stored, String written) {
        directory.add("1", stored);

        assertEquals(user(stored), logIn(written));
        assertEquals(Optional.of(new LoginName(stored)), passwords.find(new LoginName(written)));
        assertEquals(Optional.empty(), passwords.find(new LoginName("ada@example.net")));
    }

    @Test
    void takesAMissingBaseForAFailureNotForAnUnknownUser() throws LDAPException {
        directory.deleteBase();

        assertUnavailable();
        var failure = assertThrows(MailException.class, () -> passwords.find(new LoginName("ada")));
        assertEquals(MailError.UNAVAILABLE, failure.error());
    }

    @Test
    void takesAsLongForUnknownUsersAsTheServerHashes() {
        Duration hashing = Duration.ofMillis(300);
        directory.add("1", "ada");
        directory.onRequest(
                dn -> clock.advance(dn.startsWith("employeeNumber") ? hashing : Duration.ZERO));
        assertEquals(user("ada"), logIn("ada"));
        Instant before = clock.instant();

        assertEquals(Optional.empty(), logIn("eve"));
        assertEquals(before.plus(hashing), clock.instant());
    }

    /** The server still accepts connections, and the pools have some to it. */
    @Test
    void avoidsAServerThatHangsWhileAnotherResponds() throws Exception {
        var requests = new AtomicInteger();
        var answers = new Semaphore(0);
        directory.add("1", "ada");
        try (var other = new TestDirectory("localhost");
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            other.add("1", "ada");
            reconnect(connect("(uid={user})", directory.address("ldap"), other.address("ldap")));
            assertEquals(user("ada"), logIn("ada"));
            directory.onRequest(_ -> {
                requests.incrementAndGet();
                answers.acquireUninterruptibly();
            });
            try {
                Callable<Optional<ExternalUser>> login = () -> logIn("ada");
                for (var result : threads.invokeAll(Collections.nCopies(16, login))) {
                    assertEquals(user("ada"), result.get());
                }
                assertTrue(requests.getAndSet(0) > 0);
                for (var result : threads.invokeAll(Collections.nCopies(16, login))) {
                    assertEquals(user("ada"), result.get());
                }
                assertEquals(0, requests.get());
            } finally {
                answers.release(1_000);
            }
        }
        assertEquals(user("ada"), logIn("ada"));
    }

    @Test
    void avoidsAServerThatHangsBeforeItsHandshake() throws IOException {
        directory.add("1", "ada");
        try (var mute = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            reconnect(
                    connect(
                            "(uid={user})",
                            "ldaps://localhost:" + mute.getLocalPort(),
                            directory.address("ldaps")));

            assertEquals(user("ada"), logIn("ada"));
        }
    }

    @Test
    void tellsEntriesApartByTheirIds() {
        directory.add("1", "ada");
        directory.add("2", "grace");
        Set<LoginName> ada = Set.of(new LoginName("ada"));
        assertEquals(List.of(""), passwords.entries(ada).stream().map(Entry::id).toList());
        idAttributes = List.of("objectGUID", "entryUUID");
        reconnect(connect("(uid={user})", directory.address("ldap")));

        String id = logIn("ada").flatMap(ExternalUser::entry).orElseThrow();

        assertEquals(List.of(id), passwords.entries(ada).stream().map(Entry::id).toList());
        assertNotEquals(id, logIn("grace").flatMap(ExternalUser::entry).orElseThrow());
        assertEquals(Set.of(), passwords.entries(Set.of(new LoginName("nobody"))));
    }
}
