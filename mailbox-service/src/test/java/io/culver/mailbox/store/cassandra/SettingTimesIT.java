package io.culver.mailbox.store.cassandra;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.datastax.oss.driver.api.core.CqlSession;
import io.culver.accounts.store.Registry;
import io.culver.accounts.store.cassandra.CassandraAccountStore;
import io.culver.mailbox.store.ExpiryPeriod;
import io.culver.mailbox.store.ExpirySetting;
import io.culver.mailbox.store.RetentionSetting;
import io.culver.mailbox.store.UidlPages;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import io.culver.storage.cassandra.CassandraConfig;
import io.culver.storage.cassandra.CqlClient;
import io.culver.storage.cassandra.SharedCassandra;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Two nodes on one Cassandra, of which one has a clock that is ahead. */
class SettingTimesIT {
    private static final ExpirySetting ONE_DAY =
            new ExpirySetting(Optional.of(new ExpiryPeriod(1)), Optional.empty());
    private static final ExpirySetting UNSET =
            new ExpirySetting(Optional.empty(), Optional.empty());

    private static CqlSession session;
    private static CqlClient client;
    private static Registry registry;

    private final AccountId account = new AccountId(UUID.randomUUID());
    private final SettingTimes right = ahead(Duration.ZERO);
    private final SettingTimes fast = ahead(Duration.ofSeconds(29));

    @BeforeAll
    static void connect() {
        CassandraConfig config = SharedCassandra.config("setting_times");
        SharedCassandra.open(config).close();
        session = SharedCassandra.connect(config);
        client = new CqlClient(session, Duration.ofSeconds(30));
        registry = CassandraAccountStore.on(client).registry();
    }

    @AfterAll
    static void close() {
        session.close();
    }

    private static SettingTimes ahead(Duration time) {
        return new SettingTimes(
                registry, () -> client.timestamp() + TimeUnit.MICROSECONDS.convert(time));
    }

    @Test
    void theLaterExpiryWinsAlsoOverNulls() {
        var table = new ExpiryTable(client, right);
        new ExpiryTable(client, fast).put(account, ONE_DAY);
        table.put(account, UNSET);
        assertEquals(UNSET, table.find(account).setting());

        new ExpiryTable(client, fast).put(account, UNSET);
        table.put(account, ONE_DAY);
        assertEquals(ONE_DAY, table.find(account).setting());
    }

    @Test
    void theLaterRetentionWinsAlsoOverADeletion() {
        var table = new RetentionTable(client, right);
        var setting =
                new RetentionSetting(
                        Optional.of(Duration.ofDays(30)), Instant.EPOCH, Instant.EPOCH);
        new RetentionTable(client, fast).delete(account);
        table.put(account, setting);
        assertEquals(Optional.of(setting), table.find(account));
    }

    @Test
    void theLaterUidlsWin() {
        var table = new UidlTable(client, right);
        var page = new UidlPages.Page(1, Octets.wrap(new byte[] {1}));
        new UidlTable(client, fast).put(account, new UidlPages.Page(2, page.value()));
        table.deleteAll(account);
        table.put(account, page);
        assertEquals(List.of(page), table.list(account, 0));
    }

    @Test
    void aWriteThatArrivesLateUndoesNothing() {
        long late = fast.next(account);
        var table = new ExpiryTable(client, right);
        table.put(account, UNSET);
        session.execute(
                "UPDATE expiry USING TIMESTAMP ? SET trash_days = 1 WHERE account_id = ?",
                late,
                account.value());
        assertEquals(UNSET, table.find(account).setting());
    }

    @Test
    void aClockThatWasFarOffIsNotFollowed() {
        long far = ahead(Duration.ofDays(1)).next(account);
        assertTrue(right.next(account) < far - SettingTimes.AHEAD_MICROS);
    }
}
