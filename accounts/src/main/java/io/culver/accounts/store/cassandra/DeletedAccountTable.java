package io.culver.accounts.store.cassandra;

import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.culver.accounts.store.Deletion;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.model.AccountId;
import io.culver.storage.cassandra.Columns;
import io.culver.storage.cassandra.CqlClient;
import io.culver.storage.cassandra.TokenRanges;
import io.culver.storage.cassandra.WriteDeadline;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Table {@code deleted_account}: deleted accounts whose data still exist. Written conditionally
 * only: an account may be deleted, restored and deleted again by nodes whose clocks differ, and the
 * last change counts.
 */
final class DeletedAccountTable {
    private static final String WRITE =
            """
            UPDATE deleted_account SET login = :login, password_hash = :hash, names = :names,
            disabled = :disabled, deleted_at = :time
            WHERE account_id = :account IF deleted_at != :time
            """;
    private static final String FIND =
            """
            SELECT account_id, login, password_hash, names, disabled, deleted_at FROM deleted_account
            WHERE account_id = :account
            """;
    private static final String DELETE =
            """
            DELETE FROM deleted_account WHERE account_id = :account IF deleted_at != null
            """;
    private static final String LIST =
            """
            SELECT account_id, login, password_hash, names, disabled, deleted_at
            FROM deleted_account
            """;
    private static final String LIST_RANGE =
            """
            SELECT account_id, login, password_hash, names, disabled, deleted_at
            FROM deleted_account
            WHERE token(account_id) >= :first_token AND token(account_id) <= :last_token
            """;

    private static final int PAGE_ROWS = 500;

    private static final String IN_TIME = WriteDeadline.onText("password_hash");

    private final CqlClient client;
    private final PreparedStatement write;
    private final PreparedStatement delete;
    private final PreparedStatement find;
    private final PreparedStatement list;
    private final PreparedStatement listRange;

    DeletedAccountTable(CqlClient client) {
        this.client = client;
        write = client.prepare(WRITE + IN_TIME);
        delete = client.prepare(DELETE + IN_TIME);
        find = client.prepare(FIND);
        list = client.prepare(LIST);
        listRange = client.prepare(LIST_RANGE);
    }

    /** Writes a record, in place of an earlier one. The condition also holds if there is none. */
    void write(Deletion deletion) {
        DirectoryEntry entry = deletion.entry();
        var row = new LoginTable.Keyed(entry.login(), entry);
        var _ =
                client.conditionallyInTime(
                                LoginTable.withNames(write.bind(), row, "names", "disabled")
                                        .setUuid("account", entry.account().value())
                                        .setString("login", entry.login().value())
                                        .setString("hash", entry.hash().phc())
                                        .setInstant("time", deletion.time()))
                        .isApplied();
    }

    Optional<Deletion> find(AccountId account) {
        return client.row(find.bind().setUuid("account", account.value()).setIdempotent(true))
                .map(DeletedAccountTable::deletion);
    }

    void delete(AccountId account) {
        var _ =
                client.conditionallyInTime(delete.bind().setUuid("account", account.value()))
                        .isApplied();
    }

    void forEach(Consumer<Deletion> visitor) {
        client.scan(list.bind().setPageSize(PAGE_ROWS), row -> visitor.accept(deletion(row)));
    }

    void forEach(DirectorySlice first, DirectorySlice last, Consumer<Deletion> visitor) {
        TokenRanges.select(first.index(), last.index(), DirectorySlice.BITS, listRange, list)
                .ifPresent(it ->
                        client.scan(
                                it.setPageSize(PAGE_ROWS), row -> visitor.accept(deletion(row))));
    }

    private static Deletion deletion(Row row) {
        return new Deletion(LoginTable.entry(row), Columns.instant(row, "deleted_at"));
    }
}
