package io.culver.mailbox.store.cassandra;

import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.store.SharedPositionRows;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.storage.cassandra.Columns;
import io.culver.storage.cassandra.CqlClient;
import io.culver.storage.cassandra.TokenRanges;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;

/**
 * Table {@code event_position}: one partition per account. Written conditionally, and read at
 * LOCAL_QUORUM.
 */
final class EventPositionTable implements SharedPositionRows {
    private static final String SWAP =
            """
            UPDATE event_position SET version = :next, positions = :positions
            WHERE account_id = :account IF version = :expected
            """;
    private static final String DELETE =
            """
            DELETE FROM event_position WHERE account_id = :account IF version = :expected
            """;
    private static final String SELECT =
            """
            SELECT version, positions FROM event_position WHERE account_id = :account
            """;
    private static final String ALL = "SELECT account_id, positions FROM event_position";
    private static final String RANGE =
            ALL + " WHERE token(account_id) >= :first_token AND token(account_id) <= :last_token";

    private final CqlClient client;
    private final PreparedStatement swap;
    private final PreparedStatement delete;
    private final PreparedStatement select;
    private final PreparedStatement all;
    private final PreparedStatement range;

    EventPositionTable(CqlClient client) {
        this.client = client;
        swap = client.prepare(SWAP);
        delete = client.prepare(DELETE);
        select = client.prepare(SELECT);
        all = client.prepare(ALL);
        range = client.prepare(RANGE);
    }

    @Override
    public Optional<Found> find(AccountId account) {
        return client.row(select.bind().setUuid("account", account.value()).setIdempotent(true))
                .map(row ->
                        new Found(Columns.uuid(row, "version"), Columns.octets(row, "positions")));
    }

    @Override
    public boolean swap(AccountId account, Optional<UUID> expected, UUID version, Octets value) {
        return client.conditionally(
                        swap.bind()
                                .setUuid("account", account.value())
                                .setUuid("next", version)
                                .setByteBuffer("positions", value.asReadOnlyBuffer())
                                .setUuid("expected", expected.orElse(null)))
                .isApplied();
    }

    @Override
    public void delete(AccountId account, Found row) {
        var _ =
                client.conditionally(
                        delete.bind()
                                .setUuid("account", account.value())
                                .setUuid("expected", row.version()));
    }

    @Override
    public void forEach(
            DirectorySlice first, DirectorySlice last, BiConsumer<AccountId, Octets> visitor) {
        TokenRanges.select(first.index(), last.index(), DirectorySlice.BITS, range, all)
                .ifPresent(it ->
                        client.scan(
                                it,
                                row ->
                                        visitor.accept(
                                                new AccountId(Columns.uuid(row, "account_id")),
                                                Columns.octets(row, "positions"))));
    }
}
