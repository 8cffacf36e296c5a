package io.culver.mailbox.store.cassandra;

import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.BatchStatement;
import com.datastax.oss.driver.api.core.cql.BatchStatementBuilder;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.DefaultBatchType;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.store.Commit;
import io.culver.mailbox.store.CommitId;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LogEntry;
import io.culver.mailbox.store.OutlinedHead;
import io.culver.model.AccountId;
import io.culver.model.EntryHash;
import io.culver.model.ModSeq;
import io.culver.model.Octets;
import io.culver.storage.cassandra.CasOutcome;
import io.culver.storage.cassandra.Columns;
import io.culver.storage.cassandra.CqlClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Table {@code account_log}: the entries of each account, and a HEAD row above them, whose column
 * {@code entry} has the account's outline.
 *
 * <p>Written only by conditional batches, at LOCAL_SERIAL and LOCAL_QUORUM. The exceptions concern
 * the HEAD row: INSERT IF NOT EXISTS creates it, and UPDATE IF changes its status or outline.
 * Conditions are on the HEAD row, never on a static column, for which Cassandra would read the
 * partition's first live row. Callers choose the consistency level of reads.
 */
final class AccountLogTable {
    private static final String CREATE =
            """
            INSERT INTO account_log
                (account_id, seq, head_seq, head_commit, head_hash, floor_seq, status, format)
            VALUES (:account, 9223372036854775807, :head, :commit, :hash, :floor, 0, 1)
            IF NOT EXISTS
            """;
    private static final String MOVE_HEAD =
            """
            UPDATE account_log SET head_seq = :head, head_commit = :commit, head_hash = :hash,
                entry = :outline
            WHERE account_id = :account AND seq = 9223372036854775807
            IF head_seq = :expected AND head_hash = :expected_hash AND status = 0
            """;
    private static final String PUT_OUTLINE =
            """
            UPDATE account_log SET entry = :outline
            WHERE account_id = :account AND seq = 9223372036854775807
            IF head_seq = :expected AND head_hash = :expected_hash AND status = 0
            """;
    private static final String ENTRY_IN_BATCH =
            """
            INSERT INTO account_log (account_id, seq, commit_id, entry)
            VALUES (:account, :seq, :commit, :entry)
            """;
    private static final String MOVE_CHECKPOINT =
            """
            UPDATE account_log
            SET checkpoint_seq = :next_seq, root_id = :next_root,
                previous_root = :previous_root, floor_seq = :floor
            WHERE account_id = :account AND seq = 9223372036854775807
            IF root_id = :previous_root AND checkpoint_seq = :previous_seq
                AND floor_seq <= :floor AND status = 0
            """;
    private static final String RESTART =
            """
            UPDATE account_log SET head_seq = :head, head_commit = :commit, head_hash = :hash,
                checkpoint_seq = :head, root_id = :root, floor_seq = :floor, status = :next, entry = null
            WHERE account_id = :account AND seq = 9223372036854775807
            IF head_seq = :expected AND head_hash = :expected_hash AND status = :status
              AND root_id = :expected_root
            """;
    private static final String TRIM_IN_BATCH =
            """
            DELETE FROM account_log WHERE account_id = :account AND seq <= :floor
            """;
    private static final String CHANGE_STATUS =
            """
            UPDATE account_log SET status = :next
            WHERE account_id = :account AND seq = 9223372036854775807
            IF status = :expected
            """;
    private static final String DELETE_HEAD =
            """
            DELETE FROM account_log WHERE account_id = :account AND seq = 9223372036854775807
            IF status = 2
            """;
    private static final String HEAD =
            """
            SELECT head_seq, head_commit, head_hash, checkpoint_seq, root_id, floor_seq, status
            FROM account_log
            WHERE account_id = :account AND seq = 9223372036854775807
            """;
    private static final String HEADS =
            """
            SELECT account_id, head_seq, head_commit, head_hash, checkpoint_seq, root_id, floor_seq, status
            FROM account_log WHERE account_id IN :accounts AND seq = 9223372036854775807
            """;
    private static final String OUTLINED_HEAD =
            """
            SELECT head_seq, head_commit, head_hash, checkpoint_seq, root_id, floor_seq, status, entry
            FROM account_log WHERE account_id = :account AND seq = 9223372036854775807
            """;
    private static final String TAIL =
            """
            SELECT seq, commit_id, entry, head_seq FROM account_log
            WHERE account_id = :account AND seq > :since
            ORDER BY seq ASC LIMIT :most
            """;

    private static final long HEAD_ROW = Long.MAX_VALUE;

    /**
     * Rows per page: at most 32 MiB, unless they are changes of over 130,000 ranges of UIDs each.
     */
    private static final int PAGE_ROWS = 128;

    /**
     * Longest time to wait for the answer to a commit. It is longer than Cassandra's own timeouts
     * (1.8 s for Paxos and 2 s for the write), as otherwise every slow commit would have an unknown
     * outcome.
     */
    private static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(4);

