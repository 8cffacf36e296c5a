package io.culver.mailbox.codec.meta;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.store.MetaPage;
import io.culver.mailbox.store.SlimMetasContract;
import io.culver.mime.HeaderBlock;
import io.culver.mime.HeaderFieldsFilter;
import io.culver.mime.ListedFields;
import io.culver.mime.MimeLimits;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.EmailId;
import io.culver.model.Envelope;
import io.culver.model.MailException;
import io.culver.model.MessageMeta;
import io.culver.model.MetaPart;
import io.culver.model.Sha256;
import io.culver.proto.EnvelopeCodec;
import io.culver.sample.MailGenerator;
import io.culver.sample.MailShape;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** A slim meta returns what the whole one does, or sends its reader to the message. */
class SlimMetaTest {
    private static final AccountId ACCOUNT = new AccountId(new UUID(1, 2));
    private static final EmailId EMAIL = new EmailId(3);
    private static final MessageMeta USUAL = meta("Received: by x\r\nSubject: s\r\n\r\ntext");

    private static MessageMeta meta(String mail) {
        return SlimMetasContract.meta(ContentBlob.of(ACCOUNT, EMAIL), mail);
    }

    private static byte[] row(MessageMeta meta) {
        return StoredMeta.slimmed(ACCOUNT, EMAIL, StoredMeta.seal(ACCOUNT, EMAIL, meta))
                .orElseThrow();
    }

    private static StoredMeta slim(MessageMeta meta) {
        return StoredMeta.openSlim(ACCOUNT, EMAIL, row(meta));
    }

    /** Headers of usual and of broken syntax; always the same. */
    private static List<String> oddMail() {
        List<String> names =
                List.of(
                        "From:",
                        "sender :",
                        "TO:",
                        "Cc:",
                        "Bcc:",
                        "Reply-To:",
                        "Subject:",
                        "Date:",
                        "Message-ID:",
                        "In-Reply-To:",
                        "References:",
                        "X-Rare:",
                        " ",
                        "no field");
        List<String> words =
                List.of(
                        " ",
                        "a@b.c",
                        "Ada <d@e>",
                        "\"f, \\\"g\"",
                        "(h)",
                        ",",
                        "i:",
                        ";",
                        "<",
                        ">",
                        "@",
                        "\"",
                        "(",
                        ".",
                        "[1]",
                        "<@j:k@l>",
                        "=?utf-8?q?m?=",
                        "\u00e4",
                        "\0",
                        "\r\n\t",
                        "\r");
        var random = new Random(1);
        List<String> all = new ArrayList<>();
        while (all.size() < 1_000) {
            var mail = new StringBuilder();
            for (int field = 0; field < 8; field++) {
                mail.append(names.get(random.nextInt(names.size())));
                for (int word = random.nextInt(6); word > 0; word--) {
                    mail.append(words.get(random.nextInt(words.size())));
                }
                mail.append(random.nextBoolean() ? "\r\n" : "\n");
            }
            all.add(mail + List.of("\r\ntext", "", "To: cut").get(random.nextInt(3)));
        }
        return all;
    }

    @Test
    void hasAllThatListsNeed() throws IOException {
        List<String> all = oddMail();
        all.add("X:\n".repeat(MimeLimits.HEADER_LINES_MAX) + "Subject: too late\n\n");
        var generator = new MailGenerator(new Random(1));
        for (MailShape shape : MailShape.values()) {
            all.add(new String(generator.next(shape).octets(), StandardCharsets.ISO_8859_1));
        }
        for (String mail : all) {
            assertSameLists(meta(mail));
        }
    }

    static void assertSameLists(MessageMeta meta) throws IOException {
        StoredMeta whole = StoredMeta.of(meta);
        StoredMeta slim = slim(meta);
        for (MetaPart part :
                List.of(
                        MetaPart.ENVELOPE,
                        MetaPart.ENVELOPE_TEXT,
                        MetaPart.STRUCTURE,
                        MetaPart.PREVIEW)) {
            assertEquals(whole.only(Set.of(part)), slim.only(Set.of(part)));
        }
        byte[] header = meta.header().orElseThrow().toBytes();
        assertEquals(meta, slim.withHeader(header).decode());
        byte[] listed = slim.parts(Set.of(MetaPart.LISTED_FIELDS)).header().orElseThrow().toArray();
        assertArrayEquals(byImap(header), byImap(listed));
        assertEquals(byJmap(header), byJmap(listed));
    }

    private static byte[] byImap(byte[] header) throws IOException {
        var fields = new ByteArrayOutputStream();
        try (var filter =
                HeaderFieldsFilter.only(List.of("to", "Sender", "subject", "References"), fields)) {
            filter.write(header);
        }
        return fields.toByteArray();
    }

