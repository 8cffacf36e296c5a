package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.unboundid.ldap.listener.InMemoryDirectoryServer;
import com.unboundid.ldap.listener.InMemoryDirectoryServerConfig;
import com.unboundid.ldap.listener.InMemoryListenerConfig;
import io.culver.imap.limits.FrontendLimits;
import io.culver.standalone.Commands;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import io.culver.testkit.net.LmtpClient;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import no.nav.security.mock.oauth2.MockOAuth2Server;
import no.nav.security.mock.oauth2.OAuth2Config;
import no.nav.security.mock.oauth2.http.NettyWrapper;
import no.nav.security.mock.oauth2.token.OAuth2TokenProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Access ends with the standing of a user, with LDAP and an OpenID provider. */
@Tag("slow")
class StandingTest {
    private static final String BASE = "dc=example,dc=org";
    private static final String ISSUER = "company";

    @TempDir private static Path data;
    private static InMemoryDirectoryServer directory;
    private static MockOAuth2Server provider;
    private static CulverServer server;

    @BeforeAll
    static void start() throws Exception {
        var config = new InMemoryDirectoryServerConfig(BASE);
        config.setSchema(null);
        config.setListenerConfigs(
                InMemoryListenerConfig.createLDAPConfig(
                        "ldap", InetAddress.getLoopbackAddress(), 0, null));
        directory = new InMemoryDirectoryServer(config);
        directory.add("dn: " + BASE, "objectClass: domain");
        directory.startListening();
        provider =
                new MockOAuth2Server(
                        new OAuth2Config(
                                false,
                                null,
                                null,
                                false,
                                new OAuth2TokenProvider(),
                                Set.of(),
                                new NettyWrapper()));
        provider.start(InetAddress.getLoopbackAddress(), 0);
        // The first requests take seconds on a busy machine, and logins do not wait that long.
        provider.wellKnownUrl(ISSUER).url().openStream().close();
        provider.jwksUrl(ISSUER).url().openStream().close();
        server =
                Commands.serve(
                        data,
                        Map.ofEntries(
                                Map.entry("culver.store", "memory"),
                                Map.entry("culver.lmtp.enabled", true),
                                Map.entry("culver.lmtp.port", 0),
                                Map.entry(
                                        "culver.oidc.issuer",
                                        provider.issuerUrl(ISSUER).toString()),
                                Map.entry("culver.oidc.audience", "culver"),
                                Map.entry("culver.oidc.user-claim", "name"),
                                Map.entry("culver.oidc.add-accounts", true),
                                Map.entry(
                                        "culver.ldap.servers",
                                        "ldap://127.0.0.1:" + directory.getListenPort()),
                                Map.entry("culver.ldap.start-tls", false),
                                Map.entry("culver.ldap.base", BASE),
                                Map.entry("culver.ldap.add-accounts", true)));
        Commands.addAccount(server.administration().orElseThrow(), "bob");
        Commands.addAccount(server.administration().orElseThrow(), "carol");
    }

    @AfterAll
    static void stop() {
        server.close();
        provider.shutdown();
        directory.close();
    }

    private static void run(String command) {
        Commands.run(0, (command + " --data=" + data).split(" ", -1));
    }

    private static ImapClient connect() {
        var client = ImapClient.connect(server.frontend().orElseThrow().address().orElseThrow());
        client.read();
        return client;
    }

    private static void addEntry(String user) throws Exception {
        directory.add(
                "dn: uid=" + user + "," + BASE,
                "objectClass: person",
                "uid: " + user,
                "userPassword: " + Commands.PASSWORD);
    }

    private static void deleteEntry(String user) throws Exception {
        directory.delete("uid=" + user + "," + BASE);
    }

    private static boolean logsIn(ImapClient client, String user, String id, int seconds) {
        String token =
                provider.issueToken(
                                ISSUER,
                                id,
                                "culver",
                                Map.of("name", user, "scope", "mail"),
                                seconds)
                        .serialize();
        byte[] message = ("n,,\1auth=Bearer " + token + "\1\1").getBytes(StandardCharsets.US_ASCII);
        client.sendLine(
                "t AUTHENTICATE OAUTHBEARER " + Base64.getEncoder().encodeToString(message));
        ResponseLine line = client.read();
        while (line.startsWith("*")) {
            line = client.read();
        }
        return line.startsWith("t OK");
    }

    private static boolean logsIn(String user, String id) {
        try (ImapClient client = connect()) {
            return logsIn(client, user, id, 600);
        }
    }

