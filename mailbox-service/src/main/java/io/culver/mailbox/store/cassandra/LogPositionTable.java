package io.culver.mailbox.store.cassandra;

import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.DefaultBatchType;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.limits.ReceiverLimits;
import io.culver.mailbox.store.LogPosition;
import io.culver.mailbox.store.LogPositions;
import io.culver.mailbox.store.SharedPositionRows;
import io.culver.model.AccountId;
import io.culver.model.ModSeq;
import io.culver.runtime.Parallel;
import io.culver.storage.cassandra.CasOutcome;
import io.culver.storage.cassandra.Columns;
import io.culver.storage.cassandra.CqlClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Gatherers;

/**
 * Table {@code log_position}: one partition per receiver and slice. Rows are written conditionally
 * only; {@link PositionTombstones} clears up after them. Reads are at LOCAL_QUORUM, as the next
 * conditional write checks them.
 */
final class LogPositionTable implements LogPositions {
    private static final String SWAP =
            """
            UPDATE log_position SET version = :next, turn = :turn, known_seq = :known, part = :part, last_base = :base
            WHERE receiver = :receiver AND slice = :slice AND account_id = :account IF version = :expected
            """;
    private static final String DELETE =
            """
            DELETE FROM log_position
            WHERE receiver = :receiver AND slice = :slice AND account_id = :account IF version = :expected
            """;
    private static final String SELECT =
            """
            SELECT version, turn, known_seq, part, last_base FROM log_position
            WHERE receiver = :receiver AND slice = :slice AND account_id = :account
            """;

    private static final String ROWS =
            """
            SELECT account_id, version, turn, known_seq, part, last_base FROM log_position
            WHERE receiver = :receiver AND slice = :slice
            """;
    private static final String SOME_ROWS = ROWS + " AND account_id IN :accounts";

    /** Rows in one round of Paxos. With more, it is likelier that one has changed. */
    private static final int DELETED_TOGETHER = 25;

    private final CqlClient client;
    private final SharedPositionRows shared;
    private final PreparedStatement swap;
    private final PreparedStatement delete;
    private final PreparedStatement select;
    private final PositionTombstones tombstones;
    private final PreparedStatement rows;
    private final PreparedStatement someRows;

    LogPositionTable(CqlClient client) {
        this.client = client;
        shared = new EventPositionTable(client);
        swap = client.prepare(SWAP);
        delete = client.prepare(DELETE);
        select = client.prepare(SELECT);

        rows = client.prepare(ROWS);
        someRows = client.prepare(SOME_ROWS);
        tombstones = new PositionTombstones(client, this);
    }

    @Override
    public Optional<Stored> find(Receiver receiver, AccountId account) {
        return client.row(of(select, receiver, account).setIdempotent(true))
                .map(LogPositionTable::stored);
    }

    private static Stored stored(Row row) {
        return new Stored(
                Columns.uuid(row, "version"),
                Columns.uuid(row, "turn"),
                new LogPosition(new ModSeq(row.getLong("known_seq")), row.getLong("part")),
                new ModSeq(row.getLong("last_base")));
    }

    /** If there is no row, the condition that the version is null holds. */
    @Override
    public boolean swap(
            Receiver receiver, AccountId account, Optional<UUID> expected, Stored next) {
        return client.conditionally(swapping(receiver, account, expected, next)).isApplied();
    }

    private BoundStatement swapping(
            Receiver receiver, AccountId account, Optional<UUID> expected, Stored next) {
        return of(swap, receiver, account)
                .setUuid("next", next.version())
                .setUuid("turn", next.turn())
                .setLong("known", next.position().known().value())
                .setLong("part", next.position().part())
                .setLong("base", next.lastBase().value())
                .setUuid("expected", expected.orElse(null));
    }

    /**
     * Gives rows of one slice new timestamps, unless they have changed meanwhile. Fails unless that
     * is certain.
     */
    void rewrite(Receiver receiver, List<Row> live) {
        live.stream()
                .map(it ->
                        swapping(
                                receiver,
                                account(it),
                                Optional.of(stored(it).version()),
                                stored(it)))
                .gather(Gatherers.windowFixed(DELETED_TOGETHER))
                .flatMap(it -> apply(it).stream())
                .forEach(CasOutcome::isApplied);
    }