    private static List<String> byJmap(byte[] header) {
        List<String> fields = new ArrayList<>();
        HeaderBlock.forEachAsWritten(
                header,
                (name, value) -> {
                    if (ListedFields.includes(name)) {
                        fields.add(name + ":" + value.octets());
                    }
                });
        return fields;
    }

    @Test
    void computedEnvelopesNeverChange() {
        MessageDigest digest = Sha256.create();
        for (String mail : oddMail()) {
            Envelope envelope = ListedFields.envelope(mail.getBytes(StandardCharsets.ISO_8859_1));
            digest.update(EnvelopeCodec.encode(envelope).toByteArray());
        }
        assertEquals(
                "e08825ab9c48e5a1",
                HexFormat.of().formatHex(digest.digest(), 0, 8),
                "slim metas need the former parser: keep it for ListedFields.envelope");
    }

    @Test
    void keepsBlobAndEnvelopeOnlyIfTheyCannotBeComputed() throws IOException {
        var kept = SlimMeta.of(ACCOUNT, EMAIL, USUAL).kept();
        assertFalse(kept.hasEnvelope());
        assertTrue(kept.getBlobId().isEmpty());
        assertEquals("Subject: s\r\n\r\n", kept.getHeader().toStringUtf8());
        assertSameLists(
                new MessageMeta(
                        new BlobId(new UUID(4, 5)),
                        USUAL.size(),
                        USUAL.sha256(),
                        meta("Subject: as another version read it\r\n\r\n").envelope(),
                        USUAL.structure(),
                        USUAL.header(),
                        USUAL.sentDate(),
                        USUAL.preview()));
    }

    @Test
    void neverPassesItsFieldsOffAsTheHeader() {
        for (Set<MetaPart> parts :
                List.of(Set.<MetaPart>of(), Set.of(MetaPart.HEADER), StoredMeta.WHOLE)) {
            assertEquals(Optional.empty(), slim(USUAL).parts(parts).header());
            assertEquals(Optional.of(USUAL.structure()), slim(USUAL).parts(parts).structure());
        }
        byte[] row = row(USUAL);
        assertThrows(MailException.class, () -> StoredMeta.open(ACCOUNT, EMAIL, row));
    }

    @Test
    void aReaderFindsAMetaThatReturnsBetweenItsReads() {
        Map<EmailId, byte[]> whole = new HashMap<>();
        MetaPage page =
                MetaPage.read(
                        ACCOUNT,
                        List.of(EMAIL),
                        1,
                        _ -> Map.copyOf(whole),
                        _ -> {
                            whole.put(EMAIL, StoredMeta.seal(ACCOUNT, EMAIL, USUAL));
                            return Map.of();
                        });
        assertEquals(Set.of(EMAIL), page.found().keySet());
    }

    @Test
    void newMailCostsOneRead() {
        var reads = new AtomicInteger();
        Function<List<EmailId>, Map<EmailId, byte[]>> rows =
                _ -> {
                    reads.incrementAndGet();
                    return Map.of(EMAIL, StoredMeta.seal(ACCOUNT, EMAIL, USUAL));
                };
        var _ = MetaPage.read(ACCOUNT, List.of(EMAIL), 1, rows, rows);
        assertEquals(1, reads.get());
    }

    @Test
    void aListOfOldMailLooksForWholeMetasOnce() {
        List<EmailId> ids = List.of(new EmailId(1), new EmailId(2), new EmailId(3), new EmailId(4));
        EmailId recent = ids.getLast();
        List<EmailId> soughtWhole = new ArrayList<>();
        Function<List<EmailId>, Map<EmailId, byte[]>> whole =
                batch -> {
                    soughtWhole.addAll(batch);
                    return batch.contains(recent)
                            ? Map.of(recent, StoredMeta.seal(ACCOUNT, recent, USUAL))
                            : Map.of();
                };
        Function<List<EmailId>, Map<EmailId, byte[]>> slim =
                batch -> {
                    EmailId id = batch.getFirst();
                    byte[] row =
                            StoredMeta.slimmed(ACCOUNT, id, StoredMeta.seal(ACCOUNT, id, USUAL))
                                    .orElseThrow();
                    return id.equals(recent) ? Map.of() : Map.of(id, row);
                };

        assertEquals(Set.copyOf(ids), MetaPage.read(ACCOUNT, ids, 1, whole, slim).found().keySet());
        assertEquals(List.of(ids.getFirst(), recent), soughtWhole);
    }
}
