package io.culver.accounts.store.cassandra;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.PasswordHash;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.storage.cassandra.CasOutcome;
import io.culver.storage.cassandra.Columns;
import io.culver.storage.cassandra.CqlClient;
import io.culver.storage.cassandra.TokenRanges;
import io.culver.storage.cassandra.WriteDeadline;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Table {@code login}: one partition per account. Its key is the login name that the account had
 * first, or the account's id if another row had that key. If the account has other names, they are
 * in the row. Written conditionally only and listed at LOCAL_QUORUM. Callers choose the consistency
 * level of other reads: with LOCAL_SERIAL, changes are linearizable.
 */
final class LoginTable {
    private static final String INSERT =
            """
            UPDATE login SET account_id = :account, password_hash = :hash, names = :names,
            disabled = :disabled WHERE login = :login IF account_id = null
            """;
    private static final String UPDATE =
            """
            UPDATE login SET password_hash = :hash, names = :names, disabled = :disabled
            WHERE login = :login
            IF account_id = :account AND password_hash = :old_hash
            AND names = :old_names AND disabled = :old_disabled
            """;
    private static final String DELETE =
            """
            DELETE FROM login WHERE login = :login IF account_id = :account
            """;
    private static final String SELECT =
            """
            SELECT login, account_id, password_hash, names, disabled FROM login
            WHERE login = :login
            """;
    private static final String LIST =
            """
            SELECT login, account_id, password_hash, names, disabled FROM login
            """;
    private static final String LIST_RANGE =
            """
            SELECT login, account_id, password_hash, names, disabled FROM login
            WHERE token(login) >= :first_token AND token(login) <= :last_token
            """;

    private static final String LIST_FIRST =
            """
            SELECT login, account_id, password_hash, names, disabled FROM login LIMIT :most
            """;

    private static final String LIST_AFTER =
            """
            SELECT login, account_id, password_hash, names, disabled FROM login
            WHERE token(login) > token(:login) LIMIT :most
            """;

    private static final int PAGE_ROWS = 500;

    private static final String IN_TIME = WriteDeadline.onText("password_hash");

    private final CqlClient client;
    private final PreparedStatement insert;
    private final PreparedStatement update;
    private final PreparedStatement delete;
    private final PreparedStatement select;
    private final PreparedStatement list;
    private final PreparedStatement listRange;
    private final PreparedStatement listFirst;
    private final PreparedStatement listAfter;

    LoginTable(CqlClient client) {
        this.client = client;
        insert = client.prepare(INSERT + IN_TIME);
        update = client.prepare(UPDATE + IN_TIME);
        delete = client.prepare(DELETE + IN_TIME);
        select = client.prepare(SELECT);
        list = client.prepare(LIST);
        listRange = client.prepare(LIST_RANGE);
        listFirst = client.prepare(LIST_FIRST);
        listAfter = client.prepare(LIST_AFTER);
    }

    /** An account and the key of its row. */
    record Keyed(LoginName key, DirectoryEntry entry) {
        boolean has(LoginName name) {
            return entry.login().equals(name) || entry.aliases().contains(name);
        }
    }

    CasOutcome insert(Keyed row) {
        BoundStatement statement = withNames(insert.bind(), row, "names", "disabled");
        for (String column : List.of("names", "disabled")) {
            // A null would be a tombstone that each scan reads. A row without an account has no
            // cells to remove.
            statement = statement.isNull(column) ? statement.unset(column) : statement;
        }
        return client.conditionallyInTime(
                statement
                        .setString("login", row.key.value())
                        .setUuid("account", row.entry.account().value())
                        .setString("hash", row.entry.hash().phc()));
    }

    /** Replaces an account that is still the same. */
    CasOutcome replace(Keyed old, DirectoryEntry entry) {
        BoundStatement names =
                withNames(update.bind(), new Keyed(old.key, entry), "names", "disabled");
        return client.conditionallyInTime(
                withNames(names, old, "old_names", "old_disabled")
                        .setString("login", old.key.value())
                        .setUuid("account", old.entry.account().value())
                        .setString("hash", entry.hash().phc())
                        .setString("old_hash", old.entry.hash().phc()));
    }

    /** Deletes a row if it belongs to this account. */
    CasOutcome delete(Keyed row) {
        return client.conditionallyInTime(
                delete.bind()
                        .setString("login", row.key.value())
                        .setUuid("account", row.entry.account().value()));
    }

    Optional<Keyed> select(LoginName key, ConsistencyLevel level) {
        return client.row(
                        select.bind()
                                .setString("login", key.value())
                                .setConsistencyLevel(level)
                                .setIdempotent(true))
                .map(row -> new Keyed(key, entry(row)));
    }

    void forEach(Consumer<DirectoryEntry> visitor) {
        client.scan(list.bind().setPageSize(PAGE_ROWS), row -> visitor.accept(entry(row)));
    }

    /** Up to {@code limit} rows in the order of their tokens, after that of a key. */
    List<Keyed> after(Optional<LoginName> key, int limit) {
        BoundStatement query =
                key.map(it -> listAfter.bind().setString("login", it.value()))
                        .orElseGet(listFirst::bind);
        List<Keyed> rows = new ArrayList<>();
        client.scan(
                query.setInt("most", limit).setPageSize(PAGE_ROWS),
                row -> rows.add(new Keyed(new LoginName(Columns.text(row, "login")), entry(row))));
        return rows;
    }

    void forEachRow(Consumer<Keyed> visitor) {
        client.scan(
                list.bind().setPageSize(PAGE_ROWS),
                row ->
                        visitor.accept(
                                new Keyed(new LoginName(Columns.text(row, "login")), entry(row))));
    }

    void forEach(DirectorySlice first, DirectorySlice last, Consumer<DirectoryEntry> visitor) {
        TokenRanges.select(first.index(), last.index(), DirectorySlice.BITS, listRange, list)
                .ifPresent(it ->
                        client.scan(it.setPageSize(PAGE_ROWS), row -> visitor.accept(entry(row))));
    }

    /**
     * Sets both columns. The names are null if the key is the only name; the other column is null
     * for an enabled account.
     */
    static BoundStatement withNames(
            BoundStatement statement, Keyed row, String names, String disabled) {
        boolean isPlain = row.entry.names().equals(Set.of(row.key));
        BoundStatement named =
                isPlain
                        ? statement.setToNull(names)
                        : statement.setList(names, names(row.entry), String.class);
        return row.entry.isDisabled()
                ? named.setBoolean(disabled, true)
                : named.setToNull(disabled);
    }

    /** The login name, then the aliases in a fixed order, as the list is compared as a whole. */
    private static List<String> names(DirectoryEntry entry) {
        return Stream.concat(
                        Stream.of(entry.login().value()),
                        entry.aliases().stream().map(LoginName::value).sorted())
                .toList();
    }

    /** Maps a row, also of other tables with the same column names. */
    static DirectoryEntry entry(Row row) {
        List<String> names = Columns.texts(row, "names");
        return new DirectoryEntry(
                new LoginName(names.isEmpty() ? Columns.text(row, "login") : names.getFirst()),
                new AccountId(Columns.uuid(row, "account_id")),
                new PasswordHash(Columns.text(row, "password_hash")),
                names.stream().skip(1).map(LoginName::new).collect(Collectors.toSet()),
                row.getBoolean("disabled"));
    }
}
