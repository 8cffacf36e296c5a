package io.culver.standalone.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.AccountId;
import io.culver.node.feature.standby.SiteStatus;
import io.culver.testkit.Eventually;
import io.culver.testkit.Moment;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.imap.ResponseLine;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.ReservedPort;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two whole servers, with the commands that operators type. */
@Tag("slow")
class StandbyTest {
    private static final String ADA = "ada@example.org";
    private static final String BOB = "bob@example.org";

    @TempDir private Path folder;

    private final Desk.AheadClock clock = new Desk.AheadClock();
    private final List<Site> sites = new ArrayList<>();
    private Site first;
    private Site second;

    private Site open(Clock time, String... keys) throws IOException {
        sites.add(new Site(folder.resolve("site" + sites.size()), time, keys));
        return sites.getLast();
    }

    @BeforeEach
    void start() throws IOException {
        first = open(clock, "mailbox.retention=14d");
        second = open(Clock.systemUTC());
        for (String name : List.of(ADA, BOB)) {
            first.must("account add " + name + " --password=PASSWORD");
        }
        append(first, ADA, "one");
    }

    @AfterEach
    void stop() {
        sites.reversed().forEach(Site::close);
    }

    private void pair() throws IOException {
        second.must(first.invite());
        first.awaitStandby();
    }

    private static void append(Site site, String name, String word) {
        try (ImapClient client = site.logIn(name)) {
            client.append("INBOX", Site.message(word)).orThrow();
        }
    }

    private static Map<String, String> words(Site site, String name) {
        try (ImapClient client = site.logIn(name)) {
            client.command("SELECT INBOX").orThrow();
            return Inspection.words(client);
        }
    }

    private static String imap(Site site, String name, String... commands) {
        try (ImapClient client = site.logIn(name)) {
            return Stream.of(commands)
                    .flatMap(it -> client.command(it).orThrow().untagged().stream())
                    .map(ResponseLine::text)
                    .toList()
                    .toString();
        }
    }

    private static void expunge(Site site, String name) {
        imap(site, name, "SELECT INBOX", "UID STORE 1 +FLAGS (\\Deleted)", "EXPUNGE");
    }

    private static void assertHas(String text, String part) {
        assertTrue(text.contains(part), text);
    }

    private static void assertRefused(Site site, String command, String reason) {
        Site.Ended ended = site.run(command);
        assertEquals(1, ended.exit(), ended::output);
        assertHas(ended.output(), reason);
    }

    private static void assertServesNobody(Site site) throws IOException {
        try (ImapClient client = site.connect();
                var mta = new LmtpClient(site.lmtp())) {
            assertHas(client.login(ADA, Site.PASSWORD).status(), "NO [UNAVAILABLE]");
            mta.greet();
            mta.play(
                    "C: MAIL FROM:<eve@example.com>\nS: 250\nC: RCPT TO:<unknown@example.org>\nS: 451");
        }
        assertRefused(site, "account disable " + ADA, "at the primary");
    }

    private static List<String> everything(Site site) {
        return Stream.concat(
                        Stream.of(
                                        "domain show example.org",
                                        "group list staff@example.org",
                                        "administrator list",
                                        "account app-password list " + ADA,
                                        "account retention " + ADA,
                                        "account expiry " + ADA,
                                        "sieve get-global before",
                                        "account access-history " + ADA)
                                .map(site::must),
                        Stream.of(
                                imap(site, BOB, "LIST \"\" *"),
                                imap(
                                                site,
                                                "lady@example.org",
                                                "STATUS INBOX (UIDVALIDITY UIDNEXT HIGHESTMODSEQ)",
                                                "EXAMINE INBOX",
                                                "UID SEARCH BODY one")
                                        .replaceAll("\\d+ RECENT", "")))
                .toList();
    }

