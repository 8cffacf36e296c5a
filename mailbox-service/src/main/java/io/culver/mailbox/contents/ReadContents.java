package io.culver.mailbox.contents;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.codec.meta.ContentBlob;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.ingest.Beginnings;
import io.culver.mailbox.ingest.BlobReader;
import io.culver.mailbox.ingest.IntactChunk;
import io.culver.mailbox.limits.MailboxLimit;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.store.MetaPage;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.ContentRange;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.model.Span;
import io.culver.runtime.Parallel;
import io.culver.runtime.memory.HeapShare;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/** Reads octets of message contents, fetching the next ones while the previous ones are sent. */
public final class ReadContents {
    /** First chunks that a call fetches at once before it knows how large they are. */
    private static final int FIRST_BATCH = 16;

    private final Store store;
    private final ExecutorService threads;
    private final DamagedContents damages;
    private final Semaphore roomAhead = new Semaphore(HeapShare.READ_AHEAD.entries(1));

    /**
     * Reads from this store.
     *
     * @param threads read chunks ahead
     */
    public ReadContents(Store store, ExecutorService threads, DamagedContents damages) {
        this.damages = damages;
        this.store = store;
        this.threads = threads;
    }

    /** Receives pieces of at most {@link MailboxLimits#CHUNK_OCTETS}, in order. */
    @FunctionalInterface
    public interface Sink {
        /**
         * Receives the next piece.
         *
         * @param index of the range that the piece belongs to, from 0
         * @param isLast whether it is the last piece of that range
         */
        void accept(int index, Octets piece, boolean isLast);

        /** Receives a piece that is a whole chunk. */
        default void acceptWhole(int index, IntactChunk chunk, boolean isLast) {
            accept(index, chunk.plain(), isLast);
        }
    }

    /**
     * Reads the ranges one after the other. Fails with {@code NO_SUCH_MESSAGE} if a content was
     * deleted; {@code CORRUPTION} if one is damaged; {@code LIMIT} for too many ranges.
     */
    public void read(AccountId account, List<ContentRange> ranges, Sink out) {
        requireFew(ranges);
        new Reading(account, ranges, 0, new AtomicInteger(FIRST_BATCH)).readAll(out);
    }

    /** The same for a download. It reads further ahead, as far as the node has room. */
    public void readAhead(AccountId account, List<ContentRange> ranges, Sink out) {
        requireFew(ranges);
        var atOnce = new AtomicInteger(FIRST_BATCH);
        SegmentsAhead.Reader reader =
                (from, to, sink) ->
                        new Reading(account, ranges.subList(from, to), from, atOnce).readAll(sink);
        new SegmentsAhead(ranges, reader, threads, roomAhead).sendAll(out);
    }

    /** The octets that downloads may still read ahead. */
    int roomAhead() {
        return roomAhead.availablePermits();
    }

    private static void requireFew(List<ContentRange> ranges) {
        if (ranges.size() > MailboxLimits.READ_RANGES) {
            throw MailboxLimit.READ_STRETCHES.refusal();
        }
    }

    private record OfRange(int index, Sink out) implements BlobReader.Sink {
        @Override
        public void accept(Octets piece, boolean isLast) {
            out.accept(index, piece, isLast);
        }

        @Override
        public void acceptWhole(IntactChunk chunk, boolean isLast) {
            out.acceptWhole(index, chunk, isLast);
        }
    }

    /** The state of one call, or of a segment of it. */
    private final class Reading {
        private final AccountId account;
        private final List<ContentRange> ranges;
        private final BlobReader reader;
        private final ChunksAhead chunks;

        /** Contents that seem to have several chunks, as ranges reach beyond the first one. */
        private final Set<EmailId> large;

        /** The contents whose metadata was read. */
        private final Map<EmailId, Blob> known = new HashMap<>();

        /** Contents whose first chunks are fetched at once: few if they turn out to be large. */
        private final AtomicInteger atOnce;

        /** The index that the sink knows the first range by. */
        private final int firstIndex;

        /** The first chunks that are in use. */
        private Beginnings beginnings = Beginnings.NONE;

        /** The first chunks that are fetched meanwhile. */
        private Optional<Ahead> ahead = Optional.empty();

        /** The content that was read last, of which there may be more ranges. */
        private Optional<Located> last = Optional.empty();

        Reading(
                AccountId account,
                List<ContentRange> ranges,
                int firstIndex,
                AtomicInteger atOnce) {
            this.firstIndex = firstIndex;
            this.atOnce = atOnce;
            this.account = account;
            this.ranges = ranges;
            reader = new BlobReader(store.blobs(), account);
            chunks = new ChunksAhead(store.blobs(), account, threads, ranges);
            large =
                    ranges.stream()
                            .filter(it -> isBeyondFirstChunk(it.span()))
                            .map(ContentRange::email)
                            .collect(Collectors.toSet());
        }

        private record Located(EmailId email, Blob blob) {}

        /**
         * A batch of first chunks.
         *
         * @param first the index of the first range whose content is in it
         */
        private record Ahead(int first, int size, Future<Beginnings> read) {}

        void readAll(Sink out) {
            for (int i = 0; i < ranges.size(); i++) {
                read(i, out);
            }
        }

        private void read(int index, Sink out) {
            damages.watch(account, ranges.get(index).email(), () -> send(index, out));
        }

        private void send(int index, Sink out) {
            ContentRange range = ranges.get(index);
            Blob blob = blob(index);
            var sink = new OfRange(firstIndex + index, out);
            if (chunks.contains(range.email())) {
                reader.read(blob, range.span(), it -> chunks.take(index, it, chunksAtOnce()), sink);
            } else {
                reader.read(range.email(), blob, range.span(), sink);
            }
        }

