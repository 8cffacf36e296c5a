package io.culver.accounts.store.cassandra;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.ResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.uuid.Uuids;
import com.datastax.oss.driver.internal.core.specex.NoSpeculativeExecutionPolicy;
import io.culver.accounts.store.AccountDirectory;
import io.culver.accounts.store.AccountDirectory.Outcome;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.accounts.store.PasswordHash;
import io.culver.mailbox.store.Store;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.storage.cassandra.CassandraConfig;
import io.culver.storage.cassandra.CqlClient;
import io.culver.storage.cassandra.SharedCassandra;
import io.culver.storage.cassandra.UnresponsiveNodesLast;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Names of accounts beside nodes of older versions, and after a process died. */
class AccountNamesIT {
    private static final CassandraConfig config = SharedCassandra.config("account_names");

    @SuppressWarnings("NullAway.Init") // open comes first
    private static Store store;

    private static CqlSession session;

    private final AccountDirectory directory = store.accounts().directory();
    private final LoginName ada = newName();
    private final LoginName alias = newName();

    @BeforeAll
    static void open() {
        store = SharedCassandra.open(config);
        session = SharedCassandra.connect(config);
    }

    @AfterAll
    static void close() {
        session.close();
        store.close();
    }

    private static LoginName newName() {
        return new LoginName(UUID.randomUUID() + "@example.org");
    }

    private static DirectoryEntry entry(LoginName login) {
        return new DirectoryEntry(login, new AccountId(UUID.randomUUID()), new PasswordHash("$x$"));
    }

    /** Uses the statements of Culver's first version. */
    @Test
    void servesNodesThatKnowOneName() {
        DirectoryEntry entry = entry(ada);
        ResultSet added =
                session.execute(
                        "INSERT INTO login (login, account_id, password_hash) VALUES (?, ?, ?) IF NOT EXISTS",
                        ada.value(),
                        entry.account().value(),
                        "$x$");
        assertTrue(added.wasApplied());
        assertEquals(Optional.of(entry), directory.find(ada));
        assertFalse(directory.add(entry(ada)));

        DirectoryEntry named = entry.with(alias, Set.of(newName())).withDisabled(true);
        assertEquals(Outcome.DONE, directory.replace(entry, named));
        ResultSet changed =
                session.execute(
                        "UPDATE login SET password_hash = ? WHERE login = ? IF EXISTS",
                        "$y$",
                        ada.value());
        assertTrue(changed.wasApplied());
        assertEquals(Optional.of(named.with(new PasswordHash("$y$"))), directory.find(alias));
        List<Row> rows =
                session.execute(
                                "SELECT login, account_id, password_hash FROM login WHERE login = ?",
                                ada.value())
                        .all();
        assertEquals(entry.account().value(), rows.getFirst().getUuid("account_id"));

        ResultSet deleted =
                session.execute(
                        "DELETE FROM login WHERE login = ? IF account_id = ?",
                        ada.value(),
                        entry.account().value());
        assertTrue(deleted.wasApplied());
        assertEquals(Optional.empty(), directory.find(alias));
    }

    @Test
    void takesOverTheNamesOfADeadProcess() {
        DirectoryEntry entry = entry(ada);
        assertTrue(directory.add(entry));
        claim(Instant.now());
        assertEquals(Optional.empty(), directory.find(alias));
        assertFalse(directory.add(entry(alias)));

        claim(Instant.now().minus(Duration.ofMinutes(2)));
        DirectoryEntry next = entry(alias);
        assertTrue(directory.add(next));
        assertEquals(Optional.of(next), directory.find(alias));
        assertEquals(Outcome.TAKEN, directory.replace(entry, entry.with(ada, Set.of(alias))));
    }

    /** The second deletion is recorded although the node that undid the first has a later clock. */
    @Test
    void theLastDeletionCountsWhateverTheClocksSay() {
        DirectoryEntry entry = entry(ada);
        assertTrue(directory.add(entry));
        assertTrue(directory.delete(ada, Instant.now()));
        try (CqlClient ahead = new CqlClient(sessionAhead(), Duration.ofSeconds(30))) {
            new DeletedAccountTable(ahead).delete(entry.account());
        }
        assertTrue(directory.add(entry));
        assertTrue(directory.delete(ada, Instant.now()));

        Set<AccountId> deleted = new HashSet<>();
        directory.forEachDeletion(it -> deleted.add(it.entry().account()));
        assertTrue(deleted.contains(entry.account()));
    }

    /** Otherwise lists of all accounts fail in a large cluster, and load it twice. */
    @Test
    void waitsForListsLongerThanCassandraTakes() {
        String limit =
                Objects.requireNonNull(
                                session.execute(
                                                "SELECT value FROM system_views.settings"
                                                        + " WHERE name = 'range_request_timeout'")
                                        .one())
                        .getString("value");
        Duration patience =
                session.getContext()
                        .getConfig()
                        .getProfile(SharedCassandra.SCAN_PROFILE)
                        .getDuration(DefaultDriverOption.REQUEST_TIMEOUT);
        long millis = Long.parseLong(String.valueOf(limit).replace("ms", ""));
        assertTrue(patience.toMillis() > millis, () -> patience + " is less than " + limit);
        assertInstanceOf(
                NoSpeculativeExecutionPolicy.class,
                session.getContext().getSpeculativeExecutionPolicy(SharedCassandra.SCAN_PROFILE));
    }

    private static CqlSession sessionAhead() {
        return CqlSession.builder()
                .addContactPoints(config.contactPoints())
                .withLocalDatacenter(config.localDatacenter())
                .withKeyspace(config.keyspace())
                .withConfigLoader(
                        DriverConfigLoader.programmaticBuilder()
                                .withClass(
                                        DefaultDriverOption.LOAD_BALANCING_POLICY_CLASS,
                                        UnresponsiveNodesLast.class)
                                .withClass(
                                        DefaultDriverOption.TIMESTAMP_GENERATOR_CLASS,
                                        ClockAhead.class)
                                .build())
                .build();
    }

    /** Claims the alias like a process that died before it added the alias to the account. */
    private void claim(Instant time) {
        session.execute("DELETE FROM account_name WHERE name = ? IF EXISTS", alias.value());
        session.execute(
                "INSERT INTO account_name (name, login, claimed) VALUES (?, ?, ?) IF NOT EXISTS",
                alias.value(),
                ada.value(),
                Uuids.startOf(time.toEpochMilli()));
    }
}
