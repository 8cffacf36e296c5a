package io.culver.standalone.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.MailboxService;
import io.culver.model.AccountId;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.Pop3Client;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What clients see after a gap in the store's heartbeat, with and without a loss. */
@Tag("slow")
class RolledBackTest {
    private static final String ADA = "ada@example.org";
    private static final Duration STOP = Duration.ofMinutes(10);

    @TempDir private Path folder;
    private final Desk.AheadClock clock = new Desk.AheadClock();
    private Site site;

    /** What a client remembers of INBOX. */
    private record Known(long validity, long modSeq, long lastUid, String lastUidl) {}

    @BeforeEach
    void start() throws IOException {
        site = new Site(folder.resolve("site"), clock);
        site.must("account add " + ADA + " --password=PASSWORD");
        deliver("first");
    }

    @AfterEach
    void stop() {
        site.close();
    }

    private void deliver(String word) throws IOException {
        try (var mta = new LmtpClient(site.lmtp())) {
            mta.greet();
            String reply = mta.deliver(ADA, Site.message(word));
            assertTrue(reply.startsWith("250"), reply);
        }
    }

    /** The untagged responses to the last command. */
    private String imap(String... commands) {
        try (ImapClient client = site.logIn(ADA)) {
            List<ResponseLine> last = List.of();
            for (String it : commands) {
                last = client.command(it).orThrow().untagged();
            }
            return last.stream().map(ResponseLine::text).collect(Collectors.joining("\n"));
        }
    }

    private static long number(String name, String text) {
        Matcher found = Pattern.compile(name + " ?(\\d+)").matcher(text);
        assertTrue(found.find(), text);
        return Long.parseLong(found.group(1));
    }

    private List<String> uidls() throws IOException {
        try (Pop3Client client = Pop3Client.connect(site.pop3()).logIn(ADA, Site.PASSWORD)) {
            return client.lines("UIDL").stream().map(it -> it.split(" ", 2)[1]).toList();
        }
    }

    private Known known() throws IOException {
        String status = imap("STATUS INBOX (UIDVALIDITY HIGHESTMODSEQ UIDNEXT)");
        return new Known(
                number("UIDVALIDITY", status),
                number("HIGHESTMODSEQ", status),
                number("UIDNEXT", status) - 1,
                uidls().getLast());
    }

    private List<String> resynchronized(Known known) {
        String select = "EXAMINE INBOX (QRESYNC (%s %s))".formatted(known.validity, known.modSeq);
        return imap("ENABLE QRESYNC", select)
                .lines()
                .filter(it -> it.contains("FETCH") || it.contains("VANISHED"))
                .toList();
    }

    private void rollBack(Path snapshot) throws IOException {
        site.restore(snapshot, () -> clock.advance(STOP));
    }

    @Test
    void eachStartFromOneSnapshotGivesHigherNumbersAlsoAfterOutagesInTheLostTime()
            throws IOException {
        clock.advance(STOP);
        deliver("second");
        Path snapshot = site.snapshot(folder.resolve("snapshot"));
        List<Known> all = new ArrayList<>();
        List<Long> validities = new ArrayList<>();
        for (int start = 0; start < 3; start++) {
            for (int outage = 0; outage < 2; outage++) {
                deliver("lost");
                all.add(known());
                imap("CREATE New" + outage);
                validities.add(number("UIDVALIDITY", imap("EXAMINE New" + outage)));
                clock.advance(STOP);
            }
            rollBack(snapshot);
        }

        for (int i = 1; i < all.size(); i++) {
            Known before = all.get(i - 1);
            Known after = all.get(i);
            assertEquals(before.validity, after.validity);
            assertTrue(after.lastUid > before.lastUid + 500, all::toString);
            assertTrue(after.modSeq > before.modSeq, all::toString);
            assertNotEquals(before.lastUidl, after.lastUidl);
            assertTrue(validities.get(i) > validities.get(i - 1), validities::toString);
        }
    }

