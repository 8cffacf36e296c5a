package io.culver.mailbox.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.Octets;
import io.culver.storage.cassandra.Columns;
import io.culver.storage.cassandra.CqlClient;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Table {@code sort_keys}: about 150 octets for each message, in the partitions of {@link
 * MessageMetaTable}. All statements at LOCAL_QUORUM.
 */
final class SortKeysTable {
    private static final String INSERT =
            """
            INSERT INTO sort_keys (account_id, bucket, email_id, value)
            VALUES (:account, :bucket, :email, :value)
            """;
    private static final String SELECT =
            """
            SELECT email_id, value FROM sort_keys
            WHERE account_id = :account AND bucket = :bucket AND email_id IN :emails
            """;
    private static final String DELETE =
            """
            DELETE FROM sort_keys
            WHERE account_id = :account AND bucket = :bucket AND email_id IN :emails
            """;

    private final CqlClient client;
    private final PreparedStatement insert;
    private final PreparedStatement select;
    private final PreparedStatement delete;

    SortKeysTable(CqlClient client) {
        this.client = client;
        insert = client.prepare(INSERT);
        select = client.prepare(SELECT);
        delete = client.prepare(DELETE);
    }

    /** The statement that writes a row, for a batch with that of {@link MessageMetaTable}. */
    BoundStatement insertion(AccountId account, EmailId id, Octets value) {
        return MessageMetaTable.of(insert, account, MessageMetaTable.bucket(id))
                .setLong("email", id.value())
                .setByteBuffer("value", value.asReadOnlyBuffer());
    }

    /** Writes rows, with one mutation per partition. */
    void insert(AccountId account, Map<EmailId, Octets> values) {
        Map<Long, List<BoundStatement>> buckets =
                values.entrySet().stream()
                        .collect(
                                Collectors.groupingBy(
                                        row -> MessageMetaTable.bucket(row.getKey()),
                                        Collectors.mapping(
                                                row ->
                                                        insertion(
                                                                account,
                                                                row.getKey(),
                                                                row.getValue()),
                                                Collectors.toList())));
        client.all(buckets.values().stream().map(CqlClient::together).toList());
    }

    /** Returns the rows that exist, with one query per partition. */
    Map<EmailId, Octets> select(AccountId account, Collection<EmailId> ids) {
        Map<EmailId, Octets> found = HashMap.newHashMap(ids.size());
        for (Row row : client.all(MessageMetaTable.queries(select, account, ids))) {
            found.put(new EmailId(row.getLong("email_id")), Columns.octets(row, "value"));
        }
        return found;
    }

    /** The statements that delete rows: one for each partition. */
    List<BoundStatement> deletions(AccountId account, Collection<EmailId> ids) {
        return MessageMetaTable.queries(delete, account, ids);
    }
}