    @Test
    void switchesThereAndBackWithEverything() throws IOException {
        Stream.of(
                        "domain add example.org",
                        "group add staff@example.org " + BOB,
                        "account add gone --password=PASSWORD",
                        "account delete gone",
                        "objects move")
                .forEach(first::must);
        pair();
        Stream.of(
                        "administrator add root",
                        "account app-password add " + ADA + " phone",
                        "account alias " + ADA + " lady@example.org",
                        "account retention " + ADA + " 3d",
                        "account expiry " + ADA + " --trash=7d",
                        "mailbox share " + ADA + " INBOX --rights=lr --with=$staff@example.org",
                        "sieve put-global before "
                                + Files.writeString(folder.resolve("script"), "keep;"))
                .forEach(first::must);
        List<String> before = everything(first);
        assertServesNobody(second);
        assertRefused(second, "site promote", "first run 'culver site demote'");
        assertRefused(second, "site promote --force", "The primary answers");
        try (ImapClient open = first.logIn(ADA)) {
            open.command("SELECT INBOX").orThrow();
            SiteSwitch.hand(first, second);
            assertHas(open.read().text(), "BYE");
        }
        assertServesNobody(first);
        assertRefused(first, "site demote --cancel", "only until the standby is promoted");
        assertEquals(before, everything(second));
        second.must("account undelete gone");
        append(second, ADA, "two");
        first.must(second.invite());
        SiteSwitch.hand(second, first);
        append(first, ADA, "three");
        assertEquals(Map.of("1", "one", "2", "two", "3", "three"), words(first, ADA));
        assertEquals(Map.of(), words(first, "gone"));
        first.must("account verify --all --content");
    }

    private static void reply(Site site, int number) {
        try (ImapClient client = site.logIn(BOB)) {
            client.append(
                            "INBOX",
                            ("Message-ID: <"
                                            + number
                                            + "@x>\r\nIn-Reply-To: <"
                                            + (number - 1)
                                            + "@x>\r\n\r\n")
                                    .getBytes(StandardCharsets.US_ASCII))
                    .orThrow();
        }
    }

    @Test
    void aThreadContinuesAtTheOtherSite() throws IOException {
        reply(first, 1);
        pair();
        reply(first, 2);
        SiteSwitch.hand(first, second);
        reply(second, 3);
        assertEquals(
                1,
                Pattern.compile("T[0-9a-f]{16}")
                        .matcher(imap(second, BOB, "EXAMINE INBOX", "FETCH 1:3 THREADID"))
                        .results()
                        .map(MatchResult::group)
                        .distinct()
                        .count());
    }

    @Test
    void keepsUidsAcrossAForcedPromotionAndRescuesTheRest() throws IOException {
        pair();
        second.must("site pause");
        String validity = imap(first, ADA, "STATUS INBOX (UIDVALIDITY)");
        append(first, ADA, "lost");
        expunge(first, ADA);
        first.must("account password " + BOB + " --password=another-long-one");
        first.must("account add cy --password=PASSWORD");
        first.must("account add dee --password=PASSWORD");
        append(first, "cy", "new");
        first.must("objects move");
        assertHas(second.must("site promote --force"), "every change acknowledged before");
        append(second, ADA, "later");
        assertEquals(Map.of("1", "one", "1000003", "later"), words(second, ADA));
        String preview = second.must("site rescue --preview");
        assertHas(preview, "2 messages would be rescued");
        assertHas(preview, "dee: a new account with 0 messages");
        assertServesNobody(first);
        String follow = second.invite();
        assertRefused(first, follow, "first run 'culver site rescue'");
        assertHas(second.must("site rescue"), BOB + ": revocation: the password was changed");
        assertHas(second.must("site rescue"), "0 messages rescued");
        first.must(follow);
        SiteSwitch.hand(second, first);
        assertEquals(
                Map.of("1000003", "later", "1000004", "lost", "1000005", "one"), words(first, ADA));
        assertEquals(Map.of("1", "new"), words(first, "cy"));
        assertEquals(validity, imap(first, ADA, "STATUS INBOX (UIDVALIDITY)"));
        first.must("account verify --all --content");
    }

