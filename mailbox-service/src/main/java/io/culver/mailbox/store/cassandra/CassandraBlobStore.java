package io.culver.mailbox.store.cassandra;

import io.culver.mailbox.codec.meta.Blob;
import io.culver.mailbox.store.BlobRows;
import io.culver.mailbox.store.BlobStore;
import io.culver.mailbox.store.CallSizes;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The octets of messages in Cassandra. A chunk is on a quorum when {@link #putUnencrypted} returns.
 */
final class CassandraBlobStore extends BlobRows {
    /** Largest message that is stored beside its meta: 256 of them share a partition. */
    private static final int SMALL_OCTETS = 16 * 1024;

    private final BlobChunkTable table;
    private final MessageMetaTable metas;

    private final RecentRows<Key> recent;

    CassandraBlobStore(BlobChunkTable table, MessageMetaTable metas, boolean isCached) {
        this.recent = new RecentRows<>(isCached);
        this.table = table;
        this.metas = metas;
    }

    private record Key(BlobId blob, int chunk) {}

    /** Whether new messages of a size have their octets beside their metas. */
    static boolean isBesideMeta(DataSize size) {
        return size.octets() <= SMALL_OCTETS;
    }

    @Override
    public void putUnencrypted(BlobId blob, int chunk, Octets octets) {
        CallSizes.checkChunk(octets);
        table.insert(blob, chunk, octets);
        recent.add(new Key(blob, chunk), octets);
    }

    @Override
    public BlobStore uncached() {
        return new CassandraBlobStore(table, metas, false);
    }

    /** Caches the only chunk of a message that was written beside its meta. */
    void written(BlobId blob, Octets chunk) {
        recent.add(new Key(blob, 0), chunk);
    }

    @Override
    public Octets getUnencrypted(BlobId blob, int chunk) {
        return recent.get(new Key(blob, chunk))
                .or(() -> table.select(blob, chunk))
                .orElseThrow(() ->
                        new MailException(
                                MailError.NO_SUCH_MESSAGE, "The message no longer exists"));
    }

    private Map<BlobId, Octets> recent(Collection<BlobId> blobs) {
        Map<BlobId, Octets> found = HashMap.newHashMap(blobs.size());
        for (BlobId blob : blobs) {
            recent.get(new Key(blob, 0)).ifPresent(octets -> found.put(blob, octets));
        }
        return found;
    }

    /**
     * Small messages are beside their metas, unless an earlier release has stored them. Several
     * messages are looked for there first, whatever their sizes, which may be guesses: one
     * statement finds many, while each chunk needs its own.
     */
    @Override
    public Map<BlobId, Octets> beginnings(AccountId account, Map<EmailId, Blob> messages) {
        Map<BlobId, Octets> found = recent(messages.values().stream().map(Blob::id).toList());
        Map<EmailId, BlobId> rest = new HashMap<>();
        Map<EmailId, BlobId> small = new HashMap<>();
        messages.forEach((email, blob) -> {
            if (!found.containsKey(blob.id())) {
                rest.put(email, blob.id());
                if (messages.size() > 1 || isBesideMeta(blob.size())) {
                    small.put(email, blob.id());
                }
            }
        });
        take(besideMetas(account, small), found, rest);
        take(table.selectFirst(rest.values()), found, rest);
        take(besideMetas(account, rest), found, rest);
        return found;
    }

    private void take(
            Map<BlobId, Octets> some, Map<BlobId, Octets> found, Map<EmailId, BlobId> rest) {
        found.putAll(some);
        keep(some);
        rest.values().removeAll(some.keySet());
    }

    /** Caches first chunks that were read: other devices of the user often request them next. */
    private void keep(Map<BlobId, Octets> read) {
        read.forEach((blob, octets) -> recent.add(new Key(blob, 0), octets));
    }

    private Map<BlobId, Octets> besideMetas(AccountId account, Map<EmailId, BlobId> messages) {
        Map<BlobId, Octets> found = HashMap.newHashMap(messages.size());
        metas.selectOctets(account, messages.keySet())
                .forEach((email, octets) -> found.put(messages.get(email), octets));
        return found;
    }

    @Override
    public void delete(BlobId blob, int chunks) {
        IntStream.range(0, chunks).forEach(it -> recent.deleted(new Key(blob, it)));
        table.delete(blob, chunks);
    }

    /** Finds out first which are beside their metas, so that each message costs one tombstone. */
    @Override
    public void deleteOctets(AccountId account, Map<EmailId, Blob> messages) {
        Set<EmailId> beside = metas.withOctets(account, messages.keySet());
        List<Blob> others = new ArrayList<>();
        messages.forEach((email, blob) -> {
            IntStream.range(0, blob.chunks()).forEach(it -> recent.deleted(new Key(blob.id(), it)));
            if (!beside.contains(email)) {
                others.add(blob);
            }
        });
        metas.deleteOctets(account, beside);
        table.deleteAll(others);
    }

    @Override
    public void deleteBesideMetas(AccountId account, Collection<EmailId> messages) {
        metas.deleteOctets(account, metas.withOctets(account, messages));
    }
}