    @Test
    void aClientThatKnowsTheLostTimeLearnsWhatHasGoneBack() throws IOException {
        Path snapshot = site.snapshot(folder.resolve("snapshot"));
        deliver("newsletter");
        imap("SELECT INBOX", "UID STORE 1 +FLAGS (\\Flagged)", "UID SEARCH BODY newsletter");
        Known phone = known();
        rollBack(snapshot);

        List<String> beforeAnyChange = resynchronized(phone);
        deliver("contract");
        List<String> after = resynchronized(phone);

        for (List<String> it : List.of(beforeAnyChange, after)) {
            assertTrue(it.getFirst().startsWith("* VANISHED (EARLIER) 2:"), it::toString);
            assertTrue(it.get(1).contains("UID 1 "), it::toString);
            assertFalse(it.get(1).contains("Flagged"), it::toString);
        }
        String uid = Long.toString(known().lastUid);
        assertEquals("* SEARCH " + uid, imap("EXAMINE INBOX", "UID SEARCH BODY contract"));
        assertEquals("* SEARCH", imap("EXAMINE INBOX", "UID SEARCH BODY newsletter"));
        assertEquals(
                2,
                number(
                        "COUNT",
                        imap(
                                "EXAMINE INBOX",
                                "SEARCH RETURN (COUNT) MODSEQ " + (phone.modSeq + 1))));
        imap("SELECT INBOX", "UID STORE 2 +FLAGS (\\Deleted)", "UID EXPUNGE 2");
        try (ImapClient client = site.logIn(ADA)) {
            client.command("EXAMINE INBOX").orThrow();
            assertEquals(Map.of("1", "first", uid, "contract"), Inspection.words(client));
        }
    }

    @Test
    void afterAMereOutageClientsGetOnlyWhatIsNew() throws IOException {
        imap("CREATE Other", "SELECT INBOX", "COPY 1 Other", "UID SEARCH BODY first");
        Known phone = known();
        String other = imap("STATUS Other (UIDVALIDITY HIGHESTMODSEQ UIDNEXT)");
        long history = site.must("account history " + ADA).lines().count();
        try (ImapClient open = site.logIn(ADA)) {
            open.command("SELECT INBOX (CONDSTORE)").orThrow();

            clock.advance(STOP);
            deliver("second");

            List<String> news =
                    open.command("NOOP").orThrow().untagged().stream()
                            .map(ResponseLine::text)
                            .filter(it -> it.matches("\\* \\d+ (EXISTS|FETCH|EXPUNGE).*"))
                            .toList();
            assertEquals(List.of("* 2 EXISTS"), news);
        }
        List<String> changed = resynchronized(phone);
        assertEquals(1, changed.size(), changed::toString);
        assertTrue(number("UID", changed.getFirst()) > STOP.toSeconds(), changed::toString);
        assertEquals(phone.validity, known().validity);
        assertEquals(phone.lastUidl, uidls().getFirst());
        assertEquals(other, imap("STATUS Other (UIDVALIDITY HIGHESTMODSEQ UIDNEXT)"));
        assertEquals("", imap("GETMETADATA (DEPTH infinity) \"\" /private"));
        List<String> lines = site.must("account history " + ADA).lines().skip(history).toList();
        assertTrue(
                lines.stream().allMatch(it -> it.matches(".*(append|reserve).*")), lines::toString);
    }

    @Test
    void aMereOutageRebuildsNoIndexAndKeepsAllUidls() throws IOException {
        deliver("second");
        imap("SELECT INBOX", "STORE 1 +FLAGS (\\Seen)");
        awaitIndex();
        List<String> before = uidls();

        clock.advance(STOP);
        site.restart();
        deliver("third");
        awaitIndex();

        assertEquals(
                1, site.meters().get("search_indexed_messages_total").functionCounter().count());
        assertEquals("* SEARCH 1", imap("EXAMINE INBOX", "UID SEARCH BODY first"));
        assertTrue(known().lastUid > STOP.toSeconds());
        assertEquals(before, uidls().subList(0, 2));
    }

    private void awaitIndex() {
        MailboxService core = site.server().node().orElseThrow().core();
        AccountId ada = site.idOf(ADA).orElseThrow();
        core.mail().textSearch().awaitIndexed(ada, core.mail().owners().owner(ada).current().seq());
    }