    @Test
    void givesBackWhatTheOwnerOfThePrimaryHasDestroyed() throws IOException {
        append(first, BOB, "his");
        pair();
        Instant before = second.awaitPass().complete().orElseThrow();
        AccountId bob = first.idOf(BOB).orElseThrow();
        Stream.of(ADA, BOB)
                .forEach(it -> {
                    first.must("account retention " + it + " 0d");
                    expunge(first, it);
                });
        first.must("account delete --now " + ADA);
        second.awaitPass();
        clock.advance(Duration.ofDays(365));
        first.sweep(bob);
        first.must("account delete --now " + BOB);
        Eventually.eventually(
                () -> second.status().trouble().filter(it -> it.contains("clocks")).isPresent());
        second.sweep(bob);
        Site third = open(Clock.systemUTC());
        for (String name : List.of(ADA, BOB)) {
            assertHas(
                    second.must(
                            "export --account=%s --at=%s %s"
                                    .formatted(name, before, folder.resolve(name))),
                    "exported 1 messages");
            second.must(
                    "account pack %s --at=%s %s.pack"
                            .formatted(name, before, folder.resolve(name)));
            third.must("account unpack %s.pack".formatted(folder.resolve(name)));
        }
        assertEquals(Map.of("1", "one"), words(third, ADA));
        assertEquals(Map.of("1", "his"), words(third, BOB));
        third.must("account verify --all --content");
        assertRefused(
                second,
                "export --account=%s --at=2020-01-01 %s".formatted(BOB, folder.resolve("old")),
                "not retained");
        second.must("site pause");
        second.must("site promote --force");
        assertHas(
                second.must("site restore --at=" + before),
                "2 messages restored in 2 accounts; 1 accounts undeleted");
        assertEquals(List.of("one"), List.copyOf(words(second, ADA).values()));
    }

    @Test
    void aSiteRestoreShowsALaterGuestNothingUnlessTheOperatorAgrees() {
        String restore = "site restore --at=" + Moment.between();
        try (ImapClient ada = first.logIn(ADA)) {
            ada.command("SELECT INBOX").orThrow();
            ada.command("STORE 1 +FLAGS (\\Deleted)").orThrow();
            ada.command("CLOSE").orThrow();
        }
        first.must("mailbox share %s INBOX --with=%s --rights=lr".formatted(ADA, BOB));

        assertRefused(first, restore, "--allow-new-readers");
        assertEquals(Map.of(), words(first, ADA));

        assertHas(first.must(restore + " --allow-new-readers"), "1 messages restored");
        assertEquals(List.of("one"), List.copyOf(words(first, ADA).values()));
    }

    @Test
    void erasesAPersonOnlyAfterThePrimaryHas() throws IOException {
        pair();
        String export =
                "export --account=%s --at=%s %s"
                        .formatted(ADA, Instant.now(), folder.resolve("export"));
        assertRefused(second, "site erase " + ADA, "at the primary");
        first.must("account delete --now " + ADA);
        second.awaitPass();
        second.must(export);
        second.must("site erase " + ADA);
        assertRefused(second, export, "No account");
    }

    @Test
    void refusesWrongInvitationsAndStores() throws IOException {
        Site third = open(Clock.systemUTC());
        String revoked = first.invite();
        first.must("site remove other");
        assertRefused(second, revoked, "revoked");
        String follow = first.invite();
        assertRefused(first, "site add more", "one standby");
        assertRefused(
                second,
                follow.replaceFirst(
                        "=.*",
                        "=" + Files.writeString(folder.resolve("cut"), "culver-invitation-1.00")),
                "no whole invitation");
        assertRefused(second, follow.replaceFirst(":\\d+", ":" + ReservedPort.next()), "No answer");
        second.must(follow);
        second.must(follow);
        assertRefused(third, follow, "used by another standby");
        third.must("account add own --none");
        assertRefused(third, follow, "has the account own");
        String foreign = third.invite();
        assertRefused(second, foreign, "another installation");
        assertRefused(
                second,
                foreign.replaceFirst("=.*", follow.substring(follow.indexOf('='))),
                "not the site that has made the invitation");
        first.awaitStandby();
        first.must("site remove other");
        Eventually.eventually(
                () -> second.status().trouble().filter(it -> it.contains("removed")).isPresent());
    }

