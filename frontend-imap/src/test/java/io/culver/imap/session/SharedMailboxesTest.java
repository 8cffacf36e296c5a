package io.culver.imap.session;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.imap.host.CulverHost;
import io.culver.model.SpecialUse;
import io.culver.proto.mailbox.v1.ChangesGrpc;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.mailbox.v1.MessagesGrpc;
import io.culver.testkit.imap.ImapClient;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A user in mailboxes of another one. RFC 4314 §4 */
class SharedMailboxesTest {
    private static final byte[] MAIL =
            "Subject: news\r\n\r\nHello.\r\n".getBytes(StandardCharsets.US_ASCII);
    private static CulverHost host;

    private ImapClient owner;
    private ImapClient guest;
    private String shared;
    private String ownerLogin;
    private String guestLogin;

    @BeforeAll
    static void start() {
        host = new CulverHost(Optional.empty());
    }

    @AfterAll
    static void stop() {
        host.close();
    }

    @BeforeEach
    void logIn() {
        owner = newUser();
        ownerLogin = host.login();
        shared = "\"Other Users/" + ownerLogin;
        guest = newUser();
        guestLogin = host.login();
        owner.append("INBOX", MAIL).orThrow();
    }

    private static ImapClient newUser() {
        host.newAccount();
        ImapClient client = host.connect();
        client.read();
        host.login(client);
        return client;
    }

    @AfterEach
    void disconnect() {
        owner.close();
        guest.close();
    }

    private void share(String mailbox, String rights) {
        owner.command("SETACL " + mailbox + " " + guestLogin + " " + rights).orThrow();
    }

    private static List<String> lines(ImapClient client, String command) {
        return client.command(command).orThrow().untagged().stream().map(it -> it.text()).toList();
    }

    private static String refusal(ImapClient client, String command) {
        String text = client.command(command).tagged().text();
        return text.substring(text.indexOf(' ') + 1);
    }

    @Test
    void listShowsOnlyVisibleMailboxes() {
        assertEquals(List.of("* LIST (\\HasNoChildren) \"/\" INBOX"), lines(guest, "LIST \"\" *"));
        owner.command("CREATE Work/2026").orThrow();
        share("Work/2026", "lr");

        assertEquals(
                List.of(
                        "* LIST (\\HasNoChildren) \"/\" INBOX",
                        "* LIST (\\Noselect \\HasChildren) \"/\" \"Other Users\""),
                lines(guest, "LIST \"\" %"));
        assertEquals(
                List.of(
                        "* LIST (\\HasNoChildren) \"/\" " + shared + "/Work/2026\"",
                        "* MYRIGHTS " + shared + "/Work/2026\" lr"),
                lines(guest, "LIST \"\" " + shared + "/Work/%\" RETURN (MYRIGHTS)"));
        assertEquals(
                "NO [NONEXISTENT] Mailbox does not exist",
                refusal(guest, "SELECT " + shared + "/INBOX\""));
    }

    /** Programs such as mbsync open every name that lacks the attribute. Rule C9. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "LIST \"\" *",
                "LIST \"\" * RETURN (SPECIAL-USE)",
                "LSUB \"\" *",
                "XLIST \"\" *"
            })
    void marksAllNamesThatCannotBeSelected(String command) {
        owner.command("CREATE Work/2026").orThrow();
        share("Work/2026", "lr");
        share("INBOX", "l");
        List<String> closed =
                List.of("\"Other Users\"", shared + "\"", shared + "/INBOX\"", shared + "/Work\"");
        closed.forEach(name -> guest.command("SUBSCRIBE " + name).orThrow());
        guest.command("SUBSCRIBE " + shared + "/Work/2026\"").orThrow();

        List<String> marked =
                lines(guest, command).stream()
                        .filter(it -> it.contains("(\\Noselect"))
                        .map(it -> it.substring(it.indexOf("\"Other")))
                        .toList();

        assertEquals(closed, marked);
    }

    /** RFC 9051 §6.3.9 */
    @Test
    void levelsDoNotExistInRev2() {
        share("INBOX", "lr");
        guest.command("ENABLE IMAP4rev2").orThrow();

        assertEquals(
                List.of("* LIST (\\NonExistent \\HasChildren) \"/\" \"Other Users\""),
                lines(guest, "LIST \"\" O%"));
    }

