package io.culver.mailbox.search;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.codec.meta.SortKeysCodec;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.contents.DescribeContents;
import io.culver.mailbox.domain.MailboxState;
import io.culver.mailbox.domain.SelectedRows;
import io.culver.mailbox.ingest.BlobReader;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.limits.OrderingLimits;
import io.culver.mailbox.order.MessageKeyExtractor;
import io.culver.mailbox.order.MessageKeys;
import io.culver.mailbox.order.NeededKeys;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.Store;
import io.culver.mime.HeaderBlock;
import io.culver.model.AccountId;
import io.culver.model.Computing;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.MessageMeta;
import io.culver.model.MetaPart;
import io.culver.model.Octets;
import io.culver.model.PartialMeta;
import io.culver.model.Progress;
import io.culver.model.Span;
import io.culver.model.UidValidity;
import io.culver.runtime.memory.Heap;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the keys by which SORT and THREAD compare messages, for recently sorted mailboxes. A
 * command reads the stored keys of those messages that no earlier one sorted. Keys that are not
 * stored are extracted from the metadata. Entries may be dropped at any time.
 */
public final class SortKeys {
    private static final Logger log = LoggerFactory.getLogger(SortKeys.class);

    private static final int WEIGHT_UNIT = 1024;

    private static final int SAMPLE = 500;
    private static final Set<MetaPart> PARTS =
            Collections.unmodifiableSet(EnumSet.of(MetaPart.ENVELOPE, MetaPart.LISTED_FIELDS));

    private final DescribeContents contents;
    private final MessageStore messages;
    private final BlobStore blobs;
    private final DataSize heap;
    private final Cache<Key, CachedKeys> mailboxes;

    /**
     * An empty cache.
     *
     * @param heap approximate limit; messages whose keys need more cannot be sorted
     * @param threads run evictions
     */
    public SortKeys(DescribeContents contents, Store store, DataSize heap, Executor threads) {
        this.contents = contents;
        this.messages = store.messages();
        this.blobs = store.blobs();
        this.heap = heap;
        mailboxes =
                Caffeine.newBuilder()
                        .maximumWeight(Math.max(1, heap.octets() / WEIGHT_UNIT))
                        .weigher((Key key, CachedKeys cached) -> cached.weight())
                        .expireAfterAccess(OrderingLimits.SORT_KEYS_AGE)
                        .executor(threads)
                        .build();
    }

    /** The heap that the keys of one command may take. */
    DataSize heap() {
        return heap;
    }

    /** Whether the dates of so many messages fit. */
    boolean cachesDatesOf(long messages) {
        return messages * MailboxKeys.octets(MessageKeys.NONE) <= heap.octets();
    }

    /** The keys of a few contents, in the order of the list. */
    List<MessageKeys> uncached(AccountId account, List<EmailId> emails, NeededKeys needed) {
        return make(
                account,
                emails,
                needed,
                new Tally(emails.size(), Long.MAX_VALUE, _ -> {}, (_, _) -> {}));
    }

    /** Refuses before the work if the keys of a sample show that all of them would not fit. */
    private void requireRoom(AccountId account, List<EmailId> emails, NeededKeys needed) {
        if (emails.size() < 10 * SAMPLE
                || (long) emails.size() * 4 * OrderingLimits.USUAL_KEYS_OCTETS < heap.octets()) {
            return;
        }
        List<EmailId> sample =
                IntStream.range(0, SAMPLE)
                        .mapToObj(it -> emails.get(it * (emails.size() / SAMPLE)))
                        .toList();
        long octets =
                uncached(account, sample, needed).stream()
                                .mapToLong(it -> MailboxKeys.octets(it))
                                .sum()
                        * emails.size()
                        / SAMPLE;
        // A sample may err a little, and must not refuse what fits.
        if (octets > heap.octets() * 21 / 20) {
            throw tooMany(octets);
        }
    }

    /** In another life of the account, the same UIDs can be other messages. */
    private record Key(
            AccountId account, MailboxId mailbox, UidValidity validity, NeededKeys parts) {}

    /** The keys of one mailbox. Concurrent sorts wait while they are extracted. */
    private static final class CachedKeys {
        private final ReentrantLock extracting = new ReentrantLock();
        private volatile MailboxKeys keys = MailboxKeys.NONE;

        int weight() {
            return Math.clamp(keys.octets() / WEIGHT_UNIT, 1, Integer.MAX_VALUE);
        }
    }

    /**
     * The keys of these messages. Fails with {@code LIMIT} if they are too large.
     *
     * @param needed they may have more
     * @param reserve waits until keys that are not cached may take this many octets of heap
     */
    MailboxKeys of(
            AccountId account,
            MailboxState mailbox,
            List<SelectedRows> messages,
            NeededKeys needed,
            LongConsumer reserve,
            Progress progress) {
        Key whole = new Key(account, mailbox.id(), mailbox.uidValidity(), NeededKeys.ALL);
        Key key =
                mailboxes.getIfPresent(whole) == null
                        ? new Key(account, mailbox.id(), mailbox.uidValidity(), needed)
                        : whole;
        CachedKeys cached = mailboxes.get(key, _ -> new CachedKeys());
        MailboxKeys now;
        cached.extracting.lock();
        try {
            Function<List<EmailId>, List<MessageKeys>> make =
                    emails -> {
                        requireRoom(account, emails, key.parts);
                        return make(
                                account,
                                emails,
                                key.parts,
                                new Tally(emails.size(), heap.octets(), reserve, progress));
                    };
            now = cached.keys.with(mailbox.messages(), messages, make);
            if (now.octets() > heap.octets()) { // without those of earlier commands they may fit
                now = MailboxKeys.NONE.with(mailbox.messages(), messages, make);
            }
            cached.keys = now;
        } finally {
            cached.extracting.unlock();
        }
        mailboxes.asMap().computeIfPresent(key, (_, same) -> same); // updates the entry's weight
        if (now.octets() > heap.octets()) {
            throw tooMany(now.octets());
        }
        return now;
    }