    private String keys(String... letters) throws IOException {
        return "mailbox.credential-keys="
                + Files.write(
                        Files.createTempFile(folder, "keys", ""),
                        Stream.of(letters).map(it -> it.repeat(42) + "E=").toList());
    }

    @Test
    void namesWhatItHasNoKeyFor() throws IOException {
        first.restart(keys("a"));
        first.must("account app-password add " + ADA + " phone");
        first.restart(keys("b", "a"));
        String follow = first.invite();
        assertRefused(second, follow, "credential-keys");
        second.restart(keys("b"));
        second.must(follow);
        assertEquals(1, second.awaitPass().leftOut());
        assertHas(
                second.must("site status"),
                ADA + " (never complete): A key for credentials is missing");
        second.restart(keys("b", "a"));
        first.awaitStandby();
    }

    @Test
    void keepsWhatARestoredPrimaryHasLost() throws IOException {
        pair();
        first.must("backup " + folder.resolve("backup"));
        append(first, ADA, "two");
        first.awaitStandby();
        first.awaitStandby();
        first.restore(folder.resolve("backup"));
        Eventually.eventually(() ->
                second.status().trouble().filter(it -> it.contains("cluster adopt")).isPresent());
        first.must("cluster adopt");
        assertEquals(
                List.of(ADA),
                second.awaitPass().exceptions().stream().map(SiteStatus.Excepted::name).toList());
        assertHas(
                second.must("site reinit --all --keep=" + folder.resolve("kept")),
                "1 accounts are copied anew");
        SiteSwitch.hand(first, second);
        assertEquals(Map.of("1", "one"), words(second, ADA));
        Site third = open(Clock.systemUTC());
        try (Stream<Path> kept = Files.list(folder.resolve("kept"))) {
            kept.forEach(it -> third.must("account unpack " + it));
        }
        assertEquals(Map.of("1", "one", "2", "two"), words(third, ADA));
    }

    @Test
    void noticesThatItsOwnDiskWasRolledBack() throws IOException {
        pair();
        Path earlier = second.snapshot(folder.resolve("snapshot"));
        try (var mta = new LmtpClient(first.lmtp())) {
            mta.greet();
            assertHas(mta.deliver(ADA, Site.message("two")), "250");
        }
        first.awaitStandby();
        first.awaitStandby();
        second.restore(earlier);
        SiteSwitch.hand(first, second);
        assertEquals(Map.of("1", "one", "2", "two"), words(second, ADA));
    }

    @Test
    void rehearsalOnABackupDisturbsNeitherSite() throws IOException {
        pair();
        second.must("backup " + folder.resolve("backup"));
        Site rehearsal = open(Clock.systemUTC(), "objects.bucket=", "objects.endpoint=");
        rehearsal.restore(folder.resolve("backup"));
        rehearsal.must("site promote --force");
        rehearsal.must("cluster adopt --rehearsal");
        assertEquals(Map.of("1", "one"), words(rehearsal, ADA));
        rehearsal.must("cluster adopt");
        assertRefused(rehearsal, "site rescue", "has no link");
        append(first, ADA, "two");
        first.awaitStandby();
    }

    @Test
    void onlyThePrimarySendsEventsAndNoneIsLost() throws IOException {
        try (var receiver = new Ledger()) {
            receiver.setAway(true);
            first.must("receiver add hook --address=" + receiver.address());
            pair();
            append(first, ADA, "two");
            first.awaitStandby();
            int refused = receiver.refused();
            Eventually.eventually(() ->
                    receiver.refused()
                            > refused); // no call is under way during the pause that follows
            sites.remove(first);
            first.close();
            receiver.setAway(false);
            second.restart();
            Eventually.eventually(() -> second.status().trouble().isPresent());
            assertEquals(0, receiver.events());
            second.must("site promote --force");
            Eventually.eventually(() -> receiver.events() > 0);
        }
    }
}