    /** Clients cannot create them. RFC 6154 §2 */
    @Test
    void importedMailboxesKeepVirtualUsesUntilTheUserRemovesThem() {
        host.importMailbox("Every", SpecialUse.ALL);
        host.importMailbox("Stars", SpecialUse.FLAGGED);

        assertEquals(
                List.of("* XLIST (\\HasNoChildren \\All \\AllMail) \"/\" Every"),
                lines(guest, "XLIST \"\" Every"));
        guest.command("SELECT Every").orThrow();
        guest.command("SETMETADATA Every (/private/specialuse NIL)").orThrow();
        assertEquals(
                List.of("* LIST (\\HasNoChildren \\Flagged) \"/\" Stars"),
                lines(guest, "LIST (SPECIAL-USE) \"\" *"));
    }

    @Test
    void readsWithoutMarkingAsSeen() {
        share("INBOX", "lr");
        guest.command("SELECT " + shared + "/INBOX\"").orThrow();
        List<String> fetched = lines(guest, "FETCH 1 (FLAGS BODY[TEXT] ENVELOPE)");
        assertTrue(fetched.getFirst().contains("Hello."), fetched::toString);
        assertEquals(
                "NO [READ-ONLY] Mailbox is read-only", refusal(guest, "STORE 1 +FLAGS (\\Seen)"));
        guest.command("CLOSE").orThrow();
    }

    /** Each account numbers its contents, so a cache must not mix them up. */
    @Test
    void fetchesTheMailOfTheSelectedAccount() {
        share("INBOX", "lr");
        guest.append(
                        "INBOX",
                        new String(MAIL, StandardCharsets.US_ASCII)
                                .replace("news", "mine")
                                .getBytes(StandardCharsets.US_ASCII))
                .orThrow();
        guest.command("SELECT INBOX").orThrow();
        assertTrue(lines(guest, "FETCH 1 ENVELOPE").getFirst().contains("mine"));
        guest.command("SELECT " + shared + "/INBOX\"").orThrow();
        assertTrue(lines(guest, "FETCH 1 ENVELOPE").getFirst().contains("news"));
    }

    @Test
    void changesReachTheOwner() {
        share("INBOX", "lrswite");
        owner.command("SELECT INBOX").orThrow();
        guest.command("SELECT " + shared + "/INBOX\"").orThrow();
        guest.command("STORE 1 +FLAGS (\\Flagged)").orThrow();
        guest.append(shared + "/INBOX\"", MAIL).orThrow();
        assertTrue(
                lines(owner, "NOOP").contains("* 2 EXISTS"), "the owner must see the new message");
        assertTrue(lines(owner, "FETCH 1 FLAGS").getFirst().contains("\\Flagged"));
    }

    @Test
    void changesReachAnIdleGuest() {
        share("INBOX", "lr");
        guest.command("SELECT " + shared + "/INBOX\"").orThrow();
        guest.sendLine("i IDLE");
        assertTrue(guest.read().startsWith("+"));
        owner.append("INBOX", MAIL).orThrow();
        assertEquals("* 2 EXISTS", guest.read().text());
        guest.sendLine("DONE");
        var _ = guest.readTo("i", _ -> {});
    }

    /** RFC 4314 §5.1.1, §5.2 */
    @Test
    void selectReturnsWhatTheRightsAllow() {
        share("INBOX", "lrs");
        assertTrue(
                lines(guest, "SELECT " + shared + "/INBOX\"")
                        .contains("* OK [PERMANENTFLAGS (\\Seen)] Flags permitted"));
        share("INBOX", "lr");
        assertTrue(
                guest.command("SELECT " + shared + "/INBOX\"")
                        .tagged()
                        .text()
                        .contains("[READ-ONLY]"));
    }