    private final CqlClient client;
    private final PreparedStatement create;
    private final PreparedStatement moveHead;
    private final PreparedStatement entryInBatch;
    private final PreparedStatement moveCheckpoint;
    private final PreparedStatement restart;
    private final PreparedStatement trimInBatch;
    private final PreparedStatement changeStatus;
    private final PreparedStatement deleteHead;
    private final PreparedStatement head;
    private final PreparedStatement heads;
    private final PreparedStatement tail;
    private final PreparedStatement putOutline;
    private final PreparedStatement outlinedHead;

    AccountLogTable(CqlClient client) {
        this.client = client;
        create = client.prepare(CREATE);
        moveHead = client.prepare(MOVE_HEAD);
        entryInBatch = client.prepare(ENTRY_IN_BATCH);
        moveCheckpoint = client.prepare(MOVE_CHECKPOINT);
        restart = client.prepare(RESTART);
        trimInBatch = client.prepare(TRIM_IN_BATCH);
        changeStatus = client.prepare(CHANGE_STATUS);
        deleteHead = client.prepare(DELETE_HEAD);
        head = client.prepare(HEAD);
        heads = client.prepare(HEADS);
        tail = client.prepare(TAIL);
        putOutline = client.prepare(PUT_OUTLINE);
        outlinedHead = client.prepare(OUTLINED_HEAD);
    }

    /** Creates the HEAD row of an account that has none. */
    CasOutcome create(AccountId account, Head beginning) {
        BoundStatement row =
                create.bind()
                        .setUuid("account", account.value())
                        .setLong("head", beginning.seq().value())
                        .setLong("floor", beginning.floor().value());
        if (beginning.commit().isPresent()) {
            row = row.setUuid("commit", beginning.commit().get().value());
        }
        if (beginning.hash().isPresent()) {
            row = row.setUuid("hash", beginning.hash().get().value());
        }
        return client.conditionally(row); // values that are not set are not written
    }

    /** Moves the head from {@code expected} and writes the entries, atomically. */
    CasOutcome append(AccountId account, Head expected, Commit commit) {
        long seq = expected.seq().value();
        BoundStatement condition =
                moveHead.bind()
                        .setUuid("account", account.value())
                        .setLong("head", seq + commit.entries().size())
                        .setUuid("commit", commit.id().value())
                        .setUuid("hash", commit.hash().value())
                        .setLong("expected", seq)
                        .setToNull("expected_hash");
        if (expected.hash().isPresent()) {
            condition = condition.setUuid("expected_hash", expected.hash().get().value());
        }
        if (commit.outline().isPresent()) { // a value that is not set is not written
            condition =
                    condition.setByteBuffer("outline", commit.outline().get().asReadOnlyBuffer());
        }
        BatchStatementBuilder batch = conditionalBatch(condition);
        for (Octets entry : commit.entries()) {
            batch.addStatement(entry(account, ++seq, commit.id(), entry));
        }
        return client.conditionallyUnlessUnresponsive(batch.setTimeout(COMMIT_TIMEOUT).build());
    }

    /**
     * Replaces the checkpoint and deletes the entries up to {@code floor}, atomically. The
     * condition leaves out the end of the log, so concurrent appends do not make it fail.
     */
    CasOutcome install(
            AccountId account, Optional<Checkpoint> previous, Checkpoint next, ModSeq floor) {
        BoundStatement condition =
                moveCheckpoint
                        .bind()
                        .setUuid("account", account.value())
                        .setLong("next_seq", next.seq().value())
                        .setUuid("next_root", next.root().value())
                        .setToNull("previous_root")
                        .setToNull("previous_seq")
                        .setLong("floor", floor.value());
        if (previous.isPresent()) {
            condition =
                    condition
                            .setUuid("previous_root", previous.get().root().value())
                            .setLong("previous_seq", previous.get().seq().value());
        }
        return client.conditionally(
                conditionalBatch(condition).addStatement(trim(account, floor.value())).build());
    }

    /** Replaces the head and all entries, atomically. */
    CasOutcome restart(AccountId account, Head expected, Commit commit, Head next) {
        BoundStatement condition =
                restart.bind()
                        .setUuid("account", account.value())
                        .setLong("head", next.seq().value())
                        .setUuid("commit", commit.id().value())
                        .setUuid("hash", commit.hash().value())
                        .setUuid("root", next.checkpoint().orElseThrow().root().value())
                        .setLong("floor", next.floor().value())
                        .setByte("next", next.status().number())
                        .setLong("expected", expected.seq().value())
                        .setUuid(
                                "expected_hash", expected.hash().map(EntryHash::value).orElse(null))
                        .setByte("status", expected.status().number())
                        .setUuid(
                                "expected_root",
                                expected.checkpoint().map(it -> it.root().value()).orElse(null));
        return client.conditionally(
                conditionalBatch(condition)
                        .addStatement(trim(account, next.floor().value()))
                        .addStatement(
                                entry(
                                        account,
                                        next.seq().value(),
                                        commit.id(),
                                        commit.entries().getFirst()))
                        .build());
    }

    private BoundStatement entry(AccountId account, long seq, CommitId commit, Octets entry) {
        return entryInBatch
                .bind()
                .setUuid("account", account.value())
                .setLong("seq", seq)
                .setUuid("commit", commit.value())
                .setByteBuffer("entry", entry.asReadOnlyBuffer());
    }

