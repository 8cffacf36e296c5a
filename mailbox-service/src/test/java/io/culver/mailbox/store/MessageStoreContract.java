package io.culver.mailbox.store;

import static java.util.Comparator.comparingLong;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.codec.meta.SortKeysCodec;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.AccountId;
import io.culver.model.Address;
import io.culver.model.BlobId;
import io.culver.model.BodyFields;
import io.culver.model.BodyPart;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.Envelope;
import io.culver.model.MessageMeta;
import io.culver.model.MetaPart;
import io.culver.model.Octets;
import io.culver.model.RawText;
import io.culver.model.Span;
import io.culver.model.ThreadId;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The contract of {@link MessageStore}. */
public abstract class MessageStoreContract {
    private final AccountId account = new AccountId(UUID.randomUUID());

    protected abstract MessageStore messages();

    @Test
    void returnsWhatWasStored() {
        EmailId id = new EmailId(1);
        MessageMeta meta = meta("one");
        messages().put(account, id, meta);
        assertEquals(Map.of(id, meta), found(account, List.of(id)));
    }

    @Test
    void linksReplaceEachOtherAndEndWithTheirAccount() {
        ThreadLinks links = messages().threads();
        var other = new AccountId(UUID.randomUUID());
        var last = new ThreadLinks.Link(-1, new ThreadId(-2));
        Map<Integer, ThreadLinks.Link> many =
                IntStream.range(0, 1_000)
                        .boxed()
                        .collect(
                                Collectors.toMap(
                                        it -> it, it -> new ThreadLinks.Link(it, new ThreadId(7))));
        links.put(account, many);
        assertEquals(Set.copyOf(many.values()), Set.copyOf(links.find(account, many.keySet())));
        links.put(account, Map.of(0, last));
        links.put(account, Map.of(ThreadLinks.slot(-1), last));
        links.put(other, Map.of(0, last));
        Set<Integer> ends = Set.of(0, 1_000, ThreadLinks.SLOTS - 1);
        assertEquals(List.of(last, last), links.find(account, ends));
        links.deleteAll(account);
        assertEquals(List.of(), links.find(account, ends));
        assertEquals(List.of(), links.find(account, many.keySet()));
        assertEquals(List.of(last), links.find(other, ends));
    }

    @Test
    void replacesAMeta() {
        EmailId id = new EmailId(2);
        messages().put(account, id, meta("claim"));
        MessageMeta whole = meta("whole");
        messages().put(account, id, whole);
        assertEquals(Map.of(id, whole), found(account, List.of(id)));
    }

    @Test
    void keepsAHeaderOfManyOctets() {
        EmailId id = new EmailId(7);
        MessageMeta meta = meta("x".repeat(60_000));
        messages().put(account, id, meta);
        assertEquals(Map.of(id, meta), found(account, List.of(id)));
    }

    @Test
    void omitsMissingMetas() {
        EmailId here = new EmailId(5);
        MessageMeta meta = meta("here");
        messages().put(account, here, meta);
        assertEquals(
                Map.of(here, meta),
                found(account, List.of(new EmailId(4), here, new EmailId(6_000))));
        assertEquals(Map.of(), found(account, List.of()));
    }

    @Test
    void returnsAThousandMetasAtMost() {
        Map<EmailId, MessageMeta> all = new HashMap<>();
        for (long id = 200; id < 1_200; id++) {
            MessageMeta meta = meta("message " + id);
            messages().put(account, new EmailId(id), meta);
            all.put(new EmailId(id), meta);
        }
        assertEquals(all, allFound(List.copyOf(all.keySet())));
        List<EmailId> tooMany =
                LongStream.rangeClosed(1, MailboxLimits.IDS_PER_CALL + 1)
                        .mapToObj(EmailId::new)
                        .toList();
        assertThrows(IllegalArgumentException.class, () -> found(account, tooMany));
    }

    /** Other messages of the account may lie between those of a mailbox. */
    @Test
    void returnsOnlyTheRequestedMetas() {
        Map<EmailId, MessageMeta> odd = new HashMap<>();
        for (long id = 1; id <= 100; id++) {
            MessageMeta meta = meta("message " + id);
            messages().put(account, new EmailId(id), meta);
            if (id % 2 == 1) {
                odd.put(new EmailId(id), meta);
            }
        }
        List<EmailId> ids = odd.keySet().stream().sorted(comparingLong(EmailId::value)).toList();
        assertEquals(odd, found(account, ids));
        assertEquals(odd, found(account, ids.reversed()));
    }

