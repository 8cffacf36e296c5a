package io.culver.mailbox.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.storage.cassandra.CqlClient;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Table {@code slim_meta}: the slim metas of old mail, in the partitions of {@link
 * MessageMetaTable}. All statements at LOCAL_QUORUM.
 */
final class SlimMetaTable {
    private static final String SELECT =
            """
            SELECT email_id, meta FROM slim_meta
            WHERE account_id = :account AND bucket = :bucket AND email_id IN :emails
            """;
    private static final String FIRST =
            """
            SELECT email_id FROM slim_meta
            WHERE account_id = :account AND bucket = :bucket AND email_id >= :email LIMIT 1
            """;
    private static final String DELETE =
            """
            DELETE FROM slim_meta
            WHERE account_id = :account AND bucket = :bucket AND email_id IN :emails
            """;
    private static final String SELECT_TIMED =
            """
            SELECT email_id, meta, WRITETIME(meta) AS written FROM slim_meta
            WHERE account_id = :account AND bucket = :bucket AND email_id IN :emails
            """;
    private static final String INSERT_TIMED =
            """
            INSERT INTO slim_meta (account_id, bucket, email_id, meta)
            VALUES (:account, :bucket, :email, :meta) USING TIMESTAMP :written
            """;
    private static final String DELETE_TIMED =
            """
            DELETE FROM slim_meta USING TIMESTAMP :written
            WHERE account_id = :account AND bucket = :bucket AND email_id = :email
            """;

    private final CqlClient client;
    private final PreparedStatement select;
    private final PreparedStatement first;
    private final PreparedStatement delete;

    SlimMetaTable(CqlClient client) {
        this.client = client;
        select = client.prepare(SELECT);
        first = client.prepare(FIRST);
        delete = client.prepare(DELETE);
    }

    /** The statements that move metas out of this table, and into it. */
    CassandraSlimMetas.Table prepareMoves() {
        return new CassandraSlimMetas.Table(
                client.prepare(SELECT_TIMED),
                client.prepare(INSERT_TIMED),
                client.prepare(DELETE_TIMED));
    }

    /** Returns the metas that exist, with one query per partition. */
    Map<EmailId, byte[]> select(AccountId account, Collection<EmailId> ids) {
        return MessageMetaTable.metas(client.all(MessageMetaTable.queries(select, account, ids)));
    }

    /** The first id from {@code from} on that has a row, but at most {@code to}. */
    long firstId(AccountId account, long from, long to) {
        return MessageMetaTable.firstId(client, first, account, from, to);
    }

    /** The statements that delete rows: one for each partition. */
    List<BoundStatement> deletions(AccountId account, Collection<EmailId> ids) {
        return MessageMetaTable.queries(delete, account, ids);
    }
}