        /** Fewer while the call also holds a batch of other messages' first chunks. */
        private int chunksAtOnce() {
            return ahead.isPresent() || beginnings.octets() > 2 * MailboxLimits.CHUNK_OCTETS
                    ? MailboxLimits.CHUNKS_AT_ONCE / 2
                    : MailboxLimits.CHUNKS_AT_ONCE;
        }

        private Blob blob(int index) {
            ContentRange range = ranges.get(index);
            EmailId email = range.email();
            Located located =
                    last.filter(it -> it.email.equals(email))
                            .orElseGet(() -> new Located(email, locate(index)));
            last = Optional.of(located);
            return located.blob;
        }

        /** Reads the metadata only of messages with several chunks. */
        private Blob locate(int index) {
            ContentRange range = ranges.get(index);
            EmailId email = range.email();
            if (mayBeSmall(range)) {
                if (!beginnings.contains(email)) {
                    fetchBeginnings(index);
                }
                Optional<Blob> blob = reader.readSingleChunk(email);
                if (blob.isPresent()) {
                    return blob.get();
                }
            }
            if (!known.containsKey(email)) {
                readSizes(index);
            }
            return Optional.ofNullable(known.get(email))
                    .orElseThrow(() ->
                            new MailException(
                                    MailError.NO_SUCH_MESSAGE, "The message no longer exists"));
        }

        /**
         * Gets the first chunks of this range's content and of those after it, and begins to fetch
         * the ones after these.
         */
        private void fetchBeginnings(int index) {
            Optional<Ahead> mine = ahead.filter(it -> it.first == index);
            int requested;
            if (mine.isPresent()) {
                requested = mine.get().size;
                beginnings = Reads.await(mine.get().read);
            } else {
                SequencedMap<EmailId, Blob> next = next(index, MailboxLimits.BEGINNINGS_OCTETS);
                requested = next.size();
                beginnings = fetch(next, MailboxLimits.BEGINNINGS_OCTETS);
            }
            int kept = beginnings.covered();
            atOnce.set(
                    kept < requested ? kept : Math.min(2 * atOnce.get(), MailboxLimits.BEGINNINGS));
            reader.use(beginnings);
            ahead = fetchAhead(index);
        }

        /**
         * The chunks in use and those ahead stay in memory for as long as a client takes to receive
         * them. So they share {@link MailboxLimits#BEGINNINGS_OCTETS}.
         */
        private Optional<Ahead> fetchAhead(int index) {
            int first = index;
            while (first < ranges.size()
                    && (beginnings.contains(ranges.get(first).email())
                            || !mayBeSmall(ranges.get(first)))) {
                first++;
            }
            long room = MailboxLimits.BEGINNINGS_OCTETS - beginnings.octets();
            if (first == index || first == ranges.size() || room < MailboxLimits.CHUNK_OCTETS) {
                return Optional.empty();
            }
            SequencedMap<EmailId, Blob> next = next(first, room);
            Future<Beginnings> read = Parallel.begin(threads, () -> fetch(next, room));
            return Optional.of(new Ahead(first, next.size(), read));
        }

        private Beginnings fetch(SequencedMap<EmailId, Blob> next, long octetsMax) {
            return Beginnings.fetch(store.blobs(), account, next, octetsMax);
        }

        /** Contents with guessed sizes: those of which a short range is read may be larger. */
        private SequencedMap<EmailId, Blob> next(int index, long octetsMax) {
            SequencedMap<EmailId, Blob> next = new LinkedHashMap<>();
            long octets = 0;
            for (ContentRange range : ranges.subList(index, ranges.size())) {
                EmailId email = range.email();
                if (mayBeSmall(range) && !next.containsKey(email)) {
                    Span span = range.span();
                    long end = span.offset() + Math.min(span.length(), MailboxLimits.CHUNK_OCTETS);
                    octets += Math.min(end, MailboxLimits.CHUNK_OCTETS);
                    next.put(email, new Blob(ContentBlob.of(account, email), new DataSize(end)));
                }
                if (next.size() >= atOnce.get() || octets >= octetsMax) {
                    break;
                }
            }
            return next;
        }

        /**
         * A span that is longer than any message is that of a caller who does not know the size.
         */
        private static boolean isBeyondFirstChunk(Span span) {
            return span.offset() >= MailboxLimits.CHUNK_OCTETS
                    || (span.end() > MailboxLimits.CHUNK_OCTETS
                            && span.length() <= MailboxLimits.MESSAGE_SIZE.octets());
        }

        private boolean mayBeSmall(ContentRange range) {
            return !large.contains(range.email());
        }

        /** Reads the metadata of this range's content, and of the next large ones. */
        private void readSizes(int index) {
            EmailId email = ranges.get(index).email();
            List<EmailId> next =
                    ranges.subList(index, ranges.size()).stream()
                            .map(ContentRange::email)
                            .filter(it -> it.equals(email) || large.contains(it))
                            .filter(it -> !known.containsKey(it))
                            .distinct()
                            .limit(MailboxLimits.SIZES_AT_ONCE)
                            .toList();
            MetaPage page = store.messages().get(account, next);
            if (page.damaged().contains(email)) {
                throw DamagedContents.refusal();
            }
            for (Map.Entry<EmailId, StoredMeta> each : page.found().entrySet()) {
                try {
                    Blob blob = each.getValue().blob();
                    known.put(each.getKey(), blob);
                    chunks.add(each.getKey(), blob);
                } catch (MailException damage) {
                    if (each.getKey().equals(email)) { // others fail when they are reached
                        throw damage;
                    }
                }
            }
        }
    }
}
