package io.culver.transfer.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Folder names of other servers, and the mailbox names that they get. */
class RemoteFoldersTest {
    private final List<String> reports = new ArrayList<>();

    @Test
    void removesTheNamespacePrefixAndConvertsSeparators() throws IOException {
        assertEquals(
                List.of(
                        " <- INBOX",
                        "Sent <- INBOX.Sent SENT subscribed",
                        "a/b_c/Entwürfe <- INBOX.a.b/c.Entwürfe"),
                folders(
                        "NAMESPACE SPECIAL-USE",
                        Map.of(
                                "NAMESPACE",
                                "* NAMESPACE ((\"INBOX.\" \".\")) ((\"user.\" \".\")) ((\"\""
                                        + " \".\"))\n",
                                "LIST",
                                """
                                * LIST (\\HasChildren) "." INBOX
                                * LIST (\\HasNoChildren \\sent) "." INBOX.Sent
                                * LIST () "." "INBOX.a.b/c.Entw&APw-rfe"
                                * LIST (\\Noselect) "." INBOX.a
                                * LIST (\\NonExistent \\HasChildren) "." INBOX.b
                                * LIST () "." user.bob
                                * LIST () "." news
                                """,
                                "LSUB",
                                "* LSUB () \".\" INBOX.Sent\n")));
        assertEquals(
                List.of(
                        "note INBOX.a.b/c.Entwürfe: the slash in its name becomes _",
                        "note user.bob: skipped: it belongs to another user",
                        "note news: skipped: it belongs to another user"),
                reports);
    }

    @Test
    void guessesNamespaceAndSpecialUsesByNames() throws IOException {
        assertEquals(
                List.of(
                        " <- Inbox",
                        "Gesendet <- INBOX.Gesendet SENT",
                        "Papierkorb <- INBOX.Papierkorb TRASH",
                        "Sent <- INBOX.Sent"),
                folders(
                        "",
                        Map.of(
                                "LIST",
                                """
                                * LIST () "." INBOX.Sent
                                * LIST () "." INBOX.Papierkorb
                                * LIST () "." INBOX.Gesendet
                                * LIST () "." Inbox
                                """)));
    }

    @Test
    void findsTheInboxByXlistWhateverItsName() throws IOException {
        assertEquals(
                List.of(" <- Posteingang", "[Gmail]/Alle <- [Gmail]/Alle ALL", "x <- x JUNK"),
                folders(
                        "XLIST",
                        Map.of(
                                "XLIST",
                                """
                                * XLIST (\\HasNoChildren \\Inbox) "/" Posteingang
                                * XLIST (\\AllMail) "/" "[Gmail]/Alle"
                                * XLIST (\\Spam) "/" {1}
                                x
                                """)));
    }

    @Test
    void reportsDuplicateAndInvalidNames() throws IOException {
        assertEquals(
                List.of("a_b <- a/b"),
                folders(
                        "",
                        Map.of(
                                "LIST",
                                """
                                * LIST () "." a/b
                                * LIST () "." a_b
                                * LIST () "." a..b
                                """)));
        assertEquals(
                List.of(
                        "left out a_b: would have the same name as a/b: a_b",
                        "left out a..b: mailbox name has an empty level, . or .."),
                reports.stream().filter(it -> it.startsWith("left out")).toList());
    }

    private List<String> folders(String capabilities, Map<String, String> answers)
            throws IOException {
        var listener =
                new MigrationListener() {
                    @Override
                    public void leftOut(String where, String reason) {
                        reports.add("left out " + where + ": " + reason);
                    }

                    @Override
                    public void note(String where, String what) {
                        reports.add("note " + where + ": " + what);
                    }

                    @Override
                    public void found(long octets) {}

                    @Override
                    public void fetched(long octets) {}
                };
        try (var server = new ScriptedServer(capabilities, answers);
                RemoteConnection connection = server.connect()) {
            return new RemoteFolders(Set.of(), listener)
                    .read(connection).stream().map(RemoteFoldersTest::line).toList();
        }
    }

    private static String line(RemoteFolder folder) {
        return folder.mailbox()
                + " <- "
                + folder.name()
                + folder.use().map(it -> " " + it.name()).orElse("")
                + (folder.isSubscribed() ? " subscribed" : "");
    }
}
