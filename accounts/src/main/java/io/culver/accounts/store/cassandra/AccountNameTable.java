package io.culver.accounts.store.cassandra;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.uuid.Uuids;
import io.culver.model.LoginName;
import io.culver.storage.cassandra.CasOutcome;
import io.culver.storage.cassandra.Columns;
import io.culver.storage.cassandra.CqlClient;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/**
 * Table {@code account_name}: one partition per name that an account has or wants. Written
 * conditionally only. Callers choose the consistency level of reads: with LOCAL_SERIAL, each name
 * has one claim.
 */
final class AccountNameTable {
    private static final String INSERT =
            """
            INSERT INTO account_name (name, login, claimed)
            VALUES (:name, :login, :claimed) IF NOT EXISTS
            """;
    private static final String UPDATE =
            """
            UPDATE account_name SET login = :login, claimed = :claimed WHERE name = :name
            IF login = :old_login AND claimed = :old_claimed
            """;
    private static final String DELETE =
            """
            DELETE FROM account_name WHERE name = :name IF login = :login AND claimed = :claimed
            """;
    private static final String SELECT =
            """
            SELECT login, claimed FROM account_name WHERE name = :name
            """;

    /** Age from which others can take over a claim to a name that the account did not get. */
    private static final Duration PENDING = Duration.ofMinutes(1);

    private final CqlClient client;
    private final PreparedStatement insert;
    private final PreparedStatement update;
    private final PreparedStatement delete;
    private final PreparedStatement select;

    AccountNameTable(CqlClient client) {
        this.client = client;
        insert = client.prepare(INSERT);
        update = client.prepare(UPDATE);
        delete = client.prepare(DELETE);
        select = client.prepare(SELECT);
    }

    /**
     * A claim to a name.
     *
     * @param key of the row in table {@code login}
     * @param id new with each claim; contains its time
     */
    record Claim(LoginName name, LoginName key, UUID id) {
        static Claim of(LoginName name, LoginName key) {
            return new Claim(name, key, Uuids.timeBased());
        }

        /** Whether the account may still be about to get the name. */
        boolean isPending() {
            long now = Uuids.unixTimestamp(Uuids.timeBased());
            return now - Uuids.unixTimestamp(id) < PENDING.toMillis();
        }
    }

    CasOutcome insert(Claim claim) {
        return client.conditionally(
                insert.bind()
                        .setString("name", claim.name.value())
                        .setString("login", claim.key.value())
                        .setUuid("claimed", claim.id));
    }

    /** Replaces a claim that is still the same. */
    CasOutcome replace(Claim old, Claim next) {
        return client.conditionally(
                update.bind()
                        .setString("name", next.name.value())
                        .setString("login", next.key.value())
                        .setUuid("claimed", next.id)
                        .setString("old_login", old.key.value())
                        .setUuid("old_claimed", old.id));
    }

    /** Deletes a claim that is still the same. */
    CasOutcome delete(Claim claim) {
        return client.conditionally(
                delete.bind()
                        .setString("name", claim.name.value())
                        .setString("login", claim.key.value())
                        .setUuid("claimed", claim.id));
    }

    Optional<Claim> select(LoginName name, ConsistencyLevel level) {
        return client.row(
                        select.bind()
                                .setString("name", name.value())
                                .setConsistencyLevel(level)
                                .setIdempotent(true))
                .map(row ->
                        new Claim(
                                name,
                                new LoginName(Columns.text(row, "login")),
                                Columns.uuid(row, "claimed")));
    }
}
