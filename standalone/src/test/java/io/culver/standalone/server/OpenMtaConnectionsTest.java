package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.standalone.Commands;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the MTA learns about a connection that has logged in earlier. */
@Tag("slow")
class OpenMtaConnectionsTest {
    private static final String THIEF = "192.0.2.1";
    private static final String HOME = "2001:db8::1";
    private static final String UNDECIDED = "action=DUNNO";
    private static final String AGAIN = "421 4.7.0 This login has ended; log in again";

    @TempDir private static Path data;
    private static CulverServer server;

    private final String user = UUID.randomUUID() + "@example.org";

    @BeforeAll
    static void start() throws IOException {
        server =
                Commands.serve(
                        data,
                        Map.of(
                                "culver.store",
                                "memory",
                                "culver.auth.enabled",
                                true,
                                "culver.auth.port",
                                0,
                                "culver.lookup.enabled",
                                true,
                                "culver.lookup.port",
                                0));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void addUser() {
        run("account add %s --password=first");
    }

    @CanIgnoreReturnValue
    private String run(String command) {
        return Commands.output(0, (command.replace("%s", user) + " --data=" + data).split(" ", -1));
    }

    private void logIn(String address, String password) throws IOException {
        try (var mta = new AuthClient(server.auth().orElseThrow(), 2)) {
            assertEquals(
                    "OK\t1\tuser=" + user, mta.ask(AuthClient.plain(1, address, user, password)));
        }
    }

    private String policy(String address) throws IOException {
        try (var mta = new LookupClient(server.lookup().orElseThrow())) {
            mta.send(
                    "request=smtpd_access_policy\npolicy_context=login\nsasl_username=%s\nclient_address=%s\n\n"
                            .formatted(user, address));
            return mta.upTo("\n\n");
        }
    }

    private String blocked() throws IOException {
        try (var mta = new LookupClient(server.lookup().orElseThrow())) {
            return mta.find("blocked", user);
        }
    }

    @Test
    void aNewPasswordEndsItAlsoAfterTheUsersNextLogin() throws IOException {
        logIn(THIEF, "first");
        assertEquals(UNDECIDED, policy(THIEF));
        assertEquals("NOTFOUND ", blocked());

        run("account password %s --password=second");
        assertEquals("OK " + AGAIN, blocked());

        logIn(HOME, "second");
        assertEquals("NOTFOUND ", blocked());
        assertEquals(UNDECIDED, policy(HOME));
        assertEquals("action=" + AGAIN, policy(THIEF));
    }

    @Test
    void aNewHolderOfTheNameEndsItAlsoWithTheSamePassword() throws IOException {
        logIn(THIEF, "first");

        run("account delete %s --now");
        addUser();

        assertEquals("OK " + AGAIN, blocked());
        assertEquals("action=" + AGAIN, policy(THIEF));
    }

    @Test
    void aRevokedAppPasswordEndsOnlyItsOwn() throws IOException {
        logIn(THIEF, run("account app-password add %s phone").lines().findFirst().orElseThrow());
        logIn(HOME, "first");

        run("account app-password revoke %s phone");

        assertEquals("action=" + AGAIN, policy(THIEF));
        assertEquals(UNDECIDED, policy(HOME));
    }

    @Test
    void loginsThatTheMtaChecksElsewhereGoOn() throws IOException {
        assertEquals(UNDECIDED, policy(HOME));
        assertEquals("NOTFOUND ", blocked());
    }

    @Test
    void theOldestOfTooManyAddressesLogsInAgain() throws IOException {
        for (int i = 1; i <= 33; i++) {
            logIn("192.0.2." + i, "first");
        }
        assertEquals(UNDECIDED, policy("192.0.2.2"));
        assertEquals("action=" + AGAIN, policy("192.0.2.1"));

        logIn("192.0.2.1", "first");
        assertEquals(UNDECIDED, policy("192.0.2.1"));
    }
}