    private BoundStatement trim(AccountId account, long floor) {
        return trimInBatch.bind().setUuid("account", account.value()).setLong("floor", floor);
    }

    /**
     * A batch whose first statement has the condition. Paxos writes the other ones together with
     * it.
     */
    private static BatchStatementBuilder conditionalBatch(BoundStatement condition) {
        return BatchStatement.builder(DefaultBatchType.LOGGED)
                .addStatement(condition)
                .setIdempotence(false);
    }

    CasOutcome setStatus(AccountId account, Head.Status expected, Head.Status next) {
        return client.conditionally(
                changeStatus
                        .bind()
                        .setUuid("account", account.value())
                        .setByte("expected", expected.number())
                        .setByte("next", next.number()));
    }

    /** Deletes a closed log with its HEAD row and all entries, atomically. */
    CasOutcome delete(AccountId account) {
        return client.conditionally(
                conditionalBatch(deleteHead.bind().setUuid("account", account.value()))
                        .addStatement(trim(account, HEAD_ROW - 1))
                        .build());
    }

    Optional<Head> head(AccountId account, ConsistencyLevel level) {
        return client.row(
                        head.bind()
                                .setUuid("account", account.value())
                                .setConsistencyLevel(level)
                                .setIdempotent(true))
                .map(AccountLogTable::head);
    }

    Map<AccountId, Head> heads(List<AccountId> accounts, ConsistencyLevel level) {
        List<UUID> ids = accounts.stream().map(AccountId::value).toList();
        return client
                .rows(
                        heads.bind()
                                .setList("accounts", ids, UUID.class)
                                .setConsistencyLevel(level)
                                .setIdempotent(true))
                .stream()
                .collect(
                        Collectors.toMap(
                                row -> new AccountId(Columns.uuid(row, "account_id")),
                                AccountLogTable::head));
    }

    CasOutcome putOutline(AccountId account, Head at, Octets outline) {
        return client.conditionally(
                putOutline
                        .bind()
                        .setUuid("account", account.value())
                        .setByteBuffer("outline", outline.asReadOnlyBuffer())
                        .setLong("expected", at.seq().value())
                        .setUuid("expected_hash", at.hash().map(EntryHash::value).orElse(null)));
    }

    Optional<OutlinedHead> outlinedHead(AccountId account, ConsistencyLevel level) {
        return client.row(
                        outlinedHead
                                .bind()
                                .setUuid("account", account.value())
                                .setConsistencyLevel(level)
                                .setIdempotent(true))
                .map(row ->
                        new OutlinedHead(
                                head(row),
                                row.isNull("entry")
                                        ? Optional.empty()
                                        : Optional.of(Columns.octets(row, "entry"))));
    }

    Tail tail(AccountId account, ModSeq since, int limit, ConsistencyLevel level) {
        List<Row> rows =
                client.rows(
                        tail.bind()
                                .setUuid("account", account.value())
                                .setLong("since", since.value())
                                .setInt("most", limit)
                                .setPageSize(PAGE_ROWS)
                                .setConsistencyLevel(level)
                                .setIdempotent(true));
        boolean hasHead = !rows.isEmpty() && rows.getLast().getLong("seq") == HEAD_ROW;
        List<Row> entries = hasHead ? rows.subList(0, rows.size() - 1) : rows;
        return new Tail(
                entries.stream().map(AccountLogTable::entry).toList(),
                hasHead
                        ? Optional.of(new ModSeq(rows.getLast().getLong("head_seq")))
                        : Optional.empty());
    }

    private static LogEntry entry(Row row) {
        return new LogEntry(
                new ModSeq(row.getLong("seq")),
                new CommitId(Columns.uuid(row, "commit_id")),
                Columns.octets(row, "entry"));
    }

    private static Head head(Row row) {
        return new Head(
                new ModSeq(row.getLong("head_seq")),
                Optional.ofNullable(row.getUuid("head_commit")).map(CommitId::new),
                Optional.ofNullable(row.getUuid("head_hash")).map(EntryHash::new),
                Optional.ofNullable(row.getUuid("root_id"))
                        .map(ObjectId::new)
                        .map(root ->
                                new Checkpoint(new ModSeq(row.getLong("checkpoint_seq")), root)),
                new ModSeq(row.getLong("floor_seq")),
                Head.Status.of(row.getByte("status")));
    }

    /**
     * Entries after some sequence number, oldest first.
     *
     * @param head number of the last entry of the log; absent if the limit was reached before it,
     *     or if there is no log
     */
    record Tail(List<LogEntry> entries, Optional<ModSeq> head) {
        boolean hasNoLog() {
            return entries.isEmpty() && head.isEmpty();
        }

        /** Whether there is no gap between {@code since} and the limit or the head. */
        boolean isWholeAfter(ModSeq since) {
            ModSeq last = since;
            for (LogEntry entry : entries) {
                if (!entry.seq().equals(last.next())) {
                    return false;
                }
                last = entry.seq();
            }
            return head.isEmpty() || !head.get().isAfter(last);
        }
    }
}