    /** RFC 4314 §5.1.1 */
    @Test
    void announcesWhichFlagsCanBeChangedAfterRightsChange() {
        share("INBOX", "lrswite");
        guest.command("SELECT " + shared + "/INBOX\"").orThrow();

        share("INBOX", "lrswte");
        assertEquals(List.of(), lines(guest, "NOOP"));

        share("INBOX", "lr");
        List<String> lost = lines(guest, "NOOP");
        assertTrue(lost.getFirst().startsWith("* FLAGS ("), lost::toString);
        assertEquals("* OK [PERMANENTFLAGS ()] No permanent flags permitted", lost.getLast());

        guest.sendLine("i IDLE");
        assertTrue(guest.read().startsWith("+"));
        share("INBOX", "lrs");
        assertTrue(guest.read().startsWith("* FLAGS ("));
        assertEquals("* OK [PERMANENTFLAGS (\\Seen)] Flags permitted", guest.read().text());
    }

    @Test
    void readsAndClosesAfterLosingTheRightsToChange() {
        share("INBOX", "lrswite");
        guest.command("SELECT " + shared + "/INBOX\"").orThrow();
        share("INBOX", "lr");

        assertTrue(lines(guest, "FETCH 1 BODY[TEXT]").getFirst().contains("Hello."));

        share("INBOX", "lrswite");
        guest.command("NOOP").orThrow();
        share("INBOX", "lr");

        guest.command("CLOSE").orThrow();
    }

    @Test
    void copiesNothingIfMoveHasJustLostItsRights() {
        share("INBOX", "lrte");
        guest.command("SELECT " + shared + "/INBOX\"").orThrow();
        share("INBOX", "lrt");

        assertEquals("NO [NOPERM] Permission denied", refusal(guest, "MOVE 1 INBOX"));
        assertEquals(
                List.of("* STATUS INBOX (MESSAGES 0)"), lines(guest, "STATUS INBOX (MESSAGES)"));
    }

    @Test
    void copiesAndMovesBetweenAccounts() {
        share("INBOX", "lrte");
        guest.command("SELECT " + shared + "/INBOX\"").orThrow();
        guest.command("COPY 1 INBOX").orThrow();
        guest.command("MOVE 1 INBOX").orThrow();
        guest.command("SELECT INBOX").orThrow();
        List<String> copies = lines(guest, "FETCH 1:2 (ENVELOPE)");
        assertEquals(2, copies.size());
        assertTrue(copies.stream().allMatch(it -> it.contains("news")), copies::toString);
        assertEquals(
                List.of("* STATUS INBOX (MESSAGES 0)"), lines(owner, "STATUS INBOX (MESSAGES)"));
        assertEquals(
                "NO [NOPERM] Permission denied", refusal(guest, "COPY 1 " + shared + "/INBOX\""));
    }

    /** One upload has 1,000 messages at most. */
    @Test
    @Tag("slow")
    void copiesManyMessagesToAnotherAccountOrNone() {
        share("INBOX", "lr");
        owner.command("SELECT INBOX").orThrow();
        for (int i = 0; i < 10; i++) {
            owner.command("COPY 1:* INBOX").orThrow();
        }
        guest.command("SELECT " + shared + "/INBOX\"").orThrow();
        host.limit(Map.of("MESSAGE", 1_010L)); // of the guest
        assertTrue(refusal(guest, "COPY 1:* INBOX").startsWith("NO [OVERQUOTA]"));
        assertEquals(
                List.of("* STATUS INBOX (MESSAGES 0)"), lines(guest, "STATUS INBOX (MESSAGES)"));
        host.limit(Map.of("MESSAGE", 2_000L));
        guest.command("COPY 1:* INBOX").orThrow();
        assertEquals(
                List.of("* STATUS INBOX (MESSAGES 1024)"), lines(guest, "STATUS INBOX (MESSAGES)"));
    }