    /** Names the heap whose share for keys would hold these, and a tenth more. */
    MailException tooMany(long octets) {
        double needed =
                1.1
                        * (double) Heap.ofThisProcess().size().octets()
                        * (double) octets
                        / (double) Math.max(1, heap.octets());
        return MailboxLimit.SORT_KEYS.refusal(
                "; the server needs a heap of about %s MiB for them"
                        .formatted((long) needed >> 20));
    }

    /**
     * Reads keys, or extracts those that are not stored, in the order of the list. Fails with
     * {@code LIMIT} if they are too large.
     */
    private List<MessageKeys> make(
            AccountId account, List<EmailId> emails, NeededKeys needed, Tally tally) {
        var decoder = new SortKeysCodec.Decoder(account, emails.size());
        List<MessageKeys> made = new ArrayList<>(emails.size());
        List<Integer> missing = new ArrayList<>();
        contents.sortKeys(
                account,
                emails,
                (page, stored) -> {
                    for (EmailId email : page) {
                        decoder.decode(email, stored.getOrDefault(email, Octets.EMPTY), needed)
                                .ifPresentOrElse(
                                        keys -> made.add(tally.count(keys)),
                                        () -> {
                                            missing.add(made.size());
                                            made.add(MessageKeys.NONE);
                                        });
                    }
                });
        if (!missing.isEmpty()) {
            Map<EmailId, MessageKeys> extracted =
                    extract(account, missing.stream().map(emails::get).toList(), tally);
            for (int at : missing) { // the keys of a lost content stay empty
                made.set(at, extracted.getOrDefault(emails.get(at), MessageKeys.NONE));
            }
        }
        return made;
    }

    /** Counts keys on their way into the cache. */
    private final class Tally {
        private final int total;
        private final long most;
        private final LongConsumer reserve;
        private final Progress progress;
        private long octets;
        private int done;

        Tally(int total, long most, LongConsumer reserve, Progress progress) {
            this.most = most;
            this.total = total;
            this.reserve = reserve;
            this.progress = progress;
            reserve.accept((long) total * OrderingLimits.USUAL_KEYS_OCTETS);
        }

        MessageKeys count(MessageKeys made) {
            Computing.giveWay();
            octets += made.octets();
            if (octets > most) {
                throw tooMany(octets / (done + 1) * total);
            }
            reserve.accept(octets);
            if (++done % OrderingLimits.KEYS_PER_PROGRESS == 0) {
                progress.at(done, total);
            }
            return made;
        }
    }

    /** Extracts keys from the metadata, and stores them for the next time. */
    private Map<EmailId, MessageKeys> extract(
            AccountId account, List<EmailId> emails, Tally tally) {
        var extractor = MessageKeyExtractor.of(account);
        Map<EmailId, MessageKeys> made = HashMap.newHashMap(emails.size());
        Map<EmailId, Octets> stored = new HashMap<>();
        for (int first = 0; first < emails.size(); first += MailboxLimits.DESCRIBED_CONTENTS) {
            int end = Math.min(first + MailboxLimits.DESCRIBED_CONTENTS, emails.size());
            contents.describe(
                    account,
                    emails.subList(first, end),
                    (email, meta) -> {
                        MessageKeys keys = extract(account, email, meta, extractor);
                        made.put(email, tally.count(keys));
                        stored.put(email, SortKeysCodec.encode(account, email, keys));
                        if (stored.size() == MailboxLimits.IDS_PER_CALL) {
                            store(account, stored);
                        }
                    });
        }
        store(account, stored);
        return made;
    }

    /**
     * Moves keys to the store. Their contents exist for another half hour at least, as they were in
     * the mailbox just now.
     */
    private void store(AccountId account, Map<EmailId, Octets> keys) {
        if (keys.isEmpty()) {
            return;
        }
        try {
            messages.putSortKeys(account, Map.copyOf(keys));
        } catch (MailException failure) {
            log.atDebug().setCause(failure).log("Sort keys not stored; they are extracted again");
        }
        keys.clear();
    }

    private MessageKeys extract(
            AccountId account, EmailId email, StoredMeta stored, MessageKeyExtractor extractor) {
        PartialMeta meta = stored.parts(PARTS);
        byte[] header =
                meta.header()
                        .map(Octets::toArray)
                        .orElseGet(() -> beginningOfHeader(account, email, stored.decode()));
        return meta.envelope()
                .map(it -> extractor.make(it, HeaderBlock.of(header).value("References")))
                .orElse(MessageKeys.NONE);
    }

    private byte[] beginningOfHeader(AccountId account, EmailId email, MessageMeta meta) {
        Span whole = meta.structure().header();
        var header = new ByteArrayOutputStream();
        new BlobReader(blobs, account)
                .read(
                        email,
                        Blob.of(meta),
                        new Span(
                                whole.offset(),
                                Math.min(whole.length(), OrderingLimits.SORTED_HEADER_OCTETS)),
                        (piece, isLast) -> header.writeBytes(piece.toArray()));
        return header.toByteArray();
    }
}
