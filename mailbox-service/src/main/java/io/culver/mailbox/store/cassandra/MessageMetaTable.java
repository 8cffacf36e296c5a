package io.culver.mailbox.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.Octets;
import io.culver.storage.cassandra.Columns;
import io.culver.storage.cassandra.CqlClient;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Table {@code message_meta}: the metas of messages, up to 256 per partition, written once. Those
 * of small messages may have the octets beside them. All statements at LOCAL_QUORUM.
 */
final class MessageMetaTable {
    private static final String INSERT =
            """
            INSERT INTO message_meta (account_id, bucket, email_id, meta)
            VALUES (:account, :bucket, :email, :meta)
            """;
    private static final String INSERT_WHOLE =
            """
            INSERT INTO message_meta (account_id, bucket, email_id, meta, octets)
            VALUES (:account, :bucket, :email, :meta, :octets)
            """;
    private static final String SELECT =
            """
            SELECT email_id, meta FROM message_meta
            WHERE account_id = :account AND bucket = :bucket AND email_id IN :emails
            """;
    private static final String SELECT_OCTETS =
            """
            SELECT email_id, octets FROM message_meta
            WHERE account_id = :account AND bucket = :bucket AND email_id IN :emails
            """;
    private static final String FIRST =
            """
            SELECT email_id FROM message_meta
            WHERE account_id = :account AND bucket = :bucket AND email_id >= :email LIMIT 1
            """;
    private static final String DELETE =
            """
            DELETE FROM message_meta
            WHERE account_id = :account AND bucket = :bucket AND email_id IN :emails
            """;

    private static final String WITH_OCTETS =
            """
            SELECT email_id, WRITETIME(octets) AS written FROM message_meta
            WHERE account_id = :account AND bucket = :bucket AND email_id IN :emails
            """;

    private static final String DELETE_OCTETS =
            """
            DELETE octets FROM message_meta
            WHERE account_id = :account AND bucket = :bucket AND email_id IN :emails
            """;

    private static final String SELECT_TIMED =
            """
            SELECT email_id, meta, WRITETIME(meta) AS written FROM message_meta
            WHERE account_id = :account AND bucket = :bucket AND email_id IN :emails
            """;
    private static final String INSERT_TIMED =
            """
            INSERT INTO message_meta (account_id, bucket, email_id, meta)
            VALUES (:account, :bucket, :email, :meta) USING TIMESTAMP :written
            """;
    private static final String DELETE_TIMED =
            """
            DELETE FROM message_meta USING TIMESTAMP :written
            WHERE account_id = :account AND bucket = :bucket AND email_id = :email
            """;

    private static final int BUCKET_BITS = 8;

    /**
     * More than a partition has. Callers bound their ids, and each further page would decompress
     * chunks again.
     */
    private static final int PAGE_ROWS = (1 << BUCKET_BITS) + 1;

    private final CqlClient client;
    private final PreparedStatement insert;
    private final PreparedStatement insertWhole;
    private final PreparedStatement select;
    private final PreparedStatement selectOctets;
    private final PreparedStatement first;
    private final PreparedStatement delete;
    private final PreparedStatement withOctets;
    private final PreparedStatement deleteOctets;

    MessageMetaTable(CqlClient client) {
        this.client = client;
        insert = client.prepare(INSERT);
        insertWhole = client.prepare(INSERT_WHOLE);
        select = client.prepare(SELECT);
        selectOctets = client.prepare(SELECT_OCTETS);
        first = client.prepare(FIRST);
        delete = client.prepare(DELETE);
        withOctets = client.prepare(WITH_OCTETS);
        deleteOctets = client.prepare(DELETE_OCTETS);
    }

    /** The statements that move metas out of this table, and into it. */
    CassandraSlimMetas.Table prepareMoves() {
        return new CassandraSlimMetas.Table(
                client.prepare(SELECT_TIMED),
                client.prepare(INSERT_TIMED),
                client.prepare(DELETE_TIMED));
    }