    /** The new message is added before the old one is expunged. RFC 8508 §4.3 */
    @Test
    void replacesMessagesByThoseOfAnotherAccount() {
        share("INBOX", "lri");
        guest.append("INBOX", MAIL).orThrow();
        guest.command("SELECT INBOX").orThrow();
        List<String> replaced =
                lines(guest, "REPLACE 1 " + shared + "/INBOX\" {14+}\r\nSubject: b\r\n\r\n");
        assertTrue(replaced.getFirst().contains("[APPENDUID "), replaced::toString);
        assertEquals("* 1 EXPUNGE", replaced.get(1));
        assertEquals(
                List.of("* STATUS INBOX (MESSAGES 2)"), lines(owner, "STATUS INBOX (MESSAGES)"));

        owner.command("SELECT INBOX").orThrow();
        guest.command("SELECT " + shared + "/INBOX\"").orThrow();
        assertEquals(
                "NO [NOPERM] Permission denied",
                refusal(guest, "REPLACE 1 INBOX {14+}\r\nSubject: b\r\n\r\n"));
        assertEquals(
                List.of("* STATUS INBOX (MESSAGES 0)"), lines(guest, "STATUS INBOX (MESSAGES)"));
    }

    @Test
    void listWorksAfterAnOwnerIsDeleted() {
        share("INBOX", "lr");
        host.deleteAccount(ownerLogin);
        lines(guest, "LIST \"\" *");
    }

    /** RFC 5465 §3.1 */
    @Test
    void notifyIncludesOnesOwnMailboxesWhileASharedOneIsSelected() {
        share("INBOX", "lr");
        String events = "(MessageNew MessageExpunge)";
        guest.command("NOTIFY SET (selected " + events + ") (personal " + events + ")").orThrow();
        guest.command("SELECT " + shared + "/INBOX\"").orThrow();

        owner.append("INBOX", MAIL).orThrow();
        assertEquals("* 2 EXISTS", guest.read().text());
        assertTrue(guest.read().text().endsWith(" RECENT"));
        try (ImapClient other = host.connect()) {
            other.read();
            host.login(other);
            other.append("INBOX", MAIL).orThrow();
            assertTrue(guest.read().startsWith("* STATUS INBOX (MESSAGES 1 "));
        }
    }

    /** RFC 4314 §5.1.1. Rule L10. */
    @Test
    void aRevokedRightEndsTheSelection() {
        share("INBOX", "lr");
        guest.command("SELECT " + shared + "/INBOX\"").orThrow();
        guest.idle();
        owner.command("DELETEACL INBOX " + guestLogin).orThrow();
        assertEquals("* BYE Selected mailbox was deleted or reset", guest.read().text());
        assertTrue(guest.readsEnd());
    }

    /** Accounts number their contents independently. RFC 8474 §5.1 */
    @Test
    void emailIdsDifferBetweenAccounts() {
        share("INBOX", "lr");
        guest.append("INBOX", MAIL).orThrow();
        guest.command("SELECT INBOX").orThrow();
        String mine = emailId();
        guest.command("SELECT " + shared + "/INBOX\"").orThrow();
        String theirs = emailId();

        assertNotEquals(mine, theirs);
        assertEquals(List.of("* SEARCH 1"), lines(guest, "SEARCH EMAILID " + theirs));
        assertEquals(List.of("* SEARCH"), lines(guest, "SEARCH NOT EMAILID " + theirs));
        assertEquals(List.of("* SEARCH"), lines(guest, "SEARCH EMAILID " + mine));
        assertEquals(
                List.of("* SEARCH 1"), lines(guest, "SEARCH OR NOT EMAILID " + mine + " SEEN"));
    }

    private String emailId() {
        String fetched = lines(guest, "FETCH 1 EMAILID").getFirst();
        return fetched.substring(fetched.lastIndexOf('(') + 1, fetched.indexOf(')'));
    }

    /** What users put there would seem to be shared. */
    @Test
    void namesOfOthersCannotBeCreatedInOnesOwnAccount() {
        assertEquals(
                "NO [NOPERM] Permission denied", refusal(guest, "CREATE " + shared + "/Work\""));
        guest.command("CREATE Work").orThrow();
        assertEquals(
                "NO [NOPERM] Permission denied",
                refusal(guest, "RENAME Work \"Other Users/nobody/Work\""));
    }

    /** Users may have had mailboxes below Shared before that was a namespace. */
    @Test
    void oldMailboxesBelowSharedStayTheirUsersOwn() {
        assertEquals("NO [NOPERM] Permission denied", refusal(guest, "CREATE Shared/new"));
        host.createMailbox(guestLogin, "Shared/old");
        guest.append("Shared/old", MAIL).orThrow();
        guest.command("CREATE Shared/new").orThrow();
        guest.command("RENAME Shared/old Shared/older").orThrow();
        guest.command("SELECT Shared/older").orThrow();
    }