    private static AccountId account(Row row) {
        return new AccountId(Columns.uuid(row, "account_id"));
    }

    @Override
    public boolean delete(Receiver receiver, AccountId account, UUID expected) {
        boolean isDeleted = client.conditionally(deletion(receiver, account, expected)).isApplied();
        if (isDeleted && PositionTombstones.isDueAfter(expected)) {
            tombstones.merge(receiver, receiver.sliceOf(account));
        }
        return isDeleted;
    }

    private BoundStatement deletion(Receiver receiver, AccountId account, UUID expected) {
        return of(delete, receiver, account).setUuid("expected", expected);
    }

    /** Rounds of Paxos on one partition compete, also with those that commits wait for. */
    @Override
    public void deleteIf(
            Receiver receiver, List<AccountId> accounts, BiPredicate<AccountId, Stored> isDone) {
        accounts.stream()
                .gather(Gatherers.windowFixed(DELETED_TOGETHER))
                .forEach(some -> deleteTogether(receiver, some, isDone));
    }

    private void deleteTogether(
            Receiver receiver, List<AccountId> accounts, BiPredicate<AccountId, Stored> isDone) {
        BoundStatement read =
                of(someRows, receiver, receiver.sliceOf(accounts.getFirst()))
                        .setList(
                                "accounts",
                                accounts.stream().map(AccountId::value).toList(),
                                UUID.class);
        List<Row> done =
                client.rows(read.setIdempotent(true)).stream()
                        .filter(it -> isDone.test(account(it), stored(it)))
                        .toList();
        var _ =
                apply(
                        done.stream()
                                .map(it -> deletion(receiver, account(it), stored(it).version()))
                                .toList());
        if (done.stream().anyMatch(it -> PositionTombstones.isDueAfter(stored(it).version()))) {
            tombstones.merge(receiver, receiver.sliceOf(accounts.getFirst()));
        }
    }

    /** Together, or else one by one. */
    private List<CasOutcome> apply(List<BoundStatement> writes) {
        var batch = BatchStatement.newInstance(DefaultBatchType.UNLOGGED).addAll(writes);
        return writes.size() > 1 && client.conditionally(batch.setIdempotent(false)).isApplied()
                ? List.of(CasOutcome.APPLIED)
                : writes.stream().map(client::conditionally).toList();
    }

    @Override
    public Map<AccountId, Stored> listRows(
            Receiver receiver, Predicate<DirectorySlice> slices, int limit) {
        Map<AccountId, Stored> found = new LinkedHashMap<>();
        receiver.slices().stream()
                .filter(slices)
                .gather(Parallel.mapping(ReceiverLimits.SLICES_AT_ONCE, it -> read(receiver, it)))
                .flatMap(List::stream)
                .limit(limit)
                .forEach(it -> found.put(it.getKey(), it.getValue()));
        return found;
    }

    private List<Map.Entry<AccountId, Stored>> read(Receiver receiver, DirectorySlice slice) {
        List<Map.Entry<AccountId, Stored>> found = new ArrayList<>();
        if (client.scanQueue(
                of(rows, receiver, slice),
                row -> found.add(Map.entry(account(row), stored(row))))) {
            tombstones.merge(receiver, slice); // earlier versions have left them
        }
        found.removeIf(it -> PositionTombstones.isMarker(it.getKey()));
        return found;
    }

    @Override
    public void forEach(Receiver receiver, DirectorySlice slice, Consumer<AccountId> visitor) {
        read(receiver, slice).forEach(it -> visitor.accept(it.getKey()));
    }

    private static BoundStatement of(
            PreparedStatement statement, Receiver receiver, AccountId account) {
        return of(statement, receiver, receiver.sliceOf(account))
                .setUuid("account", account.value());
    }

    static BoundStatement of(PreparedStatement statement, Receiver receiver, DirectorySlice slice) {
        return statement
                .bind()
                .setInt("receiver", receiver.number())
                .setInt("slice", slice.index());
    }

    @Override
    public SharedPositionRows shared() {
        return shared;
    }
}
