package io.culver.mailbox.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Annotations;
import io.culver.mailbox.domain.Change;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.Decision;
import io.culver.mailbox.domain.Entry;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.Messages;
import io.culver.mailbox.domain.NewLife;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.domain.RandomRequests;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.domain.Segment;
import io.culver.mailbox.domain.Story;
import io.culver.model.AccountId;
import io.culver.model.AclIdentifier;
import io.culver.model.Actor;
import io.culver.model.AnnotationName;
import io.culver.model.EntryHash;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.model.QuotaLimits;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.model.Rights;
import io.culver.model.RightsChange;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Entries and checkpoint objects are decoded as they were encoded, or rejected as damaged. */
class StoredFormatTest {
    private static final EntryHash BEFORE = new EntryHash(new UUID(5, 6));
    private static final ObjectId ID = new ObjectId(new UUID(7, 8));

    /** Executes random requests, and collects the entries that they cause: some of each kind. */
    private static Story story(List<Entry> entries) {
        Random random = new Random(14);
        RandomRequests requests = new RandomRequests(random);
        Story story = Story.with();
        for (int i = 0; i < 1500; i++) {
            Request request = requests.next(story.state());
            var op = story.newOp();
            if (story.decide(op, request) instanceof Decision.Write(var change)) {
                entries.add(story.entry(op, request, change));
                story.grant(op, request);
            }
        }
        return story;
    }

    private static Octets encode(Entry entry) {
        return EntryCodec.encode(new EntryCodec.Linked(entry, BEFORE, 0));
    }

    private static void assertCorrupt(Octets octets, Function<Octets, ?> decode) {
        MailException failure = assertThrows(MailException.class, () -> decode.apply(octets));
        assertEquals(MailError.CORRUPTION, failure.error());
    }

    /** Flips each single bit, and truncates at each octet. */
    private static void assertEveryDamageIsSeen(Octets octets, Function<Octets, ?> decode) {
        for (int i = 0; i < octets.size(); i++) {
            for (int bit = 0; bit < 8; bit++) {
                byte[] damaged = octets.toArray();
                damaged[i] ^= (byte) (1 << bit);
                assertCorrupt(Octets.wrap(damaged), decode);
            }
            byte[] cut = new byte[i];
            octets.asReadOnlyBuffer().get(cut);
            assertCorrupt(Octets.wrap(cut), decode);
        }
    }

    @Test
    void entriesOfEveryKindAreDecodedAsEncoded() {
        List<Entry> entries = new ArrayList<>();
        AccountState state = story(entries).state();
        Entry last = entries.getLast();
        entries.add(
                new Entry(
                        last.op(),
                        last.request(),
                        last.time(),
                        last.actor(),
                        last.origin(),
                        NewLife.of(state, state.counters(), true, last.time())));

        Set<Class<?>> kinds = new HashSet<>();
        for (Entry entry : entries) {
            var stored = encode(entry);
            assertEquals(new EntryCodec.Linked(entry, BEFORE, 0), EntryCodec.decode(stored));
            kinds.add(entry.change().getClass());
        }
        assertEquals(Set.of(Change.class.getPermittedSubclasses()), kinds);
    }

    @Test
    void detectsDamagedEntries() {
        List<Entry> entries = new ArrayList<>();
        story(entries);
        entries.subList(0, 40)
                .forEach(it -> assertEveryDamageIsSeen(encode(it), EntryCodec::decode));
    }

    @Test
    void entryForTenThousandMessagesIsSmall() {
        Story story = Story.with("a");
        for (int i = 0; i < 10; i++) {
            story.append("a", 1000);
        }
        Request store =
                new Request.StoreFlags(story.id("a"), Story.uids(1, 10_000), Story.add("\\Seen"));

        var op = story.newOp();
        var change = ((Decision.Write) story.decide(op, store)).change();
        var entry = story.entry(op, store, change);

        assertTrue(encode(entry).size() < 90);
    }