    /** The statement that writes a row. */
    BoundStatement insertion(AccountId account, EmailId id, byte[] meta) {
        return of(insert, account, bucket(id))
                .setLong("email", id.value())
                .setByteBuffer("meta", ByteBuffer.wrap(meta));
    }

    /** The statement that writes a row with the only chunk of the message. */
    BoundStatement insertion(AccountId account, EmailId id, byte[] meta, Octets octets) {
        return of(insertWhole, account, bucket(id))
                .setLong("email", id.value())
                .setByteBuffer("meta", ByteBuffer.wrap(meta))
                .setByteBuffer("octets", octets.asReadOnlyBuffer());
    }

    /** Returns the metas that exist, with one query per partition. */
    Map<EmailId, byte[]> select(AccountId account, Collection<EmailId> ids) {
        return metas(rows(select, account, ids));
    }

    static Map<EmailId, byte[]> metas(List<Row> rows) {
        Map<EmailId, byte[]> found = HashMap.newHashMap(rows.size());
        for (Row row : rows) {
            found.put(new EmailId(row.getLong("email_id")), Columns.octets(row, "meta").shared());
        }
        return found;
    }

    /** The first id from {@code from} on that has a row, but at most {@code to}. */
    long firstId(AccountId account, long from, long to) {
        return firstId(client, first, account, from, to);
    }

    static long firstId(
            CqlClient client, PreparedStatement first, AccountId account, long from, long to) {
        List<BoundStatement> queries =
                LongStream.rangeClosed(from >> BUCKET_BITS, (to - 1) >> BUCKET_BITS)
                        .mapToObj(bucket -> of(first, account, bucket).setLong("email", from))
                        .toList();
        return client.all(queries).stream()
                .mapToLong(it -> it.getLong("email_id"))
                .reduce(to, Math::min);
    }

    /** Returns the octets that are beside metas, with one query per partition. */
    Map<EmailId, Octets> selectOctets(AccountId account, Collection<EmailId> ids) {
        Map<EmailId, Octets> found = HashMap.newHashMap(ids.size());
        for (Row row : rows(selectOctets, account, ids)) {
            if (!row.isNull("octets")) {
                found.put(new EmailId(row.getLong("email_id")), Columns.octets(row, "octets"));
            }
        }
        return found;
    }

    /** Those of these messages that have their octets beside their metas. */
    Set<EmailId> withOctets(AccountId account, Collection<EmailId> ids) {
        return rows(withOctets, account, ids).stream()
                .filter(row -> !row.isNull("written"))
                .map(row -> new EmailId(row.getLong("email_id")))
                .collect(Collectors.toSet());
    }

    /** Deletes the octets beside these metas, with one statement per partition. */
    void deleteOctets(AccountId account, Collection<EmailId> ids) {
        client.all(queries(deleteOctets, account, ids));
    }

    private List<Row> rows(
            PreparedStatement statement, AccountId account, Collection<EmailId> ids) {
        return client.all(queries(statement, account, ids));
    }

    /** One query for each partition of these ids. */
    static List<BoundStatement> queries(
            PreparedStatement select, AccountId account, Collection<EmailId> ids) {
        Map<Long, List<Long>> buckets =
                ids.stream()
                        .collect(
                                Collectors.groupingBy(
                                        MessageMetaTable::bucket,
                                        Collectors.mapping(EmailId::value, Collectors.toList())));
        return buckets.entrySet().stream()
                .map(bucket ->
                        of(select, account, bucket.getKey())
                                .setList("emails", bucket.getValue(), Long.class))
                .map(query -> query.setPageSize(PAGE_ROWS))
                .toList();
    }

    /** The statements that delete rows: one for each partition. */
    List<BoundStatement> deletions(AccountId account, Collection<EmailId> ids) {
        return queries(delete, account, ids);
    }

    static BoundStatement of(PreparedStatement statement, AccountId account, long bucket) {
        return statement
                .bind()
                .setUuid("account", account.value())
                .setLong("bucket", bucket)
                .setIdempotent(true);
    }

    static long bucket(EmailId id) {
        return id.value() >> BUCKET_BITS;
    }
}
