package io.culver.search.ingest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.culver.mime.text.HeldTexts;
import io.culver.mime.text.TextSink;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailException;
import io.culver.model.MessageMeta;
import io.culver.search.MailWithAttachments;
import io.culver.search.extract.Document;
import io.culver.search.extract.DocumentReader;
import io.culver.search.extract.wire.DocumentText;
import io.culver.search.extract.wire.SkipReason;
import io.culver.search.index.PieceCutter;
import io.culver.search.index.SkippedDocuments;
import io.culver.search.limits.SearchLimits;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which parts of a message are read as documents, and how much of them. */
class AttachmentReaderTest {
    private static final AccountId ANNE = new AccountId(new UUID(0, 1));
    private static final EmailId FIRST = new EmailId(1);

    private final MemoryFeed feed = new MemoryFeed();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();

    @Test
    void readsDocumentsDecoded() {
        byte[] octets = new byte[3 << 20];
        new Random(1).nextBytes(octets);
        var mail = new MailWithAttachments("s", "t").attach("application/pdf", "a.pdf", octets);
        var texts = read(mail.octets(), document -> text(Integer.toString(checksum(document))));
        assertEquals(List.of(Integer.toString(Arrays.hashCode(octets))), texts.texts());
    }

    @Test
    void readsAMessageAttachedToAMessage() {
        String mail =
                """
                Content-Type: message/rfc822

                Subject: inner
                Content-Type: multipart/mixed; boundary=b

                --b
                Content-Type: application/octet-stream; name=a

                first
                --b
                Content-Type: text/rtf; name=b

                second
                --b--
                """;
        assertEquals(List.of("first", "second"), readAll(mail).texts());
    }

    @Test
    void ignoresPartsThatAreNoDocuments() {
        String mail =
                """
                Content-Type: multipart/signed; boundary=b

                --b
                Content-Type: image/png

                x
                --b
                Content-Type: text/plain

                x
                --b
                Content-Type: audio/ogg

                x
                --b
                Content-Type: application/pgp-signature

                x
                --b
                Content-Type: application/pdf

                --b--
                """;
        assertEquals(AttachmentReader.Texts.NONE, readAll(mail));
    }

    @Test
    void skipsAnUnknownEncoding() {
        String mail =
                "Content-Type: application/pdf\nContent-Transfer-Encoding: x-uuencode\n\nabc\n";
        assertEquals(oneSkipped(SkipReason.CORRUPT), readAll(mail));
        assertEquals(1, skipped(SkipReason.CORRUPT));
    }

    @Test
    @Tag("slow")
    void skipsLargeDocuments() {
        int max = (int) SearchLimits.ATTACHMENT_OCTETS.octets();
        String head = "Content-Type: application/pdf\r\n\r\n";
        DocumentReader reader = document -> text(document.head().type());
        byte[] fits = (head + "x".repeat(max)).getBytes(StandardCharsets.US_ASCII);
        assertEquals(List.of("application/pdf"), read(fits, reader).texts());
        byte[] tooLarge = (head + "x".repeat(max + 1)).getBytes(StandardCharsets.US_ASCII);
        feed.lose(ANNE);
        assertEquals(oneSkipped(SkipReason.SIZE), read(tooLarge, reader));
        assertEquals(1, skipped(SkipReason.SIZE));
    }

    @Test
    void limitsDocumentsOfAMessage() {
        var mail = new MailWithAttachments("s", "t");
        for (int i = 0; i < SearchLimits.ATTACHMENTS_PER_MESSAGE + 2; i++) {
            mail.attach("application/pdf", i + ".pdf", new byte[] {1});
        }
        var texts = read(mail.octets(), document -> text(document.head().name()));
        assertEquals(SearchLimits.ATTACHMENTS_PER_MESSAGE, texts.texts().size());
        assertEquals("999.pdf", texts.texts().getLast());
        assertEquals(2, texts.skipped().count());
        assertEquals(2, skipped(SkipReason.MESSAGE));
    }

    @Test
    void limitsTheTextOfAMessage() {
        var mail = new MailWithAttachments("s", "t");
        for (int i = 0; i < 4; i++) {
            mail.attach("application/pdf", i + ".pdf", new byte[] {1});
        }
        String most = "x".repeat(SearchLimits.ATTACHMENT_CHARS);
        DocumentReader endless =
                document -> {
                    while (document.parts().take(most, true)) {
                        assertTrue(document.head().isLong());
                    }
                    return document.head().isLong()
                            ? DocumentText.skipped(SkipReason.MESSAGE)
                            : new DocumentText(most, Optional.of(SkipReason.EXPANSION));
                };
        var held = read(mail.octets(), endless);
        assertEquals(SearchLimits.ATTACHMENT_CHARS_HELD, held.chars());

        var chars = new AtomicLong();
        var pieces =
                new PieceCutter(
                        it -> chars.addAndGet(it.texts().getFirst().length() - it.repeated()));
        SkippedDocuments skipped = stream(mail, held, endless, pieces);
        assertEquals(SearchLimits.ATTACHMENT_CHARS_PER_MESSAGE, chars.get());
        assertEquals(new SkippedDocuments(4, Set.of(SkipReason.MESSAGE)), skipped);
    }

