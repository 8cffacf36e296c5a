package io.culver.mailbox.store.cassandra;

import static com.datastax.oss.driver.api.core.ConsistencyLevel.LOCAL_QUORUM;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.culver.accounts.store.Deletion;
import io.culver.mailbox.domain.Checkpoint;
import io.culver.mailbox.limits.CheckpointLimits;
import io.culver.mailbox.store.CommitId;
import io.culver.mailbox.store.Head;
import io.culver.mailbox.store.LoadedRows;
import io.culver.mailbox.store.LogEntry;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.EntryHash;
import io.culver.model.ModSeq;
import io.culver.storage.cassandra.CqlClient;
import io.culver.storage.cassandra.FarReads;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Gatherers;
import java.util.stream.LongStream;

/**
 * The statements of a restore. Those on {@code account_log} are conditional also to get their
 * timestamps from Paxos, as all other writes of that table do.
 */
final class CassandraLoadedRows implements LoadedRows {
    private static final String WRITTEN =
            """
            SELECT WRITETIME(commit_id) AS entry_time, WRITETIME(head_seq) AS head_time
            FROM account_log WHERE account_id = :account AND seq > :seq ORDER BY seq ASC LIMIT 1
            """;
    private static final String PUT_ENTRY =
            """
            UPDATE account_log SET commit_id = :commit, entry = :entry
            WHERE account_id = :account AND seq = :seq IF commit_id = null
            """;
    private static final String PUT_HEAD =
            """
            UPDATE account_log
            SET head_seq = :head, head_commit = :commit, head_hash = :hash, entry = null,
                checkpoint_seq = :checkpoint, root_id = :root, previous_root = null, floor_seq = :floor
            WHERE account_id = :account AND seq = 9223372036854775807 IF head_seq = :found
            """;
    private static final String DELETE_ENTRY =
            """
            DELETE FROM account_log WHERE account_id = :account AND seq = :seq IF EXISTS
            """;
    private static final String WHOLE_LOG =
            """
            SELECT * FROM account_log WHERE account_id = ?
            """;
    private static final String CONTENTS =
            """
            SELECT email_id FROM message_meta
            WHERE account_id = :account AND bucket IN :buckets AND email_id >= :first_id
            """;
    private static final String SLIM_CONTENTS =
            """
            SELECT email_id FROM slim_meta
            WHERE account_id = :account AND bucket IN :buckets AND email_id >= :first_id
            """;

    private static final int PARTITIONS = 16;

    private final CqlClient client;
    private final AccountLogTable log;
    private final Runnable claimNames;
    private final Consumer<Deletion> recordDeletion;
    private final PreparedStatement written;
    private final PreparedStatement putEntry;
    private final PreparedStatement putHead;
    private final PreparedStatement deleteEntry;
    private final List<PreparedStatement> contents;

    /** The tables of accounts are changed by the two functions. */
    CassandraLoadedRows(CqlClient client, Runnable claimNames, Consumer<Deletion> recordDeletion) {
        this.client = client;
        this.log = new AccountLogTable(client);
        this.claimNames = claimNames;
        this.recordDeletion = recordDeletion;
        written = client.prepare(WRITTEN);
        putEntry = client.prepare(PUT_ENTRY);
        putHead = client.prepare(PUT_HEAD);
        deleteEntry = client.prepare(DELETE_ENTRY);
        contents = List.of(client.prepare(CONTENTS), client.prepare(SLIM_CONTENTS));
    }

    @Override
    public List<LogEntry> entries(AccountId account, ModSeq since) {
        return log.tail(account, since, Integer.MAX_VALUE, LOCAL_QUORUM).entries();
    }

    @Override
    public Instant writtenAfter(AccountId account, ModSeq seq) {
        Row row = client.row(of(written, account, seq).setIdempotent(true)).orElseThrow();
        long micros = row.getLong(row.isNull("entry_time") ? "head_time" : "entry_time");
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }

    @Override
    public void putEntry(AccountId account, LogEntry entry) {
        write(
                of(putEntry, account, entry.seq())
                        .setUuid("commit", entry.commit().value())
                        .setByteBuffer("entry", entry.entry().asReadOnlyBuffer()));
    }

    @Override
    public void putHead(AccountId account, ModSeq found, Head head) {
        Optional<Checkpoint> checkpoint = head.checkpoint();
        write(
                putHead.bind()
                        .setUuid("account", account.value())
                        .setLong("found", found.value())
                        .setLong("head", head.seq().value())
                        .setUuid("commit", head.commit().map(CommitId::value).orElse(null))
                        .setUuid("hash", head.hash().map(EntryHash::value).orElse(null))
                        .set(
                                "checkpoint",
                                checkpoint.map(it -> it.seq().value()).orElse(null),
                                Long.class)
                        .setUuid("root", checkpoint.map(it -> it.root().value()).orElse(null))
                        .setLong("floor", head.floor().value()));
    }

    @Override
    public void deleteEntry(AccountId account, ModSeq seq) {
        write(of(deleteEntry, account, seq));
    }

    private void write(BoundStatement statement) {
        var _ = client.conditionally(statement).isApplied();
    }

    private static BoundStatement of(PreparedStatement statement, AccountId account, ModSeq seq) {
        return statement.bind().setUuid("account", account.value()).setLong("seq", seq.value());
    }

    /** Few partitions a statement, as guardrails of clusters limit them. */
    @Override
    public List<EmailId> contents(AccountId account, EmailId first, int count) {
        return contents.stream()
                .flatMap(it -> contents(it, account, first, count).stream())
                .distinct()
                .toList();
    }

    private List<EmailId> contents(
            PreparedStatement select, AccountId account, EmailId first, int count) {
        long last = MessageMetaTable.bucket(new EmailId(first.value() + count));
        List<BoundStatement> selects =
                LongStream.rangeClosed(MessageMetaTable.bucket(first), last)
                        .boxed()
                        .gather(Gatherers.windowFixed(PARTITIONS))
                        .map(buckets ->
                                select.bind()
                                        .setUuid("account", account.value())
                                        .setList("buckets", buckets, Long.class)
                                        .setLong("first_id", first.value())
                                        .setIdempotent(true))
                        .toList();
        return client.all(selects).stream()
                .map(row -> new EmailId(row.getLong("email_id")))
                .toList();
    }

    @Override
    public boolean fetchLog(AccountId account, String datacenter) {
        SimpleStatement select =
                SimpleStatement.newInstance(WHOLE_LOG, account.value())
                        .setPageSize(CheckpointLimits.LOG_PAGE_ENTRIES)
                        .setIdempotent(true);
        var far = new FarReads(client);
        // In this order, as the read succeeds without a datacenter that was removed before it.
        return far.readEverywhere(select) && far.isReplicatedTo(datacenter);
    }

    @Override
    public void claimNames() {
        claimNames.run();
    }

    @Override
    public void record(Deletion deletion) {
        recordDeletion.accept(deletion);
    }
}
