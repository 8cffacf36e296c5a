package io.culver.accounts.store.cassandra;

import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.SharingRecords;
import io.culver.model.AccountId;
import io.culver.storage.cassandra.Columns;
import io.culver.storage.cassandra.CqlClient;
import io.culver.storage.cassandra.TokenRanges;
import io.culver.storage.cassandra.WriteDeadline;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;

/**
 * Table {@code shared_with}: one partition per user, one row per account that shares mailboxes. All
 * writes are conditional: who is in which group must not depend on clocks.
 */
final class SharedWithTable implements SharingRecords {
    private static final String INSERT =
            """
            UPDATE shared_with SET owner_login = :login WHERE user_id = :user AND owner_id = :owner
            IF owner_login = null
            """;
    private static final String UPDATE =
            """
            UPDATE shared_with SET owner_login = :login WHERE user_id = :user AND owner_id = :owner
            IF owner_login != null
            """;
    private static final String SELECT =
            """
            SELECT user_id, owner_id, owner_login FROM shared_with
            WHERE user_id IN :users PER PARTITION LIMIT :most
            """;
    private static final String FIND =
            """
            SELECT owner_login FROM shared_with WHERE user_id = :user AND owner_id = :owner
            """;
    private static final String SCAN =
            """
            SELECT user_id, owner_id FROM shared_with
            """;
    private static final String SCAN_RANGE =
            """
            SELECT user_id, owner_id FROM shared_with
            WHERE token(user_id) >= :first_token AND token(user_id) <= :last_token
            """;
    private static final String DELETE =
            """
            DELETE FROM shared_with WHERE user_id = :user AND owner_id = :owner IF owner_login != null
            """;

    private static final int PAGE_ROWS = 500;

    private static final String IN_TIME = WriteDeadline.onText("owner_login");

    private final CqlClient client;
    private final PreparedStatement insert;
    private final PreparedStatement update;
    private final PreparedStatement select;
    private final PreparedStatement delete;
    private final PreparedStatement scanRange;
    private final PreparedStatement scan;
    private final PreparedStatement find;

    SharedWithTable(CqlClient client) {
        this.client = client;
        insert = client.prepare(INSERT + IN_TIME);
        update = client.prepare(UPDATE + IN_TIME);
        select = client.prepare(SELECT);
        delete = client.prepare(DELETE + IN_TIME);
        scanRange = client.prepare(SCAN_RANGE);
        scan = client.prepare(SCAN);
        find = client.prepare(FIND);
    }

    @Override
    public List<Owner> owners(List<AccountId> users, int limit) {
        List<UUID> ids = users.stream().map(AccountId::value).toList();
        return client
                .rows(
                        select.bind()
                                .setList("users", ids, UUID.class)
                                .setInt("most", limit)
                                .setIdempotent(true))
                .stream()
                .sorted(Comparator.comparingInt(row -> ids.indexOf(Columns.uuid(row, "user_id"))))
                .map(row ->
                        Owner.parse(
                                new AccountId(Columns.uuid(row, "owner_id")),
                                Columns.text(row, "owner_login")))
                .toList();
    }

    @Override
    public void put(AccountId user, Owner owner) {
        if (!write(insert, user, owner)) {
            var _ = write(update, user, owner);
        }
    }

    private boolean write(PreparedStatement statement, AccountId user, Owner owner) {
        return client.conditionallyInTime(
                        statement
                                .bind()
                                .setUuid("user", user.value())
                                .setUuid("owner", owner.account().value())
                                .setString("login", owner.text()))
                .isApplied();
    }

    @Override
    public void delete(AccountId user, AccountId owner) {
        var _ =
                client.conditionallyInTime(
                                delete.bind()
                                        .setUuid("user", user.value())
                                        .setUuid("owner", owner.value()))
                        .isApplied();
    }

    @Override
    public void deleteAll(AccountId user) {
        owners(List.of(user), Integer.MAX_VALUE).forEach(it -> delete(user, it.account()));
    }

    @Override
    public Optional<Owner> find(AccountId user, AccountId owner) {
        return client.row(
                        find.bind()
                                .setUuid("user", user.value())
                                .setUuid("owner", owner.value())
                                .setIdempotent(true))
                .map(row -> Owner.parse(owner, Columns.text(row, "owner_login")));
    }

    @Override
    public void forEach(
            DirectorySlice first, DirectorySlice last, BiConsumer<AccountId, AccountId> visitor) {
        TokenRanges.select(first.index(), last.index(), DirectorySlice.BITS, scanRange, scan)
                .ifPresent(it ->
                        client.scan(
                                it.setPageSize(PAGE_ROWS),
                                row ->
                                        visitor.accept(
                                                new AccountId(Columns.uuid(row, "user_id")),
                                                new AccountId(Columns.uuid(row, "owner_id")))));
    }
}
