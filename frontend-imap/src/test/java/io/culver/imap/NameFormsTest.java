package io.culver.imap;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.host.CulverHost;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModifiedUtf7;
import io.culver.model.NameForm;
import io.culver.model.NamespaceNames;
import io.culver.model.Octets;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.transcript.Transcripts;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Sessions whose mailbox names are not the stored ones. */
class NameFormsTest {
    private static final NameForm COURIER = NameForm.of('.', "INBOX.");
    private static final NameForm CYRUS =
            NameForm.of('.', "INBOX.", new NamespaceNames("user", "Shared", false));

    private static CulverHost standard;
    private static CulverHost prefixed;
    private static CulverHost dotted;

    private final List<ImapClient> clients = new ArrayList<>();

    @BeforeAll
    static void start() {
        standard = new CulverHost(NameForm.STANDARD);
        prefixed = new CulverHost(CYRUS);
        dotted = new CulverHost(NameForm.of('.', "").withoutUtf8());
    }

    @AfterAll
    static void stop() {
        List.of(standard, prefixed, dotted).forEach(CulverHost::close);
    }

    @AfterEach
    void disconnect() {
        clients.forEach(ImapClient::close);
    }

    @TestFactory
    Stream<DynamicTest> transcripts() {
        return Stream.concat(
                Transcripts.in(Path.of("src/test/names/prefix"), prefixed),
                Transcripts.in(Path.of("src/test/names/dots"), dotted));
    }

    private ImapClient connect(CulverHost host) {
        ImapClient client = host.connect();
        clients.add(client);
        client.read();
        return client;
    }

    private ImapClient newUser(CulverHost host, Optional<NameForm> own) {
        host.newAccount();
        own.ifPresent(it -> host.annotate(it.annotations()));
        ImapClient client = connect(host);
        host.login(client);
        return client;
    }

    private static String lines(ImapClient client, String command) {
        return client.command(command).orThrow().untagged().stream()
                .map(it -> it.text() + "\n")
                .collect(Collectors.joining());
    }

    private static boolean offersUtf8(String capabilities) {
        assertEquals(
                capabilities.contains("UTF8=ACCEPT"),
                capabilities.contains("IMAP4rev2"),
                capabilities);
        return capabilities.contains("UTF8=ACCEPT");
    }

    @Test
    void anAccountsFormHoldsFromItsLoginToItsEnd() {
        standard.newAccount();
        standard.annotate(COURIER.withoutUtf8().annotations());
        ImapClient client = connect(standard);
        assertTrue(offersUtf8(lines(client, "CAPABILITY")));

        assertFalse(
                offersUtf8(client.login(standard.login(), CulverHost.PASSWORD).orThrow().status()));
        assertEquals(
                "* ENABLED CONDSTORE\n", lines(client, "ENABLE UTF8=ACCEPT IMAP4rev2 CONDSTORE"));
        assertEquals("* LIST (\\HasNoChildren) \".\" INBOX\n", lines(client, "LIST \"\" *"));

        client.command("UNAUTHENTICATE").orThrow();
        standard.newAccount();
        assertTrue(
                offersUtf8(client.login(standard.login(), CulverHost.PASSWORD).orThrow().status()));
        assertEquals("* LIST (\\HasNoChildren) \"/\" INBOX\n", lines(client, "LIST \"\" *"));
    }

    @Test
    void anAccountCanKeepTheStandardFormAgainstTheSetting() {
        assertFalse(offersUtf8(lines(connect(dotted), "CAPABILITY")));
        ImapClient client = newUser(dotted, Optional.of(NameForm.STANDARD));

        assertTrue(offersUtf8(lines(client, "CAPABILITY")));
        assertEquals("* LIST (\\Noselect) \"/\" \"\"\n", lines(client, "LIST \"\" \"\""));
    }

    @Test
    void withoutTheFormInItsResponseALoginCostsOneMoreCallAndFailsWithoutItsResponse() {
        try (var host = new CulverHost(NameForm.STANDARD)) {
            host.node().calls().declineShortcuts(true);
            var _ = newUser(host, Optional.of(COURIER));
            eventually(() -> host.answered(MailboxesGrpc.getMetadataMethod()) == 1);

            host.node()
                    .refuse(
                            MailboxesGrpc.getMetadataMethod(),
                            new MailException(MailError.CORRUPTION, "damaged"));
            ImapClient client = connect(host);
            String status = client.login(host.login(), CulverHost.PASSWORD).status();

            assertTrue(status.startsWith("NO [UNAVAILABLE]"), status);
            assertFalse(client.command("LIST \"\" *").isOk());
            assertEquals(1, host.logins("unavailable"));
        }
    }

    @Test
    void anUnknownFormRefusesLogins() {
        standard.newAccount();
        standard.annotate(Map.of(NameForm.ANNOTATION, Optional.of(Octets.wrap(new byte[] {'?'}))));

        String status = connect(standard).login(standard.login(), CulverHost.PASSWORD).status();

        assertTrue(status.startsWith("NO [UNAVAILABLE]"), status);
    }

    @Test
    void mailboxesOfOthersHaveTheGuestsForm() {
        ImapClient owner = newUser(prefixed, Optional.of(NameForm.STANDARD));
        prefixed.limit(Map.of("MESSAGE", 10L));
        String name = "user." + ModifiedUtf7.encode(prefixed.login().replace('.', '\u2024'));
        ImapClient guest = newUser(prefixed, Optional.empty());
        owner.command("CREATE Work/v1.2").orThrow();
        for (String mailbox : List.of("INBOX", "Work/v1.2")) {
            owner.command("SETACL " + mailbox + " " + prefixed.login() + " lrk").orThrow();
        }
        owner.append("Work/v1.2", "Subject: a\r\n\r\n".getBytes(StandardCharsets.US_ASCII))
                .orThrow();

        assertEquals(
                """
                * LIST (\\HasNoChildren) "." INBOX
                * LIST (\\Noselect \\HasChildren) "." user
                * LIST (\\HasChildren) "." NAME
                * LIST (\\Noselect \\HasChildren) "." NAME.Work
                * LIST (\\HasNoChildren) "." NAME.Work.v1&ICQ-2
                """
                        .replace("NAME", name),
                lines(guest, "LIST \"\" *"));
        assertEquals("* MYRIGHTS " + name + " lrkc\n", lines(guest, "MYRIGHTS " + name));
        assertTrue(
                lines(guest, "ESEARCH IN (SUBTREE " + name + ") ALL")
                        .contains(name + ".Work.v1&ICQ-2"));
        assertEquals("", lines(guest, "ESEARCH IN (SUBTREE INBOX) ALL"));

        String quota = lines(guest, "GETQUOTAROOT " + name + ".Work.v1&ICQ-2");
        assertTrue(quota.endsWith("* QUOTA " + name + " (MESSAGE 1 10)\n"), quota);
        assertEquals("* QUOTA " + name + " (MESSAGE 1 10)\n", lines(guest, "GETQUOTA " + name));
        assertTrue(guest.command("GETQUOTA user..").status().startsWith("NO [NONEXISTENT]"));

        guest.command("NOTIFY SET (SUBTREE " + name + " (MailboxName))").orThrow();
        owner.command("CREATE Work/v1.2/new").orThrow();
        assertEquals(
                "* LIST (\\HasNoChildren) \".\" " + name + ".Work.v1&ICQ-2.new",
                guest.read().text());
    }
}
