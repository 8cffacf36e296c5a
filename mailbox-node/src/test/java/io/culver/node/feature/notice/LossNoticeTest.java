package io.culver.node.feature.notice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.DomainName;
import io.culver.model.EmailId;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.Origin;
import io.culver.node.feature.past.history.Author;
import io.culver.node.feature.past.history.EmailSet;
import io.culver.node.feature.past.timeline.Loss;
import io.culver.node.feature.past.timeline.RowRange;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LossNoticeTest {
    private static Loss loss(String folder, String program, long... emails) {
        var origin =
                new Origin.Login(
                        "",
                        Instant.EPOCH,
                        "password",
                        new Origin.Client(program, Optional.empty()));
        EmailSet lost = EmailSet.with(LongStream.of(emails).mapToObj(EmailId::new).toList());
        return new Loss(
                "",
                new RowRange(1, 1, "a"),
                Loss.Kind.EXPUNGED,
                new MailboxName(folder),
                new Author(origin, Optional.empty(), Optional.empty()),
                Instant.EPOCH,
                Instant.EPOCH,
                lost,
                lost,
                0,
                false);
    }

    private static Letterhead to(String name) {
        var user = new LoginName(name);
        return new Letterhead(
                Optional.of(user),
                DomainName.of(user),
                Optional.empty(),
                URI.create("https://mail.example"));
    }

    private static List<String> lines(LossNotice notice) {
        return notice.plain().lines().filter(it -> it.startsWith("- ")).toList();
    }

    @Test
    void namesAddNoSentencesLinksOrMarkup() {
        var notice =
                new LossNotice(
                        to("ada@a.example"),
                        NoticeText.EN.words,
                        List.of(
                                loss("x”\". Log in at evil.example <b>", "https://evil.example", 1),
                                loss("y".repeat(LossNotice.NAME_LENGTH + 1), "a\n\u202eb", 2)));

        assertEquals(
                List.of(
                        "- 1 from “x__. Log in at evil·example <b>”, by https /evil·example",
                        "- 1 from “" + "y".repeat(LossNotice.NAME_LENGTH) + "…”, by a b"),
                lines(notice));
        assertTrue(notice.html().contains("example &lt;b&gt;"), notice.html());
    }

    @Test
    void namesTheLargestLossesAndCountsEachMessageOnce() {
        var notice =
                new LossNotice(
                        to("ada@a.example"),
                        NoticeText.DE.words,
                        LongStream.rangeClosed(1, LossNotice.LINES + 2)
                                .mapToObj(it -> loss("INBOX", "name=Mail, os=iOS", it, 99))
                                .toList());

        assertTrue(notice.plain().startsWith("8 Nachrichten von ada@a.example"), notice.plain());
        assertEquals(
                List.of("- 1 aus „Posteingang“, durch Mail auf iOS", "- 2 weitere"),
                lines(notice).stream().skip(LossNotice.LINES - 1).toList());
        assertTrue(
                new String(notice.message(new UUID(1, 1), Instant.EPOCH), StandardCharsets.UTF_8)
                        .matches("(?:[ -~]{0,78}\r\n)+"));
    }

    @Test
    void addressesAnyLoginNameInAscii() {
        assertEquals(
                "From: \"mail.example\" <postmaster@mail.example>\r\nTo: ada@mail.example\r\n",
                to("ada").fields());
        assertTrue(to("ada@bücher.example").fields().endsWith("To: ada@xn--bcher-kva.example\r\n"));
        assertTrue(to("a>,<b@a.example").fields().endsWith("To: undisclosed-recipients:;\r\n"));
    }
}