    @Test
    void returnsMetasOfDistantIds() {
        List<EmailId> ids =
                List.of(new EmailId(1), new EmailId(1L << 20), new EmailId(Long.MAX_VALUE));
        Map<EmailId, MessageMeta> all = new HashMap<>();
        for (EmailId id : ids) {
            MessageMeta meta = meta("id " + id.value());
            messages().put(account, id, meta);
            all.put(id, meta);
        }
        assertEquals(all, found(account, ids));
    }

    /** In two of Cassandra's partitions. */
    @Test
    void storesManyMetasWithTheirSortKeys() {
        Map<EmailId, MessageMeta> all = putAll(230, 294);
        List<EmailId> ids = List.copyOf(all.keySet());
        assertEquals(all, allFound(ids));
        Map<EmailId, Octets> keys = messages().sortKeys(account, ids);
        all.forEach(
                (id, meta) -> assertEquals(SortKeysCodec.encode(account, id, meta), keys.get(id)));
    }

    @Test
    void returnsTheRequestedPartsOfExistingMetas() {
        Map<EmailId, MessageMeta> all = putAll(1, 100);
        List<EmailId> ids = List.copyOf(all.keySet());
        all.put(new EmailId(7), meta("not plain: \u00E4"));
        messages().put(account, new EmailId(7), meta("not plain: \u00E4"));
        all.remove(new EmailId(9));
        messages().delete(account, new EmailId(9));
        for (Set<MetaPart> parts :
                List.of(
                        StoredMeta.OVERVIEW,
                        Set.of(MetaPart.ENVELOPE_TEXT),
                        Set.of(MetaPart.HEADER))) {
            Map<EmailId, StoredMeta> found = messages().get(account, ids, parts).found();
            assertEquals(all.keySet(), found.keySet());
            found.forEach((id, stored) ->
                    assertEquals(
                            StoredMeta.of(Objects.requireNonNull(all.get(id))).only(parts),
                            stored.only(parts)));
        }
    }

    private Map<EmailId, MessageMeta> putAll(long first, long end) {
        Map<EmailId, MessageMeta> all = new LinkedHashMap<>();
        LongStream.range(first, end).forEach(id -> all.put(new EmailId(id), meta("message " + id)));
        messages()
                .putAll(
                        account,
                        all.entrySet().stream()
                                .map(it ->
                                        new NewContent(
                                                it.getKey(), it.getValue(), Optional.empty()))
                                .toList(),
                        false);
        return all;
    }

    @Test
    void separatesAccounts() {
        EmailId id = new EmailId(1);
        messages().put(account, id, meta("mine"));
        assertEquals(Map.of(), found(new AccountId(UUID.randomUUID()), List.of(id)));
    }

    @Test
    void deletesOneAndNothingElse() {
        MessageMeta meta = meta("kept");
        messages().put(account, new EmailId(1), meta("gone"));
        messages().put(account, new EmailId(2), meta);
        messages().delete(account, new EmailId(1));
        messages().delete(account, new EmailId(3));
        assertEquals(
                Map.of(new EmailId(2), meta),
                found(account, List.of(new EmailId(1), new EmailId(2))));
    }

    @Test
    void storesSortKeysWithEachMeta() {
        EmailId id = new EmailId(3);
        messages().put(account, id, meta("claim"));
        assertSortKeys(Map.of(id, meta("claim")), List.of(id));
        messages().put(account, id, meta("whole"));
        assertSortKeys(Map.of(id, meta("whole")), List.of(new EmailId(2), id, new EmailId(4)));
        messages().delete(account, id);
        assertSortKeys(Map.of(), List.of(id));
        assertEquals(Map.of(), messages().sortKeys(account, List.of()));
    }