    /** Logs of different accounts have nothing in common, so the session must not wait for it. */
    @Test
    void appendsToAnotherAccountThanTheSelectedOne() {
        share("INBOX", "lri");
        for (int i = 0; i < 10; i++) {
            owner.append("INBOX", MAIL).orThrow();
        }
        guest.command("SELECT INBOX").orThrow();
        guest.append(shared + "/INBOX\"", MAIL).orThrow();
        long reads = host.answered(ChangesGrpc.getSinceMethod());
        guest.command("SEARCH ALL").orThrow();
        assertEquals(reads, host.answered(ChangesGrpc.getSinceMethod()));
    }

    /** RFC 9208 §4.1.2 */
    @Test
    void sharedMailboxesHaveTheQuotaOfTheirOwner() {
        share("INBOX", "lr");
        assertEquals(
                List.of("* QUOTAROOT " + shared + "/INBOX\""),
                lines(guest, "GETQUOTAROOT " + shared + "/INBOX\""));
        assertEquals(
                List.of("* QUOTA " + shared + "\" ()"), lines(guest, "GETQUOTA " + shared + "\""));
        share("INBOX", "l");
        assertEquals("NO [NOPERM] Permission denied", refusal(guest, "GETQUOTA " + shared + "\""));
    }

    /** Accounts that share nothing must not pay for those that do. */
    @Test
    void oneCallListsOnesOwnMailboxes() {
        long before = calls();
        lines(guest, "LIST \"\" *");
        assertEquals(before + 1, calls());
    }

    private static long calls() {
        return host.answered(MailboxesGrpc.getListMethod())
                + host.answered(MailboxesGrpc.getOwnersMethod());
    }

    /** Such ids follow the clock, and overlap the bits that stand for most accounts. */
    @RepeatedTest(5)
    void readsAndSearchesWithTheLargeIdsOfANewLife() {
        host.node().service().mail().lives().resync(host.idOf(ownerLogin));
        owner.command("CREATE Later").orThrow();
        owner.append("Later", MAIL).orThrow();
        share("Later", "lr");
        guest.command("EXAMINE " + shared + "/Later\"").orThrow();

        String fetched = lines(guest, "FETCH 1 (ENVELOPE EMAILID)").getFirst();
        String id = fetched.replaceAll(".*EMAILID \\((\\w+)\\).*", "$1");
        assertEquals(List.of("* SEARCH 1"), lines(guest, "SEARCH EMAILID " + id));
        assertEquals(1, lines(guest, "ESEARCH IN (mailboxes " + shared + "/Later\") ALL").size());
        assertEquals(1, lines(owner, "ESEARCH IN (mailboxes Later) ALL").size());
        guest.command("COPY 1 INBOX").orThrow();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "BODY.PEEK[HEADER]",
                "BODY.PEEK[1.MIME]",
                "BINARY.PEEK[1]<1.5>",
                "(BINARY.SIZE[1] BINARY.PEEK[1])",
                "BODY.PEEK[HEADER.FIELDS (To)]",
                "ENVELOPE"
            })
    void skipsAMessageThatIsExpungedBeforeItsMetadataIsRead(String item) {
        share("INBOX", "lr");
        guest.command("EXAMINE " + shared + "/INBOX\"").orThrow();
        owner.command("SELECT INBOX").orThrow();
        owner.command("STORE 1 +FLAGS.SILENT (\\Deleted)").orThrow();
        var held = new CountDownLatch(1);
        host.node().hold(MessagesGrpc.getDescribeMethod(), held);
        long fetched = host.answered(MessagesGrpc.getFetchMethod());

        guest.sendLine("slow FETCH 1 " + item);
        eventually(() -> host.answered(MessagesGrpc.getFetchMethod()) > fetched);
        owner.command("EXPUNGE").orThrow();
        held.countDown();

        String status = guest.readTo("slow", _ -> {}).text();
        assertTrue(status.contains("[EXPUNGEISSUED]"), status);
    }
}