    private static void shareWithBob(String user) {
        try (ImapClient owner = Commands.logIn(server, user)) {
            owner.command("SETACL INBOX bob lrik").orThrow();
            owner.command("SETACL Sent bob lrik").orThrow();
        }
    }

    private static boolean reads(ImapClient guest, String mailbox) {
        return guest.command("STATUS \"Other Users/" + mailbox + "\" (MESSAGES)").isOk();
    }

    @Test
    void disablingPausesSharesButNotThoseThatAnAdministratorSetsAfterwards() {
        Commands.addAccount(server.administration().orElseThrow(), "ada");
        shareWithBob("ada");
        try (ImapClient bob = Commands.logIn(server, "bob");
                ImapClient carol = Commands.logIn(server, "carol")) {
            assertTrue(reads(bob, "ada/INBOX"));
            run("account disable ada");
            assertFalse(reads(bob, "ada/INBOX"));
            assertFalse(bob.append("\"Other Users/ada/INBOX\"", new byte[1]).isOk());
            assertEquals(
                    List.of(), bob.command("LIST \"\" \"Other Users/ada/*\"").orThrow().untagged());

            run("mailbox share ada Sent --with=bob --rights=lrika");
            run("account disable ada");
            bob.command("CREATE \"Other Users/ada/Sent/new\"").orThrow();
            bob.command("SETACL \"Other Users/ada/Sent\" carol lr").orThrow();
            assertTrue(
                    reads(bob, "ada/Sent")
                            && reads(bob, "ada/Sent/new")
                            && reads(carol, "ada/Sent"));
            assertFalse(reads(bob, "ada/INBOX"));
            assertTrue(
                    Commands.output(0, "mailbox", "shares", "ada", "--data=" + data)
                            .contains("is gone: 1 of these shares"));

            run("account enable ada");
            assertTrue(reads(bob, "ada/INBOX"));
            run("account disable ada");
            assertFalse(reads(bob, "ada/Sent") || reads(bob, "ada/Sent/new"));
            run("account shared ada on");
            bob.command("LIST \"\" *").orThrow();
            bob.command("STATUS Shared/ada/INBOX (MESSAGES)").orThrow();
        }
    }

    @Test
    void leavingPausesSharesAndRefusesTokens() throws Exception {
        addEntry("grace");
        shareWithBob("grace");
        try (ImapClient bob = Commands.logIn(server, "bob")) {
            assertTrue(reads(bob, "grace/INBOX") && logsIn("grace", "7"));
            deleteEntry("grace");
            run("mailbox share grace Sent --with=bob --rights=lr"); // asks the directory at once
            assertTrue(reads(bob, "grace/Sent"));
            assertFalse(reads(bob, "grace/INBOX"));
            assertFalse(logsIn("grace", "7"));
        }
    }

    @Test
    void aNewcomerGetsNoAccountThatWasCreatedForALeaver() throws Exception {
        addEntry("mailed");
        addEntry("added");
        try (var lmtp = new LmtpClient(server.lmtp().orElseThrow().address())) {
            lmtp.greet();
            assertTrue(
                    lmtp.deliver(
                                    "mailed@example.org",
                                    "Subject: a\r\n\r\n".getBytes(StandardCharsets.US_ASCII))
                            .startsWith("250"));
        }
        run("account add added --none");
        for (String user : List.of("mailed", "added")) {
            deleteEntry(user);
            addEntry(user);
            try (ImapClient client = connect()) {
                assertFalse(client.login(user, Commands.PASSWORD).isOk(), user);
                run("account relink " + user);
                client.login(user, Commands.PASSWORD).orThrow();
            }
        }
    }

    @Test
    void aTokenWithoutAnIdOpensNoAccount() {
        assertFalse(logsIn("alan", ""));
        assertTrue(logsIn("alan", "1"));
        assertFalse(logsIn("alan", ""));
    }

    @Test
    void aSessionEndsAfterItsTokenInIdleOrAfterItsCommand() {
        try (ImapClient idle = connect();
                ImapClient busy = connect()) {
            assertTrue(logsIn(busy, "edsger", "2", 2));
            busy.sendLine("a APPEND INBOX {1}");
            assertTrue(busy.read().startsWith("+"));
            assertTrue(logsIn(idle, "edsger", "2", 2));
            idle.sendLine("i IDLE");
            assertTrue(idle.read().startsWith("+"));

            assertEquals("* BYE Login has expired; log in again", idle.read().text());
            assertEquals(Optional.empty(), busy.read(FrontendLimits.LAST_COMMAND.multipliedBy(2)));
            busy.sendLine("x");
            assertTrue(busy.read().startsWith("a OK"));
            assertEquals("* BYE Login has expired; log in again", busy.read().text());
        }
    }
}