    @Test
    void limitsTheProcessorTimeOfAMessage() {
        var mail = new MailWithAttachments("s", "t");
        for (int i = 0; i < 16; i++) {
            mail.attach("application/pdf", i + ".pdf", new byte[] {1});
        }
        DocumentReader slow =
                document -> {
                    document.used().accept(SearchLimits.ATTACHMENT_TIME);
                    return text(document.head().name());
                };
        var held = read(mail.octets(), slow);
        assertEquals(List.of("0.pdf", "1.pdf"), held.texts());

        var all = new HeldTexts(Long.MAX_VALUE);
        stream(mail, held, slow, all);
        assertEquals("13.pdf", all.texts().getLast(), "two more minutes");
        assertEquals(2, skipped(SkipReason.MESSAGE));
    }

    @Test
    void aLongDocumentThatIsSentAgainIsAnotherTextAndCountsOnce() {
        var mail = new MailWithAttachments("s", "t").attach("application/zip", "a", new byte[1]);
        String most = "x".repeat(SearchLimits.ATTACHMENT_CHARS);
        DocumentReader crashing =
                document -> {
                    if (!document.head().isLong()) {
                        return new DocumentText(most, Optional.of(SkipReason.EXPANSION));
                    }
                    for (int attempt = 0; attempt < 2; attempt++) {
                        document.parts().restart();
                        for (int i = 0; i < 40; i++) {
                            assertTrue(document.parts().take(most, false));
                        }
                        assertTrue(document.parts().take("row", true));
                    }
                    return text("");
                };
        var all = new HeldTexts(Long.MAX_VALUE);
        stream(mail, read(mail.octets(), crashing), crashing, all);
        assertEquals(2, Collections.frequency(all.texts(), "row"));
    }

    @CanIgnoreReturnValue
    private SkippedDocuments stream(
            MailWithAttachments mail,
            AttachmentReader.Texts held,
            DocumentReader reader,
            TextSink sink) {
        return new AttachmentReader(feed, ANNE, reader, new AttachmentMetrics(meters))
                .stream(FIRST, MemoryFeed.meta(mail.octets()), held, sink);
    }

    @Test
    void keepsTheTextBeforeAFault() {
        var mail = new MailWithAttachments("s", "t").attach("application/zip", "a", new byte[1]);
        var cut = new DocumentText("begin", Optional.of(SkipReason.CORRUPT));
        var texts = read(mail.octets(), _ -> cut);
        assertEquals(oneSkipped(SkipReason.CORRUPT, "begin"), texts);
        assertEquals(1, skipped(SkipReason.CORRUPT));
        assertEquals(1, meters.counter("search_attachments_total").count());
    }

    @Test
    void readsNothingIfDisabled() {
        var mail = new MailWithAttachments("s", "t").attach("application/zip", "a", new byte[1]);
        assertEquals(oneSkipped(SkipReason.OFF), read(mail.octets(), DocumentReader.NONE));
        assertEquals(1, skipped(SkipReason.OFF));
    }

    @Test
    void failsWithTheFeed() {
        byte[] mail =
                new MailWithAttachments("s", "t")
                        .attach("application/zip", "a", new byte[1])
                        .octets();
        assertThrows(
                MailException.class,
                () ->
                        read(
                                mail,
                                document -> {
                                    feed.setDown(true);
                                    return text("" + checksum(document));
                                }));
    }

    private AttachmentReader.Texts readAll(String mail) {
        return read(
                mail.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8),
                document -> text(new String(octets(document), StandardCharsets.UTF_8)));
    }

    private AttachmentReader.Texts read(byte[] mail, DocumentReader reader) {
        feed.append(ANNE, mail);
        MessageMeta meta = MemoryFeed.meta(mail);
        return new AttachmentReader(feed, ANNE, reader, new AttachmentMetrics(meters))
                .read(FIRST, meta);
    }

    /** The expected result: these texts and one skipped document. */
    private static AttachmentReader.Texts oneSkipped(SkipReason reason, String... texts) {
        return new AttachmentReader.Texts(List.of(texts), new SkippedDocuments(1, Set.of(reason)));
    }

    private double skipped(SkipReason reason) {
        return meters.counter("search_attachments_skipped_total", "reason", reason.label()).count();
    }

    private static DocumentText text(String text) {
        return new DocumentText(text, Optional.empty());
    }

    private static int checksum(Document document) {
        return Arrays.hashCode(octets(document));
    }

    private static byte[] octets(Document document) {
        try (InputStream in = document.octets().get()) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
