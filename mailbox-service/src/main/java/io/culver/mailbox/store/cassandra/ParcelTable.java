package io.culver.mailbox.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.culver.mailbox.store.CallSizes;
import io.culver.mailbox.store.ParcelRows;
import io.culver.model.AccountId;
import io.culver.storage.NeedsBucket;
import io.culver.storage.cassandra.Columns;
import io.culver.storage.cassandra.CqlClient;
import io.culver.storage.cassandra.VersionMark;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Table {@code parcel}: one partition per account. Written conditionally only. Reads are at
 * LOCAL_QUORUM, as nobody relies on a change that was not acknowledged.
 */
final class ParcelTable implements ParcelRows {
    private static final String SWAP =
            """
            UPDATE parcel SET version = :next, value = :value
            WHERE account_id = :account AND number = :number IF version = :expected
            """;

    private static final String DELETE =
            """
            DELETE FROM parcel WHERE account_id = :account AND number = :number IF version = :expected
            """;

    private static final String SELECT =
            """
            SELECT number, version, value FROM parcel WHERE account_id = :account AND number = :number
            """;

    private static final String LIST =
            """
            SELECT number, version, value FROM parcel WHERE account_id = :account AND number >= :number LIMIT :rows
            """;

    private static final String ACCOUNTS =
            """
            SELECT DISTINCT account_id FROM parcel
            """;

    private final CqlClient client;
    private final PreparedStatement swap;
    private final PreparedStatement delete;
    private final PreparedStatement select;
    private final PreparedStatement list;
    private final PreparedStatement accounts;

    ParcelTable(CqlClient client) {
        this.client = client;
        swap = client.prepare(SWAP);
        delete = client.prepare(DELETE);
        select = client.prepare(SELECT);
        list = client.prepare(LIST);
        accounts = client.prepare(ACCOUNTS);
    }

    @Override
    public Optional<Stored> find(AccountId account, long number) {
        return client.row(of(select, account, number).setIdempotent(true)).map(ParcelTable::stored);
    }

    @Override
    public List<Stored> list(AccountId account, long from, int limit) {
        return client
                .rows(of(list, account, from).setInt("rows", limit).setIdempotent(true))
                .stream()
                .map(ParcelTable::stored)
                .toList();
    }

    /** If there is no row, the condition that the version is null holds. */
    @Override
    public boolean swap(AccountId account, Optional<UUID> expected, Stored next) {
        CallSizes.checkRow(next);
        return client.conditionally(
                        of(swap, account, next.number())
                                .setUuid("next", next.version())
                                .setByteBuffer("value", next.value().asReadOnlyBuffer())
                                .setUuid("expected", expected.orElse(null)))
                .isApplied();
    }

    @Override
    public boolean delete(AccountId account, long number, UUID expected) {
        return client.conditionally(of(delete, account, number).setUuid("expected", expected))
                .isApplied();
    }

    @Override
    public void forEachAccount(Consumer<AccountId> visitor) {
        client.scan(
                accounts.bind(),
                row -> visitor.accept(new AccountId(Columns.uuid(row, "account_id"))));
    }

    @Override
    public NeedsBucket needsBucket() {
        return VersionMark.ofBucket(client);
    }

    private static BoundStatement of(PreparedStatement statement, AccountId account, long number) {
        return statement.bind().setUuid("account", account.value()).setLong("number", number);
    }

    private static Stored stored(Row row) {
        return new Stored(
                row.getLong("number"), Columns.uuid(row, "version"), Columns.octets(row, "value"));
    }
}
