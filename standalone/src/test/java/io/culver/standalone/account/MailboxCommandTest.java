package io.culver.standalone.account;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.standalone.Commands;
import io.culver.standalone.administration.AdministrationClient;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code culver mailbox}; its effect is checked by LIST. */
@Tag("slow")
class MailboxCommandTest {

    @TempDir private Path data;

    private CulverServer server;
    private ImapClient client;

    @BeforeEach
    void start() throws IOException {
        server = Commands.serve(data);
        try (AdministrationClient administration = AdministrationClient.open(data)) {
            Commands.addAccount(administration, "ada");
        }
        client = Commands.logIn(server, "ada");
        client.command("CREATE \"Sent Items\"").orThrow();
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    private List<String> sentMail() {
        return client.command("LIST (SPECIAL-USE) \"\" *").orThrow().untagged().stream()
                .map(ResponseLine::text)
                .filter(line -> line.contains("\\Sent"))
                .toList();
    }

    @Test
    void movesTheSpecialUseToTheNamedMailbox() {
        assertTrue(sentMail().getFirst().endsWith(" Sent"), "a new account has a mailbox for it");

        List<String> output =
                Commands.run(
                        0, "mailbox", "use", "--data=" + data, "ada", "Sent Items", "--as=sent");

        assertEquals(List.of("Sent Items is \\Sent"), output);
        assertEquals(List.of("* LIST (\\HasNoChildren \\Sent) \"/\" \"Sent Items\""), sentMail());
        assertTrue(
                Commands.run(0, "account", "history", "--data=" + data, "ada")
                        .getLast()
                        .endsWith("metadata \"Sent Items\" 0 /private/specialuse"));
    }

    /** As for {@code info@example.org}: nobody logs in to the account that is shared. */
    @Test
    void sharesMailboxesOfADisabledAccount() throws IOException {
        try (AdministrationClient administration = AdministrationClient.open(data)) {
            Commands.addAccount(administration, "info");
        }
        String at = "--data=" + data;
        Commands.run(0, "account", "disable", at, "info");
        Commands.run(
                0, "mailbox", "share", at, "info", "INBOX", "Sent", "--with=ada", "--rights=lrswi");
        assertEquals(
                List.of("ada lrswi"), Commands.run(0, "mailbox", "rights", at, "info", "INBOX"));
        client.command("SELECT \"Other Users/info/Sent\"").orThrow();
        client.append("\"Other Users/info/INBOX\"", new byte[1]).orThrow();
        assertTrue(
                Commands.run(0, "account", "history", at, "info")
                        .getLast()
                        .endsWith("append \"INBOX\" 1 1 by ada"));

        Commands.run(0, "account", "rename", at, "info", "contact");
        client.command("SELECT \"Other Users/contact/Sent\"").orThrow();
        Commands.run(0, "mailbox", "share", at, "contact", "Sent", "--with=ada", "--rights=");
        assertEquals(List.of(), Commands.run(0, "mailbox", "rights", at, "contact", "Sent"));
    }

    /** They have a namespace of their own. RFC 2342 §5 */
    @Test
    void mailboxesOfSharedAccountsAreListedBelowShared() throws IOException {
        try (AdministrationClient administration = AdministrationClient.open(data)) {
            Commands.addAccount(administration, "info");
        }
        String at = "--data=" + data;
        Commands.run(0, "mailbox", "share", at, "info", "INBOX", "--with=ada", "--rights=lra");
        assertEquals(
                List.of("info is a shared account"),
                Commands.run(0, "account", "shared", at, "info", "on"));
        Commands.run(0, "mailbox", "share", at, "info", "Sent", "--with=ada", "--rights=lr");
        List<String> below =
                List.of(
                        "* LIST (\\HasNoChildren) \"/\" Shared/info/INBOX",
                        "* LIST (\\HasNoChildren) \"/\" Shared/info/Sent");
        assertEquals(below, listed("Shared/*"));
        assertEquals(List.of(), listed("\"Other Users/*\""));
        client.command("SELECT Shared/info/INBOX").orThrow();
        assertTrue(
                client.command("GETACL Shared/info/INBOX")
                        .orThrow()
                        .untagged()
                        .getFirst()
                        .text()
                        .startsWith("* ACL Shared/info/INBOX info lrs"));
        assertTrue(client.command("CREATE Shared/mine").status().startsWith("NO [NOPERM]"));

        Commands.run(0, "account", "rename", at, "info", "contact");
        assertEquals(2, listed("Shared/contact/*").size());
        Commands.run(0, "account", "shared", at, "contact", "off");
        assertEquals(2, listed("\"Other Users/contact/*\"").size());
        assertEquals(List.of(), listed("Shared/*"));
    }

    private List<String> listed(String pattern) {
        return client.command("LIST \"\" " + pattern).orThrow().untagged().stream()
                .map(ResponseLine::text)
                .filter(line -> !line.contains("\\Noselect"))
                .toList();
    }

    /** Users may share with their own groups, operators with all. */
    @Test
    void sharesMailboxesWithGroups() throws IOException {
        try (AdministrationClient administration = AdministrationClient.open(data)) {
            Commands.addAccount(administration, "info");
        }
        String at = "--data=" + data;
        Commands.run(0, "mailbox", "share", at, "info", "INBOX", "--with=$staff", "--rights=lri");
        assertTrue(client.command("SELECT \"Other Users/info/INBOX\"").status().startsWith("NO"));
        assertTrue(client.command("SETACL Sent $staff lr").status().contains("[NOPERM]"));

        Commands.run(0, "group", "add", at, "staff", "ada", "info");
        assertEquals(List.of("staff"), Commands.run(0, "group", "list", at));
        assertEquals(List.of("ada", "info"), Commands.run(0, "group", "list", at, "$staff"));
        client.command("SELECT \"Other Users/info/INBOX\"").orThrow();
        client.append("\"Other Users/info/INBOX\"", new byte[1]).orThrow();
        assertTrue(
                Commands.run(0, "account", "history", at, "info")
                        .getLast()
                        .endsWith("append \"INBOX\" 1 1 by ada"));
        client.command("SETACL Sent $staff lr").orThrow();
        assertEquals(
                List.of("* ACL Sent ada lrswipkxteacd $staff lr"),
                client.command("GETACL Sent").orThrow().untagged().stream()
                        .map(ResponseLine::text)
                        .toList());

        Commands.run(0, "group", "remove", at, "staff", "ada");
        assertTrue(client.command("UID SEARCH ALL").status().startsWith("NO"));
    }

    @Test
    void eachUserCanHaveASeenOfTheirOwn() throws IOException {
        try (AdministrationClient administration = AdministrationClient.open(data)) {
            Commands.addAccount(administration, "news");
        }
        String at = "--data=" + data;
        Commands.run(0, "mailbox", "share", at, "news", "INBOX", "--with=ada", "--rights=lrsi");
        Commands.run(0, "mailbox", "seen", at, "news", "INBOX", "--as=own");
        client.append("\"Other Users/news/INBOX\"", new byte[1]).orThrow();
        client.command("SELECT \"Other Users/news/INBOX\"").orThrow();
        client.command("STORE 1 +FLAGS (\\Seen)").orThrow();
        assertEquals(List.of("* STATUS \"Other Users/news/INBOX\" (UNSEEN 0)"), unseen());

        Commands.run(0, "mailbox", "seen", at, "news", "INBOX", "--as=common");
        assertEquals(List.of("* STATUS \"Other Users/news/INBOX\" (UNSEEN 1)"), unseen());
    }

    private List<String> unseen() {
        return client
                .command("STATUS \"Other Users/news/INBOX\" (UNSEEN)")
                .orThrow()
                .untagged()
                .stream()
                .map(ResponseLine::text)
                .filter(line -> line.startsWith("* STATUS"))
                .toList();
    }

    @Test
    void refusesToShareWithUnknownUsers() {
        Commands.refuses(
                "No such account",
                "mailbox",
                "share",
                "--data=" + data,
                "ada",
                "INBOX",
                "--with=eve",
                "--rights=lr");
    }

    @Test
    void refusesAMissingMailbox() {
        Commands.refuses(
                "No such mailbox",
                "mailbox",
                "use",
                "--data=" + data,
                "ada",
                "Nowhere",
                "--as=sent");
    }
}