    @Test
    void eventsOfAccountsGetNoNumberTwice() throws IOException {
        site.must("receiver add panel --kind=account");
        Path snapshot = site.snapshot(folder.resolve("snapshot"));
        site.must("account add bob@example.org --password=PASSWORD");
        long lost = number("\"number\":", site.must("event directory panel"));
        rollBack(snapshot);

        site.must("account add cy@example.org --password=PASSWORD");

        String later = site.must("event directory panel --since=" + lost);
        assertTrue(later.contains("cy@example.org"), later);
    }

    @Test
    void aStandbyFollowsTheSkipAndItsPromotionSkipsBeyond() throws IOException {
        try (var standby = new Site(folder.resolve("standby"), clock)) {
            standby.must(site.invite());
            site.awaitStandby();
            clock.advance(STOP);
            imap("CREATE Other"); // INBOX has yet to skip
            standby.awaitPass();
            site.awaitStandby();
            assertEquals(0, standby.status().leftOut());
            site.restart("site.port=");
            deliver("lost");
            Known phone = known();

            standby.must("site promote --force");
            try (ImapClient client = standby.logIn(ADA)) {
                String answer = client.append("INBOX", Site.message("next")).orThrow().status();
                assertTrue(
                        number("APPENDUID " + phone.validity, answer) > phone.lastUid + 999_000,
                        answer);
            }
        }
    }

    /** Rolls back a delivery, and returns what a client has seen of it. */
    private Known loseADelivery() throws IOException {
        Path snapshot = site.snapshot(folder.resolve("snapshot"));
        deliver("lost");
        Known phone = known();
        rollBack(snapshot);
        return phone;
    }

    private static void assertNextIsAbove(Known lost, Site at) {
        try (ImapClient client = at.logIn(ADA)) {
            String answer = client.append("INBOX", Site.message("next")).orThrow().status();
            assertTrue(number("APPENDUID " + lost.validity, answer) > lost.lastUid, answer);
            String status =
                    client.command("STATUS INBOX (HIGHESTMODSEQ)")
                            .orThrow()
                            .untagged()
                            .getFirst()
                            .text();
            assertTrue(number("HIGHESTMODSEQ", status) > lost.modSeq, status);
        }
    }

    @Test
    void aPlannedSwitchCarriesASkipThatIsDue() throws IOException {
        Known phone = loseADelivery();
        try (var standby = new Site(folder.resolve("standby"), clock)) {
            standby.must(site.invite());
            site.awaitStandby();

            site.must("site demote");
            standby.must("site promote");

            assertNextIsAbove(phone, standby);
        }
    }

    @Test
    void aMoveCarriesASkipThatIsDueAndAPackOrBackupRenewsUidValidity() throws IOException {
        Known phone = loseADelivery();
        Path pack = folder.resolve("ada.culver");
        Path backup = folder.resolve("backup");
        site.must("account pack %s %s".formatted(ADA, pack));
        site.must("backup " + backup);

        try (var other = new Site(folder.resolve("other"), clock)) {
            site.must("account move %s --to=%s".formatted(ADA, other.data()));
            assertNextIsAbove(phone, other);
        }
        site.restore(backup);
        site.must("cluster adopt");
        assertRenewed(phone);
        site.close();
        site = new Site(folder.resolve("unpacked"), clock);
        site.must("account unpack " + pack);
        assertRenewed(phone);
    }

    private void assertRenewed(Known lost) throws IOException {
        deliver("next");
        Known now = known();
        assertTrue(now.validity > lost.validity && now.modSeq > lost.modSeq, now::toString);
        assertNotEquals(lost.lastUidl, now.lastUidl);
    }

    @Test
    void aClientLearnsOfLowerUidsAfterALostTimeWhoseClockWasAhead() throws IOException {
        Path snapshot = site.snapshot(folder.resolve("snapshot"));
        clock.advance(Duration.ofDays(365));
        deliver("lost");
        Known phone = known();
        clock.advance(Duration.ofDays(-365));
        rollBack(snapshot);

        deliver("contract");

        long uid = known().lastUid;
        assertNotEquals(phone.lastUid, uid);
        List<String> news = resynchronized(phone);
        assertTrue(news.getLast().contains("UID " + uid + " "), news::toString);
    }
}
