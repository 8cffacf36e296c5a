package io.culver.standalone.http;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** What Outlook, Apple's programs and webmail do, and what Culver takes it for. */
class TodaysProgramsTest extends JmapFixture {
    private Path lessons = Path.of("");

    @Override
    Map<String, Object> settings(Path data) throws IOException {
        lessons = data.resolve("lessons");
        Path filter =
                Files.writeString(
                        data.resolve("learn"),
                        "#!/bin/sh\necho $1 $(sed -n 's/^Subject: \\([a-z]*\\).*/\\1/p') >> "
                                + lessons);
        assertTrue(filter.toFile().setExecutable(true));
        return Map.of(
                "culver.spam.command",
                filter.toString(),
                "culver.mailbox.attachment-keyword",
                true,
                "culver.imap.hidden-capabilities",
                "compress, ID");
    }

    @BeforeEach
    void forgetLessons() throws IOException {
        Files.writeString(lessons, "");
    }

    private void upload(String mailbox, String subject) {
        ada.append(mailbox, "Message-ID: <%1$s@example.org>\nSubject: %1$s\n\n".formatted(subject));
    }

    private void expunge(String mailbox, String numbers) {
        ada.imap("SELECT " + mailbox, "STORE " + numbers + " +FLAGS (\\Deleted)", "EXPUNGE");
    }

    private long missing() {
        return api
                .call(root, "account missing", "account", ada.name())
                .ok()
                .path("losses")
                .findValues("messages")
                .stream()
                .mapToLong(JsonNode::asLong)
                .sum();
    }

    /** Lessons keep their order, so one more shows the end. */
    private String learned() {
        upload("Archive", "last");
        ada.imap("SELECT Archive", "MOVE * Junk");
        Supplier<String> all = () -> assertDoesNotThrow(() -> Files.readString(lessons));
        eventually(() -> all.get().contains("spam last"));
        return all.get().replace("spam last", "").strip();
    }

    @Test
    void aSecondTrashIsATrash() {
        upload("INBOX", "invoice");
        upload("Junk", "pills");
        ada.imap(
                "CREATE Papierkorb",
                "SELECT Junk",
                "MOVE 1 Papierkorb",
                "SELECT INBOX",
                "MOVE 1 Papierkorb");
        expunge("Papierkorb", "1:*");
        assertEquals("", learned());
        api.awaited(root, api.call(root, "account bring-back", "account", ada.name())).ok();
        assertTrue(ada.imapResponse("STATUS INBOX (MESSAGES)").contains("MESSAGES 1"));
    }

    @Test
    void aTrashThatIsMadeAgainHasItsUse() {
        ada.imap("DELETE Trash", "CREATE Trash");
        assertTrue(ada.imapResponse("LIST \"\" Trash").contains("\\Trash"));
    }

    @ParameterizedTest
    @CsvSource({
        "INBOX, Junk, true, spam pills, 0",
        "INBOX, Junk, false, spam pills, 0",
        "Junk, INBOX, true, ham pills, 0",
        "Junk, Trash, true, '', 1"
    })
    void aMoveByUploadCountsAsAMove(
            String from, String to, boolean uploadsFirst, String lesson, int lost) {
        upload(from, "pills");
        List<Runnable> steps = List.of(() -> upload(to, "pills"), () -> expunge(from, "1"));
        (uploadsFirst ? steps : steps.reversed()).forEach(Runnable::run);
        assertEquals(lost, missing());
        assertEquals(lesson, learned());
    }

    /** The later entries of a session only refer to its origin. */
    @Test
    void aMoveByUploadInOneSessionTeaches() {
        String mail = "Message-ID: <1@example.org>\r\nSubject: pills\r\n\r\n";
        String literal = " {" + mail.length() + "+}\r\n" + mail;
        ada.imap(
                "APPEND INBOX" + literal,
                "APPEND Junk" + literal,
                "SELECT INBOX",
                "STORE 1 +FLAGS (\\Deleted)",
                "EXPUNGE");
        assertEquals("spam pills", learned());
    }