    @Test
    void returnsSortKeysOfAdjacentAndDistantIds() {
        Map<EmailId, MessageMeta> all = new HashMap<>();
        for (long id : new long[] {1, 254, 255, 256, 257, 258, 1L << 20, Long.MAX_VALUE}) {
            all.put(new EmailId(id), meta("message " + id));
            messages().put(account, new EmailId(id), meta("message " + id));
            messages().put(new AccountId(UUID.randomUUID()), new EmailId(id), meta("other"));
        }
        assertSortKeys(all, List.copyOf(all.keySet()));
        List<EmailId> adjacent = LongStream.range(254, 259).mapToObj(EmailId::new).toList();
        assertSortKeys(all, adjacent);
        assertSortKeys(all, List.of(new EmailId(Long.MAX_VALUE)));
    }

    @Test
    void replacesSortKeys() {
        Map<EmailId, Octets> written = new HashMap<>();
        for (long id = 1; id <= MailboxLimits.IDS_PER_CALL; id++) {
            written.put(new EmailId(id), Octets.copyOf(new byte[] {(byte) id}));
        }
        MessageMeta meta = meta("one");
        messages().put(account, new EmailId(1), meta);
        messages().putSortKeys(account, written);
        assertEquals(written, messages().sortKeys(account, List.copyOf(written.keySet())));
        assertEquals(Map.of(new EmailId(1), meta), found(account, List.of(new EmailId(1))));
    }

    /** There may be keys of other ids, too. */
    private void assertSortKeys(Map<EmailId, MessageMeta> metas, List<EmailId> ids) {
        Map<EmailId, Octets> found = messages().sortKeys(account, ids);
        for (EmailId id : ids) {
            Optional<Octets> expected =
                    Optional.ofNullable(metas.get(id))
                            .map(meta -> SortKeysCodec.encode(account, id, meta));
            assertEquals(expected, Optional.ofNullable(found.get(id)), id::toString);
        }
    }

    @Test
    @Tag("slow")
    void endsAPageThatGetsLarge() {
        Map<EmailId, MessageMeta> all = new HashMap<>();
        int octets = MailboxLimits.META_PAGE_OCTETS / 8;
        for (long id = 1; id <= 500; id++) {
            MessageMeta meta = meta(id <= 300 ? "small" : "x".repeat(octets));
            if (id % 10 == 0) {
                messages().put(account, new EmailId(id), meta);
                all.put(new EmailId(id), meta);
            }
        }
        List<EmailId> ids = LongStream.rangeClosed(1, 500).mapToObj(EmailId::new).toList();
        assertTrue(messages().get(account, ids).covered() > 0);
        assertEquals(all, allFound(ids));
    }

    private Map<EmailId, MessageMeta> allFound(List<EmailId> ids) {
        Map<EmailId, MessageMeta> all = new HashMap<>();
        int covered = 0;
        while (covered < ids.size()) {
            MetaPage page = messages().get(account, ids.subList(covered, ids.size()));
            page.found().forEach((id, meta) -> all.put(id, meta.decode()));
            covered += page.covered();
        }
        return all;
    }

    private Map<EmailId, MessageMeta> found(AccountId account, List<EmailId> ids) {
        Map<EmailId, MessageMeta> found = new HashMap<>();
        messages().get(account, ids).found().forEach((id, meta) -> found.put(id, meta.decode()));
        return found;
    }

    private static MessageMeta meta(String subject) {
        var from = new Address.Mailbox(text("Ada"), Optional.empty(), text("ada"), text("a.org"));
        Envelope envelope =
                new Envelope(
                        text("Mon, 23 Nov 2026 06:00:00 +0000"),
                        text(subject),
                        List.of(from),
                        List.of(from),
                        List.of(from),
                        List.of(),
                        List.of(),
                        List.of(),
                        Optional.empty(),
                        text("<1@a.org>"));
        BodyFields fields =
                new BodyFields(
                        new RawText("text"),
                        new RawText("plain"),
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        new RawText("7bit"),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        Optional.empty());
        return new MessageMeta(
                new BlobId(UUID.randomUUID()),
                new DataSize(1_234),
                "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855",
                envelope,
                new BodyPart.Leaf(fields, new Span(0, 100), new Span(100, 1_134), 12),
                Optional.of(new RawText("Subject: " + subject + "\r\n\r\n")),
                Optional.of(LocalDate.of(2026, 11, 23)),
                "Hello");
    }

    private static Optional<RawText> text(String octets) {
        return Optional.of(new RawText(octets));
    }
}
