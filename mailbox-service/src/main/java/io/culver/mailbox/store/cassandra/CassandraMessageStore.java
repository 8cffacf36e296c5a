package io.culver.mailbox.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import io.culver.mailbox.codec.meta.SortKeysCodec;
import io.culver.mailbox.codec.meta.StoredMeta;
import io.culver.mailbox.store.CallSizes;
import io.culver.mailbox.store.MessageStore;
import io.culver.mailbox.store.MetaPage;
import io.culver.mailbox.store.NewContent;
import io.culver.mailbox.store.SlimMetas;
import io.culver.mailbox.store.ThreadLinks;
import io.culver.mailbox.store.encryption.Place;
import io.culver.mailbox.store.encryption.StoreCipher;
import io.culver.model.AccountId;
import io.culver.model.BlobId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MessageMeta;
import io.culver.model.MetaPart;
import io.culver.model.Octets;
import io.culver.storage.cassandra.CqlClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Message metas in Cassandra. A meta is on a quorum when {@link #put} returns. */
final class CassandraMessageStore implements MessageStore {
    /**
     * Rows per read. The metas of as many hostile messages just fit into the driver's largest
     * frame.
     */
    private static final int BATCH = 80;

    /** The ids of about as many partitions as the client reads at once. */
    private static final int PROBED_IDS = 7 * 256;

    private final CqlClient client;
    private final MessageMetaTable metas;
    private final SlimMetaTable slim;
    private final SlimMetas moves;
    private final SortKeysTable sortKeys;
    private final ThreadLinks threads;
    private final CassandraBlobStore blobs;

    private final StoreCipher cipher;

    /** Has plain metas. */
    private final RecentRows<Key> recent = new RecentRows<>(true);

    /**
     * @param blobs caches the octets of new messages
     */
    CassandraMessageStore(
            CqlClient client,
            MessageMetaTable metas,
            CassandraBlobStore blobs,
            StoreCipher cipher) {
        this.client = client;
        this.cipher = cipher;
        this.metas = metas;
        this.slim = new SlimMetaTable(client);
        this.moves =
                new CassandraSlimMetas(client, metas.prepareMoves(), slim.prepareMoves(), cipher);
        this.sortKeys = new SortKeysTable(client);
        this.threads = new ThreadLinkTable(client);
        this.blobs = blobs;
    }

    private record Key(AccountId account, EmailId id) {}

    /** The statements for a new content, and what is cached once they have run. */
    private record Insertion(List<BoundStatement> statements, Runnable caching) {}

    private Insertion insertion(AccountId account, NewContent content) {
        EmailId id = content.email();
        BlobId blob = content.meta().blob();
        byte[] sealed = StoredMeta.seal(account, id, content.meta());
        byte[] row = cipher.encrypt(Place.of(Place.Kind.META, account, id), sealed);
        Octets keys =
                cipher.encrypt(
                        Place.of(Place.Kind.SORT_KEYS, account, id),
                        SortKeysCodec.encode(account, id, content.meta()));
        Optional<Octets> chunk =
                content.chunk().map(it -> cipher.encrypt(Place.ofChunk(account, blob, 0), it));
        BoundStatement ofMeta =
                chunk.map(it -> metas.insertion(account, id, row, it))
                        .orElseGet(() -> metas.insertion(account, id, row));
        return new Insertion(
                List.of(ofMeta, sortKeys.insertion(account, id, keys)),
                () -> {
                    recent.add(new Key(account, id), Octets.wrap(sealed));
                    chunk.ifPresent(it -> blobs.written(blob, it));
                });
    }

    @Override
    public void put(AccountId account, EmailId id, MessageMeta meta) {
        put(account, new NewContent(id, meta, Optional.empty()));
    }

    @Override
    public boolean keepsOctets(DataSize size) {
        return CassandraBlobStore.isBesideMeta(size);
    }

    @Override
    public void put(AccountId account, NewContent content) {
        Insertion insertion = insertion(account, content);
        client.row(CqlClient.together(insertion.statements));
        insertion.caching.run();
    }

    /** One mutation for each partition. An import is not cached: it would displace new mail. */
    @Override
    public void putAll(AccountId account, List<NewContent> contents, boolean isImport) {
        List<Runnable> caching = new ArrayList<>();
        Map<Long, List<BoundStatement>> buckets = new HashMap<>();
        for (NewContent content : contents) {
            Insertion insertion = insertion(account, content);
            caching.add(insertion.caching);
            buckets.computeIfAbsent(
                            MessageMetaTable.bucket(content.email()), _ -> new ArrayList<>())
                    .addAll(insertion.statements);
        }
        client.all(buckets.values().stream().map(CqlClient::together).toList());
        if (!isImport) {
            caching.forEach(Runnable::run);
        }
    }

    @Override
    public MetaPage get(AccountId account, List<EmailId> ids) {
        CallSizes.checkIds(ids);
        return MetaPage.read(
                account,
                ids,
                BATCH,
                batch -> rows(account, batch),
                batch ->
                        cipher.decrypt(Place.Kind.SLIM_META, account, slim.select(account, batch)));
    }

    @Override
    public MetaPage get(AccountId account, List<EmailId> ids, Set<MetaPart> parts) {
        return get(account, ids);
    }

    private Map<EmailId, byte[]> rows(AccountId account, List<EmailId> ids) {
        Map<EmailId, byte[]> found = HashMap.newHashMap(ids.size());
        List<EmailId> rest = new ArrayList<>();
        for (EmailId id : ids) {
            recent.get(new Key(account, id))
                    .ifPresentOrElse(row -> found.put(id, row.toArray()), () -> rest.add(id));
        }
        if (!rest.isEmpty()) {
            found.putAll(cipher.decrypt(Place.Kind.META, account, metas.select(account, rest)));
        }
        return found;
    }

    @Override
    public void delete(AccountId account, EmailId id) {
        deleteAll(account, List.of(id));
    }

    /** One mutation for each partition. */
    @Override
    public void deleteAll(AccountId account, Collection<EmailId> ids) {
        ids.forEach(it -> recent.deleted(new Key(account, it)));
        var partitions =
                ids.stream().collect(Collectors.groupingBy(MessageMetaTable::bucket)).values();
        client.all(
                partitions.stream().map(it -> CqlClient.together(deletions(account, it))).toList());
    }

    private List<BoundStatement> deletions(AccountId account, List<EmailId> ids) {
        return Stream.of(
                        metas.deletions(account, ids),
                        slim.deletions(account, ids),
                        sortKeys.deletions(account, ids))
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public Map<EmailId, Octets> sortKeys(AccountId account, List<EmailId> ids) {
        CallSizes.checkIds(ids);
        return cipher.decryptSortKeys(account, sortKeys.select(account, ids));
    }

    @Override
    public void putSortKeys(AccountId account, Map<EmailId, Octets> keys) {
        CallSizes.checkIds(keys.keySet());
        sortKeys.insert(account, cipher.encryptSortKeys(account, keys));
    }

    @Override
    public Optional<SlimMetas> slimMetas() {
        return Optional.of(moves);
    }

    @Override
    public List<EmailId> listAfter(AccountId account, long email) {
        return List.of();
    }

    /** Reads the tables in the order of {@link MetaPage}, as a meta can move between them. */
    @Override
    public long skipUnused(AccountId account, long from, long to) {
        for (long at = from; at < to; at += PROBED_IDS) {
            long end = Math.min(to, at + PROBED_IDS);
            long first = metas.firstId(account, at, end);
            first = metas.firstId(account, at, slim.firstId(account, at, first));
            if (first < end) {
                return first;
            }
        }
        return to;
    }

    @Override
    public ThreadLinks threads() {
        return threads;
    }
}
