package io.culver.standalone.http;

import static io.culver.testkit.Eventually.eventually;
import static java.util.Optional.empty;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.node.feature.past.BringBack;
import io.culver.node.feature.past.ListMessages;
import io.culver.node.feature.past.ListMissing;
import io.culver.node.feature.past.Recovery;
import io.culver.node.feature.past.RestoreMailboxes;
import io.culver.node.feature.past.RowId;
import io.culver.node.feature.past.ShowTimeline;
import io.culver.node.feature.past.TimelineRow;
import io.culver.node.feature.past.UndoRow;
import io.culver.node.feature.past.timeline.TimelineLimits;
import io.culver.node.feature.transfer.PackAccount;
import io.culver.node.feature.transfer.UnpackAccount;
import io.culver.node.frame.api.StoredFile;
import io.culver.standalone.console.LateClock;
import io.culver.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/**
 * The timeline, {@code account missing}, {@code bring-back} and the notice have one idea of lost
 * mail.
 */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LostMailTest {
    private static final int SEEDS = Integer.getInteger("seeds", 4);
    private static final int STEPS = 20;
    private static final Pattern BUTTON =
            Pattern.compile("<form[^>]* action=\"(/timeline/undo[^\"]*)\"");

    private final LateClock clock = new LateClock();
    private ServedApi api;
    private String root;

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        api =
                JmapUser.serve(
                        data,
                        Map.of(
                                "culver.pop3.enabled",
                                true,
                                "culver.pop3.port",
                                0,
                                "culver.pop3.tls-port",
                                0,
                                "culver.console.address",
                                "https://mail.example",
                                "culver.console.notice-from",
                                1),
                        clock);
        root = api.administrator("root", false, false);
    }

    @AfterAll
    void stop() {
        api.close();
    }

    @Test
    void theFourViewsAgreeAndTheTopmostButtonCannotHurt() throws IOException {
        List<Accidents> all = new ArrayList<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            all.add(new Accidents(api, root, seed));
            all.getLast().happen(STEPS);
        }
        // Notices wait for a quiet minute.
        clock.lag(Duration.ofSeconds(-61));
        for (Accidents it : all) {
            List<JmapUser> both = List.of(it.ada, it.team);
            both.forEach(user -> assertViewsAgree(it, user));
            (all.indexOf(it) % 2 == 0 ? both : both.reversed())
                    .forEach(user -> pressTopmost(it, user));
            for (JmapUser user : both) {
                assertTrue(
                        Accidents.kept(Accidents.mail(user)).containsAll(it.lost(user)),
                        it::toString);
                assertEquals(List.of(), missing(user), it::toString);
            }
        }
    }

    private void assertViewsAgree(Accidents accidents, JmapUser user) {
        List<String> lost = List.copyOf(accidents.lost(user));
        List<TimelineRow> rows =
                rows(user).stream()
                        .filter(it -> it.owner().isEmpty() && it.missing().isPresent())
                        .toList();
        List<ListMissing.Entry> losses =
                missing(user).stream().filter(it -> it.messages() > 0).toList();

        assertEquals(
                lost,
                subjects(user, rows.stream().map(it -> it.id().value())),
                accidents::toString);
        assertEquals(
                lost,
                subjects(user, losses.stream().map(ListMissing.Entry::id)),
                accidents::toString);
        assertEquals(
                rows.stream()
                        .map(it -> it.time() + " " + it.mailbox() + it.missing().orElseThrow())
                        .sorted()
                        .toList(),
                losses.stream()
                        .map(it -> it.lastTime() + " " + it.mailbox() + it.messages())
                        .sorted()
                        .toList(),
                accidents::toString);
        assertEquals(lost.size(), bringBack(user, List.of(), true).messages(), accidents::toString);
        assertEquals(
                lost.size(),
                rows.stream()
                        .mapToLong(it -> bringBack(user, List.of(it.id().value()), true).messages())
                        .sum(),
                accidents::toString);
        assertEquals(
                lost.size(),
                losses.stream().mapToLong(it -> previewOfUndo(user, it.id()).messages()).sum(),
                accidents::toString);
        if (!lost.isEmpty()) {
            eventually(() -> inbox(user).contains("deleted from your mailbox"));
            assertTrue(
                    inbox(user).contains("\"" + lost.size() + " message"),
                    () -> lost + inbox(user) + accidents);
        }
    }

    private void pressTopmost(Accidents accidents, JmapUser user) {
        Browser browser = Browser.of(api, user.name());
        Set<String> before = kept(accidents);
        for (int presses = 0; ; presses++) {
            Matcher button = BUTTON.matcher(browser.get("/timeline").body());
            if (!button.find()) {
                return;
            }
            accidents.steps.add(user.name() + " presses " + button.group(1));
            assertTrue(presses < 2 * STEPS, accidents::toString);
            assertEquals(
                    200,
                    browser.post(button.group(1).replace("&amp;", "&")).status(),
                    accidents::toString);
            Set<String> after = kept(accidents);
            assertTrue(after.containsAll(before), () -> "mail is removed: " + accidents);
            before = after;
        }
    }

    /** What both accounts have outside Trash. Fails if one has a message twice. */
    private static Set<String> kept(Accidents accidents) {
        Set<String> kept = new HashSet<>();
        for (JmapUser user : List.of(accidents.ada, accidents.team)) {
            List<Accidents.Mail> mail = Accidents.mail(user);
            assertEquals(
                    mail.stream().map(Accidents.Mail::subject).distinct().count(),
                    mail.size(),
                    () -> "mail is doubled: " + accidents);
            Accidents.kept(mail).forEach(it -> kept.add(user.name() + it));
        }
        return kept;
    }

    private static String teamsInbox(Accidents it) {
        return " \"Other Users/" + it.team.name() + "/INBOX\"";
    }

    @Test
    void aMoveToATeamIsToldFromADeletionOfSimilarMail() {
        var it = new Accidents(api, root, 0);
        it.ada.imap(
                "SELECT Tax",
                "UID COPY 1" + teamsInbox(it),
                "UID STORE 2 +FLAGS (\\Deleted)",
                "EXPUNGE",
                "UID MOVE 3:4" + teamsInbox(it));
        it.team.imap("SELECT INBOX", "MOVE * Work");
        List<TimelineRow> own = rows(it.ada).stream().filter(row -> row.owner().isEmpty()).toList();

        assertEquals(
                List.of("MOVED [no21, no20]", "DELETED [no19]"),
                own.stream().map(row -> row.kind() + " " + row.subjects()).toList());
        Recovery done = bringBack(it.ada, List.of(own.getFirst().id().value()), false);
        assertEquals(2, done.messages());
        assertEquals(
                Stream.of("INBOX", "Work")
                        .map(name ->
                                new TimelineRow.Copies(name(it.team), new MailboxName(name), 1))
                        .toList(),
                done.copies());
    }

    @Test
    void aMoveOfMoreMessagesThanAreComparedIsOneRow() {
        var it = new Accidents(api, root, 0);
        IntStream.range(1000, 2100)
                .mapToObj(number ->
                        " \"01-Jan-2026 00:00:00 +0000\" {17+}\r\nSubject: " + number + "\r\n\r\n")
                .gather(Gatherers.windowFixed(100))
                .forEach(some -> it.ada.imap("APPEND Sent" + String.join("", some)));
        it.ada.imap("SELECT Sent", "MOVE 1:*" + teamsInbox(it));

        assertEquals(
                List.of("MOVED 1100"),
                rows(it.ada).stream().map(row -> row.kind() + " " + row.messages()).toList());
    }

    @Test
    void aGuestsListOfLossesNamesTheOwnerWhoHasTheRest() {
        var it = new Accidents(api, root, 0);
        it.ada.imap("SELECT" + teamsInbox(it), "STORE 1 +FLAGS (\\Deleted)", "EXPUNGE");

        assertEquals(
                new ListMissing.Missing(List.of(), empty(), List.of(name(it.team))),
                api.run(new ListMissing(name(it.ada), empty(), empty(), empty(), empty())));
        assertEquals(1, missing(it.team).size());
    }

    @Test
    void aMoveOutOfATeamIsOneRowForItsGuest() {
        var it = new Accidents(api, root, 0);
        it.ada.imap("SELECT" + teamsInbox(it), "MOVE 1:2 Tax");

        assertEquals(
                List.of(List.of(new TimelineRow.Copies(name(it.ada), new MailboxName("Tax"), 2))),
                rows(it.ada).stream().map(TimelineRow::copies).toList());
        assertFalse(rows(it.team).toString().contains("Tax"));
    }

    @Test
    void anAdministratorSeesNoSubjectsAndNoMailboxOfAnotherDomain() {
        JmapUser ada = JmapUser.add(api, root);
        String team = "team@b.example";
        api.call(root, "account add", "account", team, "hash", ServedApi.HASH).ok();
        api.call(
                        root,
                        "mailbox share",
                        "account",
                        team,
                        "mailbox",
                        "Archive",
                        "with",
                        ada.name(),
                        "rights",
                        "li")
                .ok();
        ada.append("INBOX", "Subject: Payslip\n\n");
        ada.imap("SELECT INBOX", "MOVE 1 \"Other Users/" + team + "/Archive\"");
        String token = api.administrator("local", false, false, "example.org");

        JsonNode page = api.call(token, "timeline show", "account", ada.name()).ok();
        assertEquals("moved", page.at("/rows/0/kind").asString());
        assertFalse(page.toString().matches(".*(Payslip|Archive|b\\.example).*"), page::toString);
        assertFalse(
                api.call(token, "account missing", "account", ada.name())
                        .ok()
                        .toString()
                        .contains(team));
        assertEquals(1, rows(ada).getFirst().copies().size());
    }

    @ParameterizedTest
    @CsvSource({
        "Archive, true, 1",
        "Archive, false, 1",
        "INBOX, false, 1",
        "Trash, true, 2",
        "Trash, false, 2"
    })
    void mailThatIsUploadedAgainIsNoLoss(String target, boolean uploadsFirst, int lost) {
        JmapUser ada = JmapUser.add(api, root);
        String moved = "Message-ID: <1@example.org>\nSubject: moved\n\n";
        String deleted = "Message-ID: <2@example.org>\nSubject: one\n\n";
        List.of(moved, deleted).forEach(it -> ada.append("INBOX", it));
        Runnable upload =
                () ->
                        List.of("X-TUID: 0123456789ab\n" + moved, deleted.replace("one", "two"))
                                .forEach(it -> ada.append(target, it));
        Runnable delete = () -> ada.imap("SELECT INBOX", "STORE 1:2 +FLAGS (\\Deleted)", "EXPUNGE");
        (uploadsFirst ? List.of(upload, delete) : List.of(delete, upload)).forEach(Runnable::run);

        TimelineRow row = rows(ada).getFirst();
        assertEquals(lost, row.messages());
        assertEquals(lost, previewOfUndo(ada, row.id().value()).messages());
        assertEquals(lost, bringBack(ada, List.of(), false).messages());
    }

    @Test
    void beyondTheRememberedUploadsADeletionIsALoss() {
        JmapUser ada = JmapUser.add(api, root);
        for (String mailbox : List.of("INBOX", "Archive")) {
            IntStream.rangeClosed(1000, 1000 + TimelineLimits.REUPLOADS)
                    .mapToObj(number -> " {24+}\r\nMessage-ID: <" + number + "@a>\r\n\r\n")
                    .gather(Gatherers.windowFixed(100))
                    .forEach(some -> ada.imap("APPEND " + mailbox + String.join("", some)));
        }
        ada.imap(
                "SELECT INBOX",
                "STORE 1:%s +FLAGS.SILENT (\\Deleted)".formatted(TimelineLimits.REUPLOADS),
                "EXPUNGE");

        assertEquals(List.of(1L), rows(ada).stream().map(TimelineRow::messages).toList());
    }

    @Test
    void tidyingARestoredFolderLosesOnlyWhatWasLostBefore() {
        JmapUser ada = JmapUser.add(api, root);
        List.of("one", "two", "three")
                .forEach(it -> ada.append("INBOX", "Subject: " + it + "\n\n"));
        Instant then = clock.instant();
        Eventually.eventually(() -> clock.instant().isAfter(then.plusMillis(1)));
        ada.imap("SELECT INBOX", "STORE 1 +FLAGS (\\Deleted)", "EXPUNGE");
        api.run(
                new RestoreMailboxes(
                        name(ada),
                        then,
                        Optional.of(MailboxName.INBOX),
                        Optional.of(new MailboxName("R")),
                        false,
                        false));
        ada.imap("DELETE R/INBOX");

        assertEquals(3, rows(ada).getFirst().messages());
        assertEquals(
                List.of("one"), subjects(ada, missing(ada).stream().map(ListMissing.Entry::id)));
        assertEquals(1, bringBack(ada, List.of(), false).messages());
    }

    @ParameterizedTest
    @CsvSource({
        "'X-TUID: 0123456789ab~Subject: one', 0",
        "'X-TUID: 0123456789ab~Subject: two', 1",
        "'Subject: one', 1"
    })
    void anUploadWithoutAMessageIdIsAMoveOnlyWithTheMark(String header, int lost) {
        JmapUser ada = JmapUser.add(api, root);
        ada.append("INBOX", "Subject: one\n\n");
        ada.imap("SELECT INBOX", "STORE 1 +FLAGS (\\Deleted)", "EXPUNGE");

        ada.append("Archive", header.replace('~', '\n') + "\n\n");

        assertEquals(lost, missing(ada).size());
    }

    @Test
    void aPackKeepsWhatWasUndone() {
        JmapUser ada = JmapUser.add(api, root);
        assertEquals("", ada.destroy("Email", ada.append("INBOX", "Subject: Payslip\n\n")));
        var _ = bringBack(ada, List.of(), false);
        StoredFile pack = api.run(new PackAccount(name(ada))).file().orElseThrow();
        api.call(root, "account delete", "account", ada.name()).ok();
        api.run(new UnpackAccount(pack, true, true));

        assertEquals(List.of(true), rows(ada).stream().map(TimelineRow::undone).toList());
    }

    private static LoginName name(JmapUser user) {
        return new LoginName(user.name());
    }

    private static String inbox(JmapUser user) {
        return user.imapResponse("EXAMINE INBOX", "UID FETCH 1:* ENVELOPE");
    }

    private List<TimelineRow> rows(JmapUser user) {
        return api.run(
                        new ShowTimeline(
                                name(user), empty(), empty(), empty(), empty(), empty(), empty()))
                .rows();
    }

    private List<ListMissing.Entry> missing(JmapUser user) {
        return api.run(new ListMissing(name(user), empty(), empty(), empty(), empty())).losses();
    }

    private List<String> subjects(JmapUser user, Stream<String> ids) {
        return ids.map(it ->
                        new ListMessages(
                                name(user), Optional.of(it), empty(), empty(), empty(), empty()))
                .flatMap(it -> api.run(it).messages().stream())
                .map(it -> it.subject().orElseThrow().value())
                .sorted()
                .toList();
    }

    private Recovery bringBack(JmapUser user, List<String> ids, boolean isPreview) {
        return api.run(
                new BringBack(name(user), ids, empty(), empty(), List.of(), isPreview, false));
    }

    private Recovery previewOfUndo(JmapUser user, String id) {
        return api.run(new UndoRow(name(user), new RowId(id), empty(), List.of(), true, false));
    }
}
