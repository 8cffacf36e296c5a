package io.culver.accounts.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import io.culver.accounts.limits.AccountLimits;
import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.runtime.Waits;
import io.culver.storage.cassandra.Columns;
import io.culver.storage.cassandra.CqlClient;
import io.culver.storage.cassandra.TokenRanges;
import io.culver.storage.cassandra.WriteDeadline;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Table {@code registry}: one partition per section. Written conditionally only, and read at
 * LOCAL_QUORUM, which returns every change that was acknowledged.
 */
final class RegistryTable implements Registry {
    private static final String INSERT =
            """
            UPDATE registry SET value = :value WHERE section = :section AND name = :name
            IF value = null
            """;
    private static final String REPLACE =
            """
            UPDATE registry SET value = :next WHERE section = :section AND name = :name
            IF value = :value
            """;
    private static final String SCAN =
            """
            SELECT section, name, value FROM registry
            """;
    private static final String SCAN_RANGE =
            """
            SELECT section, name, value FROM registry
            WHERE token(section) >= :first_token AND token(section) <= :last_token
            """;
    private static final String DELETE =
            """
            DELETE FROM registry WHERE section = :section AND name = :name IF value = :value
            """;
    private static final String FIND =
            """
            SELECT name, value FROM registry WHERE section = :section AND name = :name
            """;
    private static final String LIST =
            """
            SELECT name, value FROM registry WHERE section = :section AND name > :name LIMIT :most
            """;

    private static final String WRITTEN =
            """
            SELECT WRITETIME(value) AS written FROM registry WHERE section = :section AND name = :name
            """;
    private static final String ALL_DEAD =
            """
            DELETE FROM registry USING TIMESTAMP :written WHERE section = :section
            """;

    private static final String IN_TIME = WriteDeadline.onBlob("value");

    /** One deletion of an intent in so many merges the tombstones of its section. */
    private static final int ONE_IN = 64;

    /**
     * Concurrent rounds of Paxos on one partition abort each other, so a node's writers take turns.
     */
    private final List<Lock> turns =
            Stream.<Lock>generate(() -> new ReentrantLock(true)).limit(1024).toList();

    private static final int PAGE_ROWS = 500;

    private final CqlClient client;
    private final PreparedStatement insert;
    private final PreparedStatement replace;
    private final PreparedStatement delete;
    private final PreparedStatement scanRange;
    private final PreparedStatement scan;
    private final PreparedStatement find;
    private final PreparedStatement list;
    private final PreparedStatement written;
    private final PreparedStatement allDead;

    RegistryTable(CqlClient client) {
        this.client = client;
        insert = client.prepare(INSERT + IN_TIME);
        replace = client.prepare(REPLACE + IN_TIME);
        delete = client.prepare(DELETE + IN_TIME);
        scanRange = client.prepare(SCAN_RANGE);
        scan = client.prepare(SCAN);
        find = client.prepare(FIND);
        list = client.prepare(LIST);
        written = client.prepare(WRITTEN);
        allDead = client.prepare(ALL_DEAD);
    }

    @Override
    public Registry ownedBy(AccountId account) {
        return this;
    }

    @Override
    public Optional<Row> find(String section, String name) {
        return rows(section, find.bind().setString("name", name)).stream().findFirst();
    }

    @Override
    public List<Row> list(String section, String after, int limit) {
        return rows(section, list.bind().setString("name", after).setInt("most", limit));
    }

    private List<Row> rows(String section, BoundStatement query) {
        return client.rows(query.setString("section", section).setIdempotent(true)).stream()
                .map(it -> new Row(section, Columns.text(it, "name"), Columns.octets(it, "value")))
                .toList();
    }

    @Override
    public boolean add(Row row) {
        return write(row, bound(insert, row));
    }

    @Override
    public boolean replace(Row expected, Octets next) {
        ByteBuffer value = expected.with(next).value().asReadOnlyBuffer();
        return write(expected, bound(replace, expected).setByteBuffer("next", value));
    }

    @Override
    public boolean delete(Row expected) {
        boolean merges =
                AccountSections.INTENTS.has(expected.section())
                        && Math.floorMod(expected.name().hashCode(), ONE_IN) == 0;
        Optional<Long> timestamp = merges ? timestamp(expected) : Optional.empty();
        boolean isDeleted = write(expected, bound(delete, expected));
        timestamp.ifPresent(it -> mergeTombstones(expected.section(), it));
        return isDeleted;
    }

    private Optional<Long> timestamp(Row row) {
        return client.row(written.bind(row.section(), row.name()).setIdempotent(true))
                .map(it -> it.getLong("written"));
    }

    /**
     * Rounds list each section of intents every minute. If it is empty, nothing is alive that is
     * older than a row which it had. ADR 0103
     */
    private void mergeTombstones(String section, long ofFormerRow) {
        try {
            if (list(section, "", 1).isEmpty()) {
                client.row(
                        allDead.bind()
                                .setString("section", section)
                                .setLong("written", client.timestampBefore(ofFormerRow))
                                .setIdempotent(true));
            }
        } catch (MailException _) {
            // A later deletion merges them.
        }
    }

    private boolean write(Row row, BoundStatement statement) {
        Lock turn = turns.get(Math.floorMod(row.section().hashCode(), turns.size()));
        if (!Waits.within(AccountLimits.SECTION_WAIT, turn::tryLock)) {
            throw CqlClient.unavailable();
        }
        try {
            return client.conditionallyInTime(statement).isApplied();
        } finally {
            turn.unlock();
        }
    }

    private static BoundStatement bound(PreparedStatement statement, Row row) {
        return statement
                .bind()
                .setString("section", row.section())
                .setString("name", row.name())
                .setByteBuffer("value", row.value().asReadOnlyBuffer());
    }

    @Override
    public void forEach(DirectorySlice first, DirectorySlice last, Consumer<Row> visitor) {
        TokenRanges.select(first.index(), last.index(), DirectorySlice.BITS, scanRange, scan)
                .ifPresent(it ->
                        client.scan(
                                it.setPageSize(PAGE_ROWS),
                                row ->
                                        visitor.accept(
                                                new Row(
                                                        Columns.text(row, "section"),
                                                        Columns.text(row, "name"),
                                                        Columns.octets(row, "value")))));
    }
}
