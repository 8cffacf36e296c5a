package io.culver.standalone.account;

import static io.culver.testkit.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.accounts.store.AccountStore;
import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code culver account app-password}, {@code second-factor} and {@code acts-for-others}; logins
 * check their effect.
 */
@Tag("slow")
class CredentialCommandsTest {
    private static final String REFUSED = "NO [AUTHENTICATIONFAILED] Authentication failed";

    @TempDir private Path data;

    private CulverServer server;

    @BeforeEach
    void start() throws IOException {
        server = Commands.serve(data);
        try (AdministrationClient administration = AdministrationClient.open(data)) {
            Commands.addAccount(administration, "ada");
        }
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private List<String> run(String... arguments) {
        return Commands.run(
                0,
                Stream.concat(Stream.of("account", "--data=" + data), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    /** The response to LOGIN without its tag. */
    private String logIn(String password) {
        try (var client =
                ImapClient.connect(server.frontend().orElseThrow().address().orElseThrow())) {
            client.read();
            return withoutTag(client.login("ada", password).tagged().text());
        }
    }

    @Test
    void anAppPasswordIsAddedListedAndRevoked() {
        String password = run("app-password", "add", "ada", "phone").getFirst();

        assertTrue(logIn(password).startsWith("OK "));
        String listed = run("app-password", "list", "ada", "--json").getFirst();
        assertTrue(listed.startsWith("{\"name\":\"phone\",\"id\":\"app-"), listed);
        assertTrue(run("app-password", "list", "ada").getFirst().startsWith("phone: created "));

        run("app-password", "revoke", "ada", "phone");
        assertEquals(REFUSED, logIn(password));
        assertEquals(List.of(), run("app-password", "list", "ada"));
    }

    @Test
    void anAppPasswordThatWasSealedNeedsItsKey() throws IOException {
        Path keys = Files.writeString(data.resolve("keys"), "Z".repeat(42) + "A=");
        server.close();
        server = Commands.serve(data, Map.of("culver.mailbox.credential-keys", keys.toString()));
        String password = run("app-password", "add", "ada", "phone").getFirst();
        assertTrue(logIn(password).startsWith("OK "));

        server.close();
        server = Commands.serve(data);
        Commands.refuses(
                "A key for credentials is missing",
                "account",
                "--data=" + data,
                "app-password",
                "list",
                "ada");
    }

    @Test
    void theKeyForGrantsIsSealedButLoginsDoNotDependOnIt() throws IOException {
        Path keys = Files.writeString(data.resolve("keys"), "Z".repeat(42) + "A=");
        server.close();
        server = Commands.serve(data, Map.of("culver.mailbox.credential-keys", keys.toString()));
        assertTrue(logIn(Commands.PASSWORD).startsWith("OK "));
        AccountStore store = server.node().orElseThrow().core().accounts().store();
        assertTrue(store.grants().keys().getFirst().privateKey().size() > 32);

        server.close();
        server = Commands.serve(data);
        assertTrue(logIn(Commands.PASSWORD).startsWith("OK "));
    }

    @Test
    void aReadOnlyAppPasswordChangesNothing() {
        String password = run("app-password", "add", "ada", "backup", "--read-only").getFirst();
        try (var client =
                ImapClient.connect(server.frontend().orElseThrow().address().orElseThrow())) {
            client.read();
            client.login("ada", password).orThrow();
            assertEquals("OK [READ-ONLY] SELECT completed", answer(client, "SELECT INBOX"));
            assertEquals("NO [NOPERM] Permission denied", answer(client, "CREATE new"));
            assertEquals("NO [NOPERM] Permission denied", answer(client, "UNSUBSCRIBE INBOX"));
            assertEquals(
                    "NO [NOPERM] Permission denied",
                    withoutTag(client.append("INBOX", new byte[10]).tagged().text()));
        }
    }

    @Test
    void anAppPasswordThatOnlySendsOpensNoMail() {
        String password = run("app-password", "add", "ada", "printer", "--send-only").getFirst();

        assertEquals(REFUSED, logIn(password));
        assertTrue(run("app-password", "list", "ada").getFirst().contains(", send-only"));
        Commands.refuses(
                "give only one of",
                "account",
                "--data=" + data,
                "app-password",
                "add",
                "ada",
                "both",
                "--send-only",
                "--no-send");
    }

    private static String answer(ImapClient client, String command) {
        return withoutTag(client.command(command).tagged().text());
    }

    private static String withoutTag(String response) {
        return response.substring(response.indexOf(' ') + 1);
    }

    @Test
    void listsLoginsAndFailures() {
        String password = run("app-password", "add", "ada", "phone").getFirst();
        assertTrue(logIn(password).startsWith("OK "));
        assertEquals(REFUSED, logIn("wrong"));

        eventually(() -> run("logins", "ada").size() == 2);
        List<String> logins = run("logins", "ada");
        assertTrue(logins.getFirst().endsWith("Wrong password  127.0.0.1  LOGIN  no TLS"));
        assertTrue(logins.getLast().endsWith("logged in with phone  127.0.0.1  LOGIN  no TLS"));
        String json = run("logins", "ada", "--json").getFirst();
        assertTrue(json.contains("\"outcome\":\"failure\",\"reason\":\"Wrong password\""), json);
    }

    @Test
    void aSecondFactorRefusesThePasswordUntilItIsOff() {
        String password = run("app-password", "add", "ada", "phone").getFirst();

        run("second-factor", "ada", "on");
        assertEquals(REFUSED, logIn(Commands.PASSWORD));
        assertTrue(logIn(password).startsWith("OK "));

        String uri = run("second-factor", "ada", "on", "--codes").getFirst();
        assertTrue(uri.startsWith("otpauth://totp/Culver:ada?secret="), uri);

        run("second-factor", "ada", "off");
        assertTrue(logIn(Commands.PASSWORD).startsWith("OK "));
    }

    @Test
    void aUserActsForOthersWhileItIsAllowed() throws IOException {
        try (AdministrationClient administration = AdministrationClient.open(data)) {
            Commands.addAccount(administration, "migration");
        }
        assertEquals(REFUSED, actForAda());

        run("acts-for-others", "migration", "on");
        assertTrue(actForAda().startsWith("OK "));

        run("acts-for-others", "migration", "off");
        assertEquals(REFUSED, actForAda());
    }

    /** The response to AUTHENTICATE PLAIN with an authorization identity, without its tag. */
    private String actForAda() {
        String message = "ada\0migration\0" + Commands.PASSWORD;
        String base64 = Base64.getEncoder().encodeToString(message.getBytes(UTF_8));
        try (var client =
                ImapClient.connect(server.frontend().orElseThrow().address().orElseThrow())) {
            client.read();
            return client.command("AUTHENTICATE PLAIN " + base64).status();
        }
    }
}
