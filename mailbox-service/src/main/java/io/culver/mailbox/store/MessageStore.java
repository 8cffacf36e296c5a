package io.culver.mailbox.store;

import io.culver.mailbox.codec.meta.SortKeysCodec;
import io.culver.model.AccountId;
import io.culver.model.DataSize;
import io.culver.model.EmailId;
import io.culver.model.MessageMeta;
import io.culver.model.MetaPart;
import io.culver.model.Octets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The meta of each message: envelope, structure, header and preview; and its sort keys. Written
 * before the log entry that refers to the message, and never changed afterwards.
 */
public interface MessageStore {
    /**
     * Stores a meta, or replaces the one that this process stored before. Durable at the latest
     * when a later append to the account's log returns.
     */
    void put(AccountId account, EmailId id, MessageMeta meta);

    /**
     * Whether a message of this size is stored whole by {@link #put(AccountId, NewContent)}. The
     * store compresses such a message itself. Other messages have their octets in the {@link
     * BlobStore}.
     */
    boolean keepsOctets(DataSize size);

    /**
     * Stores a meta, with the only chunk of its message if it has one, which {@link
     * BlobStore#beginnings} returns. Both are durable at the latest when a later append to the
     * account's log returns.
     */
    void put(AccountId account, NewContent content);

    /**
     * Stores contents that have no meta yet, in as few writes as possible. Durable as those of
     * {@link #put(AccountId, NewContent)}; after a failure, any of them may be stored.
     *
     * @param isImport whether they are old mail, which nobody reads soon
     */
    void putAll(AccountId account, List<NewContent> contents, boolean isImport);

    /**
     * Returns the metas of up to 1,000 ids, as far as they exist. If they are large, the page
     * covers only the first ids. Those of old mail may be {@link StoredMeta#isSlim slim}.
     */
    MetaPage get(AccountId account, List<EmailId> ids);

    /**
     * As {@link #get(AccountId, List)}, but the metas may have only these parts; none means all. If
     * the parts name the {@link MetaPart#HEADER}, a node with buckets reads whole metas from there,
     * and can fail with {@code UNAVAILABLE}.
     */
    MetaPage get(AccountId account, List<EmailId> ids, Set<MetaPart> parts);

    /** Deletes a meta, and what is kept with it; succeeds if it does not exist. */
    void delete(AccountId account, EmailId id);

    /** The same for up to 1,000 metas, in as few writes as possible. */
    void deleteAll(AccountId account, Collection<EmailId> ids);

    /**
     * Returns the sort keys of up to 1,000 ids, and maybe of others. {@link #put} stores them with
     * the meta; older versions stored none. {@link SortKeysCodec} decodes them.
     */
    Map<EmailId, Octets> sortKeys(AccountId account, List<EmailId> ids);

    /** Stores the sort keys of up to 1,000 existing contents. A crash may lose them. */
    void putSortKeys(AccountId account, Map<EmailId, Octets> keys);

    /**
     * The ids of up to 1,000 of an account's contents after this number, ascending. Empty in a
     * store that finds contents only by their ids.
     */
    List<EmailId> listAfter(AccountId account, long email);

    /**
     * Passes over ids without contents, if that is faster than {@link #get}. Returns an id from
     * {@code from} to {@code to}, such that none between {@code from} and it has a meta.
     */
    long skipUnused(AccountId account, long from, long to);

    ThreadLinks threads();

    /** Absent if the store keeps the whole metas of old mail. */
    Optional<SlimMetas> slimMetas();
}