    @Test
    void segmentsAreDecodedAsEncoded() {
        List<Segment> segments = segments();

        List<Segment> read = SegmentCodec.decode(SegmentCodec.encode(segments, ID), ID);

        assertEquals(segments.size(), read.size());
        for (int i = 0; i < read.size(); i++) {
            Segment expected = segments.get(i);
            Segment actual = read.get(i);
            assertEquals(expected.count(), actual.count());
            assertEquals(expected.maxModSeq(), actual.maxModSeq());
            assertEquals(expected.maxExpungeModSeq(), actual.maxExpungeModSeq());
            for (int row = 0; row < expected.count(); row++) {
                assertEquals(expected.row(row), actual.row(row));
                assertEquals(expected.sentDate(row), actual.sentDate(row));
            }
        }
    }

    private static List<Segment> segments() {
        return story(new ArrayList<>()).state().mailboxes().stream()
                .map(it -> it.messages())
                .map(Messages::segments)
                .flatMap(List::stream)
                .toList();
    }

    private static final Annotations ANNOTATIONS =
            Annotations.of(
                    new TreeMap<>(
                            Map.of(
                                    new AnnotationName("/private/comment"),
                                    Octets.wrap(new byte[] {0, -1}))));

    private static final Superseded SUPERSEDED =
            new Superseded(
                    List.of(
                            new Superseded.Group(
                                    Instant.ofEpochMilli(5),
                                    List.of(new ObjectId(new UUID(5, 6)), ID)),
                            new Superseded.Group(
                                    Instant.EPOCH, List.of(new ObjectId(new UUID(7, 8))))),
                    true);
    private static final RetainedPast RETAINED =
            new RetainedPast(
                    List.of(
                            new RetainedPast.BaseCheckpoint(
                                    new ModSeq(5),
                                    Instant.ofEpochMilli(1_700_000_000_123L),
                                    new ObjectId(new UUID(9, 9)),
                                    List.of(new ObjectId(new UUID(9, 8))))),
                    List.of(
                            new RetainedPast.Archive(
                                    new ObjectId(new UUID(9, 7)), new ModSeq(6), 3, 99)),
                    new ModSeq(4),
                    new ModSeq(3));

    @Test
    void detectsDamagedArchives() {
        List<Octets> entries = List.of(Octets.wrap(new byte[] {1, 2}), Octets.wrap(new byte[] {3}));
        Octets stored = ArchiveCodec.encode(entries, ID);
        assertEveryDamageIsSeen(stored, it -> ArchiveCodec.decode(it, ID));
        assertEquals(entries, ArchiveCodec.decode(stored, ID));
    }

    @Test
    void detectsDamagedSegmentsAndRoots() {
        Story story = Story.with("a", "b");
        story.append("a", 20);
        Segment segment = story.mailbox("a").messages().segments().getFirst();
        assertEveryDamageIsSeen(
                SegmentCodec.encode(List.of(segment), ID), it -> SegmentCodec.decode(it, ID));

        CheckpointRoot root =
                new CheckpointRoot(
                        story.state().counters(),
                        Optional.of(BEFORE),
                        Optional.of(new Checkpoint(new ModSeq(3), ID)),
                        List.of(),
                        Map.of(
                                QuotaResource.STORAGE, new QuotaSetting.AtMost(7),
                                QuotaResource.MESSAGE, new QuotaSetting.Unlimited()),
                        story.state().quota(QuotaLimits.NONE).usage(),
                        ANNOTATIONS,
                        story.state().window(),
                        List.of(new ObjectId(new UUID(1, 2))),
                        List.of(
                                new CheckpointRoot.Bundle(
                                        new ObjectId(new UUID(3, 4)), 5, 6, 9, new ModSeq(7))),
                        List.of(
                                new CheckpointRoot.Delta(
                                        List.of(ID), new ModSeq(8), 9, new ModSeq(10))),
                        SUPERSEDED,
                        9,
                        RETAINED);
        Octets stored = RootCodec.encode(root, ID);
        assertEveryDamageIsSeen(stored, it -> RootCodec.decode(it, ID));
        assertCorrupt(stored, it -> RootCodec.decode(it, new ObjectId(new UUID(8, 8))));
        CheckpointRoot read = RootCodec.decode(stored, ID);
        assertEquals(root.hash(), read.hash());
        assertEquals(root.previous(), read.previous());
        assertEquals(root.counters(), read.counters());
        assertEquals(root.quota(), read.quota());
        assertEquals(
                Map.of(
                        QuotaResource.STORAGE,
                                story.state()
                                        .quota(QuotaLimits.NONE)
                                        .usage()
                                        .get(QuotaResource.STORAGE),
                        QuotaResource.MESSAGE, 20L,
                        QuotaResource.MAILBOX, 2L),
                read.usage());
        assertEquals(root.annotations(), read.annotations());
        assertEquals(root.window().toList(), read.window().toList());
        assertEquals(root.catalogues(), read.catalogues());
        assertEquals(root.bundles(), read.bundles());
        assertEquals(root.deltas(), read.deltas());
        assertEquals(root.superseded(), read.superseded());
        assertEquals(root.historyOctets(), read.historyOctets());
        assertEquals(root.retained(), read.retained());
    }

