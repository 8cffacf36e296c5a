package io.culver.accounts.store.cassandra;

import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import io.culver.accounts.store.CredentialStore;
import io.culver.accounts.store.StoredCredential;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.storage.cassandra.Columns;
import io.culver.storage.cassandra.CqlClient;
import io.culver.storage.cassandra.WriteDeadline;
import java.util.List;

/**
 * Table {@code credential}: one partition per account, one row per credential. Written
 * conditionally only. It is read at each login, at LOCAL_QUORUM, which returns every change that
 * was acknowledged.
 */
final class CredentialTable implements CredentialStore {
    private static final String INSERT =
            """
            UPDATE credential SET value = :value WHERE account_id = :account AND id = :id
            IF value = null
            """;
    private static final String REPLACE =
            """
            UPDATE credential SET value = :next WHERE account_id = :account AND id = :id
            IF value = :expected
            """;
    private static final String DELETE =
            """
            DELETE FROM credential WHERE account_id = :account AND id = :id IF value != null
            """;
    private static final String SELECT =
            """
            SELECT id, value FROM credential WHERE account_id = :account
            """;

    private static final String IN_TIME = WriteDeadline.onBlob("value");

    private final CqlClient client;
    private final PreparedStatement insert;
    private final PreparedStatement replace;
    private final PreparedStatement delete;
    private final PreparedStatement select;

    CredentialTable(CqlClient client) {
        this.client = client;
        insert = client.prepare(INSERT + IN_TIME);
        replace = client.prepare(REPLACE + IN_TIME);
        delete = client.prepare(DELETE + IN_TIME);
        select = client.prepare(SELECT);
    }

    @Override
    public List<StoredCredential> list(AccountId account) {
        return client
                .rows(select.bind().setUuid("account", account.value()).setIdempotent(true))
                .stream()
                .map(row ->
                        new StoredCredential(Columns.text(row, "id"), Columns.octets(row, "value")))
                .toList();
    }

    @Override
    public boolean has(AccountId account, String id) {
        return CredentialStore.lists(this, account, id);
    }

    @Override
    public boolean add(AccountId account, StoredCredential credential) {
        return client.conditionallyInTime(
                        insert.bind()
                                .setUuid("account", account.value())
                                .setString("id", credential.id())
                                .setByteBuffer("value", credential.value().asReadOnlyBuffer()))
                .isApplied();
    }

    @Override
    public boolean replace(AccountId account, StoredCredential expected, Octets next) {
        return client.conditionallyInTime(
                        replace.bind()
                                .setUuid("account", account.value())
                                .setString("id", expected.id())
                                .setByteBuffer("expected", expected.value().asReadOnlyBuffer())
                                .setByteBuffer(
                                        "next", expected.with(next).value().asReadOnlyBuffer()))
                .isApplied();
    }

    @Override
    public boolean delete(AccountId account, String id) {
        return client.conditionallyInTime(
                        delete.bind().setUuid("account", account.value()).setString("id", id))
                .isApplied();
    }

    @Override
    public void deleteAll(AccountId account) {
        CredentialStore.deleteEach(this, account);
    }
}