    @Test
    void anotherDevicesDeletionIsNoMove() {
        upload("INBOX", "pills");
        upload("Junk", "pills");
        ada.imap(
                "ID (\"name\" \"Phone\")", "SELECT INBOX", "STORE 1 +FLAGS (\\Deleted)", "EXPUNGE");
        assertEquals(1, missing());
        assertEquals("", learned());
    }

    @Test
    void aFullAccountCanUploadOnlyItsOwnMailToTheTrash() {
        upload("INBOX", "one");
        api.call(root, "account quota", "account", ada.name(), "messages", "1").ok();
        assertThrows(Throwable.class, () -> upload("Trash", "two"));
        upload("Trash", "one");
        assertThrows(Throwable.class, () -> upload("Trash", "one"));
        expunge("INBOX", "1");
        expunge("Trash", "1");
        assertEquals(1, missing());
    }

    private void save(String... notes) {
        Stream.of(notes)
                .forEach(it ->
                        ada.append(
                                "Notizen", "X-Universally-Unique-Identifier: " + it + "\n\nmilk"));
    }

    @Test
    void onlyTheLastVersionOfANoteCanBeLost() {
        ada.imap("CREATE Notizen");
        save("A", "B");
        for (int i = 0; i < 20; i++) {
            save("A", "B");
            expunge("Notizen", "1:2");
        }
        expunge("Notizen", "1");
        save("A");
        assertEquals(0, missing());
        save("C");
        expunge("Notizen", "1");
        assertEquals(1, missing());
    }

    @ParameterizedTest
    @CsvSource({"application, 0", "lunch, 1"})
    void onlyItsOwnMessageReplacesADraft(String sent, int lost) {
        upload("Drafts", "application");
        upload("Sent", sent);
        expunge("Drafts", "1");
        assertEquals(lost, missing());
    }

    @Test
    void newMailWithAFileGetsTheKeyword() {
        upload("INBOX", "text");
        ada.append("INBOX", "Content-Type: application/pdf\n\n%PDF");
        assertTrue(
                ada.imapResponse("SELECT INBOX", "SEARCH KEYWORD $HasAttachment")
                        .contains("SEARCH 2"));
    }

    @Test
    void anyOfAThousandIsFound() {
        upload("INBOX", "x");
        upload("INBOX", "n777");
        String keys =
                IntStream.range(1, 1000)
                        .mapToObj(it -> "(OR SUBJECT n" + it + " ")
                        .collect(Collectors.joining());
        assertTrue(
                ada.imapResponse("SELECT INBOX", "SEARCH " + keys + "DRAFT" + ")".repeat(999))
                        .contains("SEARCH 2"));
    }

    @Test
    void hiddenCapabilitiesAreNotAnnounced() {
        String all = ada.imapResponse("CAPABILITY");
        assertTrue(
                all.contains(" IDLE") && !all.contains(" ID ") && !all.contains("COMPRESS"), all);
    }

    @Test
    void snappyMailReadsAllAnnotations() {
        ada.imap("SETMETADATA Sent (/private/comment \"mine\")");
        assertTrue(
                ada.imapResponse("GETMETADATA (DEPTH infinity) \"*\" (/shared /private)")
                        .contains("mine"));
    }

    @Test
    void aDraftMayDeviateAsProgramsDo() {
        String draft =
                "mailboxIds: {%s: true}, keywords: {'$draft': true, '$seen': null}, 'header:Return-Path:asText': 'a@b', attachments: [{partId: '2', size: 4, blobId: '%s'}]"
                        .formatted(ada.id("Drafts"), ada.upload("%PDF"));
        assertEquals("", ada.tryCreate("Email", draft));
    }

    @Test
    void aSnippetMarksWhatTheSearchFound() {
        String id =
                ada.append(
                        "INBOX", "Content-Type: text/html\n\n<img alt='At McDo&shy;nald&rsquo;s'>");
        assertEquals(
                "At <mark>McDo\u00ADnald’s</mark>",
                ada.call(
                                "SearchSnippet/get",
                                "emailIds: ['%s'], filter: {text: 'mcdonald\\u0027s'}"
                                        .formatted(id))
                        .findValue("preview")
                        .asString());
    }
}