    /**
     * Versions that do not know annotations reject format 2. Otherwise their next checkpoint would
     * lose the annotations.
     */
    @Test
    void onlyCataloguesWithAnnotationsHaveFormat2() {
        Story story = Story.with("a", "b");
        MailboxState plain = story.mailbox("a");
        story.grant(
                new Request.SetMetadata(
                        Optional.of(new MailboxName("b")),
                        Map.of(new AnnotationName("/shared/comment"), Optional.of(Octets.EMPTY))));
        MailboxState annotated = story.mailbox("b");

        Octets first = CatalogueCodec.encode(List.of(new StoredMailbox(plain, List.of())), ID);
        var both =
                List.of(
                        new StoredMailbox(plain, List.of()),
                        new StoredMailbox(annotated, List.of()));
        Octets second = CatalogueCodec.encode(both, ID);

        assertEquals(1, first.asReadOnlyBuffer().get(0));
        assertEquals(2, second.asReadOnlyBuffer().get(0));
        assertEquals(both, CatalogueCodec.decode(second, ID));
    }

    /** Versions that do not know access control lists must not read them, either. */
    @Test
    void cataloguesWithRightsHaveFormat2() {
        Story story = Story.with("a");
        story.grant(
                new Request.SetAcl(
                        new MailboxName("a"),
                        new AclIdentifier.Anyone(),
                        true,
                        new RightsChange.Add(Rights.parse("lr"))));
        var shared = List.of(new StoredMailbox(story.mailbox("a"), List.of()));

        Octets stored = CatalogueCodec.encode(shared, ID);

        assertEquals(2, stored.asReadOnlyBuffer().get(0));
        assertEquals(shared, CatalogueCodec.decode(stored, ID));
    }

    @Test
    void cataloguesKeepWhoHasSeenWhat() {
        Story story = Story.with("a");
        MailboxName name = new MailboxName("a");
        var rights = new RightsChange.Add(Rights.parse("lrs"));
        story.grant(new Request.SetAcl(name, new AclIdentifier.Anyone(), false, rights));
        story.append("a", Story.flags("\\Seen"), Story.flags(), Story.flags());
        Octets own = Octets.wrap("false".getBytes(StandardCharsets.US_ASCII));
        story.grant(
                new Request.SetMetadata(
                        Optional.of(name), Map.of(AnnotationName.SHARED_SEEN, Optional.of(own))));
        story.becomes(new Actor.Guest(new AccountId(new UUID(1, 2))));
        story.store("a", Story.uids(2, 2), Story.add("\\Seen"));
        MailboxState mailbox = story.mailbox("a").with(Messages.NONE);
        var all = List.of(new StoredMailbox(mailbox, List.of()));

        assertEquals(all, CatalogueCodec.decode(CatalogueCodec.encode(all, ID), ID));
        assertEquals(2, mailbox.ownSeen().orElseThrow().ranges());
    }
}
